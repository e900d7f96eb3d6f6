package gotourl.http.api.message;

import gotourl.access.Scope;
import gotourl.json.JsonInteger;
import gotourl.json.JsonReader;
import gotourl.link.LinkSettings;
import gotourl.link.TagName;
import gotourl.link.Tags;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts parsed JSON values to Java types, and throws if a value has the wrong type. */
public final class ApiTypes {

  /** An RFC 3339 timestamp with a four-digit year, an offset and up to nine fractional digits. */
  private static final Pattern DATE_TIME =
      Pattern.compile(
          "\\d{4}-\\d{2}-\\d{2}[Tt]\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,9})?([Zz]|[+-]\\d{2}:\\d{2})");

  private ApiTypes() {}

  public static String text(@Nullable Object json) throws InvalidValueException {
    if (json instanceof String text) {
      return text;
    }
    throw InvalidValueException.shape("must be a string");
  }

  public static TagName tagName(@Nullable Object json) throws InvalidValueException {
    return switch (TagName.parse(text(json))) {
      case TagName.Valid(TagName name) -> name;
      case TagName.Invalid(TagName.Fault fault) ->
          throw InvalidValueException.value(fault.message());
    };
  }

  public static Set<Scope> scopes(@Nullable Object json) throws InvalidValueException {
    String expected = "must be an array of these scopes: create, read, write, admin";
    if (!(json instanceof List<?> items)) {
      throw InvalidValueException.shape(expected);
    }
    Set<Scope> scopes = EnumSet.noneOf(Scope.class);
    for (Object item : items) {
      Optional<Scope> scope = item instanceof String text ? Scope.parse(text) : Optional.empty();
      scopes.add(scope.orElseThrow(() -> InvalidValueException.shape(expected)));
    }
    return scopes;
  }

  /** Parses a list of tags. A JSON null means no tags. */
  public static Tags tags(@Nullable Object json) throws InvalidValueException {
    if (json == null) {
      return Tags.NONE;
    }
    if (!(json instanceof List<?> items)) {
      throw InvalidValueException.shape("must be a list of tag names");
    }
    Set<TagName> names = new HashSet<>();
    for (Object item : items) {
      if (!(item instanceof String text)) {
        throw InvalidValueException.shape("must be a list of tag names");
      }
      switch (TagName.parse(text)) {
        case TagName.Valid(TagName name) -> names.add(name);
        case TagName.Invalid(TagName.Fault fault) ->
            throw InvalidValueException.value("contains a tag that " + fault.message());
      }
    }
    if (names.size() > Tags.MAX_COUNT) {
      throw InvalidValueException.value("must have at most " + Tags.MAX_COUNT + " tags");
    }
    return Tags.of(names);
  }

  /**
   * Parses a timestamp in a query parameter. The error message reminds the user to percent-encode
   * "+", because forgetting to do so is a common mistake.
   */
  public static Instant timeInUrl(String text) throws InvalidValueException {
    return time(text)
        .orElseThrow(() ->
            InvalidValueException.shape(
                "must be a timestamp like 2026-01-31T08:00:00Z (write + as %2B in a URL)"));
  }

  public static int integer(@Nullable Object json) throws InvalidValueException {
    if (json instanceof JsonReader.Numeral(String digits)) {
      OptionalLong number = JsonInteger.parse(digits);
      if (number.isPresent() && number.getAsLong() == (int) number.getAsLong()) {
        return (int) number.getAsLong();
      }
    }
    throw InvalidValueException.shape("must be a whole number");
  }

  /** Parses a boolean. Returns the default value {@code usual} for a JSON null. */
  public static boolean flag(@Nullable Object json, boolean usual) throws InvalidValueException {
    if (json == null) {
      return usual;
    }
    if (json instanceof Boolean value) {
      return value;
    }
    throw InvalidValueException.shape("must be true or false");
  }

  /** Parses a timestamp and truncates it to milliseconds. Returns empty for JSON null. */
  public static Optional<Instant> timeOrNothing(@Nullable Object json)
      throws InvalidValueException {
    if (json == null) {
      return Optional.empty();
    }
    Instant time =
        time(text(json))
            .orElseThrow(
                () -> InvalidValueException.shape("must be a timestamp like 2026-01-31T08:00:00Z"))
            .truncatedTo(ChronoUnit.MILLIS);
    if (!LinkSettings.isTime(time)) {
      throw InvalidValueException.value("must be in a year from 1970 to 9999");
    }
    return Optional.of(time);
  }

  /** Parses an RFC 3339 timestamp. Returns empty if the format or the date is invalid. */
  static Optional<Instant> time(String text) {
    if (!DATE_TIME.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException noDay) {
      return Optional.empty();
    }
  }
}
