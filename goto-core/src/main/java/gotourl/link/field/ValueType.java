package gotourl.link.field;

import gotourl.link.ExternalId;
import gotourl.link.LinkMetadata;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.link.url.WebUrl;
import gotourl.owner.Owner;
import gotourl.text.Utf16;
import gotourl.text.Whitespace;
import java.util.List;
import java.util.Optional;

/**
 * The type of a {@link LinkField}, with the limits on its values.
 *
 * @param min the smallest integer, or the minimum length of a string
 * @param max the largest integer, or the maximum length of a string or list
 * @param choices the only allowed values; empty if any value within the limits is allowed
 * @param format what a string must be, unless it is empty
 */
public record ValueType(Kind kind, long min, long max, List<?> choices, Format format) {

  /** The value of {@link #max} for a type without an upper limit. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  static final ValueType BOOLEAN = unlimited(Kind.BOOLEAN);
  static final ValueType STRING = unlimited(Kind.TEXT);
  static final ValueType TIME = unlimited(Kind.TIME);
  static final ValueType JSON = unlimited(Kind.JSON);

  /** The kinds of values, each with the Java class that represents it. */
  public enum Kind {
    /** A true or false value, represented as a {@code Boolean}. */
    BOOLEAN,
    /** A whole number, represented as a {@code Long}. */
    INTEGER,
    /** A single line of text, represented as a {@code String} without control characters. */
    LINE,
    /** Text that may span several lines, represented as a {@code String}. */
    TEXT,
    /** A timestamp, represented as an {@code Instant}. */
    TIME,
    /** A list of strings, represented as a {@code List}. */
    LIST,
    /** A nested structure, such as a link's rules, that needs custom conversion in each format. */
    JSON
  }

  public enum Format {
    ANY,

    /** An http or https URL. */
    URL,

    /** A target of a link. Only the server's URL policy can validate it. */
    TARGET,

    /** A {@link UrlTemplate}. */
    TEMPLATE,

    /** An {@link Owner}. */
    OWNER,
    /** A text without surrounding white space, which files and forms would drop. */
    ID
  }

  private ValueType(Kind kind, long min, long max, List<?> choices) {
    this(kind, min, max, choices, Format.ANY);
  }

  private static ValueType unlimited(Kind kind) {
    return new ValueType(kind, 0, UNLIMITED, List.of());
  }

  static ValueType integer(long min, long max) {
    return new ValueType(Kind.INTEGER, min, max, List.of());
  }

  /** Returns an integer type that allows only the given values, which must be ascending. */
  static ValueType oneOf(Long... choices) {
    return new ValueType(Kind.INTEGER, choices[0], choices[choices.length - 1], List.of(choices));
  }

  static ValueType oneOf(String... choices) {
    return new ValueType(Kind.TEXT, 0, UNLIMITED, List.of(choices));
  }

  static ValueType line(long maxLength) {
    return new ValueType(Kind.LINE, 0, maxLength, List.of());
  }

  static ValueType text(long minLength, long maxLength) {
    return new ValueType(Kind.TEXT, minLength, maxLength, List.of());
  }

  /** Returns a URL type, whose limit also applies after percent-encoding. */
  static ValueType url(long maxLength) {
    return new ValueType(Kind.LINE, 0, maxLength, List.of(), Format.URL);
  }

  static ValueType target() {
    return new ValueType(Kind.LINE, 0, UrlPolicy.MAX_TARGET_LENGTH, List.of(), Format.TARGET);
  }

  static ValueType template() {
    return new ValueType(Kind.LINE, 0, UrlTemplate.MAX_LENGTH, List.of(), Format.TEMPLATE);
  }

  static ValueType owner() {
    return new ValueType(Kind.LINE, 0, Owner.MAX_LENGTH, List.of(), Format.OWNER);
  }

  static ValueType externalId() {
    return new ValueType(Kind.LINE, 0, ExternalId.MAX_LENGTH, List.of(), Format.ID);
  }

  static ValueType list(long maxItems) {
    return new ValueType(Kind.LIST, 0, maxItems, List.of());
  }

  /** Returns whether every value of an integer type fits into an {@code int}. */
  public boolean fitsInt() {
    return max <= Integer.MAX_VALUE;
  }

  /** Returns why the value is invalid, such as "must be at least 1", or empty if it is valid. */
  public Optional<String> violation(Object value) {
    if (!choices.isEmpty()) {
      return choices.contains(value) ? Optional.empty() : Optional.of("must be " + alternatives());
    }
    return switch (value) {
      case Long number when number >= min && number <= max -> Optional.empty();
      case Long number when number < min && max >= Integer.MAX_VALUE ->
          Optional.of("must be at least " + min);
      case Long _ -> Optional.of("must be between " + min + " and " + max);
      case String text -> textViolation(text);
      case List<?> list when list.size() > max ->
          Optional.of("must have at most " + max + " items");
      default -> Optional.empty();
    };
  }

  private Optional<String> textViolation(String text) {
    int length = LinkMetadata.length(text);
    if (length < min) {
      return Optional.of(
          min == 1 ? "must not be empty" : "must have at least " + min + " characters");
    }
    if (length > max) {
      return Optional.of("must have at most " + max + " characters");
    }
    if (!Utf16.isWellFormed(text)) {
      return Optional.of("must be valid Unicode");
    }
    if (kind == Kind.LINE && text.codePoints().anyMatch(Character::isISOControl)) {
      return Optional.of("must be a single line without control characters");
    }
    return switch (text.isEmpty() ? Format.ANY : format) {
      case ANY, TARGET -> Optional.empty();
      case OWNER ->
          Owner.parse(text).isPresent()
              ? Optional.empty()
              : Optional.of("must be user:ID or group:NAME");
      case ID ->
          Whitespace.trim(text).equals(text)
              ? Optional.empty()
              : Optional.of("must not begin or end with white space");
      case URL -> urlViolation(text);
      case TEMPLATE ->
          UrlTemplate.parse(text) instanceof UrlTemplate.Invalid(String reason)
              ? Optional.of(reason)
              : Optional.empty();
    };
  }

  private Optional<String> urlViolation(String text) {
    Optional<String> url = WebUrl.normalize(text);
    if (url.isEmpty()) {
      return Optional.of("must be a valid URL that starts with http:// or https://");
    }
    return url.get().length() > max
        ? Optional.of("must have at most " + max + " characters after percent-encoding")
        : Optional.empty();
  }

  private String alternatives() {
    List<String> all = choices.stream().map(Object::toString).toList();
    return String.join(", ", all.subList(0, all.size() - 1)) + " or " + all.getLast();
  }
}
