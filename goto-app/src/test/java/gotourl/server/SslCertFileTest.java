package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.console.CommandException;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void aMissingEmptyOrInvalidFileIsReported() throws Exception {
    Map.of(
            dir.resolve("missing.pem"), "does not exist",
            Files.writeString(dir.resolve("empty.pem"), ""), "contains no certificate",
            Files.writeString(dir.resolve("text.pem"), "text"), "cannot read")
        .forEach((file, reason) ->
            assertThatThrownBy(
                    () -> SystemTrustStore.ofSystem(Map.of("SSL_CERT_FILE", file.toString())))
                .isInstanceOf(CommandException.class)
                .hasMessageContainingAll(file + " (SSL_CERT_FILE)", reason));
  }

  private static X509Bundle authority() throws Exception {
    return new CertificateBuilder()
        .subject("CN=authority")
        .setIsCertificateAuthority(true)
        .ecp256()
        .buildSelfSigned();
  }
}
