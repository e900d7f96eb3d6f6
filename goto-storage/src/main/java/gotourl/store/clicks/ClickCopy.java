package gotourl.store.clicks;

import gotourl.journal.BackupFile;
import gotourl.journal.Disk;
import gotourl.journal.Journal;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies the clicks of a data directory and keeps the copy up to date, even while a server is
 * running. The source is read without a lock, but the caller must hold the target's lock. Not
 * thread-safe.
 *
 * <p>A server moves clicks from the journal to delta files, and from there to monthly files. They
 * are copied in the same order, and a click that appears twice is deduplicated by its position. New
 * monthly files are published only if the server has not replaced any file in the meantime;
 * otherwise the pass is repeated. Monthly and delta files are immutable, so they are hard-linked
 * where possible.
 *
 * <p>Nothing else is copied, in particular not the visitor salt. Months that are missing from the
 * source remain in the copy.
 */
public final class ClickCopy implements Closeable {

  private static final Logger LOG = System.getLogger(ClickCopy.class.getName());

  private static final int CHUNK_BYTES = 1 << 20;

  /** How many trailing bytes of two files are compared. This covers all or most of the footer. */
  private static final int TAIL_BYTES = 64 << 10;

  /**
   * The maximum number of copy attempts. This is ample, because a server replaces its files only
   * about once an hour and takes just seconds to do so.
   */
  private static final int MAX_ATTEMPTS = 100;

  private final ClickDisks source;
  private final ClickDisks target;
  private final Map<String, GrowingFile> journal = new HashMap<>();

  /** Maps each file copied or compared so far to the {@link Disk#identity} of its source. */
  private final Map<String, String> copied = new HashMap<>();

  private final Set<String> unreadable = new HashSet<>();

  private boolean isClean;
  private long bytes;

  public ClickCopy(Path source, Path target) {
    this(ClickDisks.forReading(source), ClickDisks.in(target));
  }

  ClickCopy(ClickDisks source, ClickDisks target) {
    this.source = source;
    this.target = target;
  }

  /** A journal file that the server may still append to. */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  private record GrowingFile(String identity, Disk.Reader from, Disk.Appender to, long[] size)
      implements Closeable {

    @Override
    public void close() throws IOException {
      try (from) {
        to.close();
      }
    }
  }

  /** Distinguishes a failure to read the source from a failure to write the target. */
  private static final class UnreadableException extends IOException {
    UnreadableException(IOException cause) {
      super(cause.toString(), cause);
    }
  }

  /**
   * Copies every click that was durable when the call began. It is safe to retry after an
   * exception.
   *
   * @return the number of bytes copied, not counting hard links
   */
  public long update() throws IOException {
    long before = bytes;
    try {
      cleanUp();
      Set<String> journalNames = copyJournal();
      copyFiles();
      for (String name : ClickJournal.names(target.journal())) {
        if (!journalNames.contains(name)) {
          close(journal.remove(name));
          target.journal().delete(name); // The copied click files already hold these clicks.
        }
      }
      return bytes - before;
    } catch (IOException | RuntimeException e) {
      close();
      isClean = false;
      throw e;
    }
  }

  /**
   * Lists the files that {@link #update} would copy, for a copy that is not a directory. The small
   * files come first.
   *
   * @throws NoSuchFileException if a file was replaced meanwhile, so that the call must be repeated
   */
  public static List<BackupFile> files(Path data) throws IOException {
    ClickDisks disks = ClickDisks.forReading(data);
    List<BackupFile> files = new ArrayList<>();
    for (String name : ClickJournal.names(disks.journal())) {
      files.add(
          BackupFile.of(
              disks.journal(), "clicks/journal/", name, _ -> disks.journal().identity(name), true));
    }
    ClickDirectories stored = disks.files();
    Map<String, String> state = stored.state();
    addFiles(stored.deltas(), "clicks/new/", stored.deltaNames(), files);
    addFiles(
        stored.orphans(), "clicks/orphans/", ClickDirectories.monthsIn(stored.orphans()), files);
    addFiles(
        stored.months(), "clicks/", ClickDirectories.monthsIn(stored.months()).reversed(), files);
    if (!stored.state().equals(state)) {
      throw new NoSuchFileException(ClickDisks.DIRECTORY, null, "the files keep changing");
    }
    return files;
  }

  private static void addFiles(
      Disk disk, String directory, List<String> names, List<BackupFile> files) throws IOException {
    for (String name : names) {
      files.add(BackupFile.of(disk, directory, name, BackupFile::checksumOfEnd, false));
    }
  }

  private void cleanUp() throws IOException {
    if (!isClean) {
      for (Disk disk : disks(target)) {
        for (String name : disk.list()) {
          // A server that ran on the copy may have left summaries, which no purge would reach.
          if (name.endsWith(Journal.TEMPORARY_SUFFIX)
              || name.endsWith(ClickDirectories.SUMMARY_SUFFIX)) {
            disk.delete(name);
          }
        }
      }
      isClean = true;
    }
  }

  private static List<Disk> disks(ClickDisks all) {
    ClickDirectories files = all.files();
    return List.of(files.deltas(), files.months(), files.orphans(), all.journal());
  }

  /** Updates the journal files, oldest first, and returns their names. */
  private Set<String> copyJournal() throws IOException {
    Disk from = source.journal();
    Disk to = target.journal();
    Set<String> names = new HashSet<>();
    boolean isNew = false;
    for (String name : ClickJournal.names(from)) {
      try {
        String identity = from.identity(name);
        GrowingFile file = journal.get(name);
        if (file == null || !file.identity.equals(identity)) {
          close(journal.remove(name));
          journal.put(name, begin(name, identity));
          isNew = true;
        } else {
          grow(file);
        }
        names.add(name);
      } catch (NoSuchFileException | FileNotFoundException e) {
        // The server deleted this journal file after moving its clicks to a click file.
      } catch (UnreadableException e) {
        names.add(name);
        warn(name, e);
      }
    }
    if (isNew) {
      to.sync();
    }
    return names;
  }

  private GrowingFile begin(String name, String identity) throws IOException {
    String temporary = name + Journal.TEMPORARY_SUFFIX;
    Disk to = target.journal();
    if (to.list().contains(temporary)) {
      to.delete(temporary);
    }
    Disk.Reader reader = source.journal().open(name);
    GrowingFile file;
    try {
      file = new GrowingFile(identity, reader, to.create(temporary), new long[1]);
    } catch (IOException e) {
      reader.close();
      throw e;
    }
    try {
      grow(file);
      to.rename(temporary, name);
      return file;
    } catch (IOException e) {
      close(file);
      throw e;
    }
  }

  private void grow(GrowingFile file) throws IOException {
    long size = file.from.size();
    if (size > file.size[0]) {
      append(file.from, file.size[0], size, file.to);
      file.to.sync();
      file.size[0] = size;
    }
  }

  private void append(Disk.Reader from, long start, long end, Disk.Appender to) throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, end - start));
    for (long at = start; at < end; ) {
      chunk.clear().limit((int) Math.min(chunk.capacity(), end - at));
      try {
        from.read(chunk, at);
      } catch (IOException e) {
        throw new UnreadableException(e);
      }
      if (chunk.flip().remaining() == 0) {
        throw new UnreadableException(
            new IOException("the file was truncated while it was being read"));
      }
      at += chunk.remaining();
      bytes += chunk.remaining();
      to.append(chunk);
    }
  }

  private record Staged(Disk from, Disk to, String name, String key, String identity) {

    String temporary() {
      return name + Journal.TEMPORARY_SUFFIX;
    }
  }

  @SuppressWarnings("ReferenceEquality") // Only reference equality tells the disks apart.
  private void copyFiles() throws IOException {
    for (int i = 1; ; i++) {
      Map<String, String> state = source.files().state();
      List<Staged> staged = new ArrayList<>();
      for (Disk disk : List.of(source.files().deltas(), source.files().months())) {
        boolean isDelta = disk == source.files().deltas();
        stage(
            disk,
            isDelta ? source.files().deltaNames() : ClickDirectories.monthsIn(disk),
            isDelta ? target.files().deltas() : target.files().months(),
            isDelta ? "new/" : "",
            staged);
      }
      Disk orphans = source.files().orphans();
      stage(
          orphans,
          ClickDirectories.monthsIn(orphans),
          target.files().orphans(),
          "orphans/",
          staged);
      if (source.files().state().equals(state)) {
        publish(staged, state.keySet());
        return;
      }
      if (i == MAX_ATTEMPTS) {
        throw new IOException(
            "the click files are changing faster than they can be copied; try again later");
      }
      for (Staged each : staged) {
        each.to.delete(each.temporary());
      }
    }
  }

  private void stage(Disk from, List<String> names, Disk to, String prefix, List<Staged> staged)
      throws IOException {
    Set<String> existing = new HashSet<>(to.list());
    for (String name : names) {
      try {
        Staged file = new Staged(from, to, name, prefix + name, from.identity(name));
        if (!file.identity.equals(copied.get(file.key))) {
          if (existing.contains(name) && hasSameContent(from, to, name)) {
            copied.put(file.key, file.identity);
          } else {
            copy(file);
            staged.add(file);
          }
        }
      } catch (NoSuchFileException | FileNotFoundException e) {
        // The server has replaced this file, so the caller will repeat the whole copy pass.
      } catch (UnreadableException e) {
        to.delete(name + Journal.TEMPORARY_SUFFIX);
        warn(prefix + name, e);
      }
    }
  }

  private void copy(Staged file) throws IOException {
    if (!file.to.link(file.from, file.name, file.temporary())) {
      try (Disk.Reader reader = file.from.open(file.name);
          Disk.Appender copy = file.to.create(file.temporary())) {
        append(reader, 0, reader.size(), copy);
        copy.sync();
      }
    }
  }

  /** Compares two click files by size and trailing bytes, which hold each file's unique footer. */
  private static boolean hasSameContent(Disk from, Disk to, String name) throws IOException {
    try (Disk.Reader one = from.open(name);
        Disk.Reader other = to.open(name)) {
      return one.size() == other.size() && tail(one).equals(tail(other));
    }
  }

  private static ByteBuffer tail(Disk.Reader file) throws IOException {
    int length = (int) Math.min(TAIL_BYTES, file.size());
    ByteBuffer tail = ByteBuffer.allocate(length);
    file.read(tail, file.size() - length);
    return tail.flip();
  }

  /** Renames the staged files, delta files first, and deletes delta files that have been merged. */
  private void publish(List<Staged> staged, Set<String> names) throws IOException {
    Set<Disk> changed = new HashSet<>();
    for (Staged each : staged) {
      each.to.rename(each.temporary(), each.name);
      copied.put(each.key, each.identity);
      changed.add(each.to);
    }
    for (Disk disk : changed) {
      disk.sync();
    }
    for (String name : target.files().deltaNames()) {
      if (!names.contains(name)) {
        target.files().deltas().delete(name);
        copied.remove("new/" + name);
      }
    }
  }

  private void warn(String name, IOException e) {
    if (unreadable.add(name)) {
      LOG.log(Level.WARNING, "cannot copy {0}: {1}", name, e.getMessage());
    }
  }

  private static void close(@Nullable GrowingFile file) {
    if (file != null) {
      try {
        file.close();
      } catch (IOException e) {
        LOG.log(Level.WARNING, "cannot close a copied click journal file: {0}", e.getMessage());
      }
    }
  }

  @Override
  public void close() {
    journal.values().forEach(ClickCopy::close);
    journal.clear();
  }
}
