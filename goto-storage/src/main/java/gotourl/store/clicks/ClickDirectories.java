package gotourl.store.clicks;

import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.store.clicks.column.MappedFile;
import gotourl.store.clicks.column.MonthFileId;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The directories of the click files, and their naming scheme.
 *
 * <pre>
 * clicks/2026-12.parquet           a monthly file: the clicks of one UTC month
 * clicks/2026-12.summary           its summary, if it is large
 * clicks/orphans/2026-12.parquet   the visits that led to no link
 * clicks/new/FROM-TO.parquet       a delta file: the clicks at these positions, of any month
 * </pre>
 *
 * Files with other names are ignored, so users may put their own files there.
 */
record ClickDirectories(Disk months, Disk orphans, Disk deltas) {

  static final String SUMMARY_SUFFIX = ".summary";

  static final String SUFFIX = ".parquet";

  private static final Pattern MONTH = Pattern.compile("[0-9]{4}-(0[1-9]|1[0-2])\\.parquet");

  /**
   * Matches delta file names, whose positions are padded to the 19 digits of a {@code long}. A
   * leading 9 is excluded, because such a position could overflow.
   */
  static final Pattern DELTA = Pattern.compile("[0-8][0-9]{18}-[0-8][0-9]{18}\\.parquet");

  Disk of(MonthFileId fileId) {
    return fileId.isOrphans() ? orphans : months;
  }

  /** Returns the names of the monthly files in a directory, oldest first. */
  static List<String> monthsIn(Disk disk) throws IOException {
    return names(disk, MONTH);
  }

  /** Returns the names of the delta files, oldest first. */
  List<String> deltaNames() throws IOException {
    return names(deltas, DELTA);
  }

  private static List<String> names(Disk disk, Pattern pattern) throws IOException {
    return disk.list().stream().filter(name -> pattern.matcher(name).matches()).sorted().toList();
  }

  /**
   * Returns the current files and their identities. If two calls return equal results, a reader
   * that opened the files between those calls sees each click exactly once, even while a server is
   * merging files.
   */
  Map<String, String> state() throws IOException {
    Map<String, String> state = new HashMap<>();
    for (String name : deltaNames()) {
      state.put(name, "");
    }
    addIdentities(months, "", state);
    addIdentities(orphans, "orphans/", state);
    return state;
  }

  private static void addIdentities(Disk disk, String prefix, Map<String, String> state)
      throws IOException {
    for (String name : monthsIn(disk)) {
      try {
        state.put(prefix + name, disk.identity(name));
      } catch (NoSuchFileException | FileNotFoundException e) {
        state.put(prefix + name, "replaced at this moment");
      }
    }
  }

  /** Deletes temporary files, and the summaries of monthly files that no longer exist. */
  void deleteLeftovers() throws IOException {
    for (Disk disk : List.of(months, orphans, deltas)) {
      List<String> names = disk.list();
      for (String name : names) {
        String summarized = name.replace(SUMMARY_SUFFIX, SUFFIX);
        if (summarized.endsWith(SUFFIX + Journal.TEMPORARY_SUFFIX)
            || (MONTH.matcher(summarized).matches() && !names.contains(summarized))) {
          disk.delete(name);
        }
      }
    }
  }

  /**
   * Deletes the damaged files, reports each one to {@code findings}, and returns how many were
   * deleted. Call this method only on a copy of the data.
   */
  int deleteDamaged(Consumer<String> findings) throws IOException {
    return deleteDamaged(months, monthsIn(months), findings)
        + deleteDamaged(orphans, monthsIn(orphans), findings)
        + deleteDamaged(deltas, deltaNames(), findings);
  }

  private static int deleteDamaged(Disk disk, List<String> names, Consumer<String> findings)
      throws IOException {
    int damaged = 0;
    for (String name : names) {
      try {
        MappedFile.open(disk, name).requireIntact();
      } catch (IOException e) {
        damaged++;
        findings.accept("skipped a click file: " + e.getMessage());
        disk.delete(name);
      }
    }
    if (damaged > 0) {
      disk.sync();
    }
    return damaged;
  }
}
