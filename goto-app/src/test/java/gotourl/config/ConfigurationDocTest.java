package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the settings reference. On failure, paste the expected table into the page. */
class ConfigurationDocTest {

  @ParameterizedTest
  @EnumSource
  void theManualHasTheTableOfEveryGroup(Setting.Group group) throws IOException {
    assertThat(Files.readString(Path.of("docs/configuration.md"))).contains(table(group));
  }

  static String table(Setting.Group group) {
    String header =
        "### " + group.title() + "\n\n| Flag | Default | Description |\n|---|---|---|\n";
    return Stream.of(Setting.values())
        .filter(setting -> setting.group() == group)
        .map(ConfigurationDocTest::row)
        .collect(Collectors.joining("", header, "\n"));
  }

  private static String row(Setting setting) {
    String flag = (setting.key() + " " + setting.label()).strip();
    String byDefault = setting.defaultValue().isEmpty() ? "" : "`" + setting.defaultValue() + "`";
    return "| `-%s` | %s | %s |\n".formatted(flag, byDefault, setting.description());
  }
}
