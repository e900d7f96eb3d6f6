package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.config.Setting;
import gotourl.visitor.TinyMmdb;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedReloadTest {

  @TempDir Path dir;

  @Test
  void theHealthCheckWarnsAboutEachFileUntilItIsReloaded() throws Exception {
    Map<Setting, Path> files = writeFiles();
    Map<Setting, String> settings = new HashMap<>();
    files.forEach((setting, file) -> settings.put(setting, file.toString()));
    settings.put(Setting.HTTPS, "127.0.0.1:0");
    settings.put(Setting.TRUST_PROXY, "127.0.0.1");
    settings.put(Setting.TRUST_USER_HEADER, "Remote-User");
    settings.put(Setting.OUTBOUND, "on"); // The server has no links, so it sends no requests.

    try (AssembledServer server = new AssembledServer(dir.resolve("data"), "embedded", settings)) {
      for (Path file : files.values()) {
        byte[] valid = Files.readAllBytes(file);
        Files.writeString(file, "https://spam.example/page\n");
        server.reload();

        assertThat(server.health())
            .startsWith("HTTP/1.1 200")
            .contains("\"files:reload\":[{\"status\":\"warn\"", file.toString());
        assertThat(server.api("GET", "server", "").text())
            .contains("{\"what\":\"reload\",\"state\":\"warning\"");

        Files.write(file, valid);
        server.reload();

        assertThat(server.health()).doesNotContain("files:reload");
      }
    }
  }

  private Map<Setting, Path> writeFiles() throws Exception {
    X509Bundle certificate =
        new CertificateBuilder()
            .subject("CN=localhost")
            .notAfter(Instant.now().plus(Duration.ofDays(90)))
            .setIsCertificateAuthority(true)
            .ecp256()
            .buildSelfSigned();
    Path geoip = dir.resolve("geo.mmdb");
    new TinyMmdb(4).put(new byte[] {127, 0, 0, 0}, 8, Map.of("country_code", "DE")).write(geoip, 0);
    return Map.of(
        Setting.BLOCKLIST, Files.writeString(dir.resolve("blocked"), "evil.example"),
        Setting.ALLOWLIST, Files.writeString(dir.resolve("allowed"), "example.com"),
        Setting.CHECK_EXEMPT, Files.writeString(dir.resolve("exempt"), "example.com"),
        Setting.USER_SCOPES, Files.writeString(dir.resolve("people"), "ada = admin"),
        Setting.TLS_CERT,
            Files.writeString(dir.resolve("cert.pem"), certificate.getCertificatePathPEM()),
        Setting.TLS_KEY, Files.writeString(dir.resolve("key.pem"), certificate.getPrivateKeyPEM()),
        Setting.GEOIP, geoip);
  }
}
