package gotourl.journal;

import gotourl.text.Plural;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The time by which a data directory deletes old data. It is never later than the system time. A
 * dead clock battery can set that years ahead, so a jump is accepted only after the server has run
 * for a day in total. A long downtime looks like such a jump. A new directory has no time to
 * compare with, so its trusted time is the epoch during its first day.
 *
 * <p>Read the time regularly, because that also saves the state. Thread-safe, and may block.
 */
public final class TrustedClock implements InstantSource {

  /** The state file, with the trusted time, the candidate, and the seconds left to wait. */
  public static final String FILE = "trusted-time";

  /** The state file, followed by the files of earlier releases. The last has no trusted time. */
  private static final List<String> SOURCES = List.of(FILE, "clicks/clock", "clock");

  /** The largest step that is not a jump. It allows for a daily job and daylight saving time. */
  private static final Duration MAX_AHEAD = Duration.ofHours(26);

  private static final Duration WAIT = Duration.ofDays(1);

  /** How often the state is saved, which is also the most uptime that a restart can lose. */
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(10);

  private static final Logger LOG = System.getLogger(TrustedClock.class.getName());

  private final Disk disk;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final boolean countsDowntime;

  private Instant trusted = Instant.EPOCH;

  /** The time after a jump, which becomes the trusted time once {@link #waiting} has run out. */
  private Instant candidate = Instant.EPOCH;

  private Duration waiting = Duration.ZERO;
  private boolean isLoaded;
  private boolean hadFile;
  private Instant lastTime = Instant.EPOCH;
  private long lastNanos;
  private Duration unsaved = SAVE_INTERVAL;

  /**
   * Creates a clock without accessing the disk.
   *
   * @param nanos a monotonic clock
   * @param countsDowntime whether the time between two runs counts toward the wait
   */
  public TrustedClock(Path data, InstantSource clock, LongSupplier nanos, boolean countsDowntime) {
    this.disk = FileDisk.openExisting(data);
    this.clock = clock;
    this.nanos = nanos;
    this.countsDowntime = countsDowntime;
    this.lastNanos = nanos.getAsLong();
  }

  public static TrustedClock of(Path data) {
    return new TrustedClock(data, InstantSource.system(), System::nanoTime, false);
  }

  /** Returns the clock for a scheduled command, whose runs would never add up to a day. */
  public static TrustedClock forScheduledCommand(Path data) {
    return new TrustedClock(data, InstantSource.system(), System::nanoTime, true);
  }

  /** Trusts the time of restored data, for hosts that lose their disk more often than daily. */
  public static void resumeFrom(Disk data, Instant time) throws IOException {
    DiskFiles.write(data, FILE, time + "\n0\n");
  }

  @Override
  public synchronized Instant instant() {
    Instant now = clock.instant();
    long nowNanos = nanos.getAsLong();
    Duration run = Duration.ofNanos(nowNanos - lastNanos);
    lastNanos = nowNanos;
    Duration waited = isLoaded ? run : Collections.max(List.of(run, load(now)));
    advance(run, waited, now);
    if (isJump(lastTime.plus(run), now) && !trusted.equals(now)) {
      LOG.log(
          Level.WARNING,
          "the clock has jumped {0} ahead to {1}, which is normal after a downtime; in case it is"
              + " wrong, deleting old data by this time is postponed for at least a day",
          Plural.of(Duration.between(lastTime, now).toDays(), "day"),
          now.truncatedTo(ChronoUnit.SECONDS));
    }
    lastTime = now;
    unsaved = unsaved.plus(run);
    if (unsaved.compareTo(SAVE_INTERVAL) >= 0) {
      save();
    }
    return trusted;
  }

  /**
   * Works like {@link #instant}, but a directory's first run trusts a time from its restored data.
   * Later runs do not, because they may find data that was written with a wrong clock.
   */
  public synchronized Instant instantOr(Instant stored) {
    Instant time = instant();
    return isNew() && !hadFile ? follow(stored, lastTime) : time;
  }

  /**
   * Works like {@link #instant}, but a new directory assumes that its first time was right. This
   * suits a TTL, which cannot be decided later.
   */
  public synchronized Instant estimate() {
    Instant time = instant();
    return isNew() ? candidate : time;
  }

  private boolean isNew() {
    return trusted.equals(Instant.EPOCH);
  }

  private void advance(Duration run, Duration waited, Instant now) {
    trusted = isNew() ? trusted : follow(trusted.plus(run), now);
    candidate = follow(candidate.plus(run), now);
    if (waiting.compareTo(waited) > 0) {
      waiting = waiting.minus(waited);
    } else if (!waiting.isZero()) {
      waiting = Duration.ZERO;
      trusted = candidate;
    }
    // A further jump does not restart the wait, or a server that runs once a week would never
    // finish it. That jump gets its own wait afterwards.
    if (trusted.equals(now) || waiting.isZero()) {
      candidate = now;
      waiting = trusted.equals(now) ? Duration.ZERO : WAIT;
    }
  }

  /** Returns the system time, unless it is too far ahead of the expected time. */
  private static Instant follow(Instant expected, Instant now) {
    return isJump(expected, now) ? expected : now;
  }

  private static boolean isJump(Instant expected, Instant now) {
    return Duration.between(expected, now).compareTo(MAX_AHEAD) > 0;
  }

  /** Reads the state, and returns how much of the time since then counts toward the wait. */
  private Duration load(Instant now) {
    isLoaded = true;
    lastTime = SOURCES.stream().anyMatch(this::tryRead) ? candidate : now;
    // In a new directory, nothing speaks against a clock that has advanced in small steps.
    boolean counts = countsDowntime || (isNew() && !isJump(lastTime, now));
    return counts ? Duration.between(lastTime, now) : Duration.ZERO;
  }

  private boolean tryRead(String file) {
    try {
      String text = DiskFiles.read(disk, file);
      if (text != null) {
        hadFile = true;
        parse(text.lines().toList());
      }
      return text != null;
    } catch (IOException | DateTimeException | IllegalArgumentException e) {
      LOG.log(Level.WARNING, "ignoring the file " + file + ": " + e.getMessage());
      return false;
    }
  }

  private void parse(List<String> lines) {
    if (lines.size() < 2 || lines.size() > 3) {
      throw new IllegalArgumentException("expected two or three lines");
    }
    Instant savedTrusted = Instant.parse(lines.getFirst());
    Instant savedCandidate = Instant.parse(lines.get(lines.size() - 2));
    waiting = Duration.ofSeconds(Math.clamp(Long.parseLong(lines.getLast()), 0, WAIT.toSeconds()));
    trusted = lines.size() == 3 || waiting.isZero() ? savedTrusted : Instant.EPOCH;
    candidate = savedCandidate;
  }

  private void save() {
    unsaved = Duration.ZERO;
    long seconds = Math.ceilDiv(waiting.toMillis(), 1_000);
    try {
      DiskFiles.write(disk, FILE, trusted + "\n" + candidate + "\n" + seconds + "\n");
    } catch (IOException e) {
      // At worst, this postpones retention after a restart, which is logged as a warning.
      LOG.log(Level.DEBUG, "cannot write " + FILE + ": " + e.getMessage());
    }
  }
}
