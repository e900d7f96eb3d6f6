package gotourl.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code goto secrets} creates and lists keys for Shlink and YOURLS clients. */
class CompatibilityApiKeyOptionsTest {

  private static final String KEY = "0b5e7c52-6d0f-4a41-9c3e-8f2a71d03b58";

  @TempDir Path directory;
  private CliTestServer server;

  @BeforeEach
  void start() throws CommandException {
    server = new CliTestServer(directory);
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  @Test
  void aKeyIsRegisteredByItsValueOrItsHash() throws Exception {
    assertThat(server.run("secrets").out().getFirst()).endsWith("expires");
    Output registered = create(KEY + "\r\n", "-register");
    assertThat(registered.code()).isZero();
    assertThat(registered.out()).isEmpty();
    assertThat(registered.err())
        .containsExactly("registered API key 2 (phone) for the Shlink and YOURLS APIs");
    assertThat(server.run("secrets").out().getFirst()).endsWith("only for");
    assertThat(lastRow()).endsWith("Shlink, YOURLS");

    String hash =
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(KEY.getBytes(UTF_8)));
    assertThat(create(hash, "-register", "-sha256").err().toString())
        .contains("already registered as API key 2");
    server.run("secrets", "revoke", "2");
    assertThat(create(hash, "-register", "-sha256").code()).isZero();
  }

  @Test
  void aSignatureCanAcceptTimeLimitedTokens() {
    assertThat(create("1a2b3c4d5e", "-register", "-time-limited-tokens").code()).isZero();
    assertThat(lastRow()).endsWith("Shlink, YOURLS (time-limited tokens)");
  }

  @Test
  void compatibilityOnlyPrintsANewUuid() {
    assertThat(create("", "-compatibility-only").out())
        .singleElement()
        .asString()
        .matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    assertThat(lastRow()).endsWith("Shlink, YOURLS");
  }

  @Test
  void mistakesCreateNoKey() {
    assertFails(ExitCode.FAILED, "on standard input", create("", "-register"));
    assertFails(ExitCode.FAILED, "not include admin", create(KEY, "-register", "-scopes=admin"));
    assertFails(ExitCode.FAILED, "64 hexadecimal digits", create(KEY, "-register", "-sha256"));
    assertFails(ExitCode.USAGE_ERROR, "-sha256 requires -register", create(KEY, "-sha256"));
    assertFails(
        ExitCode.USAGE_ERROR,
        "cannot be combined with -sha256",
        create(KEY, "-register", "-sha256", "-time-limited-tokens"));
    assertFails(
        ExitCode.USAGE_ERROR,
        "applies only to",
        server.runWithInput(KEY, "secrets", "new", "-register"));
    assertThat(lastRow()).doesNotContain("phone");
  }

  private static void assertFails(int code, String message, Output output) {
    assertThat(output.err().toString()).contains(message).doesNotContain(KEY);
    assertThat(output.code()).isEqualTo(code);
  }

  private Output create(String input, String... options) {
    Stream<String> command = Stream.of("secrets", "new", "phone", "-scopes=create");
    return server.runWithInput(
        input, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  private String lastRow() {
    return server.run("secrets").out().getLast();
  }
}
