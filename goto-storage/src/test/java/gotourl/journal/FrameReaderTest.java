package gotourl.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.SimDisk;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests reading single frames from the active segment's buffer and from mapped files. */
class FrameReaderTest {

  private static final long SEED = 3;

  /**
   * The segment size. It is small so that the journal often starts a new segment, which reuses the
   * write buffer that the previous segment's frames were read from.
   */
  private static final long MAX_SEGMENT_BYTES = 1 << 12;

  private final SimDisk disk = new SimDisk(SEED);
  private TextJournal journal;
  private FrameReader reader;

  @BeforeEach
  void open() throws IOException {
    journal = TextJournal.open(disk, MAX_SEGMENT_BYTES, SEED);
    reader = new FrameReader(journal.segments);
  }

  @Test
  void everyFrameIsReadWhereItWasAppended() throws IOException {
    List<Long> positions = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    Random random = new Random(SEED);
    for (int i = 0; i < 500; i++) {
      // Vary the text length, so that the test covers both one-byte and two-byte length fields, and
      // frames that are larger than the reader's initial buffer.
      String text = i + "-" + "x".repeat(random.nextInt(400));
      texts.add(text);
      positions.add(append(text));
    }
    assertThat(journal.segments.bytes())
        .as("several segments")
        .isGreaterThan(4 * MAX_SEGMENT_BYTES);
    for (int i : random.ints(5_000, 0, texts.size()).toArray()) {
      assertThat(reader.read(positions.get(i))).as(texts.get(i)).isTrue();
      assertThat(text()).isEqualTo(texts.get(i));
      assertThat(reader.kind()).isEqualTo(TextJournal.KIND);
    }
  }

  @Test
  void aFrameAlreadyReadRemainsValidAfterItsSegmentIsDropped() throws IOException {
    long position = append("kept");
    journal.journal.close();
    assertThat(reader.read(position)).isTrue();
    drop(position);
    assertThat(text()).isEqualTo("kept");
    assertThat(reader.read(position)).isFalse();
  }

  /** Threads keep their readers, and a view refers to a write buffer of 5 MiB in direct memory. */
  @Test
  void aReaderDoesNotKeepAClosedSegmentInMemory() throws IOException {
    long position = append("kept");
    assertThat(reader.read(position)).isTrue();
    var view = new WeakReference<>(journal.segments.view(Position.ordinal(position)));
    journal.journal.close();
    journal.segments.close();
    System.gc();
    assertThat(view.get()).isNull();
    assertThat(reader.segment().number()).isEqualTo(1);
  }

  @Test
  void aFrameThatDoesNotMatchItsChecksumIsNotRead() throws IOException {
    append("whole");
    long position = append("bent");
    append("whole as well");
    journal.journal.close();
    String file = SegmentHeader.fileName(1);
    byte[] bytes = disk.bytes(file);
    bytes[Position.offset(position) + Frame.CHECK_BYTES + 3] ^= 1;
    disk.plant(file, bytes);
    TextJournal damaged = TextJournal.open(disk, MAX_SEGMENT_BYTES, SEED);
    assertThat(damaged.damages).hasSize(1);
    reader = new FrameReader(damaged.segments);
    assertThat(damaged.positions).hasSize(2).allMatch(reader::read);
    assertThat(reader.read(position)).isFalse();
  }

  @Test
  void readingPastTheLastFrameFindsNothing() throws IOException {
    long last = append("last");
    reader.read(last);
    assertThat(reader.read(last + reader.frameBytes())).isFalse();
    assertThat(reader.read(Position.of(Position.ordinal(last) + 1, Position.offset(last))))
        .isFalse();
  }

  private long append(String text) throws IOException {
    Batch batch = journal.journal.begin();
    byte[] bytes = text.getBytes(UTF_8);
    long position = batch.append(TextJournal.KIND, bytes, bytes.length);
    journal.journal.commit();
    return position;
  }

  private void drop(long position) {
    journal.segments.set(Position.ordinal(position), null);
    journal.segments.closeRetired();
  }

  private String text() {
    return UTF_8.decode(reader.payload()).toString();
  }
}
