package gotourl.accesslog;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.accesslog.RequestRing.Entry;
import gotourl.accesslog.RequestRing.Entry.Text;
import gotourl.json.Timestamp;
import java.time.Instant;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Formats lines as {@code {"time":…,"request":…,"status":…,"bytes":…,"referrer":…,"agent":…}}.
 * Missing headers are left out, and invalid UTF-8 becomes the replacement character.
 */
final class JsonFormat implements AccessLogFormat.Lines {

  private static final JsonStringEncoder ENCODER = JsonStringEncoder.getInstance();

  @Override
  public void append(Entry entry, StringBuilder out) {
    out.append("{\"time\":\"");
    Timestamp.append(Instant.ofEpochMilli(entry.millis()), out);
    out.append('"');
    member("request", entry.line(), out);
    out.append(",\"status\":").append(entry.status());
    out.append(",\"bytes\":").append(entry.bodyBytes());
    member("referrer", entry.referrer(), out);
    member("agent", entry.agent(), out);
    out.append("}\n");
  }

  private static void member(String name, Text text, StringBuilder out) {
    if (text.isEmpty()) {
      return;
    }
    out.append(",\"").append(name).append("\":\"");
    int start = out.length();
    ENCODER.quoteAsString(
        new String(text.bytes(), text.start(), text.end() - text.start(), UTF_8), out);
    escapeTheRest(out, start);
    out.append('"');
  }

  /**
   * Escapes DEL and all non-ASCII characters: JSON allows them, but terminals or editors may treat
   * some of them as line breaks or control sequences.
   */
  private static void escapeTheRest(StringBuilder out, int start) {
    for (int i = start; i < out.length(); i++) {
      char c = out.charAt(i);
      if (c >= 0x7f) {
        String escape = String.format("\\u%04x", (int) c);
        out.replace(i, i + 1, escape);
        i += escape.length() - 1;
      }
    }
  }
}
