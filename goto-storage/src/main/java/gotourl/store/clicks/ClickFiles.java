package gotourl.store.clicks;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import gotourl.journal.Disk;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.ClickSnapshot.Part;
import gotourl.store.clicks.column.DamagedClicksException;
import gotourl.store.clicks.column.MappedFile;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.store.clicks.column.StoredClicks;
import gotourl.store.clicks.column.StoredClicks.TotalVisitor;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Tracks which files hold which clicks (see {@link ClickDirectories}). Each click has a position,
 * which is the number of clicks recorded before it.
 *
 * <p>A monthly file stores the position up to which it is complete, so a merged delta file that
 * survives a crash is not counted twice.
 *
 * <p>A damaged monthly file is left in place, along with the delta files for its month. Those delta
 * files are merged once the monthly file has been restored from a backup.
 *
 * <p>Queries read a {@link ClickSnapshot}, and {@link ClickMerger} writes the files.
 */
final class ClickFiles implements AutoCloseable {

  /** The footer property that holds the click position up to which a monthly file is complete. */
  static final String THROUGH = "goto.through";

  /** The number of delta files that forces a merge, since every query has to read all of them. */
  static final int MAX_DELTA_FILES = 256;

  /**
   * The maximum number of attempts to open the files while a running server is replacing them. A
   * server replaces its files about once an hour, which takes about a second.
   */
  private static final int MAX_ATTEMPTS = 20;

  private final ClickDirectories directories;

  private final Consumer<String> problems;

  /** The months with unreadable files. This and the fields below are guarded by {@code this}. */
  private final Set<MonthFileId> unreadable = new HashSet<>();

  private final List<DeltaFile> deltas = new ArrayList<>();

  private final List<Part> parts = new ArrayList<>();

  private final List<RecentClicks> recent = new ArrayList<>();
  private long sealed;

  /** The exclusive upper limit of the click positions in all files, including damaged ones. */
  private long end;

  private ClickFiles(ClickDirectories directories, Consumer<String> problems) {
    this.directories = directories;
    this.problems = problems;
  }

  /**
   * Opens all files without modifying them, even while a server is using them.
   *
   * @param problems receives a line for each damaged file, whenever the damage is found
   */
  static ClickFiles open(ClickDirectories directories, Consumer<String> problems)
      throws IOException {
    for (int i = 1; ; i++) {
      Map<String, String> before = directories.state();
      ClickFiles files = new ClickFiles(directories, problems);
      List<String> found = new ArrayList<>();
      files.openMonths(directories.months(), false, found);
      files.openMonths(directories.orphans(), true, found);
      files.openDeltas(found);
      if (i == MAX_ATTEMPTS || before.equals(directories.state())) {
        found.forEach(problems);
        return files;
      }
      files.close();
    }
  }

  private void openMonths(Disk disk, boolean isOrphans, List<String> found) throws IOException {
    for (String name : ClickDirectories.monthsIn(disk)) {
      MonthFileId fileId =
          new MonthFileId(YearMonth.parse(name.replace(ClickDirectories.SUFFIX, "")), isOrphans);
      try {
        MappedFile file = MappedFile.open(disk, name);
        long through = through(file);
        add(new Part(fileId, true, through, file, file.groups()));
        sealed = Math.max(sealed, through);
      } catch (IOException e) {
        unreadable.add(fileId);
        found.add(unreadable(fileId) + ": " + e.getMessage());
      }
    }
    end = Math.max(end, sealed);
  }

  static String unreadable(MonthFileId fileId) {
    return (fileId.isOrphans() ? "the unmatched visits for " : "the clicks for ")
        + fileId.month()
        + " cannot be read";
  }

  private static long through(MappedFile file) throws IOException {
    String through = file.property(THROUGH);
    if (!through.matches("[0-9]{1,18}")) {
      file.retain();
      file.release();
      throw new IOException(file.name() + " has no valid " + THROUGH + " property");
    }
    return Long.parseLong(through);
  }

  private void openDeltas(List<String> found) throws IOException {
    for (String name : directories.deltaNames()) {
      DeltaFile delta = DeltaFile.of(name);
      end = Math.max(end, delta.to());
      Set<MonthFileId> merged =
          parts.stream()
              .filter(part -> part.isMerged() && part.through() >= delta.to())
              .map(Part::fileId)
              .collect(toSet());
      try {
        add(delta, MappedFile.open(directories.deltas(), name), merged);
      } catch (NoSuchFileException | FileNotFoundException e) {
        // A server has just merged the file, so all files will be reopened.
      } catch (IOException e) {
        found.add("some clicks cannot be read: " + e.getMessage());
      }
    }
  }

  /** Registers a delta file's clicks, skipping the months that are already merged. */
  private synchronized void add(DeltaFile delta, MappedFile file, Set<MonthFileId> merged) {
    Map<MonthFileId, List<StoredClicks>> blocks = new LinkedHashMap<>();
    for (StoredClicks block : file.groups()) {
      MonthFileId fileId = MonthFileId.of(block.links().at(0), block.earliest());
      if (!merged.contains(fileId)) {
        blocks.computeIfAbsent(fileId, none -> new ArrayList<>()).add(block);
      }
    }
    file.retain();
    deltas.add(delta);
    blocks.forEach((fileId, each) -> add(new Part(fileId, false, delta.to(), file, each)));
    file.release();
    sealed = Math.max(sealed, delta.to());
  }

  private synchronized void add(Part part) {
    part.file().retain();
    parts.add(part);
  }

  void totals(TotalVisitor totals) {
    parts().forEach(part -> part.blocks().forEach(block -> block.totals(totals)));
  }

  /** Returns the position up to which all clicks are in files. */
  synchronized long sealed() {
    return sealed;
  }

  /** Returns the exclusive upper limit of the click positions in all files, even damaged ones. */
  synchronized long end() {
    return Math.max(end, sealed);
  }

  /** Returns the time of the latest stored click, or {@link Instant#EPOCH} if there is none. */
  Instant latest() {
    return Instant.ofEpochSecond(
        parts().stream()
            .flatMap(part -> part.blocks().stream())
            .mapToLong(StoredClicks::latest)
            .max()
            .orElse(0));
  }

  void check() {
    parts().stream()
        .map(Part::file)
        .distinct()
        .filter(file -> !file.isIntact())
        .forEach(file -> problems.accept(file.name() + " is damaged"));
  }

  synchronized long bytes() {
    return parts.stream().map(Part::file).distinct().mapToLong(MappedFile::bytes).sum();
  }

  /** Makes a block of recent clicks visible to queries. */
  synchronized void add(RecentClicks clicks) {
    recent.add(clicks);
  }

  synchronized ClickSnapshot snapshot() {
    List<Part> seen = List.copyOf(parts);
    seen.forEach(part -> part.file().retain());
    List<RecentClicks> blocks = List.copyOf(recent);
    blocks.forEach(RecentClicks::retain);
    return new ClickSnapshot(
        seen,
        blocks.stream().map(RecentClicks::view).toList(),
        () -> {
          blocks.forEach(RecentClicks::release);
          seen.forEach(part -> part.file().release());
        });
  }

  /** Stops using a damaged file, and passes each link's lost clicks to {@code lost}. */
  void drop(DamagedClicksException damage, TotalVisitor lost) {
    List<Part> dropped = remove(damage.clicks());
    if (!dropped.isEmpty()) {
      problems.accept(
          "%s is damaged, so its clicks are no longer counted: %s"
              .formatted(dropped.getFirst().file().name(), damage.getMessage()));
    }
    for (Part part : dropped) {
      part.blocks().forEach(block -> block.totals(lost));
      part.file().release();
    }
  }

  /** Removes and returns all entries for the file that holds these clicks, if any remain. */
  private synchronized List<Part> remove(StoredClicks clicks) {
    List<Part> dropped = new ArrayList<>();
    for (Part part : parts) {
      if (part.file().groups().contains(clicks)) {
        dropped.add(part);
        if (part.isMerged()) {
          unreadable.add(part.fileId());
        } else {
          deltas.removeIf(delta -> delta.to() == part.through());
        }
      }
    }
    parts.removeAll(dropped);
    return dropped;
  }

  /**
   * The work that the next merge has to do.
   *
   * @param deltas the number of delta files
   * @param mergedRows the number of clicks in the monthly files that the merge will rewrite
   */
  record Backlog(int deltas, long mergedRows) {}

  /** Returns the merge backlog, assuming that the recent clicks belong to the given month. */
  synchronized Backlog backlog(YearMonth current) {
    List<Part> unmerged = parts.stream().filter(this::canBeMerged).toList();
    Set<YearMonth> months =
        unmerged.stream().map(part -> part.fileId().month()).collect(toCollection(HashSet::new));
    months.add(current);
    return new Backlog(
        (int) unmerged.stream().map(Part::file).distinct().count(),
        parts.stream()
            .filter(part -> part.isMerged() && months.contains(part.fileId().month()))
            .flatMap(part -> part.blocks().stream())
            .mapToLong(StoredClicks::rows)
            .sum());
  }

  /** Returns the undamaged monthly files that have clicks in delta files up to this position. */
  synchronized Set<MonthFileId> unmerged(long through) {
    return parts.stream()
        .filter(part -> canBeMerged(part) && part.through() <= through)
        .map(Part::fileId)
        .collect(toCollection(TreeSet::new));
  }

  private boolean canBeMerged(Part part) {
    return !part.isMerged() && !unreadable.contains(part.fileId());
  }

  ClickDirectories directories() {
    return directories;
  }

  synchronized List<Part> parts() {
    return List.copyOf(parts);
  }

  /** Returns the delta files, oldest first. */
  synchronized List<DeltaFile> deltas() {
    return List.copyOf(deltas);
  }

  /** Replaces a block of recent clicks with the delta file that it was written to. */
  synchronized void seal(RecentClicks clicks, DeltaFile delta, MappedFile file) {
    add(delta, file, Set.of());
    recent.remove(clicks);
  }

  /** Replaces the inputs of a merge with the new monthly file. */
  void replace(List<Part> merged, Part part) {
    part.file().retain();
    List<Part> replaced = new ArrayList<>(merged);
    synchronized (this) {
      replaced.retainAll(parts); // A query may have removed a damaged input file.
      parts.removeAll(replaced);
      parts.addFirst(part);
    }
    replaced.forEach(each -> each.file().release());
  }

  synchronized void remove(DeltaFile delta) {
    deltas.remove(delta);
  }

  /** Reports the unreadable files, which a purge cannot rewrite. */
  void reportUnreadable() {
    Set<MonthFileId> fileIds;
    synchronized (this) {
      fileIds = new TreeSet<>(unreadable);
    }
    fileIds.forEach(fileId ->
        problems.accept(unreadable(fileId) + ", so that file may still contain deleted clicks"));
  }

  /** Unmaps each file as soon as no query is using it. */
  @Override
  public synchronized void close() {
    parts.forEach(part -> part.file().release());
    parts.clear();
  }
}
