package gotourl.store.embedded.table;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.SegmentHeader;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.store.embedded.ArbitraryFrames;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.StoreOpener;
import gotourl.store.embedded.record.FrameFields;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.Keys;
import gotourl.support.LogLines;
import gotourl.support.SimDisk;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests records and checkpoints that are malformed although their checksums are valid. */
class MalformedRecordsTest {
  private static final SegmentHeader SEGMENT =
      new SegmentHeader(1, new UUID(0, 0), 1, 0, 0, 0, 0, 0);

  private final LogLines log = LogLines.of(StoreOpener.class);
  private final SimDisk disk = new SimDisk(1);

  @BeforeEach
  void storeOneLink() throws Exception {
    try (EmbeddedStore store = SimStore.open(disk)) {
      store.add(
          Keys.key("kept"),
          LinkContent.to("https://example.org/")
              .withSettings(LinkSettings.NONE.withCrawlable(true)));
      store.saveOnce();
    }
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  private void assertStarts(String warning) throws Exception {
    try (EmbeddedStore store = SimStore.open(disk)) {
      assertThat(store.peek(Keys.key("kept"))).isInstanceOf(LinkStore.Peek.Found.class);
      assertThat(log.lines()).anyMatch(line -> line.contains(warning));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "00 ffffffffff7f 0161 00, invalid link number",
    "00 00 0161 02 1100, truncated", // The visit count is empty.
    "00 00 0161 14 1e12 00 ffffffffffffffffff01 0000 ffffffff07, cannot be read" // A text has 2 GB.
  })
  void aMalformedLinkIsReported(String payload, String warning) throws Exception {
    ArbitraryFrames.append(
        disk,
        (out, _) -> {
          out.put(bytes(payload));
          return RecordCodec.ADD | RecordCodec.HAS_FIELDS;
        });

    assertStarts(warning);
  }

  @Test
  @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aTombstoneWithANegativeFieldLengthHasNoHeir() {
    ByteBuffer payload = bytes("00 00 02 00 0161 06 09 faffffff0f");

    assertThat(
            new LinkFrame()
                .of(SEGMENT, RecordCodec.REMOVE | RecordCodec.HAS_FIELDS, payload)
                .heir())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"03 43 01 00", "0c c3808080808080808001 01 01"})
  void searchesAndTheDecoderAgreeOnOddFields(String hex) {
    LinkFrame frame =
        new LinkFrame()
            .of(SEGMENT, RecordCodec.ADD | RecordCodec.HAS_FIELDS, bytes("00 00 0161" + hex));
    FrameFields fields = new FrameFields();

    assertThat(fields.read(frame)).isTrue();
    assertThat(fields.isArchived()).isEqualTo(frame.fields().metadata().archived());
  }

  @Test
  void aLowerLinkNumberAfterDamageIsNotAGap() {
    LostLinks lost = new LostLinks();
    lost.added(5);
    lost.damaged(100);
    lost.added(2);

    assertThat(lost.finish(_ -> true, _ -> false)).isEmpty();
  }

  /** Overwrites four bytes of the map. A negative offset counts from its end. */
  @ParameterizedTest
  @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @CsvSource({
    "24, -1", // The journal position.
    "77, 2147483647", // The number of sequences.
    "229, -2147483648", // The first number of a page of crawlable links.
    "365, -1", // The number of links.
    "377, 9000", // The ordinal of a segment.
    "-64, 512", // The shard of a block.
    "-28, 1" // The first number of a block.
  })
  void aMalformedCheckpointIsIgnored(int offset, int value) throws Exception {
    byte[] bytes = disk.bytes(CheckpointFile.NAME);
    ByteBuffer file = ByteBuffer.wrap(bytes);
    int end = bytes.length - CheckpointFile.TRAILER_BYTES;
    ByteBuffer map = file.slice(end - file.getInt(end), file.getInt(end));
    map.putInt(Math.floorMod(offset, map.limit()), value);
    file.putInt(end + Integer.BYTES, CheckpointFile.check(MemorySegment.ofBuffer(map)));
    disk.plant(CheckpointFile.NAME, bytes);

    assertStarts("ignoring the checkpoint");
  }
}
