package gotourl.journal;

import static gotourl.journal.CompactedSegmentTest.compact;
import static gotourl.journal.SegmentHeader.fileName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.journal.ReplayStart.Mark;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which checkpoints a journal trusts, and the recovery from combinations of losses. */
class JournalRecoveryTest {
  private final SimDisk disk = new SimDisk(1);

  /** Segments 1 to 3 have "a", "b" and "c", segment 4 has "d" and "e", and segment 5 is empty. */
  private final TextJournal written = write(disk, "b");

  private final ReplayStart afterD = checkpointInSegment4(1);
  private final ReplayStart afterE = checkpointInSegment4(2);

  JournalRecoveryTest() throws IOException {}

  @Test
  void onlyTheFramesAfterACheckpointAreReplayed() throws IOException {
    TextJournal journal = TextJournal.openAt(disk, afterD);

    assertThat(journal.texts).containsExactly("e");
    assertThat(journal.moved).isEmpty();
    assertThat(journal.gone).isEmpty();
  }

  @Test
  void aCheckpointAtTheLastFrameBeforeACrashLeavesAValidJournal() throws IOException {
    disk.remove(fileName(5));

    TextJournal.openAt(disk, afterE).append("f");

    assertThat(TextJournal.open(disk).texts).containsExactly("a", "b", "c", "d", "e", "f");
  }

  @Test
  void aCheckpointSurvivesACompaction() throws IOException {
    compact(disk, 1, 2, 1, 7, "b");

    TextJournal journal = TextJournal.openAt(disk, afterD);

    assertThat(journal.gone).containsExactly(1L, 2L);
    assertThat(journal.moved).containsExactly("b");
    assertThat(journal.texts).containsExactly("e");
    assertThat(journal.readableAtMove).as("the compacted segment and all later ones").isEqualTo(4);
  }

  @Test
  void aCheckpointSurvivesTheReplacementOfAnEmptyLastSegment() throws IOException {
    ReplayStart atEnd = checkpoint(written.journal.end());
    TextJournal.open(disk).append("f");

    assertThat(TextJournal.openAt(disk, atEnd).texts).containsExactly("f");
  }

  @Test
  void aCheckpointIsRefusedAfterARollbackOfTheJournal() throws IOException {
    disk.remove(fileName(4));
    disk.remove(fileName(5));
    assertRefused(afterD, "segments that it covers are missing");

    TextJournal.open(disk).append("x", "y");
    assertRefused(afterD, fileName(4) + " has been replaced");
  }

  @Test
  void aCheckpointIsRefusedIfTheLastSegmentEndsBeforeIt() {
    disk.remove(fileName(5));
    removeLastByte(4);

    assertRefused(afterE, fileName(4) + " has been truncated");
  }

  @Test
  void aCheckpointIsRefusedIfASegmentIsMissing() {
    disk.remove(fileName(1));

    assertRefused(afterD, fileName(1) + " is missing");
  }

  @Test
  void aCheckpointIsRefusedIfALaterFrameIsDamaged() {
    byte[] bytes = disk.bytes(fileName(4));
    bytes[bytes.length - 1] ^= 1;
    disk.plant(fileName(4), bytes);

    assertRefused(afterD, fileName(4) + " is damaged");
  }

  @Test
  void aSegmentFromADivergedCopyIsReported() throws IOException {
    for (String text : List.of("B", "longer")) {
      SimDisk other = new SimDisk(2);
      write(other, text);
      disk.plant(fileName(2), other.bytes(fileName(2)));

      assertThatThrownBy(() -> TextJournal.open(disk))
          .hasMessageContaining(fileName(3) + " does not continue " + fileName(2));
    }
  }

  @Test
  void aDamagedLastFrameBeforeAFailedWriteDoesNotPreventTheStart() throws IOException {
    byte[] bytes = disk.bytes(fileName(2));
    bytes[bytes.length - 1] ^= 1;
    disk.plant(fileName(2), Arrays.copyOf(bytes, bytes.length + 20));

    assertThat(TextJournal.open(disk).texts).containsExactly("a", "c", "d", "e");
  }

  /** The store skips as many link numbers as the lost bytes could have used. */
  @Test
  void theLostBytesIncludeEveryMissingAndTruncatedSegment() throws IOException {
    disk.remove(fileName(1));
    disk.remove(fileName(2));
    removeLastByte(4);

    assertThat(TextJournal.openAccepting(disk).maxLostBytes)
        .isEqualTo(2 * SegmentChain.SEGMENT_BYTES + 1);
  }

  @Test
  void aMisnamedSegmentBeforeAGapIsRepairedAtOnce() throws IOException {
    disk.plant(fileName(3), disk.bytes(fileName(2)));
    disk.remove(fileName(2));

    TextJournal.openAccepting(disk);

    assertThat(disk.list()).contains(Manifest.NAME);
    assertThat(TextJournal.open(disk).texts).containsExactly("a", "b", "d", "e");
  }

  @Test
  void aFileThatIsSetAsideDoesNotReplaceAnEarlierOne() throws IOException {
    for (byte content = 1; content <= 2; content++) {
      disk.plant(fileName(2), new byte[] {content});
      TextJournal.openAccepting(disk);
    }

    assertThat(disk.list()).filteredOn(name -> name.contains(".aside-")).hasSize(2);
  }

  @Test
  void aDamagedManifestIsRebuiltEvenWithoutACompactedSegment() throws IOException {
    disk.plant(Manifest.NAME, new byte[] {1});

    assertThat(TextJournal.open(disk).damages).hasSize(1);
    assertThat(TextJournal.open(disk).damages).isEmpty();
  }

  @Test
  void filesThatARecoveryDeletesDoNotReturnAfterAPowerFailure() throws IOException {
    compact(disk, 1, 2, 1, 7, "b");
    assertThat(disk.list()).contains(fileName(1), fileName(2));
    TextJournal.open(disk);
    disk.crash();
    assertThat(disk.list()).doesNotContain(fileName(1), fileName(2));

    disk.plant(fileName(3), new byte[] {1});
    TextJournal.openAccepting(disk);
    disk.crash();
    assertThat(TextJournal.open(disk).texts).containsExactly("b", "d", "e");
  }

  @Test
  void aValidManifestIsNotRewrittenAtEachStart() throws IOException {
    compact(disk, 1, 2, 1, 7, "b");
    TextJournal.open(disk);
    String identity = disk.identity(Manifest.NAME);

    TextJournal.open(disk);

    assertThat(disk.identity(Manifest.NAME)).isEqualTo(identity);
  }

  private static TextJournal write(SimDisk disk, String second) throws IOException {
    TextJournal journal = TextJournal.open(disk, SyncPolicy.ALWAYS, SegmentHeader.BYTES + 1);
    journal.append("a");
    journal.append(second);
    journal.append("c");
    journal.append("d", "e");
    journal.journal.close();
    return journal;
  }

  private ReplayStart checkpointInSegment4(int frames) {
    ByteBuffer file = ByteBuffer.wrap(disk.bytes(fileName(4))).order(ByteOrder.LITTLE_ENDIAN);
    int frameBytes = Frame.claimedBytes(file, SegmentHeader.BYTES);
    int end = SegmentHeader.BYTES + frames * frameBytes;
    return checkpoint(new Mark(4, end, Frame.check(file, end - frameBytes)));
  }

  private ReplayStart checkpoint(Mark mark) {
    return new ReplayStart(written.journal.id(), written.segments.remember(), mark);
  }

  private void removeLastByte(int segment) {
    byte[] bytes = disk.bytes(fileName(segment));
    disk.plant(fileName(segment), Arrays.copyOf(bytes, bytes.length - 1));
  }

  private void assertRefused(ReplayStart checkpoint, String reason) {
    assertThatThrownBy(() -> TextJournal.openAt(disk, checkpoint))
        .isInstanceOf(ReplayStart.RefusedException.class)
        .hasMessageContaining(reason);
  }
}
