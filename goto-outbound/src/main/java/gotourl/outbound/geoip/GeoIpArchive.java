package gotourl.outbound.geoip;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Unpacks a downloaded {@code .mmdb}, {@code .mmdb.gz} or {@code .tar.gz} file. The format is
 * detected from the content, because download URLs often have no file name. Finding one file in a
 * tar archive needs only two header fields, which does not justify an archive library.
 */
final class GeoIpArchive {

  private static final int BLOCK_BYTES = 512;
  private static final int NAME_BYTES = 100;
  private static final int SIZE_AT = 124;
  private static final int SIZE_BYTES = 12;
  private static final int TYPE_AT = 156;
  private static final int MAGIC_AT = 257;
  private static final String TAR_MAGIC = "ustar";
  private static final byte[] GZIP_MAGIC = {0x1F, (byte) 0x8B};

  /** Matches a database, but not the hidden file with its attributes that macOS adds. */
  private static final Pattern DATABASE_NAME = Pattern.compile("(.*/)?[^./][^/]*\\.mmdb");

  private static final int BUFFER_BYTES = 64 * 1024;

  private long bytesLeft;

  private GeoIpArchive(long maxBytes) {
    this.bytesLeft = maxBytes;
  }

  /** Writes the database to {@code out}. Fails if more than {@code maxBytes} are unpacked. */
  static void unpack(InputStream download, OutputStream out, long maxBytes) throws IOException {
    InputStream received = new BufferedInputStream(download);
    boolean isCompressed = Arrays.equals(peek(received, GZIP_MAGIC.length), GZIP_MAGIC);
    try (InputStream in =
        isCompressed
            ? new BufferedInputStream(new GZIPInputStream(received, BUFFER_BYTES))
            : received) {
      GeoIpArchive archive = new GeoIpArchive(maxBytes);
      byte[] start = peek(in, BLOCK_BYTES);
      if (start.length == BLOCK_BYTES
          && field(start, MAGIC_AT, TAR_MAGIC.length()).equals(TAR_MAGIC)) {
        archive.extract(in, out);
      } else {
        archive.copy(in, out, Long.MAX_VALUE);
      }
    }
  }

  private void extract(InputStream tar, OutputStream out) throws IOException {
    while (true) {
      ByteArrayOutputStream block = new ByteArrayOutputStream();
      copy(tar, block, BLOCK_BYTES);
      byte[] header = block.toByteArray();
      if (header.length < BLOCK_BYTES || header[0] == 0) {
        throw new IOException("the archive contains no .mmdb file");
      }
      String octalSize = field(header, SIZE_AT, SIZE_BYTES).strip();
      if (!octalSize.matches("[0-7]+")) {
        throw new IOException("the archive is damaged");
      }
      long size = Long.parseLong(octalSize, 8);
      boolean isFile = header[TYPE_AT] == '0' || header[TYPE_AT] == 0;
      if (isFile && DATABASE_NAME.matcher(field(header, 0, NAME_BYTES)).matches()) {
        if (copy(tar, out, size) < size) {
          throw new IOException("the archive is incomplete");
        }
        // The gzip checksum is verified only at the end of the stream.
        copy(tar, OutputStream.nullOutputStream(), Long.MAX_VALUE);
        return;
      }
      copy(tar, OutputStream.nullOutputStream(), Math.ceilDiv(size, BLOCK_BYTES) * BLOCK_BYTES);
    }
  }

  /** Copies up to {@code count} bytes, and returns how many there were. */
  private long copy(InputStream in, OutputStream out, long count) throws IOException {
    byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, count)];
    long copied = 0;
    while (copied < count) {
      int read = in.read(buffer, 0, (int) Math.min(buffer.length, count - copied));
      if (read < 0) {
        break;
      }
      bytesLeft -= read;
      if (bytesLeft < 0) {
        throw new IOException("the download is too large for a GeoIP database");
      }
      out.write(buffer, 0, read);
      copied += read;
    }
    return copied;
  }

  private static byte[] peek(InputStream in, int count) throws IOException {
    in.mark(count);
    byte[] bytes = in.readNBytes(count);
    in.reset();
    return bytes;
  }

  /** Reads a header field, which ends early at a zero byte. */
  private static String field(byte[] header, int offset, int length) {
    return new String(header, offset, length, ISO_8859_1).split("\0", -1)[0];
  }
}
