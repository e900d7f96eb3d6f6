package gotourl.server;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Checks whether the system clock can be trusted for deleting links. A dead battery or a faulty
 * time server can set the clock years ahead, which would make every link in the trash due for
 * deletion. A clock that is more than a day ahead of the expected time is therefore trusted only
 * after the server has run for another day.
 *
 * <p>The expected time is the time of the last check plus the uptime since then. The state is
 * stored in a file in the data directory, so that the uptime of several short runs adds up. If that
 * file is missing, the server must run for a day before the clock is trusted. Not thread-safe.
 */
final class ClockMonitor {

  /**
   * The state file. It stores the time of the last check and the seconds left until the clock is
   * trusted.
   */
  static final String FILE = "clock";

  /**
   * How far the clock may jump ahead and still be trusted. The limit is larger than any time zone
   * error, but no larger than the shortest retention period.
   */
  static final Duration MAX_AHEAD = Duration.ofDays(1);

  static final Duration WAIT = Duration.ofDays(1);

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private final Path directory;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private Instant lastTime;
  private long lastNanos;
  private Duration waiting;

  /** Creates a monitor. {@code nanos} is a monotonic clock such as {@link System#nanoTime}. */
  ClockMonitor(Path directory, InstantSource clock, LongSupplier nanos) {
    this.directory = directory;
    this.clock = clock;
    this.nanos = nanos;
    this.lastNanos = nanos.getAsLong();
    this.lastTime = clock.instant();
    this.waiting = WAIT;
    try {
      read(Files.readString(directory.resolve(FILE)).lines().toList());
    } catch (NoSuchFileException none) {
      // A missing file is not an error, because the first clock check creates it.
    } catch (IOException | DateTimeException | IllegalArgumentException e) {
      LOG.log(Level.WARNING, directory.resolve(FILE) + " is invalid: " + e.getMessage());
    }
  }

  private void read(List<String> lines) {
    if (lines.size() != 2) {
      throw new IllegalArgumentException("expected two lines");
    }
    Instant time = Instant.parse(lines.getFirst());
    long seconds = Long.parseLong(lines.getLast());
    waiting = Duration.ofSeconds(Math.clamp(seconds, 0, WAIT.toSeconds()));
    lastTime = time;
  }

  /** Updates the stored state and returns whether the clock can be trusted. Call it regularly. */
  boolean checkClock() {
    Instant now = clock.instant();
    long nowNanos = nanos.getAsLong();
    Duration run = Duration.ofNanos(nowNanos - lastNanos);
    Duration ahead = Duration.between(lastTime.plus(run), now);
    if (ahead.compareTo(MAX_AHEAD) > 0) {
      waiting = WAIT;
      LOG.log(
          Level.WARNING,
          "the clock has jumped "
              + ahead.toDays()
              + " days ahead since this server last ran; link cleanup is paused until the "
              + "server has run for a day");
    } else {
      waiting = waiting.compareTo(run) > 0 ? waiting.minus(run) : Duration.ZERO;
    }
    lastTime = now;
    lastNanos = nowNanos;
    write();
    return waiting.isZero();
  }

  private void write() {
    try {
      PrivateFile.write(directory, FILE, lastTime + "\n" + waiting.toSeconds() + "\n");
    } catch (IOException e) {
      LOG.log(Level.DEBUG, FILE + " cannot be written: " + e.getMessage());
    }
  }
}
