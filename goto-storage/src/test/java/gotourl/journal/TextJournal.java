package gotourl.journal;

import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.ReplayListener.LostSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A journal whose records are short strings. It collects the frames and the problems that are
 * reported while the journal is being opened.
 */
final class TextJournal implements Journal.Owner {

  static final int CONTENT = 7;
  static final int KIND = 5;

  final Segments segments = new Segments();
  final List<String> texts = new ArrayList<>();
  final List<Long> positions = new ArrayList<>();
  final List<DamagedRange> damages = new ArrayList<>();
  final List<String> losses = new ArrayList<>();
  final List<String> suspects = new ArrayList<>();
  final List<String> torn = new ArrayList<>();
  final List<String> moved = new ArrayList<>();
  long maxLostBytes;
  boolean outgrown;
  Runnable duringBegin = () -> {};
  final Journal journal;
  private final @Nullable ReplayStart start;

  /** The numbers of the checkpoint's segments that no longer exist. */
  final List<Long> gone = new ArrayList<>();

  /** The number of segments that were readable when the last frame was {@link #moved}. */
  int readableAtMove;

  private TextJournal(
      Disk disk, SyncPolicy sync, long maxSegmentBytes, boolean acceptLoss, long seed)
      throws IOException {
    this(disk, sync, maxSegmentBytes, acceptLoss, seed, null);
  }

  private TextJournal(
      Disk disk,
      SyncPolicy sync,
      long maxSegmentBytes,
      boolean acceptLoss,
      long seed,
      @Nullable ReplayStart start)
      throws IOException {
    this.start = start;
    journal =
        Journal.open(
            disk,
            new Journal.Options(CONTENT, sync, maxSegmentBytes, 1 << 16, acceptLoss, false),
            segments,
            this,
            InstantSource.system(),
            new Random(seed));
  }

  static TextJournal open(Disk disk) throws IOException {
    return new TextJournal(disk, SyncPolicy.ALWAYS, 1 << 20, false, 1);
  }

  static TextJournal open(Disk disk, SyncPolicy sync, long maxSegmentBytes) throws IOException {
    return new TextJournal(disk, sync, maxSegmentBytes, false, 1);
  }

  /**
   * Opens a journal with the given random seed. Journals with different seeds get different IDs and
   * salts.
   */
  static TextJournal open(Disk disk, long maxSegmentBytes, long seed) throws IOException {
    return new TextJournal(disk, SyncPolicy.ALWAYS, maxSegmentBytes, false, seed);
  }

  /** Opens a journal and accepts the loss of any missing segments. */
  static TextJournal openAccepting(Disk disk) throws IOException {
    TextJournal journal = new TextJournal(disk, SyncPolicy.ALWAYS, 1 << 20, true, 1);
    journal.journal.acceptLosses();
    return journal;
  }

  /** Opens a journal from a checkpoint. */
  static TextJournal openAt(Disk disk, ReplayStart start) throws IOException {
    return new TextJournal(disk, SyncPolicy.ALWAYS, 1 << 20, false, 1, start);
  }

  /** Appends the texts as one batch, and returns their positions. */
  List<Long> append(String... batch) throws IOException {
    Batch open = journal.begin();
    List<Long> appended = new ArrayList<>();
    for (String text : batch) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      appended.add(open.append(KIND, bytes, bytes.length));
    }
    journal.commit();
    return appended;
  }

  @Override
  public long base() {
    return texts.size();
  }

  @Override
  public boolean outgrows(SegmentHeader active) {
    duringBegin.run();
    return outgrown;
  }

  @Override
  public @Nullable ReplayStart resumption() {
    return start;
  }

  @Override
  public void resume(IntPredicate isGone) {
    Objects.requireNonNull(start).segments().stream()
        .filter(segment -> isGone.test(segment.ordinal()))
        .forEach(segment -> gone.add(segment.number()));
  }

  @Override
  public void segment(SegmentHeader header) {}

  @Override
  public void frame(SegmentHeader segment, long position, int kind, ByteBuffer payload) {
    positions.add(position);
    texts.add(StandardCharsets.UTF_8.decode(payload).toString());
  }

  @Override
  public void moved(SegmentHeader segment, long position, int kind, ByteBuffer payload) {
    moved.add(StandardCharsets.UTF_8.decode(payload).toString());
    readableAtMove = segments.count();
  }

  @Override
  public void damage(DamagedRange damage) {
    damages.add(damage);
  }

  @Override
  public void lost(LostSegment loss) {
    losses.add(loss.toString());
    maxLostBytes += loss.maxBytes();
  }

  @Override
  public void suspect(SegmentHeader segment, int kind, ByteBuffer payload, boolean isCertain) {
    suspects.add(StandardCharsets.UTF_8.decode(payload).toString());
  }

  @Override
  public void tornTail(String file, long offset, long bytes) {
    torn.add(file + "@" + offset + "+" + bytes);
  }
}
