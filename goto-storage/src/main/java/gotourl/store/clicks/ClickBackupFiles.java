package gotourl.store.clicks;

import gotourl.journal.BackupFile;
import gotourl.journal.Disk;
import gotourl.journal.StoreFiles;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lists the click files. Not thread-safe.
 *
 * <p>A server moves clicks from the journal to delta files, and from there to monthly files. They
 * are listed in the same order, and a click that appears twice is deduplicated by its position.
 * Months that are missing from the source remain in a backup directory.
 */
public final class ClickBackupFiles implements StoreFiles {

  static final String JOURNAL = "clicks/journal/";
  static final String DELTAS = "clicks/new/";
  static final String ORPHANS = "clicks/orphans/";
  static final String MONTHS = "clicks/";

  private static final String UNREADABLE = "unreadable";

  private final ClickDisks disks;
  private final Set<String> skipped = new HashSet<>();

  /**
   * The last list's files by path and {@link Disk#identity}, so that an idle standby reads none.
   */
  private final Map<String, BackupFile> known = new HashMap<>();

  public ClickBackupFiles(ClickDisks disks) {
    this.disks = disks;
  }

  @Override
  public List<BackupFile> list() throws IOException {
    List<BackupFile> files = new ArrayList<>();
    Disk journal = disks.journal();
    for (String name : ClickJournal.names(journal)) {
      files.add(BackupFile.of(journal, JOURNAL, name, _ -> journal.identity(name), true));
    }
    ClickDirectories stored = disks.files();
    Map<String, String> state = stored.state();
    add(stored.deltas(), DELTAS, stored.deltaNames(), files);
    add(stored.orphans(), ORPHANS, ClickDirectories.monthsIn(stored.orphans()), files);
    add(stored.months(), MONTHS, ClickDirectories.monthsIn(stored.months()).reversed(), files);
    known.values().retainAll(new HashSet<>(files));
    if (!stored.state().equals(state)) {
      throw new NoSuchFileException(ClickDisks.DIRECTORY, null, "the files keep changing");
    }
    return files;
  }

  /** Returns whether a file is a journal with only its header, which every start creates. */
  public static boolean isEmptyJournal(BackupFile file) {
    return file.path().startsWith(JOURNAL) && file.size() <= ClickJournal.MAGIC.length + 1;
  }

  private void add(Disk disk, String directory, List<String> names, List<BackupFile> files)
      throws IOException {
    for (String name : names) {
      String key = directory + name + " " + disk.identity(name);
      BackupFile file = known.get(key);
      if (file == null || file.identity().equals(UNREADABLE)) {
        file = BackupFile.immutable(disk, directory, name, ClickBackupFiles::identify);
        known.put(key, file);
      }
      files.add(file);
    }
  }

  private static String identify(Disk.Reader file) {
    try {
      return BackupFile.checksumOfEnd(file);
    } catch (IOException e) {
      return UNREADABLE; // Copying the file reports the failure. The others must still be listed.
    }
  }

  @Override
  public List<String> directories() {
    return List.of(DELTAS, MONTHS, ORPHANS, JOURNAL);
  }

  @Override
  public boolean expires(String directory, String name) {
    return (directory.equals(DELTAS) && ClickDirectories.DELTA.matcher(name).matches())
        || (directory.equals(JOURNAL) && ClickJournal.NAMES.matcher(name).matches());
  }

  /** Matches the summaries of a server that ran on the copy, which no purge would reach. */
  @Override
  public boolean isCache(String name) {
    return name.endsWith(ClickDirectories.SUMMARY_SUFFIX);
  }

  @Override
  public void skip(BackupFile file, IOException failure) {
    if (skipped.add(file.path())) {
      System.getLogger(ClickBackupFiles.class.getName())
          .log(Level.WARNING, "cannot copy a click file: {0}", failure.getMessage());
    }
  }
}
