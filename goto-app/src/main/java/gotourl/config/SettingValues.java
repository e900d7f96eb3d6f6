package gotourl.config;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Resolves the effective value of each setting by precedence, and collects the errors. */
final class SettingValues {

  interface Parser<T> {
    T read(String text) throws InvalidSettingException;
  }

  private final List<String> errors = new ArrayList<>();
  private final Map<Setting, ConfiguredValue> given = new EnumMap<>(Setting.class);
  private final Map<Setting, Precedence> precedences = new EnumMap<>(Setting.class);

  private final Map<Setting, List<String>> origins = new EnumMap<>(Setting.class);

  /** Defaults that are derived from other settings. They replace the fixed defaults. */
  private final Map<Setting, ConfiguredValue> derived = new EnumMap<>(Setting.class);

  SettingValues(Map<Setting, String> flags, Map<String, String> environment) {
    for (Setting setting : Setting.values()) {
      String flag = flags.get(setting);
      String variable = environment.getOrDefault(setting.environmentName(), "");
      String file = environment.getOrDefault(setting.fileEnvironmentName(), "");
      if (!variable.isEmpty() && !file.isEmpty()) {
        errors.add(
            setting.environmentName()
                + " and "
                + setting.fileEnvironmentName()
                + " are both set; unset one of them");
      }
      if (flag != null && !flag.isEmpty() && setting.isSecret()) {
        errors.add(
            "-%s: other users can read the command line; set %s or %s instead"
                .formatted(
                    setting.key(), setting.fileEnvironmentName(), setting.environmentName()));
      } else if (flag != null) {
        given.put(setting, ConfiguredValue.of(setting, flag, "-" + setting.key()));
      } else if (!variable.isEmpty()) {
        given.put(setting, ConfiguredValue.of(setting, variable, setting.environmentName()));
      } else if (!file.isEmpty()) {
        putFile(setting, file);
      }
      if (given.containsKey(setting)) {
        precedences.put(setting, flag == null ? Precedence.ENVIRONMENT : Precedence.FLAG);
      }
      if (flag != null) {
        addOrigin(setting, "-" + setting.key());
      }
      if (!variable.isEmpty() || !file.isEmpty()) {
        addOrigin(
            setting, file.isEmpty() ? setting.environmentName() : setting.fileEnvironmentName());
      }
    }
  }

  private void putFile(Setting setting, String file) {
    String origin = setting.fileEnvironmentName();
    try {
      given.put(setting, ConfiguredValue.ofFile(TextFile.read(file), origin));
    } catch (InvalidSettingException error) {
      // If the user put the secret into the _FILE variable by mistake, quoting the file name would
      // leak it.
      String named = setting.isConfidential(file) ? "the file" : "\"" + file + "\"";
      errors.add(origin + ": " + named + " " + error.getMessage());
    }
  }

  /** Adds the values from the settings file. Values that are already set take precedence. */
  void addBelow(Map<Setting, ConfiguredValue> file) {
    file.forEach((setting, value) -> {
      addOrigin(setting, value.origin());
      if (given.putIfAbsent(setting, value) == null) {
        precedences.put(setting, Precedence.FILE);
      }
    });
  }

  /** Sets a value that no flag, variable or line of the settings file has given. */
  void addDefault(Setting setting, ConfiguredValue value) {
    given.putIfAbsent(setting, value);
  }

  /** Replaces the text of a setting, if it is set. */
  void replace(Setting setting, UnaryOperator<String> change) {
    given.computeIfPresent(
        setting,
        (_, old) ->
            new ConfiguredValue(change.apply(old.value()), old.origin(), old.placeholder()));
  }

  /** Sets a default that is derived from other settings. {@link #isGiven} ignores it. */
  void derive(Setting setting, ConfiguredValue value) {
    derived.put(setting, value);
  }

  /** Parses a setting. If its value is invalid, records an error and returns the default. */
  <T> T read(Setting setting, Parser<T> parser) {
    ConfiguredValue value = given.getOrDefault(setting, derived.get(setting));
    if (value != null) {
      try {
        return parser.read(value.value());
      } catch (InvalidSettingException error) {
        note(value, value.value(), error);
      }
    }
    return byDefault(setting, parser);
  }

  /** Parses a list setting. Invalid items are recorded as errors and skipped. */
  <T> List<T> readAll(Setting setting, Parser<T> parser) {
    ConfiguredValue value = given.get(setting);
    if (value == null) {
      return setting.defaultValue().isEmpty() ? List.of() : List.of(byDefault(setting, parser));
    }
    List<T> all = new ArrayList<>();
    if (!value.value().isEmpty() || !setting.defaultValue().isEmpty()) {
      for (String text : texts(setting)) {
        try {
          all.add(parser.read(text));
        } catch (InvalidSettingException error) {
          note(value, text, error);
        }
      }
    }
    return all;
  }

  List<String> texts(Setting setting) {
    ConfiguredValue value = given.get(setting);
    return value == null
        ? List.of()
        : Stream.of(value.value().split(",", -1)).map(String::strip).toList();
  }

  boolean isGiven(Setting setting) {
    ConfiguredValue value = given.get(setting);
    return value != null && !value.value().isEmpty();
  }

  /** Returns the unparsed value, or {@link EffectiveSetting#HIDDEN} if it is confidential. */
  String shown(Setting setting) {
    ConfiguredValue value = given.get(setting);
    if (value == null) {
      return setting.defaultValue();
    }
    return value.placeholder() == null ? value.value() : EffectiveSetting.HIDDEN;
  }

  /** Returns the flags, variables and lines that set a setting, starting with the effective one. */
  List<String> origins(Setting setting) {
    return List.copyOf(origins.getOrDefault(setting, List.of()));
  }

  private void addOrigin(Setting setting, String origin) {
    origins.computeIfAbsent(setting, _ -> new ArrayList<>()).add(origin);
  }

  Precedence precedence(Setting setting) {
    return isGiven(setting)
        ? precedences.getOrDefault(setting, Precedence.DEFAULT)
        : Precedence.DEFAULT;
  }

  /**
   * Records a conflict with other settings. The message is prefixed with the source of the value.
   */
  void addError(Setting setting, String fault) {
    ConfiguredValue value = given.get(setting);
    errors.add((value == null ? "-" + setting.key() : value.origin()) + ": " + fault);
  }

  private void note(ConfiguredValue value, String text, InvalidSettingException error) {
    errors.add(value.origin() + ": " + value.shown(text) + " " + error.getMessage());
  }

  List<String> errors() {
    return errors;
  }

  private static <T> T byDefault(Setting setting, Parser<T> parser) {
    try {
      return parser.read(setting.defaultValue());
    } catch (InvalidSettingException error) {
      throw new AssertionError("the default of " + setting + " " + error.getMessage(), error);
    }
  }
}
