package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.text.Utf16;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.List;

/**
 * A tokenizer for SQL dumps of MySQL, MariaDB, PostgreSQL and SQLite. Skips comments, but reads the
 * content of executable ones ({@code /*!40103 … *}{@code /}).
 *
 * <p>Source: MySQL Reference Manual, "Literal Values", "Comments". Supports only the syntax that
 * dumps use.
 */
final class SqlTokens {

  enum Kind {
    /** An unquoted word or number, which may contain {@code @} and {@code $}. */
    WORD,
    /** A name between backticks, or in standard SQL between brackets. */
    NAME,
    /** A string in single or double quotes, with escapes resolved. */
    TEXT,
    /** Any other single character. */
    SIGN,
    END
  }

  /** The limit on token length: longer than any title, and several times the longest target URL. */
  static final int MAX_TEXT_CHARS = 1 << 16;

  /** Words that begin a statement or comment at the start of a line. */
  private static final List<String> STATEMENTS =
      List.of(
          "INSERT INTO ",
          "INSERT IGNORE ",
          "REPLACE INTO ",
          "CREATE TABLE ",
          "DROP TABLE ",
          "LOCK TABLES ",
          "UNLOCK TABLES",
          "ALTER TABLE ",
          "COMMIT",
          "SET ",
          "-- ",
          "/*!",
          "/*M!");

  /** The construct at which {@link #skipDamage} stopped. */
  enum Found {
    ROW,
    STATEMENT,
    END
  }

  private final TextReader in;
  private final boolean isStandard;
  private final StringBuilder text = new StringBuilder();
  private Kind kind = Kind.SIGN;
  private char sign = ';';
  private long line = 1;
  private long lastLine = 1;
  private boolean isTooLong;
  private boolean isTruncated;
  private boolean inExecutableComment;

  /** In standard SQL, unlike MySQL, a backslash in a string is an ordinary character. */
  SqlTokens(TextReader in, boolean isStandard) {
    this.in = in;
    this.isStandard = isStandard;
  }

  Kind kind() {
    return kind;
  }

  boolean is(char other) {
    return kind == Kind.SIGN && sign == other;
  }

  boolean isWord(String word) {
    return kind == Kind.WORD && word.equalsIgnoreCase(text.toString());
  }

  String text() {
    return text.toString();
  }

  long line() {
    return line;
  }

  long lastLine() {
    return lastLine;
  }

  /** Describes what is wrong with the current token, or returns an empty string. */
  String damage() {
    if (isTooLong) {
      return "a value is longer than " + MAX_TEXT_CHARS + " characters";
    }
    return Utf16.isWellFormed(text) ? "" : in.invalidBytes();
  }

  /** Returns whether the dump ended inside a string, quoted name or comment. */
  boolean isTruncated() {
    return isTruncated;
  }

  void advance() throws IOException {
    skipBlanks();
    text.setLength(0);
    isTooLong = false;
    line = in.line();
    int c = next();
    if (c < 0) {
      kind = Kind.END;
    } else if (c == '`') {
      kind = Kind.NAME;
      quoted('`', false);
    } else if (c == '\'' || c == '"') {
      kind = Kind.TEXT;
      quoted((char) c, !isStandard);
    } else if (isStandard && c == '[') {
      kind = Kind.NAME;
      quoted(']', false);
    } else if (isStandard && c == '$' && (in.peek(0) == '$' || in.startsWith("_$"))) {
      kind = Kind.TEXT;
      dollarQuoted(in.peek(0) == '$' ? "$$" : "$_$");
    } else if ("EeNnBb".indexOf(c) >= 0 && in.peek(0) == '\'') {
      kind = Kind.TEXT;
      next();
      quoted('\'', !isStandard || c == 'E' || c == 'e');
    } else if ((c == 'x' || c == 'X') && in.peek(0) == '\'') {
      kind = Kind.TEXT;
      next();
      quoted('\'', false);
      hexadecimal(0);
    } else if (isWordPart(c)) {
      kind = Kind.WORD;
      word((char) c);
    } else {
      kind = Kind.SIGN;
      sign = (char) c;
    }
  }

  private int next() throws IOException {
    if (in.peek(0) >= 0) {
      lastLine = in.line();
    }
    return in.next();
  }

  private void skipBlanks() throws IOException {
    while (true) {
      int c = in.peek(0);
      if (c >= 0 && Character.isWhitespace(c)) {
        next();
      } else if (c == (isStandard ? '\\' : '#') // A backslash starts a command for psql.
          || (c == '-' && in.peek(1) == '-' && (isStandard || isBlankOrEnd(in.peek(2))))) {
        skipLine();
      } else if (inExecutableComment && in.startsWith("*/")) {
        inExecutableComment = false;
        skip(2);
      } else if (in.startsWith("/*!") || in.startsWith("/*M!")) {
        beginExecutableComment();
      } else if (in.startsWith("/*")) {
        skip(2);
        skipComment();
      } else {
        return;
      }
    }
  }

  private static boolean isBlankOrEnd(int c) {
    return c < 0 || Character.isWhitespace(c);
  }

  /**
   * Enters an executable comment, whose content MySQL runs as SQL. The comment starts with {@code
   * /*!}, followed by a server version such as {@code 40103}. A backslash after the version marks a
   * command for the MySQL client.
   */
  private void beginExecutableComment() throws IOException {
    while (in.peek(0) != '!') {
      next();
    }
    next();
    while (in.peek(0) >= '0' && in.peek(0) <= '9') {
      next();
    }
    if (in.peek(0) == '\\') {
      skipComment();
    } else {
      inExecutableComment = true;
    }
  }

  private void skipComment() throws IOException {
    while (!in.startsWith("*/")) {
      if (next() < 0) {
        isTruncated = true;
        return;
      }
    }
    skip(2);
  }

  private void skip(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      next();
    }
  }

  private void skipLine() throws IOException {
    for (int c = next(); c >= 0 && c != '\n' && c != '\r'; c = next()) {}
  }

  private static boolean isWordPart(int c) {
    return c >= 0 && (Character.isLetterOrDigit(c) || c == '_' || c == '@' || c == '$');
  }

  private void word(char first) throws IOException {
    append(first);
    while (isWordPart(in.peek(0)) || (in.peek(0) == '.' && isNumber())) {
      append((char) next());
    }
    if (text.length() > 2 && text.charAt(0) == '0' && text.charAt(1) == 'x') {
      kind = Kind.TEXT;
      hexadecimal(2);
    }
  }

  private boolean isNumber() {
    return text.charAt(0) >= '0' && text.charAt(0) <= '9';
  }

  private void append(char c) {
    isTooLong |= text.length() >= MAX_TEXT_CHARS;
    if (!isTooLong) {
      text.append(c);
    }
  }

  /** Reads to the closing quote. A doubled quote is part of the text. */
  private void quoted(char quote, boolean hasEscapes) throws IOException {
    for (int c = next(); c >= 0; c = next()) {
      if (c == quote) {
        if (in.peek(0) != quote) {
          return;
        }
        append((char) next());
      } else if (c == '\\' && hasEscapes && in.peek(0) >= 0) {
        escaped((char) next());
      } else {
        append((char) c);
      }
    }
    isTruncated = true;
  }

  private void dollarQuoted(String quote) throws IOException {
    skip(quote.length() - 1);
    while (in.peek(0) >= 0 && !in.startsWith(quote)) {
      append((char) next());
    }
    isTruncated = in.peek(0) < 0;
    skip(quote.length());
  }

  /** Reads the next line that is not empty as one token. It is a row of PostgreSQL's COPY. */
  void advanceLine() throws IOException {
    while (in.peek(0) == '\n' || in.peek(0) == '\r') {
      next();
    }
    text.setLength(0);
    isTooLong = false;
    line = in.line();
    while (in.peek(0) >= 0 && in.peek(0) != '\n' && in.peek(0) != '\r') {
      append((char) next());
    }
    kind = in.peek(0) >= 0 || "\\.".contentEquals(text) ? Kind.TEXT : Kind.END;
  }

  private void escaped(char c) {
    switch (c) {
      case '0' -> append('\0');
      case 'b' -> append('\b');
      case 'n' -> append('\n');
      case 'r' -> append('\r');
      case 't' -> append('\t');
      case 'Z' -> append('\u001A');
      case '%', '_' -> {
        append('\\');
        append(c);
      }
      default -> append(c);
    }
  }

  /** Decodes the hexadecimal digits from this index on. */
  private void hexadecimal(int from) {
    String digits = text.substring(from);
    text.setLength(0);
    try {
      byte[] bytes = HexFormat.of().parseHex(digits);
      text.append(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)));
    } catch (IllegalArgumentException | CharacterCodingException e) {
      text.append(EncodedText.INVALID);
    }
  }

  /**
   * Skips damaged input up to a line that definitely starts a row or a statement. Dumps escape line
   * breaks in strings, so a line that begins with a statement keyword cannot be part of a string. A
   * line that begins with a parenthesis starts a row if the previous line ends with {@code ),}.
   */
  Found skipDamage() throws IOException {
    inExecutableComment = false;
    isTruncated = false;
    while (true) {
      boolean isRowEnd = skipLineOfRow();
      if (in.peek(0) < 0) {
        return Found.END;
      }
      if (isRowEnd && in.peek(0) == '(') {
        return Found.ROW;
      }
      for (String word : STATEMENTS) {
        if (in.startsWith(word)) {
          return Found.STATEMENT;
        }
      }
    }
  }

  /** Skips a line and returns whether it ends with "),", meaning that another row follows. */
  private boolean skipLineOfRow() throws IOException {
    int last = 0;
    int beforeLast = 0;
    for (int c = next(); c >= 0; c = next()) {
      if (c == '\n' || c == '\r') {
        if (c == '\r' && in.peek(0) == '\n') {
          next();
        }
        return beforeLast == ')' && last == ',';
      }
      if (!Character.isWhitespace(c)) {
        beforeLast = last;
        last = c;
      }
    }
    return false;
  }
}
