package gotourl.config;

import gotourl.access.ApiKey.SecretHash;
import java.time.Duration;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings for the audit log.
 *
 * @param retention how long events are kept; zero means forever
 * @param values the server's settings that differ from their defaults, by key. A confidential value
 *     is replaced by a fingerprint.
 */
public record AuditSettings(Duration retention, SortedMap<String, String> values) {

  /** Enough to notice a change, but too little to identify a random secret. */
  private static final int FINGERPRINT_BYTES = 4;

  static AuditSettings of(SettingValues values) {
    SortedMap<String, String> given = new TreeMap<>();
    for (Setting setting : Setting.values()) {
      String shown = values.shown(setting);
      if (setting.appliesTo(Setting.Use.SERVE) && !setting.isDefault(shown)) {
        String text = values.read(setting, each -> each);
        boolean isHidden = !shown.equals(text) || ConfiguredValue.hasPassword(text);
        given.put(setting.key(), isHidden ? fingerprint(text) : absolute(setting, values, text));
      }
    }
    return new AuditSettings(
        Duration.ofDays(values.read(Setting.AUDIT_DAYS, SettingParsers::days)), given);
  }

  /** A command that inherits a list of hosts may have another working directory. */
  private static String absolute(Setting setting, SettingValues values, String text) {
    return setting == Setting.BLOCKLIST || setting == Setting.ALLOWLIST
        ? values
            .read(setting, SettingParsers::optionalPath)
            .map(path -> path.toAbsolutePath().toString())
            .orElse(text)
        : text;
  }

  private static String fingerprint(String text) {
    return EffectiveSetting.HIDDEN
        + HexFormat.of().formatHex(SecretHash.ofText(text).bytes(), 0, FINGERPRINT_BYTES);
  }

  /**
   * Returns the value to show, without a fingerprint.
   *
   * @param value an entry of {@link #values}, or null for the default
   * @return null if the setting is not set and has no default
   */
  public static @Nullable String shown(String key, @Nullable String value) {
    if (value != null) {
      return value.startsWith(EffectiveSetting.HIDDEN) ? EffectiveSetting.HIDDEN : value;
    }
    return Stream.of(Setting.values())
        .filter(setting -> setting.key().equals(key) && !setting.defaultValue().isEmpty())
        .map(Setting::defaultValue)
        .findAny()
        .orElse(null);
  }
}
