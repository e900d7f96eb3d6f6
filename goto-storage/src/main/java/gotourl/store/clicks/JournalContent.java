package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.RecordedClick;
import gotourl.journal.Disk;
import gotourl.text.Plural;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A snapshot of the files of a click journal. The files are held open, so they stay readable even
 * if a running server deletes them. To see all clicks, open the journal before the click files,
 * because clicks move from the journal to the click files.
 */
public final class JournalContent implements Closeable {

  private static final Logger LOG = System.getLogger(JournalContent.class.getName());

  /** The suffix appended to damaged files, which are kept. */
  private static final String ASIDE = ".aside";

  /** The offset of the format version, which is the last byte of the header. */
  private static final int VERSION_AT = ClickJournal.MAGIC.length;

  private record OpenFile(String name, Disk.Reader reader) {}

  private final Disk disk;
  private final List<OpenFile> files = new ArrayList<>();
  private final List<String> damaged = new ArrayList<>();

  /** The messages to log about writes that a crash left incomplete. */
  private final List<String> losses = new ArrayList<>();

  private JournalContent(Disk disk) {
    this.disk = disk;
  }

  public static JournalContent open(Disk disk) throws IOException {
    JournalContent content = new JournalContent(disk);
    for (String name : ClickJournal.names(disk)) {
      try {
        content.files.add(new OpenFile(name, disk.open(name)));
      } catch (NoSuchFileException | FileNotFoundException e) {
        // A running server has just moved this file's clicks to a click file and deleted it.
      } catch (IOException e) {
        content.close();
        throw e;
      }
    }
    return content;
  }

  public interface Replay {

    /** Receives a click. Positions increase by 1, except where clicks were lost. */
    void accept(long position, Click click);
  }

  /** Returns the start position of the last file, or 0 if the journal is empty. */
  public long end() {
    return files.isEmpty() ? 0 : ClickJournal.position(files.getLast().name);
  }

  /**
   * Replays the readable clicks, starting at a position.
   *
   * @param sealed the position up to which clicks are already in click files
   * @param problems receives one line for each damaged file
   */
  public void replay(long sealed, Replay clicks, Consumer<String> problems) {
    long[] position = {sealed};
    for (OpenFile file : files) {
      long[] next = {ClickJournal.position(file.name)};
      if (next[0] > position[0] && position[0] > sealed) {
        losses.add(
            Plural.of(
                    next[0] - position[0],
                    "click was lost because it",
                    "clicks were lost because they")
                + " had not been synced to disk");
      }
      try {
        ByteBuffer bytes = bytes(file.reader, ClickFrames.VERSION);
        frames(bytes)
            .read(
                bytes,
                (click, _) -> {
                  if (next[0] >= position[0]) {
                    clicks.accept(next[0], click);
                    position[0] = next[0] + 1;
                  }
                  next[0]++;
                });
        if (bytes.hasRemaining()) {
          losses.add(
              "%s: discarded %d bytes at the end that had not been synced to disk"
                  .formatted(file.name, bytes.remaining()));
        }
      } catch (IOException e) {
        damaged.add(file.name);
        problems.accept(file.name + ": some clicks were lost: " + e.getMessage());
      }
    }
  }

  /**
   * Returns the readable clicks of one file.
   *
   * @param damage receives a description of the problem if some clicks cannot be read
   */
  public static List<JournalClick> clicks(Disk disk, String name, Consumer<String> damage) {
    List<JournalClick> clicks = new ArrayList<>();
    long first = ClickJournal.position(name);
    try (Disk.Reader reader = disk.open(name)) {
      ByteBuffer bytes = bytes(reader, ClickFrames.CLUSTER_VERSION);
      boolean isOfVersion0 = version(bytes) == 0;
      frames(bytes)
          .read(
              bytes,
              (click, groups) ->
                  clicks.add(new JournalClick(first + clicks.size(), click, groups, isOfVersion0)));
    } catch (IOException e) {
      damage.accept(name + ": some clicks were lost: " + e.getMessage());
    }
    return clicks;
  }

  private static ClickFrames.Reader frames(ByteBuffer file) {
    return new ClickFrames.Reader(version(file));
  }

  private static int version(ByteBuffer file) {
    return file.limit() > VERSION_AT ? file.get(VERSION_AT) : 0;
  }

  private static ByteBuffer bytes(Disk.Reader reader, int maxVersion) throws IOException {
    ByteBuffer bytes =
        ByteBuffer.allocate(Math.toIntExact(reader.size())).order(ByteOrder.LITTLE_ENDIAN);
    reader.read(bytes, 0);
    bytes.flip();
    int head = Math.min(VERSION_AT + 1, bytes.limit());
    int same = bytes.mismatch(ByteBuffer.wrap(ClickJournal.MAGIC));
    boolean isSupported =
        same == VERSION_AT && Byte.toUnsignedInt(bytes.get(VERSION_AT)) <= maxVersion;
    if (same >= 0 && same < head && !isSupported) {
      if (same == VERSION_AT || ClickFrames.Reader.wasDurable(bytes, 0)) {
        throw new IOException(
            "the file is not a click journal, or was written by a newer version of Goto");
      }
      return bytes.limit(0); // A crash can leave a file without its header.
    }
    return bytes.position(head);
  }

  /**
   * Logs lost clicks and renames damaged files so that they are no longer read. Only the server may
   * call this, since another process could mistake a write in progress for a loss.
   */
  public void setDamagedAside() {
    losses.forEach(line -> LOG.log(Level.INFO, line));
    for (String name : damaged) {
      try {
        setAside(disk, name);
      } catch (IOException e) {
        LOG.log(Level.WARNING, "cannot rename {0}: {1}", name, e.toString());
      }
    }
  }

  /** Renames a damaged file so that it is kept but no longer read. */
  public static void setAside(Disk disk, String name) throws IOException {
    disk.rename(name, name + ASIDE);
    LOG.log(Level.WARNING, "renamed the damaged file {0} to {1}", name, name + ASIDE);
  }

  @Override
  public void close() {
    for (OpenFile file : files) {
      try {
        file.reader.close();
      } catch (IOException e) {
        LOG.log(Level.WARNING, "cannot close {0}: {1}", file.name, e.getMessage());
      }
    }
  }

  /**
   * A click that was read from a journal.
   *
   * @param position the number of clicks that the journal recorded before this one
   * @param groups see {@link RecordedClick#groups}. They are empty for orphan visits, imported
   *     clicks, clicks that were only counted, and clicks that an earlier version of Goto recorded
   * @param isOfVersion0 whether the click's journal file has format version 0
   */
  public record JournalClick(long position, Click click, String groups, boolean isOfVersion0) {

    public boolean hasGroups() {
      return !groups.isEmpty();
    }
  }
}
