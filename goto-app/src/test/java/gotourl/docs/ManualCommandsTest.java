package gotourl.docs;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.cli.Main;
import gotourl.cli.command.CommandLineParser;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.docs.ShellExamples.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Parses every documented {@code goto} command and validates its settings, without running it. A
 * command checks the values of its own options only when it runs, as in {@link
 * CommandExamplesTest}.
 */
class ManualCommandsTest {

  /** Finding fewer commands means that a common way to write one is no longer recognized. */
  private static final int MIN_COMMANDS = 180;

  /** The placeholders that are not valid values as they are written, unlike {@code DIR}. */
  private static final Map<String, String> PLACEHOLDERS = Map.of("EMAIL", "you@example.com");

  @TempDir private Path directory;

  @Test
  void everyDocumentedCommandIsValid() throws IOException {
    List<String> failures = new ArrayList<>();
    int count = 0;
    for (Path page : ManualPagesTest.documents().toList()) {
      for (Call call : ShellExamples.calls(Files.readString(page))) {
        count++;
        for (String error : errors(call)) {
          failures.add(
              "%s: goto %s: %s".formatted(page, String.join(" ", call.arguments()), error));
        }
      }
    }
    assertThat(failures).as("errors in %d commands", count).isEmpty();
    assertThat(count).as("commands found").isGreaterThanOrEqualTo(MIN_COMMANDS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "./goto get 'a |#b' >out 2>&1 # goto list",
        "echo goto | A=b \\\n  goto get \\\n  \"a |#b\" &",
        "until (umask 077; /opt/goto/bin/goto get 'a |#b'); do systemctl start goto; done",
        "sudo -u goto goto get 'a |#b'",
        "runuser -u goto -- goto get 'a |#b'",
        "docker compose exec -T goto goto get 'a |#b' <in",
        "docker run --rm --name goto REGISTRY/goto:TAG get 'a |#b'"
      })
  void findsTheCommandInShellSyntax(String script) {
    assertThat(ShellExamples.calls("```bash\n" + script + "\n```"))
        .extracting(Call::arguments)
        .containsExactly(List.of("get", "a |#b"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "goto list -tagg spring",
        "goto users invte ada@example.org",
        "GOTO_HOTS=go.example goto",
        "export GOTO_REDIRECT=200; goto"
      })
  void reportsAMistake(String line) throws IOException {
    Call call = ShellExamples.calls("```console\ngoto list\n$ " + line + "\n```").getFirst();
    assertThat(errors(call)).isNotEmpty();
  }

  private List<String> errors(Call call) throws IOException {
    if (call.arguments().equals(List.of("prepare"))) {
      return List.of(); // The launch script handles this command.
    }
    String[] arguments =
        call.arguments().stream()
            .map(word -> PLACEHOLDERS.getOrDefault(word, word))
            .toArray(String[]::new);
    return switch (CommandLineParser.parse(Main.COMMANDS, arguments)) {
      case CommandLineParser.Show _ -> List.of();
      case CommandLineParser.Invalid invalid -> invalid.errors();
      case CommandLineParser.Run run when !run.command().accepts(run.input()) ->
          List.of("the arguments do not fit the command");
      case CommandLineParser.Run run ->
          switch (Configuration.load(run.flags(), withSecretFiles(call.environment()))) {
            case Configuration.Invalid invalid -> invalid.errors();
            case Configuration.Valid valid -> valid.warnings();
          };
    };
  }

  /** Points variables such as {@code GOTO_SECRET_FILE} to a file that exists. */
  private Map<String, String> withSecretFiles(Map<String, String> environment) throws IOException {
    Map<String, String> result = new HashMap<>(environment);
    for (Setting setting : Setting.values()) {
      if (result.containsKey(setting.fileEnvironmentName())) {
        Path file =
            Files.writeString(directory.resolve("secret"), ApiKey.random(new Random(1)).reveal());
        result.put(setting.fileEnvironmentName(), file.toString());
      }
    }
    return result;
  }
}
