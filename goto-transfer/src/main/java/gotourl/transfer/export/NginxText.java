package gotourl.transfer.export;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Quotes and escapes text for an nginx configuration. */
final class NginxText {

  /**
   * The maximum length of one token. nginx reads its configuration through a 4,096-byte buffer, and
   * rejects a token that does not fit, including its quotes and backslashes.
   */
  static final int MAX_WORD_BYTES = 4_000;

  /** The name of a variable that holds a dollar sign, for which nginx has no escape sequence. */
  static final String DOLLAR = "goto_dollar";

  private NginxText() {}

  /** Quotes the key of a map, where a dollar sign has no special meaning. */
  static String plain(String text) {
    StringBuilder word = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        word.append('\\');
      }
      word.append(c);
    }
    return word.append('"').toString();
  }

  /** Quotes a map value, splitting it into several tokens if it exceeds {@link #MAX_WORD_BYTES}. */
  static List<String> values(String text) {
    List<String> words = new ArrayList<>(1);
    StringBuilder word = new StringBuilder(text.length() + 2).append('"');
    int bytes = 2;
    for (int i = 0; i < text.length(); ) {
      int point = text.codePointAt(i);
      String written = written(point);
      int size = bytes(point, written);
      if (bytes + size > MAX_WORD_BYTES) {
        words.add(word.append('"').toString());
        word.setLength(1);
        bytes = 2;
      }
      word.append(written);
      bytes += size;
      i += Character.charCount(point);
    }
    words.add(word.append('"').toString());
    return words;
  }

  /** Escapes a part of a map value, without adding quotes. */
  static String escaped(String text) {
    return text.codePoints().mapToObj(NginxText::written).collect(Collectors.joining());
  }

  private static String written(int point) {
    return switch (point) {
      case '$' -> "${" + DOLLAR + '}';
      case '"', '\\' -> "\\" + (char) point;
      default -> Character.toString(point);
    };
  }

  private static int bytes(int point, String written) {
    return point < 0x80 ? written.length() : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
  }
}
