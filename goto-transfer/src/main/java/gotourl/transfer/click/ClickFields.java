package gotourl.transfer.click;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickBuilder;
import gotourl.click.FirstClick;
import gotourl.click.Orphan;
import gotourl.text.Utf16;
import gotourl.text.Whitespace;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.SourceClick;
import gotourl.transfer.model.SourceTime;
import gotourl.transfer.model.SourceValue;
import gotourl.visitor.Referrer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds a click from its column values, validating each one. */
public final class ClickFields {

  /** The click store uses 16 bits for the number of the redirect rule that a click matched. */
  private static final int MAX_TARGET = 0xffff;

  private static final long MAX_VISITOR = 0xffff_ffffL;

  /** The length limit for browser, OS and device names. Goto's own names are all shorter. */
  private static final int MAX_WORD_CHARS = 32;

  /** The length limit for regions and cities. Names in GeoIP databases are much shorter. */
  private static final int MAX_PLACE_CHARS = 128;

  private static final Pattern RULE_ID = Pattern.compile("[0-9a-f]{8}");

  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*:/");

  private final ZoneId zone;
  private final ClickBuilder click = Click.at(0, Instant.EPOCH);
  private Optional<Instant> time = Optional.empty();
  private String timeText = "";
  private String code = "";
  private String domain = "";
  private Optional<Orphan> orphan = Optional.empty();
  private int visitor;
  private FirstClick first = FirstClick.NO;
  private String utmSource = "";
  private String utmMedium = "";
  private String utmCampaign = "";
  private String path = "";

  /** Timestamps without a time zone are interpreted in {@code zone}. */
  public ClickFields(ZoneId zone) {
    this.zone = zone;
  }

  /** Returns the time as the source has written it. */
  public String timeText() {
    return timeText;
  }

  /** Sets the value of a column. Empty values are ignored. */
  public void set(ClickFileColumn column, String cell) throws InvalidRowException {
    String value =
        switch (column) {
          // Spaces are part of these values, and an export keeps them.
          case UTM_SOURCE, UTM_MEDIUM, UTM_CAMPAIGN, REGION, CITY, PATH -> cell;
          default -> Whitespace.trim(cell);
        };
    if (value.isEmpty()) {
      return;
    }
    switch (column) {
      case TIME -> {
        time = SourceTime.read(value, zone);
        timeText = value;
      }
      case SHORT_CODE -> code = value;
      case DOMAIN -> domain = value;
      case ORPHAN -> orphan = Optional.of(orphan(value));
      case TARGET -> click.target(SourceValue.between(0, MAX_TARGET, value));
      case BOT -> click.isBot(SourceValue.flag(value));
      case REFERRER -> click.referrer(referrer(value).host());
      case REFERRER_PAGE -> click.referrerPage(referrer(value).page());
      case COUNTRY -> click.country(word(column, 2, 2, value.toUpperCase(Locale.ROOT)));
      case LANGUAGE -> click.language(word(column, 2, 3, value).toLowerCase(Locale.ROOT));
      case BROWSER -> click.browser(name(column, value));
      case SYSTEM -> click.system(name(column, value));
      case DEVICE -> click.device(name(column, value));
      case VISITOR -> visitor = visitor(value);
      case RULE -> click.storedRule(rule(value));
      case UTM_SOURCE -> utmSource = text(column, Campaign.MAX_CHARS, value);
      case UTM_MEDIUM -> utmMedium = text(column, Campaign.MAX_CHARS, value);
      case UTM_CAMPAIGN -> utmCampaign = text(column, Campaign.MAX_CHARS, value);
      case QR -> click.isQr(SourceValue.flag(value));
      case REGION -> click.region(text(column, MAX_PLACE_CHARS, value));
      case CITY -> click.city(text(column, MAX_PLACE_CHARS, value));
      case PATH -> path = text(column, Click.MAX_PATH_CHARS, value);
      case FIRST -> first = first(value);
    }
  }

  private static String rule(String value) throws InvalidRowException {
    String id = value.toLowerCase(Locale.ROOT);
    if (!id.equals(Click.OWN_TARGET)
        && !id.equals(Click.DROPPED_TEXT)
        && !RULE_ID.matcher(id).matches()) {
      throw new InvalidRowException(
          QuotedText.of(value)
              + " is not a valid rule (expected \"default\" or an ID of 8 hexadecimal digits)");
    }
    return id;
  }

  private static FirstClick first(String value) throws InvalidRowException {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case ClickFileColumn.FIRST_ON_LINK -> FirstClick.ON_LINK;
      case ClickFileColumn.FIRST_TODAY -> FirstClick.TODAY;
      default ->
          throw new InvalidRowException(
              QuotedText.of(value)
                  + " is not a valid value for first (expected \"link\" or \"day\")");
    };
  }

  private static String text(ClickFileColumn column, int max, String value)
      throws InvalidRowException {
    if (value.codePointCount(0, value.length()) > max) {
      throw new InvalidRowException(
          column.label() + " " + QuotedText.of(value) + " is longer than " + max + " characters");
    }
    if (!Utf16.isWellFormed(value)) {
      throw new InvalidRowException(
          column.label() + " " + QuotedText.of(value) + " is not valid Unicode text");
    }
    return value;
  }

  /** Returns the name of a browser, system or device in lower case, as Goto records it. */
  private static String name(ClickFileColumn column, String value) throws InvalidRowException {
    return word(column, 1, MAX_WORD_CHARS, value).toLowerCase(Locale.ROOT);
  }

  private static Orphan orphan(String value) throws InvalidRowException {
    return Arrays.stream(Orphan.values())
        .filter(kind -> kind.apiName().equals(value))
        .findFirst()
        .orElseThrow(() ->
            new InvalidRowException(QuotedText.of(value) + " is not a kind of unmatched visit"));
  }

  /** Parses a host, a host with a path, or a URL. */
  private static Referrer referrer(String value) throws InvalidRowException {
    boolean isUrl = value.indexOf(':') >= 0 && SCHEME.matcher(value).lookingAt();
    Referrer read = Referrer.of(isUrl ? value : "https://" + value);
    if (read.host().isEmpty()) {
      throw new InvalidRowException(
          "the referrer " + QuotedText.of(value) + " has no valid host name");
    }
    return read;
  }

  private static String word(ClickFileColumn column, int min, int max, String value)
      throws InvalidRowException {
    boolean isWord = value.length() >= min && value.length() <= max;
    for (int i = 0; i < value.length() && isWord; i++) {
      char c = value.charAt(i);
      isWord =
          (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
    }
    if (!isWord) {
      throw new InvalidRowException(QuotedText.of(value) + " is not a valid " + column.label());
    }
    return value;
  }

  private static int visitor(String value) throws InvalidRowException {
    long number = SourceValue.count(value);
    if (number > MAX_VISITOR) {
      throw new InvalidRowException(QuotedText.of(value) + " must be between 0 and " + MAX_VISITOR);
    }
    return (int) number;
  }

  public SourceClick click(boolean isPastVisit) throws InvalidRowException {
    Instant known = time.orElseThrow(() -> new InvalidRowException("the click has no timestamp"));
    if (code.isEmpty() == orphan.isEmpty()) {
      throw new InvalidRowException(
          code.isEmpty()
              ? "the click has no short code"
              : "the click has both a short code and a value for orphan");
    }
    if (!path.isEmpty() && !orphan.equals(Optional.of(Orphan.UNKNOWN))) {
      throw new InvalidRowException(
          "the click has the path " + QuotedText.of(path) + ", which requires orphan \"unknown\"");
    }
    if (visitor != 0 && first != FirstClick.NO) {
      throw new InvalidRowException("the click has both visitor and first; remove one of them");
    }
    click
        .time(known.truncatedTo(ChronoUnit.SECONDS))
        .visitor(visitor)
        .first(first)
        .campaign(new Campaign(utmSource, utmMedium, utmCampaign))
        .path(path);
    return new SourceClick(domain, code, orphan, click.build(), isPastVisit);
  }
}
