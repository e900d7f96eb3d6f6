package gotourl.journal;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.LongPredicate;

/**
 * Copies a journal to a second directory and keeps the copy up to date, without locking the source
 * or contacting the process that writes it. Not thread-safe.
 *
 * <p>Each pass copies what {@link JournalFiles} lists, in numerical order (original segments before
 * compacted ones). Each file is durable before the next one is started, so the copy is always a
 * prefix of the journal.
 *
 * <ul>
 *   <li>As in the journal itself, a compacted segment is added first, then the manifest is written,
 *       and then the replaced segments are deleted.
 *   <li>The directory has an {@link IncompleteMarker} until the first pass is complete, and again
 *       while it catches up with segments that were compacted before they could be copied.
 * </ul>
 */
public final class JournalCopy implements Closeable {

  /**
   * The maximum number of passes. Few are needed, because compactions and restarts replace files
   * many seconds apart, and a pass takes less time than that.
   */
  private static final int MAX_PASSES = 20;

  /**
   * The result of a pass.
   *
   * @param bytes the number of bytes copied, not counting hard links
   * @param segments the number of segments added or started
   * @param settled false if segments appeared or disappeared, so that another pass is needed
   */
  public record Pass(long bytes, int segments, boolean settled) {}

  /** Data outside the journal that refers to the journal's contents, such as clicks. */
  public interface Companion {

    Companion NONE = () -> 0;

    /** Updates the copy of this data. Returns the number of bytes copied, excluding hard links. */
    long update() throws IOException;
  }

  private final Disk source;
  private final JournalFiles files;
  private final int content;
  private final Disk target;
  private final CopyDirectory copy;
  private LongPredicate mayContinue = bytes -> true;
  private Companion companion = Companion.NONE;

  private JournalCopy(Disk source, int content, Disk target) throws IOException {
    this.source = source;
    this.files = new JournalFiles(source);
    this.content = content;
    this.target = target;
    this.copy = new CopyDirectory(target);
  }

  /**
   * Starts a copy in an empty directory, or continues an existing copy. The caller must hold the
   * lock on the target directory.
   *
   * @throws CopyRefusedException if the target is not a copy, or a server has written to it
   */
  public static JournalCopy open(Disk source, int content, Disk target) throws IOException {
    return new JournalCopy(source, content, target);
  }

  /**
   * Sets a callback that decides before each segment whether the copy should continue. The callback
   * receives the number of bytes copied so far. A cancelled copy is incomplete and can be continued
   * later.
   */
  public void setProgressCallback(LongPredicate mayContinue) {
    this.mayContinue = mayContinue;
  }

  /**
   * Registers additional data to copy in each pass. The data is copied after the target has been
   * validated and before the segments are copied, so that the segments contain everything that the
   * data refers to.
   */
  public void setCompanion(Companion other) {
    companion = other;
  }

  /** Records that the copy contains everything that was acknowledged before this time. */
  public void recordTime(Instant time) throws IOException {
    CopyTime.write(target, time);
  }

  /** Returns whether this directory contains a backup, even an incomplete one. */
  public static boolean isIn(Disk target) throws IOException {
    return CopyRecord.read(target) != null;
  }

  public static boolean hasSegments(Disk source) throws IOException {
    return !SegmentName.in(source).isEmpty();
  }

  /**
   * Repeats {@link #pass} until no segment appears or disappears during a pass, or {@link
   * #MAX_PASSES} is reached.
   *
   * @return the totals of all passes; {@code settled} is false if the journal was still changing
   */
  public Pass copy() throws IOException {
    Pass all = pass();
    for (int i = 1; i < MAX_PASSES && !all.settled; i++) {
      Pass pass = pass();
      all = new Pass(all.bytes + pass.bytes, all.segments + pass.segments, pass.settled);
    }
    return all;
  }

  /**
   * Copies everything that the journal contained when this call began. After any exception, the
   * only valid operation is {@link #close}.
   *
   * @throws CopyRefusedException if retrying would not help
   */
  public Pass pass() throws IOException {
    long bytesBefore = copy.bytesCopied();
    int segmentsBefore = copy.segmentsAdded();
    copy.checkUnchanged();
    var _ = BackupFile.retrying(this::begin); // A refusal must come before the companion's writes.
    long companionBytes = companion.update();
    boolean settled = BackupFile.retrying(this::copySegments);
    return new Pass(
        copy.bytesCopied() + companionBytes - bytesBefore,
        copy.segmentsAdded() - segmentsBefore,
        settled);
  }

  /** Lists the journal, and checks that it continues the copy. */
  private JournalFiles.Listing begin() throws IOException {
    JournalFiles.Listing now = files.list();
    SegmentName last = now.segments().lastKey();
    if (now.last().content() != content) {
      throw new CopyRefusedException(
          "%s has content type %d instead of %d"
              .formatted(last.file(), now.last().content(), content));
    }
    copy.begin(last, now.last(), isContinuedByOriginals(now.segments().navigableKeySet()));
    return now;
  }

  /** Returns whether the journal still has the same segments afterwards. */
  private boolean copySegments() throws IOException {
    JournalFiles.Listing now = begin();
    List<Map.Entry<SegmentName, BackupFile>> segments = new ArrayList<>(now.segments().entrySet());
    segments.sort(Comparator.comparing(segment -> segment.getKey().generation() != 0));
    for (Map.Entry<SegmentName, BackupFile> segment : segments) {
      if (!mayContinue.test(copy.bytesCopied())) {
        throw new IOException("the backup was cancelled; the next backup will resume it");
      }
      copy.add(segment.getKey(), segment.getValue());
    }
    copy.end(now);
    return SegmentName.in(source).equals(copy.segments());
  }

  /**
   * Returns whether all segments between the end of the copy and the end of the journal are still
   * uncompacted. Compaction drops superseded frames. If any of these segments was compacted, the
   * copy may therefore be in a state that the journal never had until all segments have been
   * copied.
   */
  private boolean isContinuedByOriginals(SortedSet<SegmentName> names) {
    if (copy.segments().isEmpty()) {
      return true;
    }
    long number = copy.segments().last().number();
    while (names.contains(new SegmentName(number, 0))) {
      number++;
    }
    return number > names.last().number();
  }

  @Override
  public void close() throws IOException {
    copy.close();
  }
}
