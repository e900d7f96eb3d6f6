package gotourl.cli.output;

import gotourl.console.Terminal;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a long operation on standard error: a progress bar on a terminal, otherwise
 * a line every few seconds.
 */
public final class Progress implements AutoCloseable {

  /** The value to pass when the total size is unknown. */
  public static final long UNKNOWN = -1;

  private static final double MEGA = 1_000_000;

  private static final int BAR_CHARS = 30;

  private static final Duration BETWEEN_BARS = Duration.ofMillis(250);

  /** The interval between progress lines. Shorter operations print no progress. */
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(10);

  private final Terminal terminal;

  /** Counts the finished rows; {@code null} if only bytes are known. */
  private final @Nullable LongSupplier rows;

  private final boolean isBar;
  private final long begunNanos = System.nanoTime();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Thread thread;

  private volatile LongSupplier done = () -> 0;
  private volatile long inAll = UNKNOWN;
  private volatile String step = "";

  private Progress(Terminal terminal, @Nullable LongSupplier rows) {
    this.terminal = terminal;
    this.rows = rows;
    this.isBar = terminal.isInteractive().getAsBoolean();
    this.thread = Thread.ofPlatform().daemon().name("goto-progress").unstarted(this::show);
  }

  public static Progress of(Terminal terminal, LongSupplier rows) {
    Progress progress = new Progress(terminal, rows);
    progress.thread.start();
    return progress;
  }

  public static Progress ofBytes(Terminal terminal) {
    Progress progress = new Progress(terminal, null);
    progress.thread.start();
    return progress;
  }

  /** Wraps a stream to measure progress by the bytes read. */
  public InputStream counting(InputStream in, long bytes) {
    Counting counting = new Counting(in);
    done = () -> counting.count;
    inAll = bytes;
    return counting;
  }

  /** Sets the total number of rows, and measures progress in rows from now on. */
  public void ofRows(long count) {
    done = Objects.requireNonNull(rows);
    inAll = count;
  }

  /** Shows a text instead of the rate. The total is 0 if it is unknown. */
  public void step(String text, long count, long total) {
    if (text.length() < step.length()) {
      clear();
    }
    step = text;
    done = () -> count;
    inAll = total == 0 ? UNKNOWN : total;
  }

  private void show() {
    Duration between = isBar ? BETWEEN_BARS : BETWEEN_LINES;
    try {
      while (!ended.await(between.toMillis(), TimeUnit.MILLISECONDS)) {
        if (isBar) {
          terminal.err().print('\r' + bar());
          terminal.err().flush();
        } else {
          terminal.printError(line());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private double part() {
    long all = inAll;
    return all <= 0 ? 0 : Math.min(1, (double) done.getAsLong() / all);
  }

  private String bar() {
    int filled = (int) (part() * BAR_CHARS);
    String bar = "=".repeat(filled) + " ".repeat(BAR_CHARS - filled);
    return (inAll == UNKNOWN ? "" : '[' + bar + "] ") + line() + "   ";
  }

  /** Formats the current progress: the rows or bytes done, the rate and the remaining time. */
  String line() {
    if (!step.isEmpty()) {
      return step;
    }
    double seconds = (System.nanoTime() - begunNanos) / 1e9;
    String line =
        rows == null
            ? String.format(
                Locale.ROOT,
                "%,.1f MB, %,.1f MB/s",
                done.getAsLong() / MEGA,
                done.getAsLong() / MEGA / seconds)
            : String.format(
                Locale.ROOT,
                "%,d rows, %,.0f rows/s",
                rows.getAsLong(),
                rows.getAsLong() / seconds);
    double part = part();
    return part == 0
        ? line
        : line
            + String.format(
                Locale.ROOT, ", %.0f %%, %s left", 100 * part, span(seconds * (1 / part - 1)));
  }

  private static String span(double seconds) {
    Duration span = Duration.ofSeconds(Math.round(seconds));
    return String.format(
        Locale.ROOT, "%d:%02d:%02d", span.toHours(), span.toMinutesPart(), span.toSecondsPart());
  }

  /** Stops reporting and clears the progress bar. */
  public void end() {
    ended.countDown();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    clear();
  }

  /** Erases the progress bar until its next update, so that a line can be printed. */
  public void clear() {
    if (isBar) {
      terminal.err().print('\r' + " ".repeat(bar().length()) + '\r');
      terminal.err().flush();
    }
  }

  @Override
  public void close() {
    if (ended.getCount() > 0) {
      end();
    }
  }

  private static final class Counting extends FilterInputStream {
    private volatile long count;

    Counting(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      int octet = super.read();
      add(octet < 0 ? 0 : 1);
      return octet;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      int read = super.read(into, from, length);
      add(Math.max(0, read));
      return read;
    }

    /** The update need not be atomic, because only one thread reads the stream. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void add(int more) {
      count += more;
    }
  }
}
