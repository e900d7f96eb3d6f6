package gotourl.click;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A click property that can be used for grouping and filtering. */
public enum Dimension {
  /** The link number in decimal. */
  LINK("link"),
  REFERRER("referrer"),
  REFERRER_PAGE("referrerPage"),
  COUNTRY("country"),
  LANGUAGE("language"),
  BROWSER("browser"),
  SYSTEM("system"),
  DEVICE("device"),
  /** {@code 0} for the link's own target, or {@code n} for the target of its nth rule. */
  TARGET("target"),
  /** Unlike {@link #TARGET}, a rule's ID stays the same when the rules are reordered. */
  RULE("rule"),
  SOURCE("source"),
  CHANNEL("channel"),
  UTM_SOURCE("utmSource"),
  UTM_MEDIUM("utmMedium"),
  UTM_CAMPAIGN("utmCampaign"),
  /** {@code true} or {@code false}. */
  QR("qr"),
  REGION("region"),
  CITY("city"),
  PATH("path"),
  CHANNEL_GROUP("channelGroup"),
  /** A region with its country, as a {@link PlaceName}. */
  FULL_REGION("fullRegion"),
  /** A city with its region and country, as a {@link PlaceName}. */
  FULL_CITY("fullCity");

  private final String apiName;

  Dimension(String apiName) {
    this.apiName = apiName;
  }

  public String apiName() {
    return apiName;
  }

  public static Optional<Dimension> fromApiName(String apiName) {
    return Arrays.stream(values()).filter(each -> each.apiName.equals(apiName)).findFirst();
  }

  /** Returns whether the values are free text, which a filter must match exactly. */
  public boolean isCaseSensitive() {
    return switch (this) {
      case REFERRER_PAGE, UTM_SOURCE, UTM_MEDIUM, UTM_CAMPAIGN, REGION, CITY, PATH -> true;
      case FULL_REGION, FULL_CITY -> true;
      default -> false;
    };
  }

  /** Returns whether a value can contain a comma, so that a filter cannot be written as a list. */
  public boolean mayContainCommas() {
    return isCaseSensitive() || this == SOURCE;
  }

  /** Returns a click's value for this dimension, or an empty string if it is unknown. */
  public String of(Click click) {
    return switch (this) {
      case LINK -> Long.toString(click.link());
      case REFERRER -> click.referrer();
      case REFERRER_PAGE -> click.referrerPage();
      case COUNTRY -> click.country();
      case LANGUAGE -> click.language();
      case BROWSER -> click.browser();
      case SYSTEM -> click.system();
      case DEVICE -> click.device();
      case TARGET -> Integer.toString(click.target());
      case RULE -> click.storedRule();
      case SOURCE, CHANNEL -> Attribution.derive(derivation(), click);
      case CHANNEL_GROUP -> ChannelGroup.of(click, Attribution.CHANNEL, ChannelGroup.AD_STEPS);
      case UTM_SOURCE -> click.campaign().source();
      case UTM_MEDIUM -> click.campaign().medium();
      case UTM_CAMPAIGN -> click.campaign().name();
      case QR -> Boolean.toString(click.isQr());
      case REGION -> click.region();
      case CITY -> click.city();
      case FULL_REGION, FULL_CITY ->
          PlaceName.of(placeParts().stream().map(part -> part.of(click)).toList());
      case PATH -> click.path();
    };
  }

  /** Returns whether the values are {@link PlaceName}s, which are not stored. */
  public boolean isPlace() {
    return !placeParts().isEmpty();
  }

  /** Returns the stored dimensions that identify a place, and none for any other dimension. */
  public List<Dimension> placeParts() {
    return switch (this) {
      case FULL_REGION -> List.of(REGION, COUNTRY);
      case FULL_CITY -> List.of(CITY, REGION, COUNTRY);
      default -> List.of();
    };
  }

  /** Returns whether the values are computed from a click's origin instead of being stored. */
  public boolean isDerived() {
    return this == CHANNEL_GROUP || !derivation().isEmpty();
  }

  /** Returns the steps that derive a source or channel, and none for any other dimension. */
  public List<Attribution.Step> derivation() {
    return this == SOURCE ? Attribution.SOURCE : this == CHANNEL ? Attribution.CHANNEL : List.of();
  }
}
