package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.LogLines;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SslCertFileTest {

  @TempDir Path dir;

  @Test
  void theFileAddsToTheSystemsBundleOrElseToTheAuthoritiesOfTheJvm() throws Exception {
    X509Bundle own = authority();
    X509Bundle system = authority();
    Path added = Files.writeString(dir.resolve("own.pem"), own.getCertificatePEM());
    Path bundle = Files.writeString(dir.resolve("bundle.pem"), system.getCertificatePEM());

    assertThat(SystemTrustStore.authorities(Optional.of(bundle), added))
        .containsExactlyInAnyOrder(own.getCertificate(), system.getCertificate());
    assertThat(SystemTrustStore.authorities(Optional.empty(), added))
        .contains(own.getCertificate())
        .hasSizeGreaterThan(1);
  }

  @ParameterizedTest
  @CsvSource({", does not exist", "'', contains no certificate", "text, cannot read"})
  void anUnusableFileIsIgnoredWithAWarning(@Nullable String content, String reason)
      throws Exception {
    Path file = dir.resolve("ca.pem");
    if (content != null) {
      Files.writeString(file, content);
    }
    try (LogLines log = LogLines.of(SystemTrustStore.class)) {
      var _ = SystemTrustStore.ofSystem(Map.of("SSL_CERT_FILE", file.toString()));
      assertThat(log.lines())
          .singleElement()
          .asString()
          .contains("SSL_CERT_FILE is ignored", file.toString(), reason);
    }
  }

  private static X509Bundle authority() throws Exception {
    return new CertificateBuilder()
        .subject("CN=authority")
        .setIsCertificateAuthority(true)
        .ecp256()
        .buildSelfSigned();
  }
}
