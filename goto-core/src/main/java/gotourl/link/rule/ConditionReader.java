package gotourl.link.rule;

import gotourl.link.code.TextNormalizer;
import gotourl.link.rule.Condition.Between;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Condition.FromAddress;
import gotourl.link.rule.Condition.InBrowser;
import gotourl.link.rule.Condition.InCountry;
import gotourl.link.rule.Condition.InLanguage;
import gotourl.link.rule.Condition.OfShare;
import gotourl.link.rule.Condition.OnDevice;
import gotourl.link.rule.Condition.PrefersLanguage;
import gotourl.link.rule.Condition.WithParameter;
import gotourl.text.Utf16;
import gotourl.visitor.AddressBlock;
import gotourl.visitor.Browser;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.Device.DeviceGroup;
import gotourl.visitor.LanguageRange;
import gotourl.visitor.Visitor;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Parses one condition and reports everything that is wrong with it. */
final class ConditionReader {

  /**
   * The maximum number of values in one condition, which is enough for large groups of countries.
   */
  static final int MAX_VALUES = 64;

  /**
   * The maximum length of a condition's value. It allows for {@link #MAX_VALUES} items of 16
   * characters each.
   */
  static final int MAX_VALUE_CHARS = 1_024;

  static final int MAX_NAME_CHARS = 128;

  /** Marks an open start or end of a date range, as in {@code 2026-01-31T12:00:00Z/..}. */
  static final String OPEN = "..";

  /** The latest year that all date formats can represent. */
  private static final int MAX_YEAR = 9_999;

  /** The maximum number of characters of an invalid value that an error message quotes. */
  private static final int MAX_SHOWN_CHARS = 40;

  private final BiConsumer<String, String> fault;
  private final boolean isStored;
  private final Predicate<Condition> isExisting;
  private boolean faulty;

  private ConditionReader(
      boolean isStored, Predicate<Condition> isExisting, BiConsumer<String, String> fault) {
    this.isStored = isStored;
    this.isExisting = isExisting;
    this.fault = fault;
  }

  /**
   * Parses a condition, or returns {@code null} if it is invalid.
   *
   * @param isStored whether it comes from the store, in which case length limits do not apply
   * @param fault receives the field ({@code type}, {@code name} or {@code value}) and the error
   */
  static @Nullable Condition read(
      ConditionText text,
      boolean isStored,
      Predicate<Condition> isExisting,
      BiConsumer<String, String> fault) {
    return new ConditionReader(isStored, isExisting, fault).read(text);
  }

  private void refuse(String part, String reason) {
    faulty = true;
    fault.accept(part, reason);
  }

  private @Nullable Condition read(ConditionText text) {
    ConditionKind kind = ConditionKind.named(text.type());
    if (kind == null) {
      refuse(
          "type",
          quoted(text.type())
              + " is not a condition type; use one of "
              + String.join(", ", ConditionKind.labels()));
      return null;
    }
    checkName(kind, text.name());
    checkValue(kind, text.value());
    if (faulty) {
      return null;
    }
    String value = text.value();
    Condition condition =
        value == null || kind == ConditionKind.QUERY
            ? new WithParameter(String.valueOf(text.name()), value)
            : read(kind, String.valueOf(text.name()), value);
    return faulty ? null : condition;
  }

  private void checkName(ConditionKind kind, @Nullable String name) {
    if (kind != ConditionKind.QUERY && kind != ConditionKind.TIME) {
      if (name != null) {
        refuse("name", "must not be set for the condition type " + kind.label());
      }
    } else if (name == null || name.isEmpty()) {
      refuse(
          "name",
          kind == ConditionKind.TIME
              ? "the time zone is missing; use a name such as Europe/Berlin"
              : "the name of the query parameter is missing");
    } else {
      checkText("name", name, MAX_NAME_CHARS);
    }
  }

  private void checkValue(ConditionKind kind, @Nullable String value) {
    if (value != null) {
      checkText("value", value, MAX_VALUE_CHARS);
    } else if (kind != ConditionKind.QUERY) {
      refuse("value", "the value is missing");
    }
  }

  private void checkText(String part, String text, int maxChars) {
    if (!isStored && !Utf16.fits(text, maxChars)) {
      refuse(part, "must be at most " + maxChars + " characters long");
    } else if (!Utf16.isWellFormed(text)) {
      refuse(part, "must be well-formed Unicode text");
    }
  }

  private @Nullable Condition read(ConditionKind kind, String name, String value) {
    return switch (kind) {
      case DEVICE -> new OnDevice(each(value, ConditionReader::group));
      case BROWSER -> new InBrowser(each(value, ConditionReader::browser));
      case LANGUAGE -> new InLanguage(each(value, LanguageRange::parse));
      case PREFERRED_LANGUAGE -> new PrefersLanguage(each(value, LanguageRange::parse));
      case COUNTRY -> new InCountry(each(value, ConditionReader::country));
      case ADDRESS -> new FromAddress(each(value, AddressBlock::parse));
      case QUERY -> throw new IllegalArgumentException("query conditions are parsed by the caller");
      case DATE -> between(value);
      case SHARE -> share(value);
      case TIME -> during(name, value);
      case CITY -> new Condition.InCity(place(value));
      case REGION -> new Condition.InRegion(place(value));
      case FIRST_LANGUAGE -> new Condition.InFirstLanguage(each(value, LanguageRange::parse));
      case MAIN_LANGUAGE -> new Condition.InMainLanguage(each(value, LanguageRange::parse));
    };
  }

  private Condition during(String zone, String value) {
    List<TimeWindow> windows = each(value, TimeWindow::parse);
    Condition during = new Condition.During(new WeeklyHours(zone, zone(zone), windows));
    if (!isStored
        && !faulty
        && OpeningHours.isAmbiguous(value, windows)
        && !isExisting.test(during)) {
      refuse("value", quoted(value) + " is ambiguous; " + OpeningHours.advice(value, windows));
    }
    return during;
  }

  private @Nullable ZoneId zone(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException unknown) {
      if (!isStored) {
        refuse(
            "name", quoted(name) + " is not a known time zone; use a name such as Europe/Berlin");
      }
      return null;
    }
  }

  private String place(String value) {
    if (value.isBlank()) {
      refuse("value", "must be the name of a place as the statistics show it, such as Munich");
    }
    return isStored ? value : TextNormalizer.compose(value.strip());
  }

  /** Parses a comma-separated list of values, ignoring spaces around each value. */
  private <T> List<T> each(String value, Function<String, T> parse) {
    String[] texts = value.split(",", -1);
    if (texts.length > MAX_VALUES) {
      refuse("value", "must have at most " + MAX_VALUES + " values");
      return List.of();
    }
    List<T> values = new ArrayList<>(texts.length);
    for (String text : texts) {
      try {
        values.add(parse.apply(text.strip()));
      } catch (IllegalArgumentException e) {
        refuse("value", String.valueOf(e.getMessage()));
      }
    }
    return List.copyOf(values);
  }

  private static DeviceGroup group(String text) {
    DeviceGroup group = DeviceGroup.named(text);
    if (group == null) {
      throw new IllegalArgumentException(
          quoted(text)
              + " is not a known device; use one of android, ios, mobile, windows, macos, "
              + "linux, chromeos, desktop");
    }
    return group;
  }

  private static Browser browser(String text) {
    Browser browser = Browser.named(text);
    if (browser == null) {
      throw new IllegalArgumentException(
          quoted(text)
              + " is not a known browser; use one of chrome, firefox, safari, edge, opera, "
              + "samsung, other");
    }
    return browser;
  }

  private static String country(String text) {
    String code = text.toUpperCase(Locale.ROOT);
    if (!CountryLookup.isCode(code)) {
      throw new IllegalArgumentException(
          quoted(text) + " is not an ISO 3166 country code (for example, DE)");
    }
    return code;
  }

  private @Nullable Condition between(String value) {
    int slash = value.indexOf('/');
    if (slash < 0 || value.indexOf('/', slash + 1) >= 0) {
      refuse("value", "must be two timestamps separated by a slash, with .. for an open end");
      return null;
    }
    Instant from = moment(value.substring(0, slash), Instant.MIN);
    Instant until = moment(value.substring(slash + 1), Instant.MAX);
    if (from == null || until == null) {
      return null;
    }
    if (from.equals(Instant.MIN) && until.equals(Instant.MAX)) {
      refuse("value", "must have at least one timestamp");
    } else if (!from.isBefore(until)) {
      refuse("value", "must end after it starts");
    }
    return new Between(from, until);
  }

  private @Nullable Instant moment(String text, Instant open) {
    String stripped = text.strip();
    if (stripped.equals(OPEN)) {
      return open;
    }
    try {
      OffsetDateTime moment = OffsetDateTime.parse(stripped);
      if (moment.getYear() >= 0 && moment.getYear() <= MAX_YEAR) {
        return moment.toInstant();
      }
    } catch (DateTimeException noMoment) {
      // Fall through to the error below, which also covers years that are out of range.
    }
    refuse("value", quoted(stripped) + " is not a valid timestamp (expected 2026-01-31T12:00:00Z)");
    return null;
  }

  private @Nullable Condition share(String value) {
    int basisPoints = basisPoints(value.strip());
    if (basisPoints < 0) {
      refuse("value", quoted(value) + " is not a percentage from 0 to 100, such as 25 or 33.33");
      return null;
    }
    return new OfShare(basisPoints);
  }

  /** Parses a percentage into hundredths of a percent, or returns -1 if it is invalid. */
  private static int basisPoints(String text) {
    int point = text.indexOf('.');
    int whole = digits(text, 0, point < 0 ? text.length() : point, 3);
    int fraction = point < 0 ? 0 : digits(text, point + 1, text.length(), 2);
    if (whole < 0 || fraction < 0) {
      return -1;
    }
    boolean oneDigit = point >= 0 && text.length() - point == 2;
    int basisPoints = whole * 100 + (oneDigit ? fraction * 10 : fraction);
    return basisPoints <= Visitor.SHARES ? basisPoints : -1;
  }

  static int digits(String text, int start, int end, int maxCount) {
    if (start == end || end - start > maxCount) {
      return -1;
    }
    int number = 0;
    for (int i = start; i < end; i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      number = number * 10 + (c - '0');
    }
    return number;
  }

  static String quoted(String text) {
    String some =
        Utf16.fits(text, MAX_SHOWN_CHARS) ? text : Utf16.truncate(text, MAX_SHOWN_CHARS) + "…";
    return "\"" + some + "\"";
  }
}
