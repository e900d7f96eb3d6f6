package gotourl.api.link;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonType;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.PercentEncoding;
import gotourl.visitor.CountryLookup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The query parameters that describe a simulated visit. */
@SuppressWarnings("ImmutableEnumChecker") // The lambdas are stateless.
enum ExplainParameter implements RequestField.OfQuery<ExplainParameter.Query> {
  UA(
      "ua",
      (text, query) -> query.userAgent = text,
      "The visitor's User-Agent header. Defaults to none.",
      JsonType.TEXT),
  LANG(
      "lang",
      (text, query) -> query.languages = text,
      "The visitor's Accept-Language header. Defaults to none.",
      JsonType.TEXT),
  COUNTRY(
      "country",
      (text, query) -> query.country = country(text),
      "The visitor's country, as a two-letter ISO 3166 code in upper case. Defaults to unknown.",
      JsonType.text(2, 2)),
  QUERY(
      "query",
      (text, query) -> query.query = query(text),
      "The visit's query string, without the question mark. Percent-encode the whole value.",
      JsonType.TEXT),
  AT(
      "at",
      (text, query) -> query.at = Optional.of(ApiTypes.timeInUrl(text)),
      "The time of the simulated visit. Defaults to now.",
      JsonType.TIME),
  PATH(
      "path",
      (text, query) -> query.suffix = suffix(text),
      "The visit's path after the short code, such as api/v2. Percent-encode the whole value.",
      JsonType.TEXT),
  REGION(
      "region",
      (text, query) -> query.region = text.strip(),
      "The visitor's region, such as Bavaria. Defaults to unknown.",
      JsonType.TEXT),
  CITY(
      "city",
      (text, query) -> query.city = text.strip(),
      "The visitor's city, such as Munich. Defaults to unknown.",
      JsonType.TEXT);

  static final class Query {
    String userAgent = "";
    String languages = "";
    String country = "";
    String region = "";
    String city = "";
    String query = "";
    PathSuffix suffix = PathSuffix.NONE;
    Optional<Instant> at = Optional.empty();
  }

  private final Spec spec;
  private final Setter<Query> setter;

  ExplainParameter(String name, Setter<Query> setter, String description, JsonType<?> type) {
    this.spec = new Spec(name, description, type);
    this.setter = setter;
  }

  @Override
  public Spec spec() {
    return spec;
  }

  @Override
  public Setter<Query> setter() {
    return setter;
  }

  static Query read(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Query query = new Query();
    RequestField.readInto(query, call, List.of(values()), faults);
    faults.throwIfAny();
    return query;
  }

  private static String country(String text) throws InvalidValueException {
    if (!CountryLookup.isCode(text)) {
      throw InvalidValueException.shape(
          "must be a two-letter country code in upper case, such as DE");
    }
    return text;
  }

  /** Validates the simulated query string, allowing only characters that a browser would send. */
  private static String query(String text) throws InvalidValueException {
    if (!text.chars().allMatch(c -> c > ' ' && c < 0x7f && c != '#')) {
      throw InvalidValueException.shape(
          "must be percent-encoded as a browser would send it, without spaces");
    }
    return text;
  }

  /** Reads a path as it appears in a URL. Unlike a request's, it may be unencoded Unicode. */
  private static PathSuffix suffix(String text) throws InvalidValueException {
    String path = text.startsWith("/") ? text.substring(1) : text;
    PathSuffix suffix =
        path.isEmpty()
            ? PathSuffix.NONE
            : PathSuffix.of(Stream.of(path.split("/", -1)).map(PercentEncoding::decode).toList());
    if (suffix == null) {
      throw InvalidValueException.shape(
          "must be a path without . or .. segments or control characters");
    }
    return suffix;
  }
}
