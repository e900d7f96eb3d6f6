package gotourl.api.click;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ClickDays;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.Dimension;
import gotourl.click.ExpiredVisits;
import gotourl.click.Interval;
import gotourl.click.Periods;
import gotourl.json.InvalidValueException;
import gotourl.link.TagName;
import gotourl.link.document.RelativePeriod;
import gotourl.link.ranking.TagClicks;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a request about clicks. Each method parses some {@link ClickParameter}s
 * and collects their errors, so that the client gets all errors at once.
 */
final class ClickQuery {

  static final int DEFAULT_TOP = 10;
  static final int DEFAULT_LIMIT = 100;

  /** The maximum page size, which gives a response of about 300 kB. */
  static final int MAX_LIMIT = 1_000;

  private final Map<ClickParameter, String> texts;
  private final FieldErrors faults;
  private final Instant now;

  private ClickQuery(Map<ClickParameter, String> texts, FieldErrors faults, Instant now) {
    this.texts = texts;
    this.faults = faults;
    this.now = now;
  }

  /** Reads the allowed parameters. Default dates are calculated relative to {@code now}. */
  static ClickQuery read(
      ApiRequest call, Set<ClickParameter> allowed, Instant now, FieldErrors faults)
      throws ApiException {
    return new ClickQuery(RequestField.texts(call, allowed, faults), faults, now);
  }

  private interface Parser<T> {
    T parse(String text) throws InvalidValueException;
  }

  /** Returns the value of a parameter, or the default if it is missing or invalid. */
  private <T extends @Nullable Object> T value(
      ClickParameter parameter, T defaultValue, Parser<T> parser) {
    String text = texts.get(parameter);
    if (text != null) {
      try {
        return parser.parse(text);
      } catch (InvalidValueException reason) {
        reason.addTo(parameter.label(), faults);
      }
    }
    return defaultValue;
  }

  /**
   * The links whose clicks are requested. At most one of code, tag and orphans is set.
   *
   * @param domain the domain name as the client sent it
   */
  record Selection(
      Optional<String> code, Optional<String> domain, Optional<TagName> tag, boolean orphans) {}

  Selection choice() {
    boolean orphans = value(ClickParameter.ORPHANS, false, ClickQuery::flag);
    Set<ClickParameter> chosen = EnumSet.noneOf(ClickParameter.class);
    chosen.addAll(texts.keySet());
    chosen.retainAll(EnumSet.of(ClickParameter.CODE, ClickParameter.TAG));
    if (orphans) {
      chosen.add(ClickParameter.ORPHANS);
    }
    if (chosen.size() > 1) {
      chosen.stream()
          .skip(1)
          .forEach(more ->
              faults.add(
                  FieldError.shape(
                      more.label(),
                      "cannot be combined with " + chosen.iterator().next().label())));
    }
    return new Selection(
        Optional.ofNullable(texts.get(ClickParameter.CODE)),
        Optional.ofNullable(texts.get(ClickParameter.DOMAIN)),
        value(ClickParameter.TAG, Optional.empty(), text -> Optional.of(tag(text))),
        orphans);
  }

  private static boolean flag(String text) throws InvalidValueException {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      case String _ -> throw InvalidValueException.shape("must be true or false");
    };
  }

  private static TagName tag(String text) throws InvalidValueException {
    return switch (TagName.parse(text)) {
      case TagName.Valid(TagName name) -> name;
      case TagName.Invalid(TagName.Fault fault) ->
          throw InvalidValueException.shape(fault.message());
    };
  }

  ZoneId zone() {
    return value(ClickParameter.ZONE, ClickDays.DEFAULT_ZONE, ClickDays::zone);
  }

  Timespan timespan() {
    ZoneId zone = zone();
    Optional<RelativePeriod> named =
        value(ClickParameter.PERIOD, Optional.empty(), text -> Optional.of(period(text, zone)));
    if (named.isPresent()) {
      return Timespan.of(named.get(), zone);
    }
    ZonedDateTime until =
        value(ClickParameter.TO, Timespan.endOfToday(now, zone), text -> Timespan.end(text, zone));
    ZonedDateTime from =
        value(
            ClickParameter.FROM, Timespan.defaultStart(until), text -> Timespan.begin(text, zone));
    requireOrder(from.toInstant(), until.toInstant());
    return new Timespan(from, until);
  }

  private RelativePeriod period(String name, ZoneId zone) throws InvalidValueException {
    if (texts.containsKey(ClickParameter.FROM) || texts.containsKey(ClickParameter.TO)) {
      throw InvalidValueException.shape("cannot be combined with from or to");
    }
    return RelativePeriod.of(name, LocalDate.ofInstant(now, zone))
        .orElseThrow(() ->
            InvalidValueException.shape(
                "must be one of " + String.join(", ", RelativePeriod.NAMES)));
  }

  private void requireOrder(Instant from, Instant until) {
    if (!from.isBefore(until)) {
      faults.add(
          FieldError.value(
              ClickParameter.FROM.label(), "must be before the end of the time range"));
    }
  }

  /** Returns the filter for a list of clicks, whose time range may be open at either end. */
  ClickFilter listFilter() {
    ZoneId zone = zone();
    Instant from =
        value(ClickParameter.FROM, Instant.MIN, text -> Timespan.begin(text, zone).toInstant());
    Instant until =
        value(ClickParameter.TO, Instant.MAX, text -> Timespan.end(text, zone).toInstant());
    requireOrder(from, until);
    return filter().between(from, until);
  }

  /** Returns the bot and dimension filters, without any restriction by link or time. */
  ClickFilter filter() {
    Audience audience = value(ClickParameter.BOTS, Audience.PEOPLE, ClickQuery::audience);
    Map<Dimension, Set<String>> values = new EnumMap<>(Dimension.class);
    for (ClickParameter parameter : texts.keySet()) {
      parameter
          .dimension()
          .filter(dimension -> !dimension.isPlace())
          .ifPresent(dimension ->
              values.put(
                  dimension,
                  value(parameter, Set.<String>of(), text -> FilterValues.parse(dimension, text))));
    }
    ClickFilter filter = ClickFilter.ALL.by(audience).with(values);
    for (ClickParameter parameter : texts.keySet()) {
      Optional<Dimension> place = parameter.dimension().filter(Dimension::isPlace);
      if (place.isPresent()) {
        filter = filter.inPlace(place.get(), value(parameter, "", text -> text));
      }
    }
    return filter;
  }

  private static Audience audience(String text) throws InvalidValueException {
    return switch (text) {
      case "exclude" -> Audience.PEOPLE;
      case "include" -> Audience.ALL;
      case "only" -> Audience.BOTS;
      case String _ ->
          throw InvalidValueException.shape("must be \"exclude\", \"include\" or \"only\"");
    };
  }

  StatisticsOptions statisticsOptions() {
    Timespan time = timespan();
    Interval interval = value(ClickParameter.INTERVAL, Interval.DAY, ClickQuery::interval);
    Set<String> by = value(ClickParameter.BY, Set.<String>of(), ClickQuery::breakdowns);
    return new StatisticsOptions(
        time,
        interval,
        periods(time, interval),
        by.stream().flatMap(name -> Dimension.fromApiName(name).stream()).collect(toSet()),
        by.contains(TagClicks.API_NAME),
        by.contains(ExpiredVisits.API_NAME),
        value(ClickParameter.TOP, DEFAULT_TOP, ClickParameter.TOP::integer),
        // Nothing precedes all time, so every row would be new.
        value(ClickParameter.COMPARE, false, ClickQuery::flag)
            && !"all".equals(texts.get(ClickParameter.PERIOD)));
  }

  /** Returns the options of a query that is limited to whole days and to these dimensions. */
  StatisticsOptions dailyOptions(ZoneId zone, Set<Dimension> allowed) {
    texts.put(ClickParameter.ZONE, zone.getId());
    for (ClickParameter end : List.of(ClickParameter.FROM, ClickParameter.TO)) {
      if (value(end, Optional.empty(), text -> Optional.of(Timespan.date(text))).isEmpty()) {
        texts.remove(end); // It is missing, or its error has been reported.
      }
    }
    StatisticsOptions options = statisticsOptions();
    if (options.interval().compareTo(Interval.DAY) < 0) {
      faults.add(FieldError.value(ClickParameter.INTERVAL.label(), "must be a day or longer"));
    }
    if (options.byTag() || options.byExpiredLink() || !allowed.containsAll(options.by())) {
      faults.add(
          FieldError.value(
              ClickParameter.BY.label(),
              "may only list these properties: "
                  + allowed.stream().map(Dimension::apiName).collect(joining(", "))));
    }
    return options;
  }

  /**
   * The options of a statistics query.
   *
   * @param by the dimensions to break the clicks down by
   * @param top the maximum number of values in each breakdown
   */
  record StatisticsOptions(
      Timespan time,
      Interval interval,
      Periods periods,
      Set<Dimension> by,
      boolean byTag,
      boolean byExpiredLink,
      int top,
      boolean compare) {
    /** Returns whether the rows of this breakdown show their change. */
    boolean compares(Dimension dimension) {
      return compare && RowChanges.DIMENSIONS.contains(dimension);
    }

    /** Limits a filter to the report's time range and the preceding one. */
    ClickFilter inBothRanges(ClickFilter filter) {
      return filter.between(time.previous().from().toInstant(), time.until().toInstant());
    }
  }

  private Periods periods(Timespan time, Interval interval) {
    Instant from = time.from().toInstant();
    Instant until = time.until().toInstant();
    if (from.isBefore(until)) {
      try {
        return Periods.of(interval, time.from().getZone(), from, until);
      } catch (IllegalArgumentException tooMany) {
        faults.add(
            FieldError.value(
                ClickParameter.INTERVAL.label(),
                "divides the time range into more than "
                    + Periods.MAX_COUNT
                    + " periods; choose a longer interval or a shorter range"));
      }
    }
    return Periods.one(from, until); // This is a placeholder. The request will be rejected.
  }

  private static Interval interval(String text) throws InvalidValueException {
    return Interval.fromApiName(text)
        .orElseThrow(() ->
            InvalidValueException.shape(
                "must be one of "
                    + Arrays.stream(Interval.values())
                        .map(Interval::apiName)
                        .collect(joining(", "))));
  }

  private static Set<String> breakdowns(String text) throws InvalidValueException {
    Set<String> names = Set.copyOf(Arrays.asList(text.split(",", -1)));
    if (!TagClicks.BREAKDOWNS.containsAll(names)) {
      throw InvalidValueException.shape(
          "must be a comma-separated list of these properties: "
              + String.join(", ", TagClicks.BREAKDOWNS));
    }
    return names;
  }

  /** Returns the file that a job is to send instead of a page. */
  Optional<ClickFile> format() {
    return value(
        ClickParameter.FORMAT,
        Optional.empty(),
        text -> {
          if (texts.containsKey(ClickParameter.LIMIT) || texts.containsKey(ClickParameter.CURSOR)) {
            throw InvalidValueException.shape("cannot be combined with limit or cursor");
          }
          return switch (text) {
            case "csv" -> Optional.of(ClickFile.CSV);
            case "ndjson" -> Optional.of(ClickFile.NDJSON);
            case String _ -> throw InvalidValueException.shape("must be \"csv\" or \"ndjson\"");
          };
        });
  }

  int limit() {
    return value(ClickParameter.LIMIT, DEFAULT_LIMIT, ClickParameter.LIMIT::integer);
  }

  ClickCursor cursor() {
    return value(
        ClickParameter.CURSOR,
        ClickCursor.START,
        text ->
            ClickPage.cursor(text)
                .orElseThrow(() ->
                    InvalidValueException.shape(
                        "is invalid: omit it to start from the first page")));
  }

  /** Identifies a visitor. A visitor number is only valid for one UTC day. */
  record VisitorDay(int visitor, LocalDate day) {

    ClickFilter filter(ClickFilter.Links links) {
      return ClickFilter.of(links)
          .ofVisitor(visitor)
          .between(
              day.atStartOfDay(ZoneOffset.UTC).toInstant(),
              day.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant());
    }
  }

  /** Returns the visitor whose clicks are to be deleted, or empty if the request names none. */
  Optional<VisitorDay> visitorDay() {
    int visitor = value(ClickParameter.VISITOR, ClickFilter.ANY_VISITOR, ClickQuery::visitor);
    LocalDate day = value(ClickParameter.DAY, LocalDate.EPOCH, Timespan::date);
    boolean hasVisitor = texts.containsKey(ClickParameter.VISITOR);
    if (hasVisitor != texts.containsKey(ClickParameter.DAY)) {
      faults.add(
          hasVisitor
              ? FieldError.shape(
                  ClickParameter.DAY.label(),
                  "is required, because visitor numbers change every day")
              : FieldError.shape(ClickParameter.VISITOR.label(), "is required"));
    }
    return hasVisitor ? Optional.of(new VisitorDay(visitor, day)) : Optional.empty();
  }

  private static int visitor(String text) throws InvalidValueException {
    if (text.matches("[1-9][0-9]{0,9}") && Long.parseLong(text) <= 0xffff_ffffL) {
      return (int) Long.parseLong(text);
    }
    throw InvalidValueException.shape("must be a visitor number from the list of clicks");
  }
}
