package gotourl.link.url;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.visitor.IpAddressParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a list of hosts, one per line. Each host includes its subdomains. {@code #} starts a
 * comment, and empty lines are ignored. Lines in the format of a hosts file are accepted too. They
 * have an IP address, which is ignored, and one or more hosts.
 */
public final class HostListReader {

  /** The number of invalid entries that are described. Further ones are only counted. */
  public static final int MAX_REPORTED = 20;

  /** The maximum length of a line without its comment. */
  private static final int MAX_LINE_CHARS = 4_096;

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private static final Pattern SPACES = Pattern.compile("\\s+");

  /** Separators and quotes, which a URL allows in a host, but which are a mistake in a list. */
  private static final Pattern PUNCTUATION = Pattern.compile("[,;\"']");

  private final Reader in;
  private final boolean skipsLines;
  private final List<Faulty> invalid = new ArrayList<>();
  private int invalidCount;
  private int line;
  private boolean isAfterCarriageReturn;

  private HostListReader(Reader in, boolean skipsLines) {
    this.in = in;
    this.skipsLines = skipsLines;
  }

  public sealed interface Lines {}

  /**
   * The list is usable.
   *
   * @param invalid the first entries that were skipped, or that contain a separator or quote. An
   *     invalid name in a hosts file is always skipped, because such files are usually downloaded.
   * @param invalidCount the number of all those entries
   */
  public record Read(HostSet hosts, List<Faulty> invalid, int invalidCount) implements Lines {}

  /** The host list has an error. {@code line} is the line number, starting at 1. */
  public record Faulty(int line, String reason) implements Lines {}

  /**
   * Reads the whole list, in UTF-8 unless it has the byte order mark of UTF-16. Malformed bytes
   * make only their own entry invalid. This can be slow, so it must not run on an event loop.
   *
   * @param in a stream that supports {@link InputStream#mark}
   * @param skipsLines whether an invalid line is skipped instead of rejecting the list
   */
  public static Lines read(InputStream in, boolean skipsLines) throws IOException {
    in.mark(2);
    int start = in.read() << 8 | in.read();
    in.reset();
    Charset charset = start == 0xFEFF || start == 0xFFFE ? UTF_16 : UTF_8;
    return new HostListReader(new BufferedReader(new InputStreamReader(in, charset)), skipsLines)
        .read();
  }

  private Lines read() throws IOException {
    HostSet hosts = new HostSet();
    StringBuilder text = new StringBuilder();
    while (next(text)) {
      boolean isTooLong = text.length() > MAX_LINE_CHARS && text.indexOf("#") < 0;
      String entry = isTooLong ? text.toString() : withoutComment(text.toString());
      Optional<List<String>> mapped = isTooLong ? Optional.empty() : namesInHostsLine(entry);
      for (String name : mapped.orElse(entry.isEmpty() ? List.of() : List.of(entry))) {
        switch (isTooLong
            ? new TargetHost.Invalid("The line is too long.")
            : TargetHost.parse(name)) {
          case TargetHost.Invalid(String reason) -> {
            if (mapped.isEmpty() && !skipsLines) {
              return fault(name, reason);
            }
            report(name, reason);
          }
          case TargetHost.Valid(TargetHost host) -> {
            if (PUNCTUATION.matcher(name).find()) {
              report(name, "Write one host per line, without commas, semicolons or quotes.");
            }
            if (!hosts.tryAdd(host)) {
              return new Faulty(line, "The list has more than " + HostSet.MAX_HOSTS + " hosts.");
            }
          }
        }
      }
    }
    return new Read(hosts, invalid, invalidCount);
  }

  private void report(String name, String reason) {
    if (invalidCount++ < MAX_REPORTED) {
      invalid.add(fault(name, reason));
    }
  }

  /** Quotes the entry, because a line number says little about a generated file. */
  private Faulty fault(String name, String reason) {
    return new Faulty(
        line, "%s The entry is \"%.100s\".".formatted(reason, name.replaceAll("\\p{C}", "?")));
  }

  /** Returns the names after the IP address, or empty if the line is not in hosts file format. */
  private static Optional<List<String>> namesInHostsLine(String entry) {
    List<String> fields = List.of(SPACES.split(entry, -1));
    if (fields.size() < 2 || IpAddressParser.parse(fields.getFirst().split("%", 2)[0]) == null) {
      return Optional.empty();
    }
    return Optional.of(
        fields.stream()
            .skip(1)
            .takeWhile(name -> !name.startsWith(";"))
            .filter(name -> !isLocalName(name))
            .toList());
  }

  /**
   * Returns whether a name in a hosts file refers to the local machine or network. A name without a
   * dot, such as {@code local}, would otherwise cover a top-level domain.
   */
  private static boolean isLocalName(String name) {
    return !TargetHost.withoutDots(name).contains(".")
        || name.equals("0.0.0.0")
        || name.equalsIgnoreCase("localhost.localdomain");
  }

  /** Reads the next line, and cuts it off if it is too long. Returns false at the end. */
  private boolean next(StringBuilder text) throws IOException {
    text.setLength(0);
    line++;
    int c = in.read();
    if (c == '\n' && isAfterCarriageReturn) {
      c = in.read();
    }
    boolean hasMore = c >= 0;
    while (c >= 0 && c != '\n' && c != '\r') {
      if (text.length() <= MAX_LINE_CHARS && (!text.isEmpty() || c != BYTE_ORDER_MARK)) {
        text.append((char) c);
      }
      c = in.read();
    }
    isAfterCarriageReturn = c == '\r';
    return hasMore;
  }

  private static String withoutComment(String text) {
    int comment = text.indexOf('#');
    return (comment < 0 ? text : text.substring(0, comment)).strip();
  }
}
