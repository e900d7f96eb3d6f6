package gotourl.journal;

import gotourl.journal.ReplayListener.LostSegment;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the journal of a previous process by replaying it and then making its last segment
 * durable. {@link Journal} retries the second step until it succeeds.
 */
final class JournalRecovery {

  /** Matches the journal's own temporary files, which are the only ones deleted at startup. */
  private static final Pattern TEMPORARY_FILE =
      Pattern.compile(
          "([0-9a-f]{16}(\\.[0-9a-f]{8})?\\.(seg|torn-[0-9a-f]+|aside-[0-9a-f]+)|manifest)\\.tmp");

  /** The end of the previous segment, as recorded in the header of the next one. */
  record Sealed(long number, long end, int check) {

    /** The placeholder used before the first segment. */
    static final Sealed NONE = new Sealed(0, 0, 0);
  }

  private final Disk disk;
  private final Segments segments;
  private final Replayer replayer;
  private final Replayer.@Nullable Tail tail;

  private JournalRecovery(
      Disk disk, Segments segments, Replayer replayer, Replayer.@Nullable Tail tail) {
    this.disk = disk;
    this.segments = segments;
    this.replayer = replayer;
    this.tail = tail;
  }

  /** Replays the journal to its owner and deletes temporary files. See {@link Journal#open}. */
  static JournalRecovery replay(
      Disk disk, Journal.Options options, Segments segments, Journal.Owner owner)
      throws IOException {
    ReplayStart resumption = owner.resumption();
    Replayer replayer = new Replayer(disk, options.content(), segments, owner, resumption);
    if (resumption != null) {
      owner.resume(replayer::isGone);
    }
    JournalRecovery recovery = new JournalRecovery(disk, segments, replayer, replayer.replay());
    if (recovery.hasLosses() && (!options.acceptLoss() || recovery.isEmpty())) {
      throw BrokenJournalException.of(recovery.losses(), recovery.isEmpty());
    }
    for (String name : disk.list()) {
      if (TEMPORARY_FILE.matcher(name).matches()) {
        disk.delete(name);
      }
    }
    return recovery;
  }

  boolean isEmpty() {
    return replayer.chain().live().isEmpty();
  }

  /** Returns the journal's ID, or a new random ID if the journal is empty. */
  UUID journal(RandomGenerator random) {
    return isEmpty()
        ? new UUID(random.nextLong(), random.nextLong())
        : replayer.chain().live().getLast().header().journal();
  }

  boolean hasLosses() {
    return !losses().isEmpty();
  }

  List<LostSegment> losses() {
    return replayer.losses();
  }

  LossRepair repair() {
    return replayer.repair();
  }

  /** Returns the maximum disk space needed by {@link #settle} and the next segment's header. */
  long maxBytes() {
    return 2 * SegmentHeader.BYTES + (tail == null ? 0 : tail.file().bytes());
  }

  /**
   * Makes the last segment durable and returns where it ends. An empty last segment is replaced,
   * unless segments were lost. After a loss, no file name is reused until {@link
   * Journal#acceptLosses} has been called.
   */
  Sealed settle() throws IOException {
    if (isEmpty()) {
      return Sealed.NONE;
    }
    if (!hasLosses()) {
      replayer.chain().cleanUp(disk);
    }
    if (tail == null) {
      return new Sealed(replayer.chain().lastNumber(), SegmentHeader.BYTES, 0);
    }
    SegmentHeader last = tail.header();
    Sealed sealed = new Sealed(last.number(), tail.end(), tail.lastCheck());
    if (tail.file().isMisnamed()) {
      return sealed;
    }
    String name = last.fileName();
    if (tail.end() < size(name)) {
      String torn = Journal.tornName(name, tail.end());
      DiskFiles.copy(disk, name, tail.end(), tail.file().bytes(), torn);
    }
    if (tail.end() == SegmentHeader.BYTES && !hasLosses()) {
      segments.set(tail.ordinal(), null);
      return new Sealed(last.number() - 1, last.previousEnd(), last.previousCheck());
    }
    DiskFiles.copy(disk, name, 0, tail.end(), name);
    segments.setSealed(disk, tail.ordinal(), last, name, tail.end());
    return sealed;
  }

  /** Reads the current size of a file, which an earlier recovery attempt may have rewritten. */
  private long size(String name) throws IOException {
    try (Disk.Reader file = disk.open(name)) {
      return file.size();
    }
  }
}
