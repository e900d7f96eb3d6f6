package gotourl.store.embedded.record;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Journal;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.ArbitraryFrames;
import gotourl.store.embedded.EmbeddedStore;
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
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a frame which has a valid checksum but cannot be decoded counts as damage. */
class MalformedFramesTest {

  private static final int UNKNOWN_KIND = 60;
  private static final int USER_KIND = 18;

  private static final String UNKNOWN_FLAG = "020110";

  private static final SegmentHeader SEGMENT =
      new SegmentHeader(RecordCodec.CONTENT, new UUID(0, 0), 1, 0, 0, 0, 0, 0);

  private final SimDisk disk = new SimDisk(1);

  /**
   * Creates the links "plain" and "guarded". Then saves a version of "guarded" with the given
   * fields, in hexadecimal.
   */
  private void guarded(String fields) throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.add(key("plain"), "http://plain/");
    store.add(key("guarded"), "http://guarded/");
    store.saveOnce();
    Link before = ((Peek.Found) store.peek(key("guarded"))).link();
    store.close();
    ArbitraryFrames.append(disk, replaceOf(before, HexFormat.of().parseHex(fields)));
  }

  private static ArbitraryFrames.Frame replaceOf(Link before, byte[] fields) {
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
        UNKNOWN_FLAG,
        "0502b002", // an unknown redirect status
        "0c0461626364", // an unknown password scheme
        "0d0b0104687474700101780000", // an unknown rule condition
      })
  void aLinkWhoseNewestVersionIsMalformedIsNotServed(String fields) throws Exception {
    guarded(fields);
    EmbeddedStore store = SimStore.open(disk);

    assertThat(store.peek(key("guarded"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(store.peek(key("plain"))).isInstanceOf(Peek.Found.class);
    assertThat(SimStore.links(store)).hasSize(1);
    assertThat(store.size()).isEqualTo(1);
    assertThat(SimStore.history(store, key("guarded"))).isEmpty();

    assertThat(store.status().damagesAtStart()).isOne();
    assertThat(store.status().linksInDoubt()).isOne();
    assertThat(saved(store, store.add(key("guarded"), "http://other/")))
        .isInstanceOf(LinkStore.Taken.class);
  }

  @Test
  void aMalformedNewLinkKeepsItsCodeAndNumber() throws Exception {
    SimStore.open(disk).close();
    Link link = new Link(0, 1, key("new"), "http://new/", Instant.EPOCH, Instant.EPOCH);
    byte[] fields = HexFormat.of().parseHex(UNKNOWN_FLAG);
    ArbitraryFrames.append(
        disk,
        (out, segment) ->
            RecordCodec.encodePut(
                out, segment, new JournalRecord.Put(link, LinkFrame.NO_SEGMENT, fields)));
    EmbeddedStore store = SimStore.open(disk);

    assertThat(store.peek(key("new"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(store.unreadableReason(key("new")))
        .map(Unsaved::cause)
        .contains(Unsaved.Cause.DAMAGE);
    assertThat(saved(store, store.add(key("new"), "http://other/")))
        .isInstanceOf(LinkStore.Reserved.class);
    assertThat(store.nextNumber()).isPositive();
  }

  private static <O> O saved(EmbeddedStore store, CompletionStage<O> stage) {
    store.saveOnce();
    return stage.toCompletableFuture().join();
  }

  @Test
  void aLaterReadableVersionIsServedAndHistorySkipsTheUnreadableOne() throws Exception {
    guarded(UNKNOWN_FLAG);
    Link asItIs =
        new Link(1, 2, key("guarded"), LinkContent.to("http://open/"), now(disk), now(disk));
    ArbitraryFrames.append(disk, replaceOf(asItIs, LinkFrameCodec.NO_BYTES));
    EmbeddedStore store = SimStore.open(disk);
    assertThat(store.size()).isEqualTo(2);
    assertThat(store.status().linksInDoubt()).isZero();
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

  @ParameterizedTest
  @ValueSource(ints = {UNKNOWN_KIND, USER_KIND})
  void anotherMalformedFrameIsDamage(int kind) throws Exception {
    guarded("");
    ArbitraryFrames.append(
        disk,
        (out, _) -> {
          out.put(new byte[] {0, 1, 99});
          return kind;
        });

    Verification found = Verification.verify(disk, _ -> {});

    assertThat(found.damages()).isOne();
    assertThat(found.links()).isEqualTo(2);
  }

  @Test
  void aRepairDoesNotServeTheVersionBeforeAMalformedOne() throws Exception {
    guarded(UNKNOWN_FLAG);
    SimDisk clean = new SimDisk(2);
    List<String> findings = new ArrayList<>();

    Repair.repair(disk, clean, findings::add, new Random(3));

    assertThat(findings).anyMatch(line -> line.startsWith("skipped: link guarded"));
    assertThat(SimStore.links(SimStore.open(clean)))
        .extracting(Link::target)
        .containsExactly("http://plain/");
  }

  @Test
  void compactionKeepsAMalformedFrame() throws Exception {
    guarded(UNKNOWN_FLAG);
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
    assertThat(disk.list()).doesNotContain(CheckpointFile.NAME);
    assertThat(fieldsOfGuarded()).containsExactly(UNKNOWN_FLAG);
    assertThat(SimStore.open(disk).peek(key("guarded"))).isEqualTo(Peek.Absent.ABSENT);
  }

  @Test
  void theNumberOfAnUnreadableApiKeyIsNotReused() throws Exception {
    guarded("");
    ArbitraryFrames.append(
        disk,
        (out, segment) -> {
          // Write an API key record with the time 0, the key number 1 and a flag that is unknown.
          out.put(new byte[] {0, 1, (byte) 0x80, 1});
          return CredentialCodec.SECRET;
        });
    assertThat(Verification.verify(disk, line -> {}).damages()).isOne();
    try (Segments segments = new Segments()) {
      StoreTables tables = new StoreTables(segments, LinkKeyHash.random(new Random(4)));
      Journal.replay(disk, RecordCodec.CONTENT, segments, new Recovery(tables, line -> {}));
      assertThat(tables.auxiliary().credentials().nextNumber()).isEqualTo(2);
    }
  }

  /** A release that adds to these lists must raise {@link SegmentHeader#FORMAT}. */
  @Test
  void theKnownKindsFlagsAndFieldsAreTiedToTheFormat() {
    assertThat(SegmentHeader.FORMAT).isEqualTo(1);
    assertThat(
            known(
                128,
                "unknown",
                kind -> RecordCodec.decode(SEGMENT, kind, ByteBuffer.allocate(0)) != null))
        .as("kinds of frames")
        .containsExactly(
            1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 67,
            68, 69);
    assertThat(
            known(
                7,
                "unsupported",
                bit -> LinkFrameCodec.read(new byte[] {2, 1, (byte) (1 << bit)}, 0, 3) != null))
        .as("flags of links")
        .containsExactly(0, 1, 2, 3);
    assertThat(
            known(
                128,
                "tag",
                tag -> LinkFrameCodec.read(new byte[] {(byte) tag, 0}, 0, 2).unknown().length == 0))
        .as("fields that the codec decodes")
        .containsExactly(
            1, 2, 3, 4, 5, 6, 7, 8, 10, 11, 12, 13, 14, 16, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27,
            28, 29, 30, 40, 41, 65, 66, 67, 68, 69, 70);
  }

  /** Returns the numbers that are decoded, or are rejected without this word in the message. */
  private static List<Integer> known(int limit, String refusal, IntPredicate isDecoded) {
    return IntStream.range(0, limit)
        .filter(each -> {
          try {
            return isDecoded.test(each);
          } catch (MalformedRecordException e) {
            return !String.valueOf(e.getMessage()).contains(refusal);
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
