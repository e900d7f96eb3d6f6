package gotourl.accesslog;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import gotourl.accesslog.RequestRing.Entry;
import gotourl.io.ReloadStatus;
import gotourl.text.Plural;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes the access log. A dedicated thread reads requests from the ring buffers of the event
 * loops, formats them and writes them, so that only this thread ever waits for the disk.
 *
 * <p>{@link #writeOnce} is one iteration of this thread; tests call it directly.
 */
public final class AccessLog implements AutoCloseable {

  public interface Target {

    /** Opens the destination, and may block. The writer thread retries after a failure. */
    WritableByteChannel open() throws IOException;

    /** Appends to a file, which is created if it is missing. */
    static Target file(Path file) {
      return () -> FileChannel.open(file, CREATE, WRITE, APPEND);
    }

    /**
     * Writes to the standard output of the process, bypassing the lock of {@code System.out}, so
     * that a blocked write blocks no other thread.
     */
    static Target standardOutput() {
      return () -> new FileOutputStream(FileDescriptor.out).getChannel();
    }
  }

  private static final Logger LOG = System.getLogger(AccessLog.class.getName());

  /**
   * The batch size. Larger batches need fewer system calls, but lose more lines if a write fails.
   */
  private static final int BATCH_CHARS = 64 * 1024;

  /** The polling interval. It is short enough that a ring buffer cannot fill up in between. */
  private static final Duration PAUSE = Duration.ofMillis(10);

  /**
   * The delay before a failed write is retried. If a buffer fills up meanwhile, new lines are
   * counted as dropped.
   */
  private static final Duration RETRY = Duration.ofMillis(500);

  /** How often dropped lines are reported in the server's log. */
  private static final Duration WATCH = Duration.ofMinutes(1);

  /** How long {@link #close} waits. It allows for one retry and a write to a healthy disk. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  private final Target target;
  private final AccessLogFormat.Lines format;
  private final List<RequestRing> rings = new CopyOnWriteArrayList<>();
  private final AtomicLong lines = new AtomicLong();

  /** The number of lines that were taken from a ring buffer but could not be written. */
  private final AtomicLong lost = new AtomicLong();

  private final Entry entry = new Entry();
  private final StringBuilder batch = new StringBuilder(BATCH_CHARS + RequestRing.MAX_ENTRY_BYTES);

  private volatile boolean reopens;
  private volatile boolean closing;
  private @Nullable Thread writer;
  private @Nullable Thread watch;

  /** Used by the writer thread only. */
  private @Nullable WritableByteChannel channel;

  private final ReloadStatus reloads = new ReloadStatus(LOG);

  /** The number of dropped lines reported so far. Used by the watch thread only. */
  private long droppedLogged;

  /**
   * Creates the log. Call {@link #start} to start its threads. The target is opened on first use.
   */
  public AccessLog(Target target, AccessLogFormat format) {
    this.target = target;
    this.format = format.open();
  }

  public RequestRing newRing() {
    RequestRing ring = new RequestRing();
    rings.add(ring);
    return ring;
  }

  /** Starts the writer thread, which {@code threads} should create as a low-priority daemon. */
  public void start(ThreadFactory threads) {
    Thread thread = threads.newThread(this::run);
    writer = thread;
    thread.start();
    // The writer may hang in a write, so another thread has to report dropped lines.
    watch = Thread.ofVirtual().name("goto-access-log-watch").start(this::watch);
  }

  /** Reopens the file after log rotation. Thread-safe. */
  public void reopen() {
    reopens = true;
  }

  /** Returns the result of opening the file and writing to it. */
  public ReloadStatus reloads() {
    return reloads;
  }

  /** Returns the number of lines written. Thread-safe. */
  public long lines() {
    return lines.get();
  }

  /** Returns the number of lines dropped. Thread-safe. */
  public long dropped() {
    return lost.get() + rings.stream().mapToLong(RequestRing::dropped).sum();
  }

  private void run() {
    try {
      while (!closing) {
        if (!writeOnce()) {
          Thread.sleep(reloads.failure().isPresent() ? RETRY : PAUSE);
        }
      }
      while (writeOnce()) {
        // Keep writing until the ring buffers are empty or a write fails.
      }
    } catch (InterruptedException e) {
      LOG.log(Level.DEBUG, "the access log was interrupted before writing its remaining lines");
    } finally {
      closeChannel();
    }
  }

  /** Writes one batch. Returns false if nothing was waiting, or if writing failed. */
  boolean writeOnce() {
    if (reopens) {
      reopens = false;
      closeChannel();
    }
    try {
      // Open the destination first, so that buffered entries are not lost if opening fails.
      if (channel == null) {
        if (rings.stream().allMatch(RequestRing::isEmpty)) {
          return false;
        }
        channel = target.open();
      }
    } catch (IOException e) {
      fail(e);
      return false;
    }
    int count = gather();
    if (count == 0) {
      return false;
    }
    try {
      write(channel);
      lines.addAndGet(count);
    } catch (IOException e) {
      lost.addAndGet(count);
      fail(e);
      return false;
    }
    if (reloads.failure().isPresent()) {
      reloads.succeeded("writing to the access log has resumed");
    }
    return true;
  }

  private int gather() {
    batch.setLength(0);
    int count = 0;
    int share = BATCH_CHARS / Math.max(1, rings.size());
    for (RequestRing ring : rings) {
      int end = batch.length() + share;
      while (batch.length() < end && entry.next(ring)) {
        format.append(entry, batch);
        count++;
      }
    }
    return count;
  }

  private void write(WritableByteChannel open) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(batch.toString().getBytes(US_ASCII));
    while (bytes.hasRemaining()) {
      open.write(bytes);
    }
  }

  private void fail(IOException e) {
    if (reloads.failure().isEmpty()) {
      reloads.failed("cannot write the access log, so lines are being dropped: " + e);
    }
    closeChannel();
  }

  private void closeChannel() {
    WritableByteChannel open = channel;
    channel = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot close the access log: " + e);
    }
  }

  private void watch() {
    try {
      while (!closing) {
        Thread.sleep(WATCH);
        logDropped();
      }
    } catch (InterruptedException e) {
      LOG.log(Level.DEBUG, "the access log monitor was interrupted");
    }
  }

  void logDropped() {
    long dropped = dropped();
    if (dropped > droppedLogged) {
      LOG.log(
          Level.WARNING,
          "the access log cannot keep up: {0} dropped since the last warning",
          Plural.of(dropped - droppedLogged, "line was", "lines were"));
      droppedLogged = dropped;
    }
  }

  /** Writes the remaining lines, waiting at most {@link #CLOSE_TIMEOUT} for the writer thread. */
  @Override
  public void close() {
    closing = true;
    if (watch != null) {
      watch.interrupt();
    }
    Thread thread = writer;
    if (thread == null) {
      return;
    }
    try {
      if (!thread.join(CLOSE_TIMEOUT)) {
        LOG.log(Level.WARNING, "the access log is blocked, so its last lines will be lost");
        thread.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
