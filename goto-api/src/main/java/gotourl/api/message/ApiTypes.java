package gotourl.api.message;

import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.LinkSettings;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.url.UrlPolicy;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The JSON types and parsers that several resources share. */
public final class ApiTypes {

  /** An RFC 3339 timestamp with a four-digit year, an offset and up to nine fractional digits. */
  private static final Pattern DATE_TIME =
      Pattern.compile(
          "\\d{4}-\\d{2}-\\d{2}[Tt]\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,9})?([Zz]|[+-]\\d{2}:?\\d{2})");

  /** Python and {@code date +%z} write an offset without its colon. */
  private static final Pattern OFFSET = Pattern.compile("([+-]\\d{2})(\\d{2})$");

  private static final Instant FIRST_TIME = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant LAST_TIME = Instant.parse("9999-12-31T23:59:59.999Z");

  /** The number of a user or an API key. Paths and responses must give it the same format. */
  public static final JsonType<Number> NUMBER = JsonType.integer(1, Integer.MAX_VALUE);

  /** A timestamp in a request, which is truncated to milliseconds. */
  public static final JsonType<Instant> TIMESTAMP = TIME.parsedBy(ApiTypes::timestamp);

  public static final JsonType<Set<Scope>> SCOPES =
      JsonType.oneOf(List.of(Scope.values()), Scope::label)
          .list()
          .<Set<Scope>>from(scopes -> scopes.stream().sorted().toList())
          .parsedBy(ApiTypes::scopes);

  /** The domains that something is limited to. Null, or an empty set, allows all domains. */
  public static final JsonType<Set<String>> DOMAIN_NAMES =
      limitTo(TEXT).parsedBy(ApiTypes::domains).nullFor(Set.of());

  /** The member of a page that holds the cursor of the next one. */
  public static final JsonField<String> NEXT =
      JsonField.of(
          "next",
          TEXT.orNull(),
          "The cursor for the next request. Null if there are no more results.");

  /** The items of one response, and the cursor for the next request if there are more. */
  public record Page<T>(List<T> items, @Nullable String next) {}

  private ApiTypes() {}

  /** Returns the type of a page, whose items are in the member with this name. */
  public static <T> JsonObject<Page<T>> page(String name, JsonType<T> item) {
    return new JsonObject<Page<T>>().field(name, item.list(), Page::items).field(NEXT, Page::next);
  }

  /** Returns the type of the tags or domains that something is limited to. */
  public static JsonType<Set<String>> limitTo(JsonType<String> name) {
    return name.list()
        .with("maxItems", NewCredential.MAX_LIMITED_TO)
        .from(names -> names.stream().sorted().toList());
  }

  private static Set<String> domains(@Nullable Object json) throws InvalidValueException {
    if (!(json instanceof List<?> items) || items.isEmpty()) {
      throw InvalidValueException.shape(
          "must be a non-empty array of domain names, or null for all domains");
    }
    return Set.copyOf(ValueJson.strings(items));
  }

  private static Set<Scope> scopes(@Nullable Object json) throws InvalidValueException {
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
   * "+", because forgetting to do so is a common mistake. The result is clamped to the years that
   * RFC 3339 allows in UTC, because a response may repeat it.
   */
  public static Instant timeInUrl(String text) throws InvalidValueException {
    return time(text)
        .map(time -> time.isBefore(FIRST_TIME) ? FIRST_TIME : time)
        .map(time -> time.isAfter(LAST_TIME) ? LAST_TIME : time)
        .orElseThrow(() ->
            InvalidValueException.shape(
                "must be a timestamp like 2026-01-31T08:00:00Z (write + as %2B in a URL)"));
  }

  private static Instant timestamp(@Nullable Object json) throws InvalidValueException {
    Instant time =
        time(TEXT.parse(json))
            .orElseThrow(
                () -> InvalidValueException.shape("must be a timestamp like 2026-01-31T08:00:00Z"))
            .truncatedTo(ChronoUnit.MILLIS);
    if (!LinkSettings.isTime(time)) {
      throw InvalidValueException.value("must be in a year from 1970 to 9999");
    }
    return time;
  }

  /** Parses an RFC 3339 timestamp. Returns empty if the format or the date is invalid. */
  static Optional<Instant> time(String text) {
    if (!DATE_TIME.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          OffsetDateTime.parse(OFFSET.matcher(text).replaceFirst("$1:$2")).toInstant());
    } catch (DateTimeException noDay) {
      return Optional.empty();
    }
  }

  /** Returns the error for a URL that the server does not redirect to. */
  public static InvalidValueException refused(UrlPolicy.Refused refused) {
    String code =
        switch (refused.fault()) {
          case INVALID -> "invalid-url";
          case TOO_LONG -> "url-too-long";
          case BLOCKED, NOT_ON_ALLOWLIST -> "blocked-host";
          case SCHEME -> "forbidden-scheme";
          case LOOP -> "redirect-loop";
        };
    return InvalidValueException.value("is not allowed: " + refused.reason(), code, "");
  }
}
