package gotourl.link.rule;

import gotourl.json.Timestamp;
import gotourl.memory.Footprint;
import gotourl.visitor.AddressBlock;
import gotourl.visitor.Browser;
import gotourl.visitor.Device.DeviceGroup;
import gotourl.visitor.LanguageRange;
import gotourl.visitor.Visitor;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A condition of a rule. {@link ConditionText} documents the text form of each kind. */
public sealed interface Condition {

  /** The visitor's device belongs to one of these groups. */
  record OnDevice(List<DeviceGroup> groups) implements Condition {}

  /** The visitor uses one of these browsers. */
  record InBrowser(List<Browser> browsers) implements Condition {}

  /** The visitor's Accept-Language header matches one of these language ranges. */
  record InLanguage(List<LanguageRange> ranges) implements Condition {}

  /**
   * The visitor accepts one of these language ranges, and does not rank the language of another
   * matching rule higher.
   */
  record PrefersLanguage(List<LanguageRange> ranges) implements Condition {}

  /**
   * The visitor gives one of these language ranges a weight of at least 0.9, as Shlink requires.
   */
  record InMainLanguage(List<LanguageRange> ranges) implements Condition {}

  /** The language that the visitor ranks highest is in one of these ranges. */
  record InFirstLanguage(List<LanguageRange> ranges) implements Condition {}

  /** The visitor's IP address is located in a city with this name, or in its districts. */
  record InCity(String name) implements Condition {}

  /** The visitor's IP address is located in a region with this name. */
  record InRegion(String name) implements Condition {}

  /** The visit happens on certain days of the week, or at certain hours. */
  record During(WeeklyHours hours) implements Condition {}

  /** The visitor's IP address is located in one of these countries. */
  record InCountry(List<String> codes) implements Condition {}

  /** The visitor's IP address is in one of these CIDR blocks. */
  record FromAddress(List<AddressBlock> blocks) implements Condition {}

  /** The query string has this parameter. A {@code null} value matches any value. */
  record WithParameter(String name, @Nullable String value) implements Condition {}

  /**
   * The visit happens at or after {@code from} and before {@code until}. {@link Instant#MIN} and
   * {@link Instant#MAX} stand for an open start and an open end.
   */
  record Between(Instant from, Instant until) implements Condition {}

  /**
   * The visitor falls within a random sample of all visitors, which is used for traffic splits. The
   * sample size is in hundredths of a percent, so 2500 means 25%.
   */
  record OfShare(int basisPoints) implements Condition {}

  /**
   * Returns whether the visit meets this condition. {@code rule} is the index of the enclosing
   * rule, which makes each rule's traffic split independent of the others.
   */
  default boolean holds(Visit visit, int rule) {
    Visitor visitor = visit.visitor();
    return switch (this) {
      case OnDevice(List<DeviceGroup> groups) -> {
        for (DeviceGroup group : groups) {
          if (group.has(visitor.device())) {
            yield true;
          }
        }
        yield false;
      }
      case InBrowser(List<Browser> browsers) -> browsers.contains(visitor.browser());
      case InLanguage(List<LanguageRange> ranges) -> {
        for (LanguageRange range : ranges) {
          if (visitor.accepts(range)) {
            yield true;
          }
        }
        yield false;
      }
      case PrefersLanguage(List<LanguageRange> ranges) ->
          visitor.rank(ranges) >= visit.minLanguageRank();
      case InMainLanguage(List<LanguageRange> ranges) ->
          ranges.stream().anyMatch(visitor::hasMainLanguage);
      case InFirstLanguage(List<LanguageRange> ranges) ->
          ranges.stream().anyMatch(visitor::hasFirstLanguage);
      case InCity(String name) -> visitor.isInCity(name);
      case InRegion(String name) -> visitor.isInRegion(name);
      case During(WeeklyHours hours) -> hours.contains(visit.at());
      case InCountry(List<String> codes) -> visitor.country().filter(codes::contains).isPresent();
      case FromAddress(List<AddressBlock> blocks) -> {
        for (AddressBlock block : blocks) {
          if (visitor.isIn(block)) {
            yield true;
          }
        }
        yield false;
      }
      case WithParameter(String name, String value) ->
          value == null ? visitor.hasParameter(name) : visitor.hasParameter(name, value);
      case Between(Instant from, Instant until) ->
          !visit.at().isBefore(from) && visit.at().isBefore(until);
      case OfShare(int basisPoints) -> visitor.share(visit.link(), rule) < basisPoints;
    };
  }

  /** Describes the value that {@link #holds} tested, without revealing an IP address. */
  default String describeTestedValue(Visit visit, int rule) {
    Visitor visitor = visit.visitor();
    return switch (this) {
      case OnDevice condition -> "the device is " + lower(visitor.device());
      case InBrowser condition -> "the browser is " + visitor.browser().label();
      case InLanguage condition ->
          "the visitor accepts " + (holds(visit, rule) ? "one" : "none") + " of these languages";
      case PrefersLanguage(List<LanguageRange> ranges) -> {
        if (visitor.rank(ranges) == LanguageRange.NOT_ACCEPTED) {
          yield "the visitor accepts none of these languages";
        }
        yield holds(visit, rule)
            ? "the visitor prefers one of these languages"
            : "the visitor prefers the language of another rule";
      }
      case InMainLanguage _ ->
          (holds(visit, rule) ? "one" : "none") + " of these is a main language of the visitor";
      case InFirstLanguage _ ->
          (holds(visit, rule) ? "one" : "none") + " of these is the visitor's first language";
      case InCity _ -> "the city is " + orUnknown(visitor.place().city());
      case InRegion _ -> "the region is " + orUnknown(visitor.place().region());
      case During(WeeklyHours hours) -> hours.describe(visit.at());
      case InCountry condition ->
          visitor.country().map(code -> "the country is " + code).orElse("the country is unknown");
      case FromAddress condition ->
          "the IP address is in " + (holds(visit, rule) ? "one" : "none") + " of these ranges";
      case WithParameter condition ->
          "the query " + (holds(visit, rule) ? "has" : "does not have") + " this parameter";
      case Between condition -> "the time is " + Timestamp.of(visit.at());
      case OfShare condition ->
          "the visitor is at percentile " + percent(visitor.share(visit.link(), rule));
    };
  }

  default int footprint() {
    int values =
        switch (this) {
          case InLanguage(List<LanguageRange> ranges) -> 2 * Footprint.OBJECT * ranges.size();
          case PrefersLanguage(List<LanguageRange> ranges) -> 2 * Footprint.OBJECT * ranges.size();
          case InMainLanguage(List<LanguageRange> ranges) -> 2 * Footprint.OBJECT * ranges.size();
          case InFirstLanguage(List<LanguageRange> ranges) -> 2 * Footprint.OBJECT * ranges.size();
          case InCity(String name) -> Footprint.of(name);
          case InRegion(String name) -> Footprint.of(name);
          case During(WeeklyHours hours) -> Footprint.OBJECT * (3 + hours.windows().size());
          case InCountry(List<String> codes) -> Footprint.OBJECT * codes.size();
          case FromAddress(List<AddressBlock> blocks) -> Footprint.OBJECT * blocks.size();
          case WithParameter(String name, String value) ->
              Footprint.of(name) + (value == null ? 0 : Footprint.of(value));
          case OnDevice _, InBrowser _, Between _, OfShare _ -> Footprint.OBJECT;
        };
    return Footprint.OBJECT + values;
  }

  /** Returns the text form, which parses back to an equal condition. */
  default ConditionText text() {
    return switch (this) {
      case OnDevice(List<DeviceGroup> groups) ->
          ConditionText.of(
              ConditionKind.DEVICE,
              groups.stream().map(DeviceGroup::label).collect(Collectors.joining(",")));
      case InBrowser(List<Browser> browsers) ->
          ConditionText.of(
              ConditionKind.BROWSER,
              browsers.stream().map(Browser::label).collect(Collectors.joining(",")));
      case InLanguage(List<LanguageRange> ranges) ->
          ConditionText.of(ConditionKind.LANGUAGE, joined(ranges));
      case PrefersLanguage(List<LanguageRange> ranges) ->
          ConditionText.of(ConditionKind.PREFERRED_LANGUAGE, joined(ranges));
      case InMainLanguage(List<LanguageRange> ranges) ->
          ConditionText.of(ConditionKind.MAIN_LANGUAGE, joined(ranges));
      case InFirstLanguage(List<LanguageRange> ranges) ->
          ConditionText.of(ConditionKind.FIRST_LANGUAGE, joined(ranges));
      case InCity(String name) -> ConditionText.of(ConditionKind.CITY, name);
      case InRegion(String name) -> ConditionText.of(ConditionKind.REGION, name);
      case During(WeeklyHours hours) ->
          new ConditionText(ConditionKind.TIME.label(), hours.zoneName(), joined(hours.windows()));
      case InCountry(List<String> codes) -> ConditionText.of(ConditionKind.COUNTRY, joined(codes));
      case FromAddress(List<AddressBlock> blocks) ->
          ConditionText.of(ConditionKind.ADDRESS, joined(blocks));
      case WithParameter(String name, String value) ->
          new ConditionText(ConditionKind.QUERY.label(), name, value);
      case Between(Instant from, Instant until) ->
          ConditionText.of(ConditionKind.DATE, end(from) + "/" + end(until));
      case OfShare(int basisPoints) -> ConditionText.of(ConditionKind.SHARE, percent(basisPoints));
    };
  }

  /**
   * Returns a text form that is also accepted for a new condition, which {@link #text} may not be.
   */
  default ConditionText unambiguousText() {
    ConditionText text = text();
    return this instanceof During(WeeklyHours hours)
            && OpeningHours.isAmbiguous(joined(hours.windows()), hours.windows())
        ? new ConditionText(text.type(), text.name(), OpeningHours.fullText(hours.windows()))
        : text;
  }

  /** Returns the values of {@link ConditionText#type}. */
  static List<String> types() {
    return ConditionKind.labels();
  }

  private static String orUnknown(String name) {
    return name.isEmpty() ? "unknown" : name;
  }

  private static String lower(Enum<?> name) {
    return name.name().toLowerCase(Locale.ROOT);
  }

  private static String joined(List<?> values) {
    return values.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  /** Formats the start or end of a date range. Fractional seconds are omitted if they are zero. */
  private static String end(Instant instant) {
    boolean open = instant.equals(Instant.MIN) || instant.equals(Instant.MAX);
    return open ? ConditionReader.OPEN : instant.toString();
  }

  /** Formats hundredths of a percent without trailing zeros. */
  private static String percent(int basisPoints) {
    int fraction = basisPoints % 100;
    String digits =
        fraction % 10 == 0 ? "" + fraction / 10 : fraction < 10 ? "0" + fraction : "" + fraction;
    return basisPoints / 100 + (fraction == 0 ? "" : "." + digits);
  }

  /**
   * The text form of a condition, as it is sent in the API and stored.
   *
   * <pre>
   *   type      name       value
   *   device    -          android, ios, mobile, windows, macos, linux, chromeos, desktop
   *   browser   -          chrome, firefox, safari, edge, opera, samsung, other
   *   language  -          ranges like de or de-CH (RFC 4647)
   *   preferredLanguage    as for language
   *   mainLanguage         as for language
   *   firstLanguage        as for language
   *   country   -          codes like DE (ISO 3166)
   *   address   -          addresses and blocks like 10.0.0.0/8
   *   time      a zone     windows like mon-fri 11:00-14:30
   *   city      -          one name like Munich
   *   region    -          one name like Bavaria
   *   query     required   the decoded value; empty: an empty value; null: any value or none
   *   date      -          FROM/UNTIL, each like 2026-01-31T12:00:00Z, or .. for open
   *   share     -          percent of the visitors, with up to two decimals
   * </pre>
   *
   * The first nine take several values separated by commas, of which one must match.
   */
  public record ConditionText(String type, @Nullable String name, @Nullable String value) {

    static ConditionText of(ConditionKind kind, String value) {
      return new ConditionText(kind.label(), null, value);
    }
  }
}
