package gotourl.link.url;

import java.io.IOException;
import java.io.Reader;

/**
 * Reads a list of hosts, one per line. Each host includes its subdomains. {@code #} starts a
 * comment, and empty lines are ignored.
 */
public final class HostListReader {

  /** The maximum length of a line, which fits any host plus a comment. */
  private static final int MAX_LINE_CHARS = 4_096;

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private final Reader in;
  private int line;

  private HostListReader(Reader in) {
    this.in = in;
  }

  public sealed interface Lines {}

  public record Read(HostSet hosts) implements Lines {}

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
      String name = name(text.toString());
      if (!name.isEmpty()) {
        switch (TargetHost.parse(name)) {
          case TargetHost.Invalid(String reason) -> {
            return new Faulty(line, reason);
          }
          case TargetHost.Valid(TargetHost host) -> {
            if (!hosts.tryAdd(host)) {
              return new Faulty(line, "The list has more than " + HostSet.MAX_HOSTS + " hosts.");
            }
          }
        }
      }
    }
    return new Read(hosts);
  }

  /**
   * Reads the next line, stopping early if it is too long. Returns false at the end of the input.
   */
  private boolean next(StringBuilder text) throws IOException {
    text.setLength(0);
    line++;
    int c = in.read();
    boolean hasMore = c >= 0;
    while (c >= 0 && c != '\n' && text.length() <= MAX_LINE_CHARS) {
      if (line > 1 || !text.isEmpty() || c != BYTE_ORDER_MARK) {
        text.append((char) c);
      }
      c = in.read();
    }
    return hasMore;
  }

  private static String name(String text) {
    int comment = text.indexOf('#');
    return (comment < 0 ? text : text.substring(0, comment)).strip();
  }
}
