package gotourl.transfer.redirects;

import gotourl.transfer.model.QuotedText;
import gotourl.transfer.redirects.ConfigLines.Line;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a Caddyfile into a tree, with its snippets expanded. A directive can use matchers and maps
 * that are defined after it, so the whole file is held in memory.
 */
final class CaddyParser {

  /** Limits the heap that the tree takes. It is enough for about 100,000 rules. */
  private static final int MAX_BYTES = 1 << 24;

  /** The approximate size of a node, in addition to its text. */
  private static final int NODE_BYTES = 100;

  private static final int MAX_DEPTH = 32;

  /** Matches a comment, a quoted word, or a plain word, which includes an unclosed quote. */
  private static final Pattern WORD =
      Pattern.compile("#.*|\"((?:[^\"\\\\]|\\\\.)*+)\"|`([^`]*+)`|[^\\s\\h]++");

  private static final Pattern ARGUMENT = Pattern.compile("\\{args(?:\\.(\\d)|\\[(\\d)])}");
  private static final Pattern HEREDOC = Pattern.compile("\\h<<([\\w-]+)$");

  /** A line, with the lines of the block that it opens. */
  record Node(Line line, List<Node> block) {

    /** Returns the words without the block's brace. Only the text is kept, to save memory. */
    List<String> words() {
      List<String> words = wordsOf(line);
      return opens(words) ? words.subList(0, words.size() - 1) : words;
    }

    String name() {
      return words().stream().findFirst().orElse("");
    }

    String text() {
      return String.join(" ", words());
    }
  }

  private record Imported(Line line, int depth) {}

  private final ConfigLines lines;
  private final Map<String, List<Line>> snippets = new HashMap<>();

  /** The remaining lines of the snippets that are being imported. */
  private final Deque<Imported> imported = new ArrayDeque<>();

  /** The number of nested imports that the current line comes from. */
  private int importDepth;

  private long bytes;

  private CaddyParser(InputStream in) {
    this.lines = new ConfigLines(in);
  }

  static List<Node> parse(InputStream in) throws IOException {
    return new CaddyParser(in).block(0);
  }

  private List<Node> block(int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw new IOException("blocks are nested more than " + MAX_DEPTH + " deep");
    }
    List<Node> nodes = new ArrayList<>();
    for (Line line = next(depth); line != null; line = next(depth)) {
      List<String> words = wordsOf(line);
      String name = words.isEmpty() ? "" : words.getFirst();
      if (name.equals("}")) {
        if (depth == 0) {
          throw new IOException("the \"}\" at " + line.position() + " closes no block");
        }
        break;
      }
      if (depth == 0 && opens(words) && name.matches("\\(.+\\)")) {
        snippets.put(name.substring(1, name.length() - 1), snippet());
      } else if (!name.equals("import") || !tryImport(words)) {
        nodes.add(new Node(line, opens(words) ? block(depth + 1) : List.of()));
      }
    }
    return nodes;
  }

  private List<Line> snippet() throws IOException {
    List<Line> body = new ArrayList<>();
    int depth = 1;
    for (Line line = next(depth); line != null; line = next(depth)) {
      depth += opens(wordsOf(line)) ? 1 : line.text().startsWith("}") ? -1 : 0;
      if (depth == 0) {
        break;
      }
      body.add(line);
    }
    return body;
  }

  /** Inserts a snippet. Returns false if the line imports a file instead. */
  private boolean tryImport(List<String> words) throws IOException {
    List<Line> body = words.size() < 2 ? null : snippets.get(words.get(1));
    if (body == null) {
      return false;
    }
    if (importDepth == MAX_DEPTH) {
      throw new IOException(
          "the snippet " + QuotedText.of(words.get(1)) + " imports itself or is nested too deeply");
    }
    for (Line line : body.reversed()) {
      StringBuilder text = new StringBuilder();
      Matcher argument = ARGUMENT.matcher(line.text());
      while (argument.find() && text.length() <= ConfigLines.MAX_LINE_CHARS) {
        int index = 2 + Integer.parseInt(argument.group(argument.group(1) == null ? 2 : 1));
        String value = index < words.size() ? words.get(index) : argument.group();
        argument.appendReplacement(text, Matcher.quoteReplacement(value));
      }
      imported.push(
          new Imported(counted(line, argument.appendTail(text).toString()), importDepth + 1));
    }
    return true;
  }

  /** Returns the next line with its continuations, or null at the end of a complete file. */
  private @Nullable Line next(int depth) throws IOException {
    if (!imported.isEmpty()) {
      importDepth = imported.element().depth();
      return imported.pop().line();
    }
    importDepth = 0;
    Line first = lines.next();
    if (first == null) {
      if (depth > 0) {
        throw new IOException("a \"}\" is missing at the end of the Caddyfile");
      }
      return null;
    }
    Matcher heredoc = HEREDOC.matcher(first.text());
    if (heredoc.find()) {
      while (!continuation(first).startsWith(heredoc.group(1))) {}
    }
    return counted(first, first.isTooLong() ? first.text() : withContinuations(first));
  }

  /** Joins lines while a quote is open, or the last word ends with a comma or a backslash. */
  private String withContinuations(Line first) throws IOException {
    StringBuilder text = new StringBuilder();
    String quote = "";
    for (String line = first.text(); ; line = " " + continuation(first)) {
      if (text.length() + line.length() > ConfigLines.MAX_LINE_CHARS) {
        throw unclosed(first);
      }
      // Only an open quote affects the next line, so the earlier lines are not split again.
      List<MatchResult> words = tokens(quote + line);
      String withoutComment =
          words.isEmpty() ? "" : line.substring(0, words.getLast().end() - quote.length());
      quote = openQuote(words);
      if (quote.isEmpty() && !withoutComment.endsWith(",") && !withoutComment.endsWith("\\")) {
        return text + line;
      }
      text.append((quote.isEmpty() ? withoutComment : line).replaceFirst("\\\\$", ""));
    }
  }

  /** Returns the first quote that is not closed, or an empty string. */
  private static String openQuote(List<MatchResult> words) {
    return words.stream()
        .filter(word -> unquoted(word).equals(word.group()))
        .map(word -> word.group().substring(0, 1))
        .filter("\"`"::contains)
        .findFirst()
        .orElse("");
  }

  private String continuation(Line first) throws IOException {
    Line line = lines.next();
    if (line == null) {
      throw unclosed(first);
    }
    return line.text();
  }

  private static IOException unclosed(Line line) {
    return new IOException("the text that starts at " + line.position() + " is not closed");
  }

  private Line counted(Line line, String text) throws IOException {
    bytes += text.length() + NODE_BYTES;
    if (bytes > MAX_BYTES) {
      throw new IOException("the Caddyfile is too large with its snippets expanded; split it");
    }
    return new Line(
        line.position(), text, line.isTooLong() || text.length() > ConfigLines.MAX_LINE_CHARS);
  }

  private static List<MatchResult> tokens(String text) {
    return WORD.matcher(text).results().filter(word -> !word.group().startsWith("#")).toList();
  }

  private static List<String> wordsOf(Line line) {
    return tokens(line.text()).stream().map(CaddyParser::unquoted).toList();
  }

  private static String unquoted(MatchResult word) {
    if (word.group(1) != null) {
      return word.group(1).replace("\\\"", "\"");
    }
    return word.group(2) == null ? word.group() : word.group(2);
  }

  private static boolean opens(List<String> words) {
    return !words.isEmpty() && words.getLast().equals("{");
  }
}
