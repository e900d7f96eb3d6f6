package gotourl.config;

import gotourl.visitor.AddressBlock;
import java.util.List;

/**
 * The settings for click tracking.
 *
 * @param isRecorded whether new clicks are recorded. Existing clicks are kept either way
 * @param fullDays the number of days to keep full click details, or 0 to aggregate them as soon as
 *     possible
 * @param recordsCities whether clicks get a region and a city in addition to the country
 */
public record ClickSettings(boolean isRecorded, int fullDays, boolean recordsCities) {

  /** The maximum number of excluded ranges. Each click is checked against all of them. */
  static final int MAX_EXCLUDED = 100;

  static ClickSettings of(SettingValues values) {
    boolean cities = values.read(Setting.GEOIP_CITIES, SettingParsers::onOrOff);
    if (cities && !values.isGiven(Setting.GEOIP) && !values.isGiven(Setting.GEOIP_URL)) {
      values.addError(Setting.GEOIP_CITIES, "requires -geoip or -geoip-url with a city database");
    }
    return new ClickSettings(
        values.read(Setting.CLICKS, SettingParsers::onOrOff),
        values.read(Setting.CLICK_DAYS, SettingParsers::days),
        cities);
  }

  static List<AddressBlock> excludedClients(SettingValues values) {
    List<AddressBlock> ranges = values.readAll(Setting.CLICK_EXCLUDE, SettingParsers::range);
    if (ranges.size() > MAX_EXCLUDED) {
      values.addError(
          Setting.CLICK_EXCLUDE,
          "has " + ranges.size() + " entries, but the limit is " + MAX_EXCLUDED);
    }
    return ranges;
  }
}
