package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The documents say what the table of settings says. */
class SettingsDocumentationTest {

  @Test
  void theCliReferenceListsEveryCommand() throws IOException {
    assertThat(Files.readString(Path.of("docs/cli.md")))
        .contains(Main.COMMANDS.stream().map(command -> "goto " + command.name()).toList());
  }

  @Test
  void theCliReferenceListsEveryExitCode() throws IOException {
    assertThat(Files.readString(Path.of("docs/cli.md")))
        .contains("| 0 | ", "| 1 | ", "| 2 | ", "| 3 | ");
  }

  /** The script must know them, because the word after a switch may be a command. */
  @Test
  void theLaunchScriptKnowsEverySettingWithoutAValue() throws IOException {
    String script = Files.readString(Path.of("goto"));
    assertThat(Stream.of(Setting.values()).filter(Setting::isSwitch))
        .isNotEmpty()
        .allSatisfy(setting -> assertThat(script).contains("| -*" + setting.key()));
  }
}
