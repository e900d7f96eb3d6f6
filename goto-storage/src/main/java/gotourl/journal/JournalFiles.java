package gotourl.journal;

import gotourl.journal.SegmentScan.TornTail;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the files of a journal that belong in a backup, a standby or a replica. It takes no lock,
 * and works while another thread or process writes. Not thread-safe.
 */
public final class JournalFiles implements Closeable {

  /** Limits the disk space of deleted segments while a copy does not advance. */
  private static final int MAX_HELD = 4;

  /** The identity of a segment whose salt is lost. */
  static final String DAMAGED = "damaged";

  /**
   * The files of a journal at one moment. The last segment ends with a whole frame.
   *
   * @param originals the uncompacted segments in order, of which there is at least one
   * @param deleted the segments that were compacted before they were {@linkplain #release released}
   */
  public record Snapshot(
      UUID journal,
      List<BackupFile> originals,
      List<BackupFile> compacted,
      Optional<BackupFile> manifest,
      List<BackupFile> deleted) {

    public List<BackupFile> all() {
      return Stream.of(originals.stream(), compacted.stream(), manifest.stream())
          .flatMap(each -> each)
          .toList();
    }

    /**
     * Returns the segments that bring a copy up to date without any compacted one, starting with
     * the copy's last segment. The result is empty if one of them is gone.
     */
    public List<BackupFile> continuing(String lastCopied) {
      List<BackupFile> rest =
          Stream.concat(deleted.stream(), originals.stream())
              .filter(file -> file.path().compareTo(lastCopied) >= 0)
              .toList();
      return rest.size() == number(originals.getLast().path()) - number(lastCopied) + 1
          ? rest
          : List.of();
    }

    private static long number(String segment) {
      return Objects.requireNonNull(SegmentName.parse(segment), segment).number();
    }
  }

  /** The files as they are, even with damaged or missing segments, and the last one's header. */
  record Listing(
      SegmentHeader last,
      NavigableMap<SegmentName, BackupFile> segments,
      Optional<BackupFile> manifest) {}

  /** A sealed segment, and the number of the first segment that it stands for. */
  private record Sealed(BackupFile file, long first) {}

  /** A reader whose segment stays open when the reader is closed. */
  private record Held(Disk.Reader segment) implements Disk.Reader {
    @Override
    public long size() throws IOException {
      return segment.size();
    }

    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
      segment.read(into, offset);
    }

    @Override
    public MemorySegment map(long bytes, Arena arena) throws IOException {
      return segment.map(bytes, arena);
    }

    @Override
    public void close() {}
  }

  private final Disk disk;

  /**
   * The segments that were last in a snapshot. A purge compacts the active segment at once, and its
   * final frames would otherwise be available only as part of a file of up to 64 MiB.
   */
  private final NavigableMap<SegmentName, Held> held = new TreeMap<>();

  /** The sealed segments of the last listing that have a valid header. They never change. */
  private final Map<SegmentName, Sealed> sealed = new HashMap<>();

  /** The last segment of the last listing, whose frames need no second scan. */
  private @Nullable BackupFile active;

  public JournalFiles(Disk disk) {
    this.disk = disk;
  }

  /** Returns whether this is the name of a file that {@link #snapshot} may list. */
  public static boolean isListed(String name) {
    return Journal.isSegment(name) || name.equals(Manifest.NAME);
  }

  /** Returns the last segment among the names of a journal's files. */
  public static Optional<String> lastSegment(Collection<String> names) {
    return names.stream()
        .map(SegmentName::parse)
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder())
        .map(SegmentName::file);
  }

  /** Returns whether a segment of this size has frames. A start replaces a last one without any. */
  public static boolean hasFrames(long size) {
    return size > SegmentHeader.BYTES;
  }

  /** Returns whether a journal still has {@code size} bytes of a segment, or has compacted it. */
  public static boolean hasSegment(Disk disk, String name, String identity, long size)
      throws IOException {
    try (Disk.Reader segment = disk.open(name)) {
      return identity(header(name, segment)).equals(identity) && segment.size() >= size;
    } catch (NoSuchFileException compactedOrLost) {
      return SegmentName.in(disk).higher(Objects.requireNonNull(SegmentName.parse(name), name))
          != null;
    }
  }

  /** Makes a directory with all files of a snapshot count as a backup of this time. */
  public static void markAsBackup(Disk copy, Instant time) throws IOException {
    String name = SegmentName.in(copy).last().file();
    try (Disk.Reader last = copy.open(name)) {
      CopyRecord.of(header(name, last)).write(copy);
    }
    CopyTime.write(copy, time);
  }

  /**
   * Lists everything that the journal contained when this call began.
   *
   * @throws NoSuchFileException if a file was replaced meanwhile, so that the call must be repeated
   */
  Listing list() throws IOException {
    // The manifest comes first, so that every segment that it names has existed.
    Optional<BackupFile> manifest = manifest();
    NavigableSet<SegmentName> names = names();
    if (names.isEmpty()) {
      throw new IOException("there are no segments to copy");
    }
    sealed.keySet().retainAll(names);
    NavigableMap<SegmentName, BackupFile> segments = new TreeMap<>();
    for (SegmentName name : names.headSet(names.last())) {
      segments.put(name, sealed(name));
    }
    BackupFile last = BackupFile.of(disk, "", names.last().file(), JournalFiles::salt, true);
    try (Disk.Reader segment = last.opener().open()) {
      SegmentHeader header = header(last.path(), segment);
      segments.put(names.last(), wholeFrames(last, segment, header));
      return new Listing(header, segments, manifest);
    }
  }

  /** Lists twice, because one listing may miss both a replaced segment and its replacement. */
  private NavigableSet<SegmentName> names() throws IOException {
    NavigableSet<SegmentName> names = SegmentName.in(disk);
    if (!SegmentName.in(disk).equals(names)) {
      throw new NoSuchFileException("segments", null, "the files keep changing; try again later");
    }
    return names;
  }

  /** Like {@link #list}, but requires all segments, and keeps the last one readable. */
  public Snapshot snapshot() throws IOException {
    Listing now = list();
    NavigableSet<SegmentName> names = now.segments.navigableKeySet();
    List<BackupFile> originals = new ArrayList<>();
    List<BackupFile> compacted = new ArrayList<>();
    long next = names.last().number();
    for (SegmentName name : names.headSet(names.last(), false).reversed()) {
      Sealed segment = sealed.get(name);
      if (segment == null) {
        throw damaged(name.file());
      }
      next = name.number() >= next - 1 ? Math.min(next, segment.first) : next;
      (name.generation() == 0 ? originals : compacted).addFirst(segment.file);
    }
    if (next > 1) {
      throw new BrokenJournalException(
          SegmentHeader.fileName(next - 1) + " is missing from the data directory");
    }
    originals.add(now.segments.lastEntry().getValue());
    hold(names.last(), originals.getLast());
    List<BackupFile> deleted = new ArrayList<>();
    for (Map.Entry<SegmentName, Held> each : held.headMap(names.last()).entrySet()) {
      Held file = each.getValue();
      if (!names.contains(each.getKey())) {
        deleted.add(
            new BackupFile(each.getKey().file(), salt(file), file.size(), false, () -> file));
      }
    }
    return new Snapshot(now.last.journal(), originals, compacted, now.manifest, deleted);
  }

  /** Opens the last segment again each time, because a restart replaces its file. */
  private void hold(SegmentName name, BackupFile last) throws IOException {
    Held before = held.put(name, new Held(last.opener().open()));
    if (before != null) {
      before.segment.close();
    }
    if (held.size() > MAX_HELD) {
      held.pollFirstEntry().getValue().segment.close();
    }
  }

  /** Lets go of the segments before this one, which a copy no longer needs. */
  public void release(String lastCopied) throws IOException {
    while (!held.isEmpty() && held.firstKey().file().compareTo(lastCopied) < 0) {
      held.pollFirstEntry().getValue().segment.close();
    }
  }

  @Override
  public void close() throws IOException {
    while (!held.isEmpty()) {
      held.pollFirstEntry().getValue().segment.close();
    }
  }

  private BackupFile sealed(SegmentName name) throws IOException {
    Sealed known = sealed.get(name);
    if (known != null) {
      return known.file;
    }
    BackupFile file = BackupFile.immutable(disk, "", name.file(), JournalFiles::salt);
    if (!file.identity().equals(DAMAGED)) {
      try (Disk.Reader reader = file.opener().open()) {
        sealed.put(name, new Sealed(file, header(name.file(), reader).first()));
      }
    }
    return file;
  }

  private Optional<BackupFile> manifest() throws IOException {
    try {
      return Optional.of(BackupFile.of(disk, "", Manifest.NAME, BackupFile::checksumOfEnd, true));
    } catch (NoSuchFileException | FileNotFoundException neverCompacted) {
      return Optional.empty();
    }
  }

  /**
   * Includes the frames that are not synced yet. If the disk later rejects or loses them, the next
   * segment's header marks them as discarded, both in a copy and in the original.
   */
  private BackupFile wholeFrames(BackupFile file, Disk.Reader segment, SegmentHeader header)
      throws IOException {
    BackupFile known = active;
    boolean isKnown =
        known != null && known.identity().equals(file.identity()) && known.size() <= file.size();
    long from = known != null && isKnown ? known.size() : SegmentHeader.BYTES;
    long size = segment.size();
    TornTail torn = new TornTail();
    if (size > from) {
      new SegmentScan(segment, header.salt(), size).run(from, torn);
    }
    BackupFile whole = file.upTo(size > from ? torn.end(size) : from);
    active = whole;
    return whole;
  }

  private static String salt(Disk.Reader segment) throws IOException {
    return identity(CopyDirectory.header(segment));
  }

  static String identity(@Nullable SegmentHeader header) {
    return header == null ? DAMAGED : Long.toHexString(header.salt());
  }

  private static SegmentHeader header(String name, Disk.Reader segment) throws IOException {
    SegmentHeader header = CopyDirectory.header(segment);
    if (header == null) {
      throw damaged(name);
    }
    return header;
  }

  private static BrokenJournalException damaged(String name) {
    return new BrokenJournalException(
        name + ": both copies of the header are damaged; run \"goto verify\"");
  }
}
