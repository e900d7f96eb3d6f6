package gotourl.config;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the settings file, which has {@code name=value} lines in UTF-8 and comments that start with
 * {@code #} or {@code !}. Unlike {@link java.util.Properties}, it has no escapes or continuation
 * lines, so paths keep their backslashes and every error has a line number.
 */
final class PropertiesFile {

  /** The maximum file size. It prevents a mistyped path from loading a huge file. */
  private static final int MAX_BYTES = 64 * 1024;

  private final String name;
  private final List<String> errors;
  private final Map<Setting, ConfiguredValue> given = new EnumMap<>(Setting.class);

  private PropertiesFile(String name, List<String> errors) {
    this.name = name;
    this.errors = errors;
  }

  /** Reads the file, and adds a message to {@code errors} for each invalid line. */
  static Map<Setting, ConfiguredValue> read(Path file, List<String> errors)
      throws InvalidSettingException {
    PropertiesFile properties = new PropertiesFile(file.toString(), errors);
    int number = 0;
    for (String line : TextFile.read(file, MAX_BYTES).split("\\R", -1)) {
      number++;
      properties.read(line.strip(), number);
    }
    return properties.given;
  }

  private void read(String line, int number) {
    if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
      return;
    }
    String origin = name + ":" + number;
    int equals = line.indexOf('=');
    if (equals < 0) {
      errors.add(origin + ": expected name=value" + shown(line));
      return;
    }
    String key = line.substring(0, equals).stripTrailing();
    Optional<Setting> setting = Setting.ofKey(key);
    if (setting.isEmpty()) {
      errors.add(origin + ": unknown setting \"" + key + "\"");
    } else if (setting.get() == Setting.CONFIG) {
      errors.add(origin + ": \"config\" cannot be set in the settings file");
    } else {
      put(
          setting.get(),
          ConfiguredValue.of(setting.get(), line.substring(equals + 1).stripLeading(), origin));
    }
  }

  /** Quotes a line of the file for an error message, unless the line may contain a secret. */
  private static String shown(String line) {
    boolean isSecret =
        Stream.of(Setting.values()).anyMatch(each -> each.isSecret() && line.contains(each.key()));
    return isSecret ? "" : ": " + line;
  }

  private void put(Setting setting, ConfiguredValue value) {
    ConfiguredValue before = given.putIfAbsent(setting, value);
    if (before != null) {
      errors.add(
          value.origin() + ": \"" + setting.key() + "\" is already set at " + before.origin());
    }
  }
}
