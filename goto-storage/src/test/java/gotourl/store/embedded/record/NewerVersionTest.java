package gotourl.store.embedded.record;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Journal;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.EmbeddedStore.StoreStatus;
import gotourl.store.embedded.NewerVersionFrames;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.repair.Repair;
import gotourl.store.embedded.repair.Verification;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.store.embedded.table.Recovery;
import gotourl.store.embedded.table.StoreTables;
import gotourl.support.Frames;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests data from a newer version, which is served if this version understands it. Otherwise it is
 * left unchanged, and is not reported as damage.
 */
class NewerVersionTest {

  private static final int UNKNOWN_KIND = 60;

  private static final SegmentHeader SEGMENT =
      new SegmentHeader(RecordCodec.CONTENT, new UUID(0, 0), 1, 0, 0, 0, 0, 0);

  private final SimDisk disk = new SimDisk(1);

  /**
   * Creates the links "plain" and "guarded". Then simulates a newer version of Goto that adds the
   * given fields, in hexadecimal, to "guarded".
   */
  private void guarded(String fields) throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.add(key("plain"), "http://plain/");
    store.add(key("guarded"), "http://guarded/");
    store.saveOnce();
    Link before = ((Peek.Found) store.peek(key("guarded"))).link();
    store.close();
    NewerVersionFrames.append(disk, replaceOf(before, HexFormat.of().parseHex(fields)));
  }

  private static NewerVersionFrames.Frame replaceOf(Link before, byte[] fields) {
    return (out, segment) ->
        RecordCodec.encodePut(
            out,
            segment,
            new JournalRecord.Put(
                new Link(
                    before.number(),
                    before.version() + 1,
                    before.key(),
                    LinkContent.to(before.target()),
                    before.created(),
                    before.changed()),
                segment.number() - 1,
                fields));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "200101", // an unknown field that readers are not allowed to skip
        "3f00", // the highest field tag that readers are not allowed to skip
        "020110", // an unknown flag
        "0502b002", // an unknown redirect status
        "0c0461626364", // an unknown password scheme
        "0d0b0104687474700101780000", // an unknown rule condition
      })
  void aLinkThatIsNotUnderstoodIsNeitherServedNorChanged(String fields) throws Exception {
    guarded(fields);
    EmbeddedStore store = SimStore.open(disk);

    assertThat(store.peek(key("guarded"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(store.peek(key("plain"))).isInstanceOf(Peek.Found.class);
    assertThat(SimStore.links(store)).hasSize(1);
    assertThat(store.size()).isEqualTo(1);
    assertThat(SimStore.history(store, key("guarded"))).isEmpty();

    assertThat(saved(store, store.add(key("guarded"), "http://other/")))
        .isInstanceOf(LinkStore.Reserved.class);
    for (Object outcome :
        List.of(
            saved(store, store.replace(key("guarded"), LinkStore.ANY_VERSION, "http://other/")),
            saved(store, store.remove(key("guarded"), LinkStore.ANY_VERSION)),
            saved(store, store.purge(key("guarded"))),
            store.unreadableReason(key("guarded")).orElseThrow())) {
      assertThat(outcome)
          .isInstanceOfSatisfying(
              Unsaved.class,
              unsaved -> assertThat(unsaved.cause()).isEqualTo(Unsaved.Cause.NEWER_VERSION));
    }
    assertThat(store.unreadableReason(key("plain"))).isEmpty();
    assertThat(store.unreadableReason(key("nobody"))).isEmpty();
  }

  private static <O> O saved(EmbeddedStore store, CompletionStage<O> stage) {
    store.saveOnce();
    return stage.toCompletableFuture().join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"120101", "1f00", "4000"})
  void otherUnknownFieldsAreIgnored(String fields) throws Exception {
    guarded(fields);
    EmbeddedStore store = SimStore.open(disk);
    assertThat(store.peek(key("guarded"))).isInstanceOf(Peek.Found.class);
    assertThat(store.status().newerFrames()).isZero();
  }

  @Test
  void aLaterReadableVersionIsServedAndHistorySkipsTheUnreadableOne() throws Exception {
    guarded("200101");
    Link asItIs =
        new Link(1, 2, key("guarded"), LinkContent.to("http://open/"), now(disk), now(disk));
    NewerVersionFrames.append(disk, replaceOf(asItIs, LinkFrameCodec.NO_BYTES));
    EmbeddedStore store = SimStore.open(disk);
    assertThat(store.size()).isEqualTo(2);
    assertThat(store.status().newerLinks()).isZero();
    assertThat(store.status().newerFrames()).isEqualTo(1);
    assertThat(SimStore.history(store, key("guarded")))
        .extracting(Link::version)
        .containsExactly(3, 1);
  }

  private static Instant now(SimDisk disk) throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    try (store) {
      return ((Peek.Found) store.peek(key("plain"))).link().created();
    }
  }

  @Test
  void newerFramesAreCountedSeparatelyFromDamage() throws Exception {
    guarded("200101");
    NewerVersionFrames.append(
        disk,
        (out, segment) -> {
          out.put((byte) 1);
          return UNKNOWN_KIND;
        });
    List<String> findings = new ArrayList<>();
    Verification found = Verification.verify(disk, findings::add);
    assertThat(found.damages()).isZero();
    assertThat(found.newerFrames()).isEqualTo(2);
    assertThat(found.links()).isEqualTo(1);
    assertThat(findings)
        .containsExactly(
            "2 undamaged frames require a newer version of Goto, so 1 link is not served");

    StoreStatus condition = SimStore.open(disk).status();
    assertThat(condition.damagesAtStart()).isZero();
    assertThat(condition.damagedFrames()).isZero();
    assertThat(condition.newerFrames()).isEqualTo(2);
    assertThat(condition.newerLinks()).isEqualTo(1);
  }

  @Test
  void repairIsRefusedBecauseItWouldLoseNewerFrames() throws Exception {
    guarded("200101");
    SimDisk clean = new SimDisk(2);
    assertThatThrownBy(() -> Repair.repair(disk, clean, line -> {}, new Random(3)))
        .isInstanceOf(OpenException.class)
        .hasMessageStartingWith("1 frame was written by a newer version of Goto");
    assertThat(clean.list()).isEmpty();
  }

  @Test
  void compactionPreservesNewerFramesUnchanged() throws Exception {
    guarded("200101");
    EmbeddedStore store =
        SimStore.open(disk, 1 << 12, new SimStore.TestClock(), new Retention(Duration.ZERO, 0));
    for (int i = 0; i < 600; i++) {
      store.replace(key("plain"), LinkStore.ANY_VERSION, "http://plain/" + i);
      store.saveOnce();
    }
    for (int i = 0; i < 100; i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
    store.close();
    assertThat(disk.list()).noneMatch(file -> file.equals("0000000000000002.seg"));
    assertThat(disk.list()).doesNotContain(CheckpointFile.NAME);
    assertThat(fieldsOfGuarded()).containsExactly("200101");
    assertThat(SimStore.open(disk).peek(key("guarded"))).isEqualTo(Peek.Absent.ABSENT);
  }

  /**
   * A newer version of Goto has created an API key that this version cannot read. If this version
   * gave the same number to a new key, two keys would share it after the next upgrade.
   */
  @Test
  void theNumberOfAnUnreadableApiKeyIsNotReused() throws Exception {
    guarded("");
    NewerVersionFrames.append(
        disk,
        (out, segment) -> {
          // Write an API key record with the time 0, the key number 1 and a flag that is unknown.
          out.put(new byte[] {0, 1, (byte) 0x80, 1});
          return CredentialCodec.SECRET;
        });
    assertThat(Verification.verify(disk, line -> {}).newerFrames()).isEqualTo(1);
    try (Segments segments = new Segments()) {
      StoreTables tables = new StoreTables(segments, LinkKeyHash.random(new Random(4)));
      Journal.replay(disk, RecordCodec.CONTENT, segments, new Recovery(tables, line -> {}));
      assertThat(tables.auxiliary().credentials().nextNumber()).isEqualTo(2);
    }
  }

  /**
   * Startup does not replay the frames that a checkpoint covers. A version of Goto that understands
   * more frames must therefore ignore checkpoints from older versions. If you change the lists in
   * this test, increment the last byte of {@code CheckpointFile.MAGIC}.
   */
  @Test
  void theKnownFrameKindsAndFlagsAreTiedToTheCheckpointVersion() {
    assertThat(CheckpointFile.MAGIC & 0xff).isEqualTo(13);
    assertThat(
            understood(0, 128, kind -> RecordCodec.decode(SEGMENT, kind, ByteBuffer.allocate(0))))
        .as("kinds of frames")
        .containsExactly(
            1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 67,
            68, 69);
    assertThat(
            understood(
                0, 7, bit -> LinkFrameCodec.read(new byte[] {2, 1, (byte) (1 << bit)}, 0, 3)))
        .as("flags of links")
        .containsExactly(0, 1, 2, 3);
    assertThat(understood(32, 64, tag -> LinkFrameCodec.read(new byte[] {(byte) tag, 0}, 0, 2)))
        .as("fields that must be understood")
        .containsExactly(41);
  }

  private static List<Integer> understood(int from, int to, IntConsumer reading) {
    return IntStream.range(from, to)
        .filter(each -> {
          try {
            reading.accept(each);
            return true;
          } catch (NewerVersionException e) {
            return false;
          } catch (MalformedRecordException e) {
            return true;
          }
        })
        .boxed()
        .toList();
  }

  private List<String> fieldsOfGuarded() throws IOException {
    List<String> fields = new ArrayList<>();
    Frames.visit(
        disk,
        (segment, kind, payload) -> {
          byte[] bytes = new byte[payload.remaining()];
          payload.duplicate().get(bytes);
          if (LinkFrame.isLink(kind) && (kind & RecordCodec.HAS_FIELDS) != 0) {
            LinkFrame frame = new LinkFrame().of(segment, kind, payload);
            int end = bytes.length - frame.target().length();
            fields.add(
                HexFormat.of()
                    .formatHex(Arrays.copyOfRange(bytes, end - frame.fieldsBytes(), end)));
          }
        });
    return fields;
  }
}
