package gotourl.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * Parses untrusted JSON, either into a {@linkplain JsonTree tree} or token by token. Invalid JSON
 * causes a {@link tools.jackson.core.JacksonException}.
 */
public final class JsonReader {

  /** The maximum nesting depth, which limits recursion. No supported format nests this deeply. */
  private static final int MAX_DEPTH = 64;

  /**
   * The maximum number of tokens in a third-party response. It limits the parsed response to about
   * 20 MB of heap, not counting strings.
   */
  private static final int MAX_FOREIGN_TOKENS = 400_000;

  /** The maximum nesting of an API request. The API itself needs five levels. */
  public static final int MAX_REQUEST_DEPTH = 16;

  /** The maximum length of a number in an API request. Any {@code long} fits. */
  public static final int MAX_REQUEST_NUMBER_CHARS = 64;

  private static final JsonFactory FACTORY =
      factory(StreamReadConstraints.builder(), MAX_DEPTH).build();

  /**
   * Creates a parser for each line of a file. Jackson's default buffer pool is shared between
   * threads, which would cost several atomic operations per line.
   */
  private static final JsonFactory LINES =
      factory(StreamReadConstraints.builder(), MAX_DEPTH)
          .recyclerPool(JsonRecyclerPools.threadLocalPool())
          .build();

  private static final JsonFactory REQUEST =
      factory(
              StreamReadConstraints.builder().maxNumberLength(MAX_REQUEST_NUMBER_CHARS),
              MAX_REQUEST_DEPTH)
          .build();

  private static final JsonFactory FOREIGN =
      factory(StreamReadConstraints.builder().maxTokenCount(MAX_FOREIGN_TOKENS), MAX_DEPTH).build();

  private static final JsonFactory LENIENT =
      factory(StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE), MAX_DEPTH)
          .enable(
              JsonReadFeature.ALLOW_JAVA_COMMENTS,
              JsonReadFeature.ALLOW_YAML_COMMENTS,
              JsonReadFeature.ALLOW_TRAILING_COMMA,
              JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .build();

  /**
   * The replacement for invalid UTF-8 sequences. JSON never allows a raw NUL character, so parsing
   * fails at the position of the invalid sequence.
   */
  private static final String INVALID = "\0";

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  /** A JSON number that is kept as text, to avoid rounding it or expanding a huge exponent. */
  public record Numeral(String digits) {
    @Override
    public String toString() {
      return digits;
    }
  }

  private JsonReader() {}

  /**
   * Configures a parser factory. Member names are not cached, because names from untrusted input
   * could fill the heap.
   */
  private static JsonFactoryBuilder factory(StreamReadConstraints.Builder limits, int maxDepth) {
    return JsonFactory.builder()
        .streamReadConstraints(limits.maxNestingDepth(maxDepth).build())
        .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES);
  }

  private static CharsetDecoder decoder() {
    return UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(INVALID);
  }

  public static JsonParser parser(byte[] json) {
    return parser(json, 0, json.length);
  }

  /** Returns a parser for a short text in UTF-8, such as one line. */
  public static JsonParser parser(byte[] json, int from, int count) {
    char[] chars = new char[count];
    CharBuffer decoded = CharBuffer.wrap(chars);
    var _ = decoder().decode(ByteBuffer.wrap(json, from, count), decoded, true);
    int start = count > 0 && chars[0] == BYTE_ORDER_MARK ? 1 : 0;
    return LINES.createParser(ObjectReadContext.empty(), chars, start, decoded.position() - start);
  }

  /**
   * Returns a parser that also accepts comments, trailing commas and Python's {@code NaN}. It does
   * not limit the length of strings, so read them with {@link #string}.
   */
  public static JsonParser lenientParser(InputStream json) {
    return LENIENT.createParser(ObjectReadContext.empty(), new InputStreamReader(json, decoder()));
  }

  /**
   * Consumes the current string token and returns its text, truncated to {@code maxChars + 1}
   * characters. The extra character lets the caller detect that the string was too long.
   */
  public static String string(JsonParser parser, int maxChars) {
    if (parser.streamReadInputSource() == null) {
      // The whole input is in memory, so the string is short enough to read at once.
      String whole = parser.getString();
      return whole.length() <= maxChars ? whole : whole.substring(0, maxChars + 1);
    }
    // Unlike a growing buffer, joining the pieces allocates the text only once.
    StringJoiner text = new StringJoiner("");
    parser.readString(
        new Writer() {
          @Override
          public void write(char[] chars, int from, int count) {
            if (text.length() <= maxChars) {
              text.add(new String(chars, from, Math.min(count - 1, maxChars - text.length()) + 1));
            }
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        });
    return text.toString();
  }

  /** Parses a response from a third-party server, with limits that protect the heap. */
  public static @Nullable Object readForeign(byte[] json) {
    boolean hasMark =
        new String(json, 0, Math.min(json.length, 3), UTF_8).indexOf(BYTE_ORDER_MARK) == 0;
    InputStream bytes = new ByteArrayInputStream(json, hasMark ? 3 : 0, json.length);
    return read(
        FOREIGN.createParser(ObjectReadContext.empty(), new InputStreamReader(bytes, decoder())));
  }

  public static JsonParser requestParser(String json) {
    return REQUEST.createParser(ObjectReadContext.empty(), json);
  }

  /** Returns a parser for a body of any length, whose strings have at most this many characters. */
  public static JsonParser requestParser(InputStream json, int maxStringChars) {
    return factory(
            StreamReadConstraints.builder()
                .maxNumberLength(MAX_REQUEST_NUMBER_CHARS)
                .maxStringLength(maxStringChars),
            MAX_DEPTH)
        .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
        .build()
        .createParser(ObjectReadContext.empty(), new InputStreamReader(json, decoder()));
  }

  public static @Nullable Object read(String json) {
    return read(FACTORY.createParser(ObjectReadContext.empty(), json));
  }

  /** Returns the first error in a text with its line, or empty if the text is valid JSON. */
  public static Optional<String> syntaxError(String json) {
    try {
      var _ = read(json);
      return Optional.empty();
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation();
      return Optional.of(
          e.getOriginalMessage() + (at == null ? "" : " (line " + at.getLineNr() + ")"));
    }
  }

  /** Parses a JSON object. Returns empty for any other text, valid JSON or not. */
  public static Optional<Map<String, @Nullable Object>> object(String json) {
    try {
      return read(json) instanceof Map<?, ?> object
          ? Optional.of(JsonTree.members(object))
          : Optional.empty();
    } catch (JacksonException invalid) {
      return Optional.empty();
    }
  }

  /** Returns the string members of a JSON object. Any other text, valid JSON or not, has none. */
  public static Map<String, String> stringMembers(String json) {
    Map<String, String> strings = new LinkedHashMap<>();
    object(json)
        .orElse(Map.of())
        .forEach((name, value) -> {
          if (value instanceof String text) {
            strings.put(name, text);
          }
        });
    return strings;
  }

  private static @Nullable Object read(JsonParser parser) {
    try (parser) {
      if (parser.nextToken() == null) {
        throw new StreamReadException(parser, "the input is empty");
      }
      Object value =
          tree(
              parser,
              () -> {
                throw new StreamReadException(parser, "duplicate member " + parser.currentName());
              });
      if (parser.nextToken() != null) {
        throw new StreamReadException(parser, "unexpected content after the value");
      }
      return value;
    }
  }

  /**
   * Reads the {@linkplain JsonTree tree} that starts at the current token.
   *
   * @param onDuplicate runs when the parser is at a repeated member name. The first value is kept.
   */
  public static @Nullable Object tree(JsonParser parser, Runnable onDuplicate) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
          String name = parser.currentName();
          boolean isDuplicate = members.containsKey(name);
          if (isDuplicate) {
            onDuplicate.run();
          }
          var _ = parser.nextToken();
          Object value = tree(parser, onDuplicate);
          if (!isDuplicate) {
            members.put(name, value);
          }
        }
        yield members;
      }
      case START_ARRAY -> {
        List<@Nullable Object> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          items.add(tree(parser, onDuplicate));
        }
        yield items;
      }
      case VALUE_STRING -> string(parser, Integer.MAX_VALUE);
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Numeral(parser.getString());
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case NOT_AVAILABLE, END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT ->
          throw new IllegalStateException("unexpected token " + parser.currentToken());
    };
  }
}
