package gotourl.visitor;

import gotourl.io.AtomicFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the daily salt in the data directory, so that visitor IDs survive a restart. Each day's
 * salt overwrites the previous one.
 *
 * <pre>
 * 2026-12-23                         the UTC date
 * 00112233445566778899aabbccddeeff   16 bytes
 * </pre>
 */
final class DailySaltFile implements SaltSource {

  /** The exact file size: the date, the salt in hex and two newlines. */
  private static final int FILE_BYTES = 10 + 1 + 2 * BYTES + 1;

  /**
   * The options for opening the salt file. They do not truncate it, so that the new salt overwrites
   * the old salt's bytes on disk.
   */
  private static final Set<OpenOption> OVERWRITE =
      Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);

  private static final Logger LOG = System.getLogger(DailySaltFile.class.getName());

  private final Path directory;

  DailySaltFile(Path directory) {
    this.directory = directory;
  }

  @Override
  public byte[] of(LocalDate today) {
    byte[] saved = read(today);
    return saved == null ? replace(today) : saved;
  }

  /** Returns today's salt, or {@code null} if the file is missing, outdated or damaged. */
  private byte @Nullable [] read(LocalDate today) {
    String day = today + "\n";
    Path file = directory.resolve(DailyVisitors.FILE);
    try {
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.size(file) != FILE_BYTES) {
        return null;
      }
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      return text.startsWith(day)
          ? HexFormat.of().parseHex(text, day.length(), FILE_BYTES - 1)
          : null;
    } catch (IOException | IllegalArgumentException e) {
      LOG.log(
          Level.WARNING,
          "cannot read " + file + ", so returning visitors may be counted twice today: " + e);
      return null;
    }
  }

  /**
   * Generates a salt and overwrites the previous one. The file is not synced, because that could
   * delay click recording. The operating system flushes the file within a minute.
   */
  private byte[] replace(LocalDate today) {
    byte[] salt = new byte[BYTES];
    new SecureRandom().nextBytes(salt);
    Path file = directory.resolve(DailyVisitors.FILE);
    String text = today + "\n" + HexFormat.of().formatHex(salt) + "\n";
    try (FileChannel channel =
        FileChannel.open(file, OVERWRITE, AtomicFile.permissions(file, "rw-------"))) {
      channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
      channel.truncate(FILE_BYTES);
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "cannot save today's visitor salt, so a restart will count returning visitors "
              + "twice. If "
              + file
              + " exists, delete it, because it contains an earlier day's salt: "
              + e);
    }
    return salt;
  }
}
