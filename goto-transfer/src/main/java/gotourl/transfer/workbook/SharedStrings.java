package gotourl.transfer.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A workbook's shared string table, which cells refer to by index. It is stored on disk. */
final class SharedStrings implements Closeable {

  /** The size limit, enough for half a million links. Larger workbooks must be saved as CSV. */
  private static final int MAX_BYTES = 1 << 26;

  /** Matches the escapes for characters that XML does not allow. */
  private static final Pattern ESCAPED = Pattern.compile("_x([0-9A-Fa-f]{4})_");

  private final ScratchFile texts = new ScratchFile();

  /** The start and end offsets of the strings. */
  private final ScratchFile bounds = new ScratchFile();

  private int count;

  /** Reads the workbook's {@code sharedStrings.xml}, ignoring phonetic guides. */
  void read(XmlReader xml) throws IOException {
    bounds.appendInt(0);
    StringBuilder text = new StringBuilder();
    while (xml.next()) {
      if (xml.isStart("si")) {
        text.setLength(0);
      } else if (xml.isStart("rPh")) {
        xml.skipElement();
      } else if (xml.isStart("t")) {
        xml.appendText(text);
      } else if (xml.isEnd("si")) {
        add(text.toString().getBytes(UTF_8));
      }
    }
  }

  private void add(byte[] text) throws IOException {
    if (texts.size() + text.length > MAX_BYTES || count == MAX_BYTES / Integer.BYTES) {
      throw new IOException(
          "it is too large (more than "
              + (MAX_BYTES >> 20)
              + " MiB of text); save the sheet as CSV UTF-8 and import that");
    }
    texts.append(text);
    bounds.appendInt(texts.size());
    count++;
  }

  @Nullable String get(int number) throws IOException {
    if (number < 0 || number >= count) {
      return null;
    }
    ByteBuffer range = bounds.read(number * Integer.BYTES, 2 * Integer.BYTES);
    int start = range.getInt();
    return unescaped(new String(texts.read(start, range.getInt() - start).array(), UTF_8));
  }

  /**
   * Decodes escapes such as {@code _x000D_}. Overlong text is left undecoded, so that it still
   * fails the length check.
   */
  static String unescaped(String text) {
    return text.contains("_x") && text.length() <= XmlReader.MAX_TEXT_CHARS
        ? ESCAPED
            .matcher(text)
            .replaceAll(code ->
                Matcher.quoteReplacement(
                    String.valueOf((char) Integer.parseInt(code.group(1), 16))))
        : text;
  }

  @Override
  public void close() throws IOException {
    try (texts) {
      bounds.close();
    }
  }
}
