package gotourl.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.OutboundClient;
import gotourl.server.ServerAssembly;
import gotourl.server.ServerEndpoint;
import gotourl.server.SystemTrustStore;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which certificate authorities the commands trust. */
class SystemTrustStoreTest {

  private static final Path THREAD_IO = Path.of("/proc/thread-self/io");

  @TempDir Path dir;

  @Test
  void trustsOnlyTheCertificatesInTheFile() throws Exception {
    X509Bundle own = certificate();
    Path mine = dir.resolve("mine.pem");
    Path others = dir.resolve("others.pem");
    Files.writeString(mine, certificate().getCertificatePEM() + own.getCertificatePEM());
    Files.writeString(others, certificate().getCertificatePEM());
    Files.writeString(dir.resolve("cert.pem"), own.getCertificatePathPEM());
    Files.writeString(dir.resolve("key.pem"), own.getPrivateKeyPEM());
    try (ServerAssembly wiring = ServerAssembly.start(configuration(), terminal())) {
      InetSocketAddress address = (InetSocketAddress) wiring.listeners().getFirst().address();
      BaseUrl url = BaseUrl.parse("https://127.0.0.1:" + address.getPort());
      ServerAccess here =
          new ServerAccess(new ServerEndpoint.Named(url), url, Optional.empty(), "", false);
      try (ServerClient server =
          new ServerClient(
              here, OutboundClient.forService(Optional.of(SystemTrustStore.of(mine))))) {
        assertThat(server.exchange(server.request("/-/health/live")).status()).isEqualTo(200);
      }
      for (ServerClient server :
          new ServerClient[] {
            new ServerClient(
                here, OutboundClient.forService(Optional.of(SystemTrustStore.of(others)))),
            new ServerClient(here)
          }) {
        try (server) {
          assertThatExceptionOfType(CommandException.class)
              .isThrownBy(() -> server.exchange(server.request("/-/health/live")))
              .withMessageStartingWith(
                  "cannot establish a trusted TLS connection to https://127.0.0.1:")
              .satisfies(failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.FAILED));
        }
      }
    }
  }

  @Test
  void anInvalidFileIsReported() throws Exception {
    Path none = Files.writeString(dir.resolve("none.pem"), "-----BEGIN CERTIFICATE-----\nx\n");
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> SystemTrustStore.of(none))
        .withMessageContaining(none.toString());
  }

  /** The first webhook, and each command that uses HTTPS, waits until the bundle has been read. */
  @Test
  void aBundleIsReadWithFewSystemCalls() throws Exception {
    assumeTrue(Files.isReadable(THREAD_IO), "needs the I/O counters of Linux");
    int certificates = 100;
    Path bundle =
        Files.writeString(
            dir.resolve("bundle.pem"), certificate().getCertificatePEM().repeat(certificates));
    var _ = SystemTrustStore.of(bundle); // Loading the classes also takes system calls.

    long before = readCalls();
    var _ = SystemTrustStore.of(bundle);

    assertThat(readCalls() - before).isLessThan(certificates);
  }

  private static long readCalls() throws IOException {
    return Files.readAllLines(THREAD_IO).stream()
        .filter(line -> line.startsWith("syscr:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow();
  }

  private static X509Bundle certificate() throws Exception {
    return new CertificateBuilder()
        .subject("CN=localhost")
        .addSanIpAddress("127.0.0.1")
        .setIsCertificateAuthority(true)
        .ecp256()
        .buildSelfSigned();
  }

  private Configuration configuration() {
    Map<Setting, String> flags =
        Map.of(
            Setting.HTTPS,
            "127.0.0.1:0",
            Setting.TLS_CERT,
            dir.resolve("cert.pem").toString(),
            Setting.TLS_KEY,
            dir.resolve("key.pem").toString(),
            Setting.HOST,
            "https://localhost",
            Setting.FILE,
            dir.resolve("data").toString());
    return ((Configuration.Valid) Configuration.load(flags, Map.of())).configuration();
  }

  private static Terminal terminal() {
    PrintStream nowhere = new PrintStream(new ByteArrayOutputStream());
    return new Terminal(nowhere, nowhere);
  }
}
