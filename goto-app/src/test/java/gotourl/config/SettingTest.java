package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SettingTest {

  @Test
  void keysAndVariableNamesAreDerivedFromTheSettingName() {
    assertThat(Setting.SAVE_QUEUE.key()).isEqualTo("save-queue");
    assertThat(Setting.SAVE_QUEUE.environmentName()).isEqualTo("GOTO_SAVE_QUEUE");
    assertThat(Setting.HTTP.environmentName()).isEqualTo("GOTO_HTTP");
  }

  @Test
  void theFlagsOfTheOriginalProgramKeepTheirNames() {
    assertThat(Setting.HTTP.defaultValue()).isEqualTo(":3000");
    assertThat(Setting.HOST.defaultValue()).isEqualTo("localhost:3000");
    assertThat(Setting.FILE.key()).isEqualTo("file");
  }

  /**
   * A switch is a flag that needs no value. The launch script must know every switch, because the
   * word after a switch may be the command, whereas the word after any other flag is its value.
   */
  @Test
  void theLaunchScriptKnowsEverySwitch() throws IOException {
    String script = Files.readString(Path.of("goto"));
    assertThat(Stream.of(Setting.values()).filter(Setting::isSwitch))
        .isNotEmpty()
        .allSatisfy(setting -> assertThat(script).contains("| -*" + setting.key()));
  }

  @Test
  void bothSpellingsOfTheDefaultOfASwitchChangeNothing() {
    for (Setting setting : Stream.of(Setting.values()).filter(Setting::isSwitch).toList()) {
      boolean isOn = setting.defaultValue().equals("on");
      for (String value : isOn ? List.of("on", "true") : List.of("off", "false")) {
        assertThat(loaded(Map.of(setting, value)))
            .as("-%s %s", setting.key(), value)
            .usingRecursiveComparison()
            .ignoringFields("settings", "lastSettings")
            .isEqualTo(loaded(Map.of()));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void everySettingIsFoundByItsKey(Setting setting) {
    assertThat(Setting.ofKey(setting.key())).contains(setting);
  }

  @ParameterizedTest
  @EnumSource
  void everySettingHasAtLeastOneUse(Setting setting) {
    assertThat(Setting.Use.values()).anyMatch(setting::appliesTo);
  }

  @ParameterizedTest
  @EnumSource
  void settingTheDefaultExplicitlyChangesNothing(Setting setting) {
    assertThat(loaded(Map.of(setting, setting.defaultValue())))
        .usingRecursiveComparison()
        // These fields are expected to differ, because they record what was given explicitly. That
        // decides where commands may send an API key, and which settings administrators see.
        .ignoringFields("client.hostSource", "client.directorySource", "settings", "lastSettings")
        .isEqualTo(loaded(Map.of()));
  }

  @Test
  void theDescriptionOfSyncStatesTheLossBounds() {
    assertThat(Setting.SYNC.description())
        .contains("nothing acknowledged is lost")
        .contains("a power failure can lose up to the last second")
        .contains("a crash of the process loses nothing")
        .contains("whatever the operating system has not flushed");
  }

  @Test
  void onlyCredentialSettingsAreMarkedAsSecret() {
    assertThat(Setting.values())
        .filteredOn(Setting::isSecret)
        .containsExactlyInAnyOrder(
            Setting.ADMIN_SECRET, Setting.OIDC_CLIENT_SECRET, Setting.SECRET, Setting.IMPORT_KEY);
  }

  private static Configuration loaded(Map<Setting, String> flags) {
    return ((Configuration.Valid) Configuration.load(flags, Map.of())).configuration();
  }
}
