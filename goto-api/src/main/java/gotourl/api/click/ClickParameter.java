package gotourl.api.click;

import gotourl.api.message.ClickDays;
import gotourl.api.message.RequestField;
import gotourl.click.ChannelGroup;
import gotourl.click.Dimension;
import gotourl.click.Interval;
import gotourl.click.StatisticsQuery;
import gotourl.json.JsonType;
import gotourl.link.document.RelativePeriod;
import gotourl.link.ranking.TagClicks;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The query parameters of all requests about clicks. */
@SuppressWarnings("ImmutableEnumChecker") // A Spec is immutable.
enum ClickParameter implements RequestField {
  CODE(
      "code",
      "Selects the clicks on the link with this short code, including its aliases and previous"
          + " codes. An alias selects its link, and a previous code only its own clicks.",
      JsonType.TEXT),
  DOMAIN(
      "domain",
      "Selects the clicks on this domain. Use DEFAULT for the default domain. If \"code\""
          + " is set, this is the link's domain and defaults to DEFAULT.",
      JsonType.TEXT),
  TAG("tag", "Selects the clicks on links that currently have this tag.", JsonType.TEXT),
  ORPHANS(
      "orphans",
      "If true, selects unmatched visits, which reached no active link, instead of clicks. They"
          + " have no tags, so a key that is limited to tags sees none. Their breakdown by link has"
          + " the values base, unknown and inactive.",
      JsonType.FLAG.withDefault(false)),
  FROM(
      "from",
      "The start of the time range: a date in the given time zone, such as 2026-01-31, or"
          + " a timestamp, such as 2026-01-31T08:00:00Z. By default, statistics cover the last "
          + Timespan.DEFAULT_DAYS
          + " days including today, and lists cover all clicks.",
      JsonType.TEXT),
  TO(
      "to",
      "The end of the time range: a date (inclusive) or a timestamp (exclusive). Defaults"
          + " to the end of today.",
      JsonType.TEXT),
  ZONE("zone", ClickDays.ZONE_DESCRIPTION, JsonType.TEXT.withDefault("UTC")),
  INTERVAL(
      "interval",
      "The length of each period in the time series. Weeks start on Monday.",
      JsonType.oneOf(List.of(Interval.values()), Interval::apiName)
          .withDefault(Interval.DAY.apiName())),
  BY(
      "by",
      "Adds a breakdown by each of these comma-separated properties: "
          + String.join(", ", TagClicks.BREAKDOWNS)
          + ". expiredLink needs orphans=true, and lists the inactive links that were visited.",
      JsonType.TEXT),
  TOP(
      "top",
      "The maximum number of values in each breakdown, for each of the compared time ranges.",
      JsonType.integer(1, StatisticsQuery.MAX_TOP).withDefault(ClickQuery.DEFAULT_TOP)),
  BOTS(
      "bots",
      "Whether clicks by known bots and tools are included.",
      JsonType.oneOf("exclude", "include", "only").withDefault("exclude")),
  REFERRER(Dimension.REFERRER, "Filters by the host of the referring page, ignoring www."),
  REFERRER_PAGE(Dimension.REFERRER_PAGE, "Filters by the host and path of one referring page."),
  COUNTRY(Dimension.COUNTRY, "Filters by ISO 3166 country code, such as DE."),
  LANGUAGE(Dimension.LANGUAGE, "Filters by language, such as de."),
  BROWSER(
      Dimension.BROWSER,
      "Filters by browser or app, such as chrome, brave or instagram. Unknown apps are webview, and"
          + " unknown browsers are other. Later versions may add names."),
  SYSTEM(Dimension.SYSTEM, "Filters by operating system, such as android."),
  DEVICE(Dimension.DEVICE, "Filters by device type: mobile, tablet, desktop or other."),
  TARGET(Dimension.TARGET, "Filters by target: 0 is the link's own target, and n is its nth rule."),
  RULE(Dimension.RULE, "Filters by the ID of a redirect rule, or by default if no rule matched."),
  SOURCE(Dimension.SOURCE, "Filters by one source, such as Facebook. Case is ignored."),
  CHANNEL(
      Dimension.CHANNEL, "Filters by channel: " + String.join(", ", FilterValues.CHANNELS) + "."),
  UTM_SOURCE(Dimension.UTM_SOURCE, "Filters by one exact value of utm_source."),
  UTM_MEDIUM(Dimension.UTM_MEDIUM, "Filters by one exact value of utm_medium."),
  UTM_CAMPAIGN(Dimension.UTM_CAMPAIGN, "Filters by one exact value of utm_campaign."),
  QR(
      Dimension.QR,
      "If true, selects only scans of tracked QR codes. If false, selects all other clicks.",
      JsonType.FLAG),
  REGION(Dimension.REGION, "Filters by one exact region name, in any country."),
  CITY(Dimension.CITY, "Filters by one exact city name, in any region and country."),
  PATH(Dimension.PATH, "Filters unmatched visits by one unknown path, without the leading slash."),
  LIMIT(
      "limit",
      "The maximum number of clicks per page.",
      JsonType.integer(1, ClickQuery.MAX_LIMIT).withDefault(ClickQuery.DEFAULT_LIMIT)),
  CURSOR("cursor", CURSOR_DESCRIPTION, JsonType.TEXT),
  VISITOR(
      "visitor",
      "Selects the clicks of the visitor with this number. Requires \"day\".",
      JsonType.integer(1, 0xffff_ffffL)),
  DAY(
      "day",
      "The UTC day that the visitor number applies to.",
      JsonType.TEXT.with("format", "date")),
  CHANNEL_GROUP(
      Dimension.CHANNEL_GROUP,
      "Filters by channel, with ads counted separately: "
          + String.join(", ", ChannelGroup.ALL)
          + ". An ad is recognized by its utm_medium, utm_source or referrer."),
  FULL_REGION(
      Dimension.FULL_REGION,
      "Filters by one region with its country, such as Limburg|NL. It has the same format as fullCity."),
  FULL_CITY(
      Dimension.FULL_CITY,
      "Filters by one city with its region and country, such as Portland|Maine|US. An unknown part"
          + " is empty, and % and | within a part are percent-encoded. A name alone selects all"
          + " cities with that name. A cluster's aggregates list only such names."),
  FORMAT(
      "format",
      "Sends all matching clicks as the text of a file, instead of one page.",
      JsonType.oneOf("csv", "ndjson")),
  COMPARE(
      "compare",
      "If true, the values of the breakdowns by link, source, utmCampaign and country have a comparison with the preceding time range. These breakdowns then also list the top values of that range, even if they have no clicks now.",
      JsonType.FLAG.withDefault(false)),
  PERIOD(
      "period",
      "A time range that follows the calendar, instead of from and to. lastWeek is Monday to Sunday. month and year end today, and are compared with the same days of the month or year before.",
      JsonType.oneOf(RelativePeriod.NAMES, name -> name));

  static final Set<ClickParameter> OF_STATISTICS = ofStatistics();

  static final Set<ClickParameter> OF_DESTINATIONS = ofDestinations();

  static final Set<ClickParameter> OF_LIST = ofList();

  /** The parameters for downloading clicks as a file, which has no limit or cursor. */
  static final Set<ClickParameter> OF_FILE = ofFile();

  static final Set<ClickParameter> OF_DELETION =
      Collections.unmodifiableSet(EnumSet.of(CODE, DOMAIN, ORPHANS, VISITOR, DAY));

  private final Spec spec;
  private final @Nullable Dimension dimension;

  ClickParameter(String name, String description, JsonType<?> type) {
    this.spec = new Spec(name, description, type);
    this.dimension = null;
  }

  ClickParameter(Dimension dimension, String description) {
    this(
        dimension,
        description
            + (dimension.mayContainCommas() ? "" : " Separate values with commas.")
            + " An empty value matches unknown values.",
        JsonType.TEXT);
  }

  ClickParameter(Dimension dimension, String description, JsonType<?> type) {
    this.spec = new Spec(dimension.apiName(), description, type);
    this.dimension = dimension;
  }

  private static Set<ClickParameter> ofStatistics() {
    return Collections.unmodifiableSet(
        EnumSet.complementOf(EnumSet.of(LIMIT, CURSOR, VISITOR, DAY, FORMAT)));
  }

  private static Set<ClickParameter> ofDestinations() {
    Set<ClickParameter> all = EnumSet.copyOf(OF_STATISTICS);
    all.removeAll(EnumSet.of(TAG, ORPHANS, INTERVAL, BY, TOP, COMPARE, PERIOD));
    return Collections.unmodifiableSet(all);
  }

  private static Set<ClickParameter> ofList() {
    return Collections.unmodifiableSet(
        EnumSet.complementOf(EnumSet.of(INTERVAL, BY, TOP, VISITOR, DAY, FORMAT, COMPARE, PERIOD)));
  }

  private static Set<ClickParameter> ofFile() {
    Set<ClickParameter> all = EnumSet.copyOf(OF_LIST);
    all.removeAll(EnumSet.of(LIMIT, CURSOR));
    return Collections.unmodifiableSet(all);
  }

  @Override
  public Spec spec() {
    return spec;
  }

  Optional<Dimension> dimension() {
    return Optional.ofNullable(dimension);
  }
}
