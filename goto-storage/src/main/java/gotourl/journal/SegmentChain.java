package gotourl.journal;

import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.ReplayListener.LostSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Determines which files in a directory form the journal, and in what order. This class reads only
 * the headers and modifies nothing. If some files are missing or invalid, the remaining files still
 * form a journal with gaps.
 */
final class SegmentChain {

  /** Marks a segment end that cannot be determined from the headers alone. */
  static final long UNKNOWN = -1;

  /** The maximum size of a missing segment. */
  static final long SEGMENT_BYTES =
      Journal.Options.MAX_SEGMENT_BYTES + Journal.Options.MAX_BATCH_BYTES;

  /** Caps the estimate of lost segments, so that sums cannot overflow. */
  private static final long MAX_LOST_SEGMENTS = 1 << 10;

  /** A live segment or a gap in the journal. */
  sealed interface Part {
    long number();

    /**
     * A readable segment.
     *
     * @param end the end of its frames, or {@link #UNKNOWN} for the last segment and before a gap
     */
    record Live(SegmentFile file, long end) implements Part {
      @Override
      public long number() {
        return file.number();
      }
    }

    /** A range of segments that must have existed but are now missing. */
    record Gap(long first, long number) implements Part {
      LostSegment loss() {
        String one = SegmentHeader.fileName(number);
        String file = first == number ? one : SegmentHeader.fileName(first) + " to " + one;
        long count = Math.min(MAX_LOST_SEGMENTS, number - first + 1);
        return new LostSegment(file, "is missing", count * SEGMENT_BYTES);
      }
    }
  }

  private final List<Part> parts = new ArrayList<>();
  private final List<DamagedRange> damages = new ArrayList<>();
  private final List<LostSegment> losses = new ArrayList<>();
  private final List<String> replaced = new ArrayList<>();
  private final List<String> misplaced = new ArrayList<>();

  /** The valid segment files, with duplicates removed. */
  private final List<SegmentFile> candidates = new ArrayList<>();

  private final Set<String> names = new HashSet<>();
  private final List<SegmentFile> live = new ArrayList<>();
  private Manifest recorded = Manifest.EMPTY;
  private boolean isManifestValid;
  private long maxGeneration;

  private SegmentChain() {}

  /**
   * Reads the headers of all segments.
   *
   * @throws BrokenJournalException if a segment has a newer format or a different content type
   */
  static SegmentChain read(Disk disk, int content) throws IOException {
    SegmentChain chain = new SegmentChain();
    chain.readManifest(disk);
    List<SegmentFile> files = chain.files(disk, content);
    chain.excludeForeign(files);
    chain.excludeCopies(files);
    chain.selectLive();
    chain.order();
    return chain;
  }

  private void readManifest(Disk disk) throws IOException {
    switch (Manifest.read(disk)) {
      case Manifest.ReadResult.Absent() -> {}
      case Manifest.ReadResult.Valid(Manifest manifest) -> {
        recorded = manifest;
        isManifestValid = true;
        maxGeneration = manifest.maxGeneration();
      }
      case Manifest.ReadResult.Damaged(long bytes) ->
          damages.add(
              new DamagedRange(
                  Manifest.NAME,
                  0,
                  bytes,
                  "the manifest is damaged; the next start will rebuild it from the segments"));
    }
  }

  private List<SegmentFile> files(Disk disk, int content) throws IOException {
    List<SegmentFile> files = new ArrayList<>();
    for (String name : disk.list().stream().sorted().toList()) {
      if (Journal.isSegment(name)) {
        names.add(name);
        SegmentFile file = SegmentFile.read(disk, name, content);
        if (file != null) {
          files.add(file);
        } else {
          misplaced(name, "has no valid header; it is not a segment, or the disk is failing");
        }
      }
    }
    for (SegmentFile file : files) {
      maxGeneration = Math.max(maxGeneration, file.header().generation());
      if (file.damagedAt() >= 0) {
        damages.add(
            new DamagedRange(
                file.name(),
                file.damagedAt(),
                SegmentHeader.COPY_BYTES,
                "one copy of the header has an invalid checksum; the other was used"));
      }
    }
    return files;
  }

  /**
   * Excludes files that belong to other journals. The journal that has the most files in the
   * directory is assumed to be the correct one.
   */
  private void excludeForeign(List<SegmentFile> files) {
    Map<UUID, Integer> counts = new HashMap<>();
    files.forEach(file -> counts.merge(file.header().journal(), 1, Integer::sum));
    UUID journal = null;
    int most = 0;
    for (SegmentFile file : files) {
      int count = counts.getOrDefault(file.header().journal(), 0);
      if (count > most) {
        journal = file.header().journal();
        most = count;
      }
    }
    for (SegmentFile file : files) {
      if (file.header().journal().equals(journal)) {
        candidates.add(file);
      } else {
        misplaced(file.name(), "belongs to another journal");
      }
    }
  }

  /** Excludes duplicate files. A misnamed file is used only if no other file holds its segment. */
  private void excludeCopies(List<SegmentFile> files) {
    for (SegmentFile file : files) {
      if (file.isMisnamed() && candidates.contains(file)) {
        losses.add(
            new LostSegment(
                file.name(),
                "contains segment " + file.number() + ", so it was renamed or copied",
                0));
        if (candidates.stream().anyMatch(other -> !other.equals(file) && other.isSameAs(file))) {
          candidates.remove(file);
          misplaced.add(file.name());
        }
      }
    }
  }

  /**
   * Selects the newest generation for each range of segment numbers. Older files within that range
   * are treated as replaced.
   */
  private void selectLive() {
    candidates.sort(
        Comparator.comparingLong((SegmentFile file) -> -file.header().generation())
            .thenComparingLong(SegmentFile::number));
    for (SegmentFile file : candidates) {
      SegmentFile over = newerOver(file);
      if (over != null && over.covers(file)) {
        (file.isMisnamed() ? misplaced : replaced).add(file.name());
      } else if (over != null) {
        misplaced(file.name(), "overlaps the newer segment " + over.name());
      } else if (recorded.supersedes(file.header())) {
        misplaced(
            file.name(),
            "is stale; the manifest lists a newer replacement segment, which is missing");
      } else {
        live.add(file);
      }
    }
    live.sort(Comparator.comparingLong(SegmentFile::first));
  }

  private @Nullable SegmentFile newerOver(SegmentFile file) {
    for (SegmentFile other : live) {
      if (other.overlaps(file.first(), file.number())) {
        return other;
      }
    }
    return null;
  }

  private void order() {
    long last = 0;
    for (int i = 0; i < live.size(); i++) {
      SegmentFile file = live.get(i);
      if (file.first() > last + 1) {
        parts.add(new Part.Gap(last + 1, file.first() - 1));
      }
      parts.add(new Part.Live(file, end(file, i + 1 < live.size() ? live.get(i + 1) : null)));
      last = file.number();
    }
    long maxNumber = lastNumberAfter(last);
    if (maxNumber > last) {
      parts.add(new Part.Gap(last + 1, maxNumber));
    }
  }

  /** Returns the number of the last segment that exists or must have existed. */
  private long lastNumberAfter(long lastLive) {
    boolean isCompacted = !live.isEmpty() && live.getLast().header().generation() != 0;
    long maxCompacted = Math.max(recorded.maxNumber(), isCompacted ? lastLive : 0);
    // A compacted segment is never the last segment, so the next segment must have existed too.
    long last = Math.max(lastLive, maxCompacted == 0 ? 0 : maxCompacted + 1);
    // Never reuse an existing file name, whatever the file contains.
    while (names.contains(SegmentHeader.fileName(last + 1))) {
      last++;
    }
    return last;
  }

  private static long end(SegmentFile file, @Nullable SegmentFile next) {
    SegmentHeader.Compacted compacted = file.header().compacted();
    if (compacted != null) {
      return compacted.end();
    }
    return next != null && next.first() == file.number() + 1
        ? next.header().previousEnd()
        : UNKNOWN;
  }

  private void misplaced(String name, String problem) {
    losses.add(new LostSegment(name, problem, 0));
    misplaced.add(name);
  }

  /** Returns all segments and gaps in order, covering every segment number. */
  List<Part> parts() {
    return parts;
  }

  List<SegmentFile> live() {
    return live;
  }

  List<DamagedRange> damages() {
    return damages;
  }

  /** Returns the misplaced and invalid files. Missing files are reported by {@link Part.Gap}. */
  List<LostSegment> losses() {
    return losses;
  }

  /** Returns the files that do not belong to the journal and are not read. */
  List<String> misplaced() {
    return misplaced;
  }

  /** Returns the number of the last segment that exists or must have existed, or 0. */
  long lastNumber() {
    return parts.isEmpty() ? 0 : parts.getLast().number();
  }

  long maxGeneration() {
    return maxGeneration;
  }

  Manifest manifest() {
    return Manifest.of(live.stream().map(SegmentFile::header));
  }

  /**
   * Updates the manifest, then deletes the replaced files. Creating the next segment syncs the
   * deletions.
   */
  void cleanUp(Disk disk) throws IOException {
    if (!isManifestCurrent()) {
      manifest().write(disk);
    }
    for (String name : replaced) {
      disk.delete(name);
    }
  }

  /** Returns whether the manifest matches the segments. A missing manifest counts as empty. */
  private boolean isManifestCurrent() {
    Manifest expected = manifest();
    return isManifestValid
        ? recorded.equals(expected)
        : expected.entries().isEmpty()
            && damages.stream().noneMatch(d -> d.file().equals(Manifest.NAME));
  }
}
