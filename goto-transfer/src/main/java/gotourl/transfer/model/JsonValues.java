package gotourl.transfer.model;

import gotourl.json.JsonInteger;
import gotourl.json.JsonReader;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads typed values from a JSON parser. Each instance reads one row and limits its total size. */
public final class JsonValues {

  public static final long MAX_INT = Integer.MAX_VALUE;

  /** Marks a missing or invalid number. */
  private static final long NONE = -1;

  /** The maximum size of a row, which equals the maximum length of an export line. */
  private static final int MAX_ROW_CHARS = 1 << 18;

  /** The characters added per value for quotes or braces, so that empty values also have a size. */
  private static final int DELIMITER_CHARS = 2;

  private final JsonParser in;
  private int chars;

  public JsonValues(JsonParser in) {
    this.in = in;
  }

  public String text(String member) throws InvalidRowException {
    if (in.currentToken() != JsonToken.VALUE_STRING) {
      throw new InvalidRowException(member + " is not a string");
    }
    return scalar();
  }

  /** Returns the text of a string, number or boolean. */
  public String scalar() throws InvalidRowException {
    String text =
        in.currentToken() == JsonToken.VALUE_STRING
            ? JsonReader.string(in, MAX_ROW_CHARS)
            : in.getString();
    count(text.length());
    return text;
  }

  /** Reads any value as a {@linkplain gotourl.json.JsonTree tree}. */
  public @Nullable Object tree() throws InvalidRowException {
    count(0);
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (in.nextToken() == JsonToken.PROPERTY_NAME) {
          String name = in.currentName();
          count(name.length());
          var _ = in.nextToken();
          members.put(name, tree());
        }
        yield members;
      }
      case START_ARRAY -> {
        List<@Nullable Object> items = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          items.add(tree());
        }
        yield items;
      }
      case VALUE_STRING -> scalar();
      case null, default -> JsonReader.read(scalar());
    };
  }

  private void count(int valueChars) throws InvalidRowException {
    chars += valueChars + DELIMITER_CHARS;
    if (chars > MAX_ROW_CHARS) {
      throw new InvalidRowException("the link is longer than " + MAX_ROW_CHARS + " characters");
    }
  }

  public boolean flag(String member) throws InvalidRowException {
    return switch (in.currentToken()) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case null, default -> throw new InvalidRowException(member + " must be true or false");
    };
  }

  public long number(String member, long max) throws InvalidRowException {
    long number =
        switch (in.currentToken()) {
          case VALUE_NUMBER_INT ->
              in.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? NONE : in.getLongValue();
          case VALUE_NUMBER_FLOAT -> JsonInteger.parse(in.getString()).orElse(NONE);
          case null, default -> NONE;
        };
    if (number < 0 || number > max) {
      throw new InvalidRowException(member + " is not a whole number from 0 to " + max);
    }
    return number;
  }

  public Instant time(String member) throws InvalidRowException {
    try {
      Instant time = IsoTime.parse(text(member));
      if (!LinkSettings.isTime(time)) {
        throw new InvalidRowException(
            member + " must be between 1970 and 9999, with at most millisecond precision");
      }
      return time;
    } catch (DateTimeException e) {
      throw new InvalidRowException(
          member + " is not a valid timestamp (expected 2026-01-31T12:00:00Z)");
    }
  }

  public PasswordHash password(String member) throws InvalidRowException {
    try {
      return new PasswordHash(text(member));
    } catch (IllegalArgumentException e) {
      throw new InvalidRowException(member + ": " + e.getMessage());
    }
  }

  public byte[] bytes(String member) throws InvalidRowException {
    try {
      return Base64.getUrlDecoder().decode(text(member));
    } catch (IllegalArgumentException e) {
      throw new InvalidRowException(member + " is not valid base64url");
    }
  }

  public List<String> texts(String member) throws InvalidRowException {
    openArray(member);
    List<String> texts = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      texts.add(text(member));
    }
    return texts;
  }

  public List<Long> numbers(String member) throws InvalidRowException {
    openArray(member);
    List<Long> numbers = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      count(0);
      numbers.add(number(member, Long.MAX_VALUE));
    }
    return numbers;
  }

  public void openArray(String member) throws InvalidRowException {
    if (in.currentToken() != JsonToken.START_ARRAY) {
      throw new InvalidRowException(member + " is not an array");
    }
  }

  public void openObject(String what) throws InvalidRowException {
    if (in.currentToken() != JsonToken.START_OBJECT) {
      throw new InvalidRowException(what + " is not an object");
    }
    count(0);
  }
}
