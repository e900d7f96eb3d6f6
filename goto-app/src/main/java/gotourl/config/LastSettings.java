package gotourl.config;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes the settings that a server had last the defaults of a command that works on its data.
 * Flags, variables and the settings file still win.
 */
public final class LastSettings {

  /** The settings that decide what a command saves or exports. */
  private static final Set<Setting> INHERITED =
      EnumSet.of(
          Setting.HOST,
          Setting.REDIRECT,
          Setting.BLOCKLIST,
          Setting.ALLOWLIST,
          Setting.SCHEMES,
          Setting.HISTORY_DAYS,
          Setting.AUDIT_DAYS,
          Setting.CLICK_DAYS);

  /** The settings from which a server derives its host. */
  private static final Set<Setting> LISTENERS =
      EnumSet.of(Setting.HTTP, Setting.HTTPS, Setting.HTTPS_REDIRECT);

  private final SettingValues values;
  private final Map<String, String> environment;

  LastSettings(SettingValues values, Map<String, String> environment) {
    this.values = values;
    this.environment = environment;
  }

  /** Returns the server's settings that {@link #inherit} reads. */
  public static Map<String, String> of(AuditSettings server) {
    Map<String, String> needed = new TreeMap<>();
    for (Setting setting : Setting.values()) {
      String value = server.values().get(setting.key());
      if (value != null && (INHERITED.contains(setting) || LISTENERS.contains(setting))) {
        needed.put(setting.key(), value);
      }
    }
    return needed;
  }

  /**
   * Returns the configuration with these defaults.
   *
   * @param last the server's {@link AuditSettings#values}
   */
  public Configuration.Loaded inherit(Map<String, String> last) {
    Map<Setting, String> flags = new EnumMap<>(Setting.class);
    EnumSet.allOf(Setting.class).stream()
        .filter(setting -> last.containsKey(setting.key()))
        .forEach(setting -> flags.put(setting, last.get(setting.key())));
    SettingValues server = new SettingValues(flags, Map.of());
    PublicHost.byDefault(server).ifPresent(host -> flags.putIfAbsent(Setting.HOST, host.value()));
    flags.computeIfPresent(Setting.HOST, (_, host) -> PublicHost.withScheme(host, server));
    flags.keySet().retainAll(INHERITED);
    flags.forEach(this::inherit);
    return Configuration.load(values, environment);
  }

  private void inherit(Setting setting, String value) {
    if (!values.origins(setting).isEmpty()) {
      return;
    }
    boolean isList = setting == Setting.BLOCKLIST || setting == Setting.ALLOWLIST;
    if (value.startsWith(EffectiveSetting.HIDDEN)) {
      values.addError(
          setting,
          "the server read this setting from a file, so set %s here too"
              .formatted(setting.fileEnvironmentName()));
    } else if (isList && !Path.of(value).isAbsolute()) {
      values.addError(
          setting,
          "the server read \"%s\" from an unknown directory, so name that file here too"
              .formatted(value));
    } else {
      values.addDefault(setting, new ConfiguredValue(value, "the server's -" + setting.key()));
    }
  }
}
