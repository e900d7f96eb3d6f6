package gotourl.link;

import gotourl.link.code.CodeReference;
import gotourl.link.rule.Rules;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.UrlTemplate;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/**
 * The settings that decide whether and how a link redirects. Nearly all links have none and share
 * the instance {@link #NONE}, which the redirect path recognizes by identity.
 *
 * @param enabled if false, visitors get the same response as for a missing link
 * @param trashed whether the link is in the trash, where it acts as missing but keeps its code
 * @param isUndone whether the link is in the trash because its import was undone, so that a new
 *     import may take its code
 * @param validSince the link is inactive before this time (see {@link #isTime(Instant)})
 * @param validUntil the link is inactive from this time on
 * @param forwardsQuery whether the request's query string is added to the target
 * @param redirectStatus 301, 302, 303, 307 or 308, or 0 for the server's default
 * @param cacheSeconds how long a response may be cached, or 0 to forbid caching
 * @param crawlable whether crawlers may index the link
 * @param maxVisits the visit limit across all versions, or {@link #NO_VISIT_LIMIT}
 * @param confirmsVisit whether visitors of a link with a visit limit must press a button
 * @param expiredUrl the target after the link has expired or reached its visit limit
 * @param password the hash of the password that visitors must enter
 * @param rules the redirect rules, which can choose a different target
 * @param preview the card that link preview bots get instead of the redirect
 * @param extraPath what happens to a path after the short code that the template does not take
 * @param template the target for requests with a path after the short code
 * @param isPrivate whether only signed-in visitors may follow the link
 * @param movedTo a {@link CodeReference} to the link's current code, if this is a previous code. An
 *     enabled previous code is served with that link's settings ({@link LinkStore#peekCurrent}).
 */
@RecordBuilder
public record LinkSettings(
    boolean enabled,
    boolean trashed,
    boolean isUndone,
    Optional<Instant> validSince,
    Optional<Instant> validUntil,
    boolean forwardsQuery,
    int redirectStatus,
    int cacheSeconds,
    boolean crawlable,
    int maxVisits,
    boolean confirmsVisit,
    Optional<String> expiredUrl,
    Optional<PasswordHash> password,
    Rules rules,
    SocialPreview preview,
    ExtraPath extraPath,
    Optional<UrlTemplate> template,
    boolean isPrivate,
    Optional<String> movedTo)
    implements LinkSettingsBuilder.With {

  /** The maximum cache time: one year, as the HTTP RFCs recommend. */
  public static final int MAX_CACHE_SECONDS = 31_536_000;

  /**
   * The latest allowed timestamp. Other software does not expect years with five or more digits.
   */
  public static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59.999Z");

  /**
   * The most segments in the code of a link that takes paths. Each costs a lookup for every unknown
   * path that is long enough.
   */
  public static final int MAX_PREFIX_SEGMENTS = 5;

  /** The value of {@link #redirectStatus} for the server's default. */
  public static final int DEFAULT_STATUS = 0;

  /** The value of {@link #maxVisits} for no limit. */
  public static final int NO_VISIT_LIMIT = 0;

  public static final LinkSettings NONE =
      new LinkSettings(
          true,
          false,
          false,
          Optional.empty(),
          Optional.empty(),
          false,
          DEFAULT_STATUS,
          0,
          false,
          NO_VISIT_LIMIT,
          false,
          Optional.empty(),
          Optional.empty(),
          Rules.NONE,
          SocialPreview.NONE,
          ExtraPath.NONE,
          Optional.empty(),
          false,
          Optional.empty());

  public LinkSettings {
    isUndone &= trashed;
    expiredUrl =
        expiredUrl.isPresent() && expiredUrl.get().isEmpty() ? Optional.empty() : expiredUrl;
    if (!isStatus(redirectStatus)) {
      throw new IllegalArgumentException("invalid redirect status: " + redirectStatus);
    }
    if (!isTime(validSince) || !isTime(validUntil)) {
      throw new IllegalArgumentException(
          "timestamp out of range: " + validSince + ", " + validUntil);
    }
    if (cacheSeconds < 0 || cacheSeconds > MAX_CACHE_SECONDS) {
      throw new IllegalArgumentException("cacheSeconds is out of range: " + cacheSeconds);
    }
    if (maxVisits < NO_VISIT_LIMIT) {
      throw new IllegalArgumentException("maxVisits must not be negative: " + maxVisits);
    }
  }

  private static boolean isTime(Optional<Instant> time) {
    return time.map(LinkSettings::isTime).orElse(true);
  }

  /** Returns whether the time is between 1970 and {@link #MAX_TIME}, in whole milliseconds. */
  public static boolean isTime(Instant time) {
    return !time.isBefore(Instant.EPOCH)
        && !time.isAfter(MAX_TIME)
        && time.equals(time.truncatedTo(ChronoUnit.MILLIS));
  }

  public static boolean isStatus(int status) {
    return switch (status) {
      case DEFAULT_STATUS, 301, 302, 303, 307, 308 -> true;
      default -> false;
    };
  }

  /** Returns whether these are the settings of a link, not of an alias or a previous code. */
  public boolean isCurrentCode() {
    return movedTo.isEmpty();
  }

  /** Returns a copy with the settings that an alias or previous code has of its own. */
  public LinkSettings withOwnValuesOf(LinkSettings code) {
    return with()
        .enabled(code.enabled)
        .trashed(code.trashed)
        .isUndone(code.isUndone)
        .movedTo(code.movedTo)
        .build();
  }

  public boolean hasVisitLimit() {
    return maxVisits != NO_VISIT_LIMIT;
  }

  /** Returns whether {@link #confirmsVisit} takes effect. */
  public boolean requiresConfirmation() {
    return confirmsVisit && hasVisitLimit();
  }

  public boolean hasExpiredAt(Instant at) {
    return validUntil.isPresent() && !at.isBefore(validUntil.get());
  }

  /**
   * Returns whether the link would expire before it becomes valid. Such settings are rejected for
   * new links, but older versions of Goto may have saved them.
   */
  public boolean endsBeforeItBegins() {
    return validSince.isPresent()
        && validUntil.isPresent()
        && !validSince.get().isBefore(validUntil.get());
  }

  /** Returns whether the link redirects any request that has a path after its short code. */
  public boolean takesPaths() {
    return extraPath != ExtraPath.NONE || template.isPresent();
  }

  /** Returns whether the link redirects a request that has this path after its short code. */
  public boolean takes(PathSuffix suffix) {
    return suffix.isEmpty()
        || extraPath != ExtraPath.NONE
        || (template.isPresent() && template.get().fits(suffix));
  }

  /** Returns whether these settings take paths although the code has too many segments for that. */
  public boolean isTooDeepForPaths(String code) {
    return takesPaths() && code.chars().filter(c -> c == '/').count() >= MAX_PREFIX_SEGMENTS;
  }

  public boolean hasSamePathsAs(LinkSettings other) {
    return extraPath == other.extraPath && template.equals(other.template);
  }

  public boolean hasSameValidityAs(LinkSettings other) {
    return validSince.equals(other.validSince) && validUntil.equals(other.validUntil);
  }

  public LinkSettings withPrivate(boolean other) {
    return withIsPrivate(other);
  }

  /** What a link does with a path after its short code, unless its template takes that path. */
  public enum ExtraPath {
    /** The request is treated as one for an unknown code. */
    NONE,

    /** The path is added to the path of the target. */
    APPEND,

    /** The visitor is sent to the target as it is. */
    IGNORE;

    /** Returns the name that the API, files and the cluster's tables use. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Throws {@link IllegalArgumentException} if no value has this label. */
    public static ExtraPath of(String label) {
      return valueOf(label.toUpperCase(Locale.ROOT));
    }
  }
}
