package gotourl.config;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A server setting and its value as text, for display to administrators.
 *
 * @param value the value, or {@link #HIDDEN} if it may be secret
 * @param origins the flags, variables and lines that set it, starting with the effective one
 */
public record EffectiveSetting(
    Setting setting, String value, boolean isDefault, List<String> origins) {

  /** The placeholder for a confidential value. */
  static final String HIDDEN = "•••";

  /** The settings that are shown even when they have their default value. */
  private static final Set<Setting> NOTABLE =
      EnumSet.of(
          Setting.ADD,
          Setting.BLOCKLIST,
          Setting.ALLOWLIST,
          Setting.SCHEMES,
          Setting.SYNC,
          Setting.HISTORY_DAYS,
          Setting.HISTORY_VERSIONS,
          Setting.BIN_DAYS,
          Setting.EXPIRED_DAYS,
          Setting.CLICKS,
          Setting.CLICK_DAYS,
          Setting.BACKUP_DIR);

  /**
   * Returns the server settings to display, in declaration order: those in {@link #NOTABLE} and
   * those that are set.
   *
   * @param isInCluster whether to omit the settings of the embedded store
   */
  static List<EffectiveSetting> of(SettingValues values, boolean isInCluster) {
    return Arrays.stream(Setting.values())
        .filter(setting -> setting.appliesTo(Setting.Use.SERVE))
        .filter(setting -> !isInCluster || !ClusterSettings.EMBEDDED_ONLY.contains(setting))
        .filter(setting -> !isInCluster || setting != Setting.SYNC)
        .map(setting -> of(setting, values))
        .filter(each -> !each.origins.isEmpty() || NOTABLE.contains(each.setting))
        .toList();
  }

  private static EffectiveSetting of(Setting setting, SettingValues values) {
    String value = values.shown(setting);
    return new EffectiveSetting(setting, value, setting.isDefault(value), values.origins(setting));
  }
}
