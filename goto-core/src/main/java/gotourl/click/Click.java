package gotourl.click;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;

/**
 * The stored form of a click. Unknown strings are empty. If the visitor opted out of tracking, only
 * the link, time, target, rule, bot flag and the target's own campaign are known.
 *
 * @param link the number of a link or an {@link Orphan}
 * @param time accurate to the second, or to 15 minutes once the details have {@linkplain
 *     ClickStore#areDetailsExpired expired}
 * @param target 0 for the link's own target, or n for the target of its nth rule
 * @param isBot whether the request came from a known bot or tool
 * @param referrer the lowercase host of the referring page
 * @param referrerPage the host and path of that page, if the browser sent more than the host
 * @param country a two-letter country code in uppercase
 * @param language the two- or three-letter code of the visitor's preferred language
 * @param browser the name of the browser or app, such as {@code chrome}
 * @param system the operating system, such as {@code android}
 * @param device {@code mobile}, {@code tablet}, {@code desktop} or {@code other}
 * @param visitor a visitor ID that changes every UTC day, or 0 if it is unknown
 * @param storedRule the {@link #rule()}, or the reference of {@link ExpiredVisits}. Only stores
 *     read it.
 * @param isQr whether the short URL had the marker of a QR code
 * @param path the requested path of an {@link Orphan#UNKNOWN} visit
 * @param first replaces the visitor ID after it has expired
 */
@RecordBuilder
public record Click(
    long link,
    Instant time,
    int target,
    boolean isBot,
    String referrer,
    String referrerPage,
    String country,
    String language,
    String browser,
    String system,
    String device,
    int visitor,
    String storedRule,
    Campaign campaign,
    boolean isQr,
    String region,
    String city,
    String path,
    FirstClick first) {

  /** The time precision of old clicks, in seconds. All time zone offsets are multiples of it. */
  public static final long QUARTER_HOUR = 15 * 60;

  /** The value of {@link #rule} if no rule matched. */
  public static final String OWN_TARGET = "default";

  /** Replaces a rare string when a month has too many different ones. */
  public static final String DROPPED_TEXT = "other";

  /** The maximum length of {@link #path}. Visitors choose it, and can send a new one each time. */
  public static final int MAX_PATH_CHARS = 128;

  private static final Click BLANK = withoutDetails(0, Instant.EPOCH);

  public Click {
    if (visitor != 0 && first != FirstClick.NO) {
      throw new IllegalArgumentException("a click with a visitor ID has no first-click flag");
    }
  }

  /** Creates a click with the properties that version 0 of the click formats has. */
  public Click(
      long link,
      Instant time,
      int target,
      boolean isBot,
      String referrer,
      String referrerPage,
      String country,
      String language,
      String browser,
      String system,
      String device,
      int visitor) {
    this(
        link,
        time,
        target,
        isBot,
        referrer,
        referrerPage,
        country,
        language,
        browser,
        system,
        device,
        visitor,
        "",
        Campaign.NONE,
        false,
        "",
        "",
        "",
        FirstClick.NO);
  }

  public static Click withoutDetails(long link, Instant time) {
    return new Click(link, time, 0, false, "", "", "", "", "", "", "", 0);
  }

  /** Starts building a click whose other properties are unknown. */
  public static ClickBuilder at(long link, Instant time) {
    return BLANK.toBuilder().link(link).time(time);
  }

  /**
   * Returns the ID of the rule that chose the target, or {@link #OWN_TARGET}. It is never the
   * number of an expired link, which would mean another link in another store.
   */
  public String rule() {
    return Orphan.of(link).orElse(null) == Orphan.INACTIVE ? "" : storedRule;
  }

  public ClickBuilder toBuilder() {
    return ClickBuilder.builder(this);
  }

  /** Returns the time of the click as the number of 15-minute intervals since the epoch. */
  public long quarterHour() {
    return Math.floorDiv(time.getEpochSecond(), QUARTER_HOUR);
  }

  /**
   * The values of {@code utm_source}, {@code utm_medium} and {@code utm_campaign}, or empty
   * strings.
   */
  public record Campaign(String source, String medium, String name) {

    public static final Campaign NONE = new Campaign("", "", "");

    /** The maximum length of each value. Visitors can send a new value with each click. */
    public static final int MAX_CHARS = 128;

    /**
     * Returns these values, with missing ones taken from another campaign. The source and the
     * medium are taken only together, because a medium describes its source.
     */
    public Campaign orElse(Campaign other) {
      if (equals(NONE)) {
        return other;
      }
      Campaign origin = source.isEmpty() && medium.isEmpty() ? other : this;
      return new Campaign(origin.source, origin.medium, name.isEmpty() ? other.name : name);
    }
  }
}
