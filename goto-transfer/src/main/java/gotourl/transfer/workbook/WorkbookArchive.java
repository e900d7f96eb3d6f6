package gotourl.transfer.workbook;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import gotourl.transfer.model.QuotedText;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** A zip archive that may hold a workbook. Its XML files, called parts, can be in any order. */
public final class WorkbookArchive implements Closeable {

  /** The size limit for the zip directory (25,000 files), which {@link ZipFile} keeps in memory. */
  private static final int MAX_DIRECTORY_BYTES = 1 << 21;

  private static final int MAX_NAME_CHARS = 512;

  private static final int END_SIGNATURE = 0x06054b50;
  private static final int END_BYTES = 22;
  private static final int MAX_COMMENT_BYTES = 0xFFFF;
  private static final int ZIP64_LOCATOR_BYTES = 20;
  private static final String DAMAGED = "its ZIP archive is damaged";

  /** Receives a relationship: a reference from a part to another part or to a URL. */
  interface RelationshipHandler {
    void accept(String id, String type, String target) throws IOException;
  }

  private final ZipFile zip;

  private WorkbookArchive(ZipFile zip) {
    this.zip = zip;
  }

  /**
   * Opens a temporary file as an archive. The file is deleted as soon as the OS allows it.
   *
   * @throws ZipException if the file is not a readable zip archive
   */
  public static WorkbookArchive open(Path file) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
      checkDirectorySize(bytes);
    }
    // The charset applies to file names that are not marked as UTF-8. ISO 8859-1 can decode any
    // bytes.
    try {
      return new WorkbookArchive(
          new ZipFile(file.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE, ISO_8859_1));
    } catch (EOFException withoutMessage) {
      throw new ZipException(DAMAGED);
    }
  }

  /**
   * Rejects an oversized zip directory before {@link ZipFile} loads it. Checks every
   * end-of-directory record that {@link ZipFile} might use (APPNOTE.TXT, 4.3.14 to 4.3.16).
   */
  private static void checkDirectorySize(RandomAccessFile file) throws IOException {
    // ZipFile searches for the end record in 128-byte blocks, so it may read slightly further back
    // than the longest archive comment requires.
    int length = (int) Math.min(file.length(), END_BYTES + MAX_COMMENT_BYTES + 256);
    long start = file.length() - length;
    ByteBuffer tail = read(file, start, length);
    for (int at = length - END_BYTES; at >= 0; at--) {
      if (tail.getInt(at) == END_SIGNATURE) {
        long size = tail.getInt(at + 12);
        if (size == -1) {
          long zip64End = read(file, start + at - ZIP64_LOCATOR_BYTES + 8, Long.BYTES).getLong();
          size = read(file, zip64End + 40, Long.BYTES).getLong();
        }
        if (size < 0 || size > MAX_DIRECTORY_BYTES) {
          throw new ZipException(
              "its ZIP archive has too many files; save the sheet as CSV UTF-8 and import that");
        }
        if (at + END_BYTES + tail.getChar(at + 20) == length) {
          return;
        }
      }
    }
  }

  private static ByteBuffer read(RandomAccessFile file, long position, int length)
      throws IOException {
    if (position < 0 || position > file.length() - length) {
      throw new ZipException(DAMAGED);
    }
    byte[] bytes = new byte[length];
    file.seek(position);
    file.readFully(bytes);
    return ByteBuffer.wrap(bytes).order(LITTLE_ENDIAN);
  }

  /** Returns whether the archive contains the files of an Office document. */
  public boolean isDocument() {
    return has("[Content_Types].xml") || has(Workbook.USUAL_MAIN_PART);
  }

  boolean has(String part) {
    return entry(part).isPresent();
  }

  /** Finds a file in the archive, ignoring case and accepting backslashes as separators. */
  private Optional<ZipEntry> entry(String part) {
    return Optional.ofNullable(zip.getEntry(part))
        .or(() ->
            zip.stream()
                .filter(entry -> normalize(entry.getName()).equalsIgnoreCase(part))
                .findFirst());
  }

  /** Opens an XML file in the archive. Its checksum is verified once it is read to the end. */
  XmlReader read(String part) throws IOException {
    ZipEntry entry =
        entry(part)
            .orElseThrow(() -> new IOException("its part " + QuotedText.of(part) + " is missing"));
    return new XmlReader(verified(zip.getInputStream(entry), entry));
  }

  private static InputStream verified(InputStream in, ZipEntry entry) {
    return new CheckedInputStream(in, new CRC32()) {
      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = super.read(into, offset, length);
        if (count < 0 && getChecksum().getValue() != entry.getCrc()) {
          throw new ZipException("its part " + QuotedText.of(entry.getName()) + " is damaged");
        }
        return count;
      }
    };
  }

  /** Reads the relationships of a part, or those of the archive itself if the name is empty. */
  void readRelationships(String part, RelationshipHandler handler) throws IOException {
    String list = folder(part) + "_rels/" + part.substring(folder(part).length()) + ".rels";
    if (!has(list)) {
      return;
    }
    try (XmlReader xml = read(list)) {
      while (xml.next()) {
        if (xml.isStart("Relationship")) {
          handler.accept(xml.attribute("Id"), xml.attribute("Type"), xml.attribute("Target"));
        }
      }
    }
  }

  /** Resolves a relationship target to a part name, relative to the {@code source} part. */
  static String resolve(String source, String target) throws IOException {
    if (target.length() > MAX_NAME_CHARS) {
      throw new IOException("the name of its part " + QuotedText.of(target) + " is too long");
    }
    return normalize(target.startsWith("/") ? target : folder(source) + target);
  }

  private static String folder(String part) {
    return part.substring(0, part.lastIndexOf('/') + 1);
  }

  private static String normalize(String path) {
    Deque<String> segments = new ArrayDeque<>();
    for (String segment : path.replace('\\', '/').split("/", -1)) {
      if (segment.equals("..")) {
        segments.pollLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    return String.join("/", segments);
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
