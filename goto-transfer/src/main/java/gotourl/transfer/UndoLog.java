package gotourl.transfer;

import gotourl.io.Varint;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.SeenCodes;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Records the links that a job created or changed, with their versions. Their previous content is
 * in each link's history. A link is announced in the log before it is saved, so even after a crash
 * the log lists every link that the job may have changed. {@link ChangedLinks} then checks which of
 * the last ones were saved.
 *
 * <pre>
 * header     "goto-undo" | 0 u8 | the job's start time in ms u64 | the next link number u64
 * announced  1 | domain varint | code: length u8, UTF-8 | hash of the target u32
 * unchanged  2
 * created    3 | difference from the previous link number, zigzag varint | version varint
 * changed    4 | as for 3
 * renamed    5 | as for 3 | the code that the link was created with, as for 1
 * full       6   directly after the header: the log exceeded its limit and was emptied
 * </pre>
 *
 * <p>Integers are big-endian.
 */
public final class UndoLog implements ChangeListener, Closeable {

  /**
   * The maximum size of a log, enough for about 14 million links with eight-character codes. Job
   * reports have the same limit.
   */
  static final long MAX_BYTES = 1L << 28;

  static final byte[] MAGIC = "goto-undo\0".getBytes(StandardCharsets.US_ASCII);

  static final int ANNOUNCED = 1;
  static final int UNCHANGED = 2;
  static final int CREATED = 3;
  static final int CHANGED = 4;
  static final int RENAMED = 5;
  static final int FULL = 6;

  /** The number of bytes between syncs. A power failure loses at most about 50,000 entries. */
  private static final int SYNC_BYTES = 1 << 20;

  private final FileChannel file;
  private final byte[] header;
  private final long maxBytes;
  private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();

  private Runnable afterFlush = () -> {};
  private long lastNumber;
  private long unsynced;
  private boolean isFull;

  /**
   * Starts a log.
   *
   * @param file an empty file, which is closed with the log
   * @param begun the job's start time, which ties the log to the job
   * @param nextNumber a number higher than those of all existing links
   */
  UndoLog(FileChannel file, Instant begun, long nextNumber, long maxBytes) {
    this.file = file;
    this.maxBytes = maxBytes;
    this.header =
        ByteBuffer.allocate(MAGIC.length + 2 * Long.BYTES)
            .put(MAGIC)
            .putLong(begun.toEpochMilli())
            .putLong(nextNumber)
            .array();
    waiting.writeBytes(header);
    flush();
  }

  /** Sets an action that runs after each flush, and so before the announced links are saved. */
  public void afterFlush(Runnable action) {
    afterFlush = action;
  }

  /** Hashes a target. The hash is used to check whether an announced link was actually saved. */
  static int hash(String target) {
    return (int) SeenCodes.hash(target);
  }

  @Override
  public void announce(LinkKey key, String target) {
    waiting.write(ANNOUNCED);
    Varint.write(waiting, key.domain());
    code(key);
    waiting.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(hash(target)).array());
  }

  private void code(LinkKey key) {
    byte[] code = key.code().getBytes(StandardCharsets.UTF_8);
    waiting.write(code.length);
    waiting.writeBytes(code);
  }

  @Override
  public void settled(Outcome outcome, @Nullable Link link) {
    int kind =
        switch (outcome) {
          case NEW -> CREATED;
          case REPLACED -> CHANGED;
          case RENAMED -> RENAMED;
          case SAME, TAKEN, REFUSED, WARNING -> UNCHANGED;
        };
    if (link == null || kind == UNCHANGED) {
      waiting.write(UNCHANGED);
      return;
    }
    waiting.write(kind);
    long ahead = link.number() - lastNumber;
    Varint.write(waiting, Varint.toZigzag(ahead));
    Varint.write(waiting, link.version());
    lastNumber = link.number();
    if (kind == RENAMED) {
      code(link.key());
    }
  }

  /**
   * A new link has its own number, so an undo skips it if it does not exist. The next version of an
   * existing link could also come from another request, so it stays announced and is checked later.
   */
  @Override
  public void unconfirmed(Outcome intended, Link link) {
    if (intended == Outcome.REPLACED) {
      waiting.write(UNCHANGED);
      announce(link.key(), link.target());
    } else {
      settled(intended, link);
    }
  }

  @Override
  public void flush() {
    try {
      if (!isFull && file.position() + waiting.size() > maxBytes) {
        isFull = true;
        file.truncate(0);
        waiting.reset();
        waiting.writeBytes(header);
        waiting.write(FULL);
        write();
      } else if (!isFull) {
        write();
      }
      waiting.reset();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    afterFlush.run();
  }

  private void write() throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(waiting.toByteArray());
    unsynced += bytes.remaining();
    while (bytes.hasRemaining()) {
      file.write(bytes);
    }
    if (unsynced >= SYNC_BYTES) {
      file.force(false);
      unsynced = 0;
    }
  }

  @Override
  public void close() throws IOException {
    try (file) {
      flush();
      file.force(false);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
