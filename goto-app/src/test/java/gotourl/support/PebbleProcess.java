package gotourl.support;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;

/**
 * Debian's pebble, an authority for tests that speaks ACME, with a DNS server for it that knows
 * every name as this machine. All on the loopback. It forgets everything when it is closed.
 */
public final class PebbleProcess implements AutoCloseable {

  private static final String PASSWORD = "pebble";

  private final Path directory;
  private final int port;
  private final int dnsPort = freePort();
  private final X509Bundle certificate;
  private final GotoProcess dns;
  private GotoProcess authority;

  /**
   * @param port where it is asked
   * @param checkedPort where it checks who has a name, instead of port 80
   * @param lifetime of its certificates
   */
  private PebbleProcess(
      Path directory, int port, int checkedPort, Duration lifetime, String refusedName)
      throws Exception {
    this.directory = directory;
    this.port = port;
    this.certificate =
        new CertificateBuilder()
            .subject("CN=localhost")
            .addSanIpAddress("127.0.0.1")
            .setIsCertificateAuthority(true)
            .ecp256()
            .buildSelfSigned();
    Files.writeString(directory.resolve("pebble.crt"), certificate.getCertificatePathPEM());
    Files.writeString(directory.resolve("pebble.key"), certificate.getPrivateKeyPEM());
    Files.writeString(
        directory.resolve("pebble.json"),
        """
        {"pebble": {
          "listenAddress": "127.0.0.1:%d",
          "certificate": "pebble.crt",
          "privateKey": "pebble.key",
          "httpPort": %d,
          "domainBlocklist": ["%s"],
          "certificateValidityPeriod": %d
        }}
        """
            .formatted(port, checkedPort, refusedName, lifetime.toSeconds()));
    this.dns =
        start(
            List.of(
                "pebble-challtestsrv",
                "-defaultIPv4=127.0.0.1",
                "-defaultIPv6=",
                "-http01=",
                "-https01=",
                "-tlsalpn01=",
                "-dns01=127.0.0.1:" + dnsPort,
                "-management=127.0.0.1:" + freePort()));
    this.authority = begin();
  }

  /**
   * Returns when it can be asked.
   *
   * @param refusedName that gets no certificate
   */
  public static PebbleProcess start(
      Path directory, int checkedPort, Duration lifetime, String refusedName) throws Exception {
    return new PebbleProcess(directory, freePort(), checkedPort, lifetime, refusedName);
  }

  private GotoProcess begin() throws Exception {
    GotoProcess started =
        start(List.of("pebble", "-config=pebble.json", "-dnsserver=127.0.0.1:" + dnsPort));
    started.out().await(line -> line.contains("ACME directory available"));
    return started;
  }

  private GotoProcess start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("PEBBLE_VA_NOSLEEP", "1");
    return GotoProcess.of(builder);
  }

  /** Stops answering until {@link #comeBack}. */
  public void goAway() {
    authority.close();
  }

  /** Answers again at the same address; all accounts are forgotten. */
  public void comeBack() throws Exception {
    authority = begin();
  }

  public String directoryUrl() {
    return "https://127.0.0.1:" + port + "/dir";
  }

  /** What a Java machine must be told to trust it. */
  public List<String> trust() throws Exception {
    Path file = directory.resolve("pebble.p12");
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("pebble", certificate.getCertificate());
    try (var out = Files.newOutputStream(file)) {
      store.store(out, PASSWORD.toCharArray());
    }
    return List.of(
        "-Djavax.net.ssl.trustStore=" + file, "-Djavax.net.ssl.trustStorePassword=" + PASSWORD);
  }

  /** A port of the loopback that is free just now. */
  public static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    authority.close();
    dns.close();
  }
}
