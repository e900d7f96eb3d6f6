package gotourl.store.clicks;

import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.store.clicks.column.RecentClicks;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log for recent clicks. It has one file per {@link RecentClicks} block, which is
 * deleted once the block is in a click file. Everything in the journal is also in memory, so after
 * a failed write or sync the files are rewritten from scratch.
 *
 * <pre>
 * clicks/journal/POSITION.clicks   "gotoclicks" | version u8 | frame ...     see ClickFrames
 * </pre>
 *
 * One thread writes, and any thread may call {@link #sync}.
 */
public final class ClickJournal {

  private static final Logger LOG = System.getLogger(ClickJournal.class.getName());

  private static final String SUFFIX = ".clicks";
  private static final String NAME = "%019d" + SUFFIX;

  /** Excludes a leading 9, because such a position could overflow a {@code long}. */
  static final Pattern NAMES = Pattern.compile("[0-8][0-9]{18}\\.clicks");

  static final byte[] MAGIC = {'g', 'o', 't', 'o', 'c', 'l', 'i', 'c', 'k', 's'};

  private final class JournalFile {

    private final Disk.Appender file;
    private final ClickFrames frames;
    private volatile long written;
    private volatile long durable;

    JournalFile(Disk.Appender file, RecentClicks clicks) {
      this.file = file;
      this.frames = new ClickFrames(clicks, version);
    }

    void begin() throws IOException {
      append(ByteBuffer.allocate(MAGIC.length + 1).put(MAGIC).put(version).flip());
      append();
    }

    void append() throws IOException {
      append(frames.next(durable));
    }

    private void append(ByteBuffer bytes) throws IOException {
      if (bytes.hasRemaining()) {
        long end = written + bytes.remaining();
        file.append(bytes);
        written = end;
      }
    }

    void sync() throws IOException {
      long end = written;
      file.sync();
      durable = end;
    }

    void close() {
      try {
        file.close();
      } catch (IOException e) {
        LOG.log(Level.WARNING, "cannot close the click journal: {0}", e.getMessage());
      }
    }
  }

  private final Disk disk;
  private final byte version;

  /** The file being appended to, or null if the journal is closed or has failed. */
  private volatile @Nullable JournalFile current;

  /** Finished files that are not synced yet. They are always synced before the current file. */
  private final Queue<JournalFile> completed = new ConcurrentLinkedQueue<>();

  private volatile boolean isDirectoryChanged;

  /** Counts restarts, so that a sync can be retried if a restart closed the file being synced. */
  private final AtomicInteger restarts = new AtomicInteger();

  private final Object syncing = new Object();

  public ClickJournal(Disk disk) {
    this(disk, ClickFrames.VERSION);
  }

  private ClickJournal(Disk disk, byte version) {
    this.disk = disk;
    this.version = version;
  }

  /** Returns a journal that also stores the groups of each click, as a cluster needs. */
  public static ClickJournal withGroups(Disk disk) {
    return new ClickJournal(disk, ClickFrames.CLUSTER_VERSION);
  }

  public boolean isOpen() {
    return current != null;
  }

  /**
   * Rewrites the files for all clicks in memory, and keeps the last one open for appending.
   *
   * @throws IOException if a write fails, which leaves the journal closed
   */
  public void restart(Collection<RecentClicks> full, RecentClicks recent) throws IOException {
    close();
    cleanUp();
    for (RecentClicks each : full) {
      write(each).close();
    }
    JournalFile started = write(recent);
    isDirectoryChanged = true;
    current = started;
  }

  /** Writes a block to a new file durably, replacing its previous file if there is one. */
  private JournalFile write(RecentClicks clicks) throws IOException {
    String name = NAME.formatted(clicks.position());
    String temporary = name + Journal.TEMPORARY_SUFFIX;
    JournalFile target = new JournalFile(disk.create(temporary), clicks);
    try {
      target.begin();
      target.sync();
      disk.rename(temporary, name);
      return target;
    } catch (IOException e) {
      target.close();
      deleteTemporary(temporary, e);
      throw e;
    }
  }

  /** Deletes an incomplete file immediately, since saving links may need the disk space. */
  private void deleteTemporary(String temporary, IOException failure) {
    try {
      disk.delete(temporary);
    } catch (IOException e) {
      failure.addSuppressed(e); // The next restart() deletes the file.
    }
  }

  /**
   * Starts a new file for the next block. Neither the previous file nor the new file is synced,
   * because the writing thread must not wait for the disk.
   *
   * @throws IOException if a write fails; the caller must then {@link #restart} the journal
   */
  public void next(RecentClicks clicks) throws IOException {
    JournalFile target = new JournalFile(disk.create(NAME.formatted(clicks.position())), clicks);
    try {
      target.begin();
    } catch (IOException e) {
      target.close();
      throw e;
    }
    JournalFile before = current;
    if (before != null) {
      completed.add(before);
    }
    isDirectoryChanged = true;
    current = target;
  }

  /**
   * Writes the clicks that were added since the last call.
   *
   * @throws IOException if a write fails; the caller must then {@link #restart} the journal
   */
  public void append() throws IOException {
    open().append();
  }

  private JournalFile open() throws IOException {
    JournalFile open = current;
    if (open == null) {
      throw new IOException("clicks cannot be written to disk at the moment");
    }
    return open;
  }

  /**
   * Makes everything written so far durable.
   *
   * @throws IOException if a sync fails; the caller must then {@link #restart} the journal
   */
  public void sync() throws IOException {
    synchronized (syncing) {
      boolean isDone = false;
      while (!isDone) {
        int before = restarts.get();
        try {
          syncOnce();
          isDone = true;
        } catch (IOException e) {
          if (restarts.get() == before) {
            throw e;
          }
        }
      }
    }
  }

  private void syncOnce() throws IOException {
    JournalFile last = open();
    boolean isLastDone = false;
    for (JournalFile each = completed.peek(); each != null; each = completed.peek()) {
      each.sync();
      completed.remove(each);
      each.close();
      isLastDone |= each == last;
    }
    if (!isLastDone) {
      last.sync();
    }
    if (isDirectoryChanged) {
      isDirectoryChanged = false;
      try {
        disk.sync();
      } catch (IOException e) {
        isDirectoryChanged = true;
        throw e;
      }
    }
  }

  /**
   * Deletes the files whose clicks are all before this position. The deletions become durable with
   * the next {@link #sync}.
   */
  public void deleteBefore(long position) throws IOException {
    List<String> names = names(disk);
    for (int i = 0; i + 1 < names.size(); i++) {
      if (position(names.get(i + 1)) <= position) {
        disk.delete(names.get(i));
        isDirectoryChanged = true;
      }
    }
  }

  /**
   * Deletes temporary files left by a crash or a failed write. This must run on the writing thread,
   * because another thread could delete a temporary file that is about to be renamed.
   */
  private void cleanUp() throws IOException {
    for (String name : disk.list()) {
      if (name.endsWith(SUFFIX + Journal.TEMPORARY_SUFFIX)) {
        disk.delete(name);
      }
    }
  }

  /** Returns the names of the journal files, oldest first. */
  public static List<String> names(Disk disk) throws IOException {
    return disk.list().stream().filter(name -> NAMES.matcher(name).matches()).sorted().toList();
  }

  /** Returns the position of a file's first click. */
  public static long position(String name) {
    return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
  }

  /** Closes all files without syncing them, so unsynced clicks may be lost. */
  public void close() {
    restarts.incrementAndGet();
    JournalFile open = current;
    current = null;
    if (open != null) {
      open.close();
    }
    for (JournalFile each = completed.poll(); each != null; each = completed.poll()) {
      each.close();
    }
  }
}
