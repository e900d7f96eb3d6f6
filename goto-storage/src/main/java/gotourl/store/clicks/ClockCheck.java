package gotourl.store.clicks;

import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides whether the system clock is reliable enough to permanently delete the details of old
 * clicks. A dead clock battery can set the time years ahead, so a jump of more than a day is
 * accepted only after the server has run for a day in total. A long downtime looks like such a
 * jump.
 *
 * <p>The state is saved in a file, so that it survives restarts. Not thread-safe.
 */
final class ClockCheck {

  /**
   * The state file. Its lines are the trusted time, the candidate, and the seconds left to wait.
   */
  static final String FILE = "clock";

  private static final Duration MAX_AHEAD = Duration.ofDays(1);
  private static final Duration WAIT = Duration.ofDays(1);

  /** How often the state is saved, which is also the most uptime that a restart can lose. */
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(10);

  private static final Logger LOG = System.getLogger(ClockCheck.class.getName());

  private final Disk disk;
  private final InstantSource clock;
  private final LongSupplier nanos;

  private Instant trusted;

  /** The time after a jump, which becomes the trusted time once {@link #waiting} has run out. */
  private Instant candidate;

  private Duration waiting = Duration.ZERO;

  /** Whether no time was known at startup and none has been confirmed since. */
  private boolean isNew;

  private boolean isLoaded;
  private boolean hasReported;
  private long lastNanos;
  private Duration unsaved = SAVE_INTERVAL;

  /**
   * Creates a check without accessing the disk.
   *
   * @param latest the time of the last stored click, or the epoch if there is none. It is used if
   *     there is no state file.
   * @param nanos a monotonic clock
   */
  ClockCheck(Disk disk, Instant latest, InstantSource clock, LongSupplier nanos) {
    this.disk = disk;
    this.clock = clock;
    this.nanos = nanos;
    this.trusted = latest;
    this.candidate = latest;
    this.isNew = latest.equals(Instant.EPOCH);
    this.lastNanos = nanos.getAsLong();
  }

  /** Samples the clock and returns whether it is trusted. This must be called regularly. */
  boolean checkClock() {
    if (!isLoaded) {
      isLoaded = true;
      load();
    }
    Instant now = clock.instant();
    long nowNanos = nanos.getAsLong();
    Duration run = Duration.ofNanos(nowNanos - lastNanos);
    lastNanos = nowNanos;
    advance(run, now);
    isNew &= !waiting.isZero();
    unsaved = unsaved.plus(run);
    // Without a file, the next start trusts the latest click, which is better than no time at all.
    if (!isNew && unsaved.compareTo(SAVE_INTERVAL) >= 0) {
      save();
    }
    if (waiting.isZero() && hasReported) {
      hasReported = false;
      LOG.log(Level.INFO, "-click-days: deleting the details of old clicks has resumed");
    }
    return waiting.isZero();
  }

  /**
   * Returns whether a UTC day is also over by the trusted time, given that it is over by the system
   * clock. If not, logs once that retention is postponed.
   */
  boolean confirmDayIsOver(LocalDate day) {
    boolean isOver = isLoaded && day.isBefore(LocalDate.ofInstant(trusted, ZoneOffset.UTC));
    if (!isOver && !waiting.isZero() && !hasReported) {
      hasReported = true;
      reportPostponed();
    }
    return isOver;
  }

  private void advance(Duration run, Instant now) {
    trusted = follow(trusted.plus(run), now);
    candidate = follow(candidate.plus(run), now);
    if (waiting.compareTo(run) > 0) {
      waiting = waiting.minus(run);
    } else if (!waiting.isZero()) {
      waiting = Duration.ZERO;
      trusted = candidate;
    }
    if (trusted.equals(now)) {
      waiting = Duration.ZERO;
    } else if (waiting.isZero()) {
      // A further jump does not restart the wait, or a server that runs once a week would never
      // finish it. That jump gets its own wait afterwards.
      candidate = now;
      waiting = WAIT;
    }
  }

  /** Returns the system time, unless it is too far ahead of the expected time. */
  private static Instant follow(Instant expected, Instant now) {
    return Duration.between(expected, now).compareTo(MAX_AHEAD) > 0 ? expected : now;
  }

  private void reportPostponed() {
    LOG.log(
        isNew ? Level.INFO : Level.WARNING,
        "-click-days: deleting the details of old clicks is postponed until the server has run for"
            + " another "
            + Math.ceilDiv(waiting.toSeconds(), Duration.ofHours(1).toSeconds())
            + " h, in case the system time "
            + clock.instant().truncatedTo(ChronoUnit.SECONDS)
            + " is wrong; "
            + (isNew
                ? "this is normal in a new data directory"
                : "the last trusted time is " + trusted.truncatedTo(ChronoUnit.SECONDS)));
  }

  private void load() {
    try {
      String text = DiskFiles.read(disk, FILE);
      if (text != null) {
        parse(text.lines().toList());
      }
    } catch (IOException | DateTimeException | IllegalArgumentException e) {
      LOG.log(Level.WARNING, "ignoring clicks/" + FILE + ": " + e.getMessage());
    }
  }

  private void parse(List<String> lines) {
    if (lines.size() != 3) {
      throw new IllegalArgumentException("expected three lines");
    }
    Instant savedTrusted = Instant.parse(lines.get(0));
    Instant savedCandidate = Instant.parse(lines.get(1));
    waiting = Duration.ofSeconds(Math.clamp(Long.parseLong(lines.get(2)), 0, WAIT.toSeconds()));
    trusted = savedTrusted;
    candidate = savedCandidate;
    isNew = false;
  }

  private void save() {
    unsaved = Duration.ZERO;
    try {
      DiskFiles.write(disk, FILE, trusted + "\n" + candidate + "\n" + waiting.toSeconds() + "\n");
    } catch (IOException e) {
      // At worst, this postpones retention after a restart, which is logged as a warning.
      LOG.log(Level.DEBUG, "cannot write clicks/" + FILE + ": " + e.getMessage());
    }
  }
}
