package gotourl.qr;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.model.FormulaGuard;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes QR codes into a ZIP file. Its names stay valid and distinct on Windows and macOS, which
 * ignore case. Not thread-safe.
 */
public final class QrArchive {

  public static final String CONTENT_TYPE = "application/zip";

  /** The limit on the images in one archive, which are drawn while the client waits. */
  public static final int MAX_IMAGES = 1_000;

  /** Even with four bytes for each character, a name is within the 255 bytes of a file system. */
  private static final int MAX_NAME_CHARS = 60;

  private static final Pattern FORBIDDEN = Pattern.compile("[/\\\\:*?\"<>|]");

  /** Matches a hidden file, a spreadsheet formula, a command option and a Windows device. */
  private static final Pattern SPECIAL =
      Pattern.compile("[.=+-].*|(?i)(con|prn|aux|nul|(com|lpt)[0-9¹²³])(\\..*)?");

  /** A link in the archive. Its title is used only if the index has titles. */
  public record Entry(String host, String code, String shortUrl, String title) {}

  private final Map<Entry, String> names = new HashMap<>();
  private final List<Entry> entries;
  private final boolean hasTitles;
  private final ZipOutputStream zip;

  /** Starts an archive for these distinct entries, each of which must then be added. */
  public QrArchive(List<Entry> entries, ImageFormat format, boolean hasTitles, OutputStream out) {
    this.entries = entries;
    this.hasTitles = hasTitles;
    this.zip = new ZipOutputStream(new BufferedOutputStream(out));
    boolean hasFolders = entries.stream().map(Entry::host).distinct().count() > 1;
    Map<String, Integer> uses = new HashMap<>();
    // A changed name must not take the name of another code. No code has a space, unlike a suffix.
    Comparator<Entry> order =
        Comparator.comparing((Entry entry) -> !portable(entry.code).equals(entry.code))
            .thenComparing(Entry::code);
    for (Entry entry : entries.stream().sorted(order).toList()) {
      String name = (hasFolders ? portable(entry.host) + "/" : "") + portable(entry.code);
      int use = uses.merge(name.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT), 1, Integer::sum);
      names.put(entry, name + (use == 1 ? "." : " (" + use + ").") + format.extension());
    }
  }

  private static String portable(String text) {
    int[] kept = text.codePoints().limit(MAX_NAME_CHARS).toArray();
    String name = FORBIDDEN.matcher(new String(kept, 0, kept.length)).replaceAll("-");
    return SPECIAL.matcher(name).matches() ? "_" + name : name;
  }

  public void add(Entry entry, byte[] image) throws IOException {
    begin(Objects.requireNonNull(names.get(entry)));
    zip.write(image);
  }

  /** Adds the index and closes the stream. Without this call, the archive cannot be opened. */
  public void finish() throws IOException {
    begin("index.csv");
    try (Writer index = new OutputStreamWriter(zip, UTF_8)) {
      // Excel reads a file as UTF-8 only if it has a byte order mark.
      if (hasTitles || !names.values().stream().allMatch(US_ASCII.newEncoder()::canEncode)) {
        index.write('\uFEFF');
      }
      index.write(hasTitles ? "file,shortUrl,title\r\n" : "file,shortUrl\r\n");
      for (Entry entry : entries) {
        // A file name is never guarded against formulas, because a mail merge must find the file.
        index.write("\"%s\",\"%s\"".formatted(names.get(entry), entry.shortUrl));
        if (hasTitles) {
          index.write(",\"" + FormulaGuard.on(entry.title).replace("\"", "\"\"") + '"');
        }
        index.write("\r\n");
      }
    }
  }

  private void begin(String name) throws IOException {
    // This adds an extra field, without which Info-ZIP's unzip ignores that the name is in UTF-8.
    zip.putNextEntry(new ZipEntry(name).setLastModifiedTime(FileTime.from(Instant.now())));
  }
}
