package gotourl.transfer.redirects;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.redirects.ConfigLines.Line;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits an nginx configuration into directives. A quoted word ends with its line at the latest, so
 * that a stray quote damages only one directive.
 */
final class NginxParser {

  /** The limit on nested blocks, which is far more than nginx's own directives need. */
  private static final int MAX_DEPTH = 32;

  /** Matches a comment, a delimiter, a quoted word or a plain word, after optional spaces. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "[\\s\\h]*+(?:#.*|(?<delimiter>[;{}])"
              + "|\"(?<double>(?:[^\"\\\\]|\\\\.)*+)\"|'(?<single>(?:[^'\\\\]|\\\\.)*+)'"
              + "|(?<plain>(?:\\$\\{|\\\\.|[^\\s\\h;{])++))",
          Pattern.DOTALL);

  private static final Pattern ESCAPE = Pattern.compile("\\\\([\"'\\\\])");

  /**
   * A directive that ends with a semicolon, or an entry of a map.
   *
   * @param words at least one word
   * @param blocks the words of the blocks around it, outermost first
   * @param damage why the words cannot be trusted, or null
   */
  record Directive(
      RowPosition position,
      List<String> words,
      List<List<String>> blocks,
      @Nullable InvalidRowException damage) {

    String name() {
      return words.getFirst();
    }

    /** Returns the source and the variable of the map that this is an entry of, or no words. */
    List<String> map() {
      List<String> block = blocks.isEmpty() ? List.of() : blocks.getLast();
      return block.size() == 3 && block.getFirst().equals("map") ? block.subList(1, 3) : List.of();
    }
  }

  private final ConfigLines lines;
  private final List<List<String>> blocks = new ArrayList<>();
  private final Matcher tokens = TOKEN.matcher("");
  private @Nullable Line line;

  NginxParser(InputStream in) {
    this.lines = new ConfigLines(in);
  }

  /** Returns the next directive, or null at the end. */
  @Nullable Directive next() throws IOException {
    List<String> words = new ArrayList<>();
    Line first = null;
    int chars = 0;
    for (Line current = nextToken(); current != null; current = nextToken()) {
      String delimiter = tokens.group("delimiter");
      String word = word();
      if (word != null) {
        first = first == null ? current : first;
        words.add(word);
        chars += word.length() + 1;
      }
      if (current.isTooLong() || chars > ConfigLines.MAX_LINE_CHARS) {
        line = null;
        return damaged(
            first == null ? current : first,
            words,
            "the line is longer than " + ConfigLines.MAX_LINE_CHARS + " characters");
      }
      if (delimiter == null) {
        continue;
      }
      if (delimiter.equals("{")) {
        enter(words);
        words = new ArrayList<>();
        first = null;
        chars = 0;
        continue;
      }
      Directive directive = first == null ? null : ended(first, words, delimiter);
      if (delimiter.equals("}") && !blocks.isEmpty()) {
        blocks.removeLast();
      }
      if (directive != null) {
        return directive;
      }
    }
    return first == null ? null : ended(first, words, "");
  }

  /** Advances {@link #tokens}, and returns the token's line or null at the end. */
  private @Nullable Line nextToken() throws IOException {
    while (line == null || !tokens.find()) {
      line = lines.next();
      if (line == null) {
        return null;
      }
      tokens.reset(line.text());
    }
    return line;
  }

  private @Nullable String word() {
    for (String kind : List.of("double", "single", "plain")) {
      String text = tokens.group(kind);
      if (text != null) {
        return text.indexOf('\\') < 0 ? text : ESCAPE.matcher(text).replaceAll("$1");
      }
    }
    return null;
  }

  private void enter(List<String> words) throws IOException {
    if (blocks.size() == MAX_DEPTH) {
      throw new IOException("blocks are nested more than " + MAX_DEPTH + " deep");
    }
    blocks.add(words.isEmpty() ? List.of("{") : words);
  }

  private Directive ended(Line first, List<String> words, String delimiter) {
    if (!delimiter.equals(";")) {
      return damaged(first, words, "the semicolon at the end is missing");
    }
    try {
      first.requireIntact();
      return new Directive(first.position(), words, List.copyOf(blocks), null);
    } catch (InvalidRowException damage) {
      return new Directive(first.position(), words, List.copyOf(blocks), damage);
    }
  }

  private Directive damaged(Line first, List<String> words, String reason) {
    return new Directive(
        first.position(),
        words.isEmpty() ? List.of("") : words,
        List.copyOf(blocks),
        new InvalidRowException(reason));
  }
}
