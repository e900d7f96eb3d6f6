package gotourl.visitor;

import gotourl.io.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;

/**
 * Stores the salt for traffic splits, so that a restart does not reassign visitors.
 *
 * <pre>
 * 2026-11-26T03:00:00Z               creation time
 * 00112233445566778899aabbccddeeff   16 bytes
 * </pre>
 *
 * The file is not part of the journal or of backups. Losing it only reassigns visitors, so it is
 * not synced.
 */
public final class SaltFile {

  public static final String NAME = "share-salt";

  /** The age above which the salt is replaced at startup. A running server keeps its salt. */
  static final Duration MAX_AGE = Duration.ofDays(30);

  /** The file size limit, which is far more than the two lines need. */
  private static final int MAX_BYTES = 200;

  private SaltFile() {}

  /**
   * Reads the salt of a data directory, or creates a new one if it is missing or too old.
   *
   * @throws IOException with a message for users if the file cannot be read, written or parsed
   */
  public static ShareSalt open(Path directory, InstantSource clock) throws IOException {
    Path file = directory.resolve(NAME);
    Instant now = clock.instant();
    String text;
    try {
      text = read(file);
    } catch (NoSuchFileException none) {
      return create(directory, now);
    }
    StoredSalt stored = parse(file, text);
    return stored.at().plus(MAX_AGE).isBefore(now) ? create(directory, now) : stored.salt();
  }

  private record StoredSalt(Instant at, ShareSalt salt) {}

  private static String read(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw malformed(file);
    }
    return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
  }

  private static StoredSalt parse(Path file, String text) throws IOException {
    List<String> lines = text.lines().toList();
    if (lines.size() != 2) {
      throw malformed(file);
    }
    try {
      return new StoredSalt(
          Instant.parse(lines.getFirst()), ShareSalt.of(HexFormat.of().parseHex(lines.getLast())));
    } catch (DateTimeException | IllegalArgumentException e) {
      throw malformed(file);
    }
  }

  private static IOException malformed(Path file) {
    return new IOException(
        file
            + " is not a valid salt file. Delete it to generate a new one, which reassigns "
            + "visitors in traffic splits.");
  }

  private static ShareSalt create(Path directory, Instant now) throws IOException {
    ShareSalt salt = ShareSalt.random();
    String text = now + "\n" + HexFormat.of().formatHex(salt.bytes()) + "\n";
    AtomicFile.replace(directory.resolve(NAME), text.getBytes(StandardCharsets.ISO_8859_1));
    return salt;
  }
}
