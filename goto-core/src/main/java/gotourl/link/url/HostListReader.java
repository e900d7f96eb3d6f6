package gotourl.link.url;

import gotourl.visitor.IpAddressParser;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a list of hosts, one per line. Each host includes its subdomains. {@code #} starts a
 * comment, and empty lines are ignored. Lines in the format of a hosts file are accepted too. They
 * have an IP address, which is ignored, and one or more hosts.
 */
public final class HostListReader {

  /** The maximum length of a line, which fits any host plus a comment. */
  private static final int MAX_LINE_CHARS = 4_096;

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private static final Pattern SPACES = Pattern.compile("\\s+");

  /** Separators and quotes, which a URL allows in a host, but which are a mistake in a list. */
  private static final Pattern PUNCTUATION = Pattern.compile("[,;\"']");

  private final Reader in;
  private Optional<Faulty> invalid = Optional.empty();
  private int invalidCount;
  private int line;
  private boolean isAfterCarriageReturn;

  private HostListReader(Reader in) {
    this.in = in;
  }

  public sealed interface Lines {}

  /**
   * The list is usable.
   *
   * @param invalid the first name that contains a separator or quote, or that was skipped in a
   *     hosts file. Such files are usually downloaded, so one invalid entry does not reject the
   *     whole list.
   * @param invalidCount the number of those names
   */
  public record Read(HostSet hosts, Optional<Faulty> invalid, int invalidCount) implements Lines {}

  /** The host list has an error. {@code line} is the line number, starting at 1. */
  public record Faulty(int line, String reason) implements Lines {}

  /** Reads the whole list. This can be slow, so it must not run on an event loop. */
  public static Lines read(Reader in) throws IOException {
    return new HostListReader(in).read();
  }

  private Lines read() throws IOException {
    HostSet hosts = new HostSet();
    StringBuilder text = new StringBuilder();
    while (next(text)) {
      if (text.length() > MAX_LINE_CHARS) {
        return new Faulty(line, "The line is too long.");
      }
      String entry = withoutComment(text.toString());
      Optional<List<String>> mapped = namesInHostsLine(entry);
      for (String name : mapped.orElse(entry.isEmpty() ? List.of() : List.of(entry))) {
        switch (TargetHost.parse(name)) {
          case TargetHost.Invalid(String reason) -> {
            if (mapped.isEmpty()) {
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
    if (invalidCount++ == 0) {
      invalid = Optional.of(fault(name, reason));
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

  /**
   * Reads the next line, stopping early if it is too long. Returns false at the end of the input.
   */
  private boolean next(StringBuilder text) throws IOException {
    text.setLength(0);
    line++;
    int c = in.read();
    if (c == '\n' && isAfterCarriageReturn) {
      c = in.read();
    }
    boolean hasMore = c >= 0;
    while (c >= 0 && c != '\n' && c != '\r' && text.length() <= MAX_LINE_CHARS) {
      if (!text.isEmpty() || c != BYTE_ORDER_MARK) {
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
