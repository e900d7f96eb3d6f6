package gotourl.transfer.file;

import gotourl.memory.MemoryBudget;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Reads a source on a background thread, staying some rows ahead of the consumer. Parsing a row
 * costs about as much as validating and saving it, so the two steps run in parallel. Only one
 * thread may consume the rows.
 */
public final class ReadAhead implements Source {

  /**
   * The number of rows in a batch. A batch is large enough to make passing rows between threads
   * cheap, and small enough to fit in the CPU cache.
   */
  private static final int BATCH_ROWS = 256;

  /** A batch ends at this size even if it has fewer than {@link #BATCH_ROWS} rows. */
  private static final int BATCH_BYTES = 256 << 10;

  /**
   * Limits the queued batches to about a thousand typical rows, because each garbage collection
   * copies them.
   */
  private static final int MAX_WAITING_BYTES = 512 << 10;

  /** How often a reader that is blocked on a full queue checks whether it has been closed. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * A batch of rows in source order.
   *
   * @param failure the error that stopped reading, or {@code null} if there was none
   */
  private record Batch(List<Row> rows, boolean isLast, @Nullable Throwable failure, int bytes) {}

  private final Source source;
  private final BlockingQueue<Batch> batches = new LinkedBlockingQueue<>();
  private final MemoryBudget waiting = new MemoryBudget(MAX_WAITING_BYTES);
  private final Thread thread;
  private volatile boolean isClosed;

  private Iterator<Row> rows = List.<Row>of().iterator();
  private @Nullable Batch last;

  public ReadAhead(Source source) {
    this.source = source;
    this.thread = Thread.ofPlatform().daemon().name("goto-read-ahead").start(this::read);
  }

  private void read() {
    try (source) {
      boolean isLast = false;
      while (!isLast && !isClosed) {
        Batch batch = readBatch();
        isLast = batch.isLast;
        enqueue(batch);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Closing failed; at worst a temporary file remains.
    }
  }

  private Batch readBatch() {
    List<Row> batch = new ArrayList<>(BATCH_ROWS);
    int bytes = 0;
    try {
      while (batch.size() < BATCH_ROWS && bytes < BATCH_BYTES) {
        Row row = source.next();
        if (row == null) {
          return new Batch(batch, true, null, bytes);
        }
        batch.add(row);
        bytes += row.footprint();
      }
      return new Batch(batch, false, null, bytes);
    } catch (IOException | RuntimeException | Error e) {
      return new Batch(batch, true, e, bytes);
    }
  }

  private void enqueue(Batch batch) {
    while (!isClosed) {
      if (waiting.tryReserve(batch.bytes, POLL_INTERVAL)) {
        batches.add(batch);
        return;
      }
    }
  }

  @Override
  public @Nullable Row next() throws IOException {
    while (!rows.hasNext()) {
      if (last != null) {
        return end(last.failure);
      }
      Batch batch = take();
      waiting.release(batch.bytes);
      rows = batch.rows.iterator();
      last = batch.isLast ? batch : null;
    }
    return rows.next();
  }

  private static @Nullable Row end(@Nullable Throwable failure) throws IOException {
    if (failure instanceof IOException e) {
      throw e;
    }
    if (failure instanceof RuntimeException e) {
      throw e;
    }
    if (failure != null) {
      throw (Error) failure;
    }
    return null;
  }

  private Batch take() throws IOException {
    try {
      return batches.take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Stops the background thread. A thread that is blocked on a read stops after that read. */
  @Override
  public void close() {
    isClosed = true;
    batches.clear();
  }

  boolean hasEnded() {
    return !thread.isAlive();
  }
}
