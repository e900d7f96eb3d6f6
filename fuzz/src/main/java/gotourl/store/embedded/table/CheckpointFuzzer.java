package gotourl.store.embedded.table;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.CombinedTarget;
import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.fuzz.PatchedTarget;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.owner.Owner;
import gotourl.store.embedded.ArbitraryFrames;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.StoreOpener;
import gotourl.store.embedded.record.AuxiliaryCodec;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.RecordTarget;
import gotourl.store.embedded.repair.SegmentsTarget;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.Keys;
import gotourl.support.LogLines;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checkpoints with their indexes. The store always starts. It has all links if it ignores the
 * checkpoint, and otherwise serves no target that a code never had.
 *
 * <p>The first part of an input is the map without its blocks. Each other part is a block's entry
 * and content. The correct offset, size and checksum are added to the values in the entry.
 */
final class CheckpointFuzzer extends CombinedTarget {
  private static final int ENTRY_BYTES = 32;
  private static final int LINKS = 8;

  CheckpointFuzzer() throws Exception {
    super(
        new OfJournal(false),
        new OfJournal(true),
        new PatchedTarget(new OfJournal(false)),
        new PatchedTarget(new OfJournal(true)));
  }

  private static final class OfJournal implements FuzzTarget {
    private final SimDisk journal = new SimDisk(1);
    private final byte[] seed;
    private final List<Link> links;

    /** Creates a journal that has changed since its checkpoint. */
    OfJournal(boolean isCompacted) throws Exception {
      open(journal).close();
      for (JournalRecord.Auxiliary record : RecordTarget.laterRecords().subList(1, 4)) {
        ArbitraryFrames.append(
            journal, (out, segment) -> AuxiliaryCodec.encode(out, segment.epochMillis(), record));
      }
      try (EmbeddedStore store = open(journal)) {
        for (int i = 0; i < LINKS; i++) {
          LinkContent content =
              LinkContent.to(target(i))
                  .withSettings(LinkSettings.NONE.withCrawlable(true))
                  .withMetadata(LinkMetadata.EMPTY.withOwner(Owner.ofGroup("a")));
          var _ = store.add(key(i), content);
          var _ = store.claim(LinkStore.NUMBERS, 3L * i, 1);
          store.saveOnce();
        }
        store
            .tables()
            .secondary()
            .retries()
            .put(new RetryTable.Entry(new IdempotencyKey(1, 2, 3), 0, 0));
      }
      seed = toInput(journal);
      try (EmbeddedStore store = open(journal)) {
        var _ = store.replace(key(1), 1, target(1) + "new");
        var _ = isCompacted ? store.purge(key(2), 1) : store.remove(key(2), 1);
        store.saveOnce();
        while (store.maintenance().isPurging()) {
          store.maintenance().maintainOnce();
        }
        links = SimStore.links(store);
      }
      assertThat(isAccepted(seed)).isTrue();
    }

    @Override
    public List<byte[]> seeds() {
      return List.of(seed);
    }

    @Override
    public void check(byte[] input) throws Exception {
      var _ = isAccepted(input);
    }

    private boolean isAccepted(byte[] input) throws Exception {
      SimDisk disk = new SimDisk(1);
      journal.list().forEach(name -> disk.plant(name, journal.bytes(name)));
      disk.plant(CheckpointFile.NAME, toFile(input));
      try (LogLines log = LogLines.of(StoreOpener.class);
          EmbeddedStore store = open(disk)) {
        boolean isAccepted =
            log.lines().stream().noneMatch(line -> line.startsWith("ignoring the checkpoint"));
        List<Link> listed = SimStore.links(store);
        if (!isAccepted || Arrays.equals(input, seed)) {
          assertThat(listed).isEqualTo(links);
        }
        for (int i = 0; i < LINKS; i++) {
          if (store.peekToRedirect(key(i)) instanceof LinkStore.Peek.Found(Link link)) {
            assertThat(link.target()).startsWith(target(i));
          }
        }
        assertThat(listed).doesNotHaveDuplicates();
        return isAccepted;
      }
    }
  }

  private static LinkKey key(int index) {
    return Keys.key("k" + index);
  }

  private static String target(int index) {
    return "https://example.org/" + index;
  }

  private static EmbeddedStore open(SimDisk disk) throws Exception {
    return SimStore.open(disk, 1 << 16, SegmentsTarget.CLOCK, Retention.DEFAULT);
  }

  private static byte[] toInput(SimDisk disk) throws IOException {
    try (CheckpointFile file = CheckpointFile.open(disk)) {
      ByteBuffer map = file.map().encode();
      List<byte[]> parts = new ArrayList<>();
      parts.add(
          InputParts.bytes(
              map.limit(map.limit() - Integer.BYTES - ENTRY_BYTES * file.map().blocks().size())));
      for (CheckpointMap.Block block : file.map().blocks()) {
        parts.add(
            ByteBuffer.allocate(ENTRY_BYTES + block.bytes())
                .putInt(block.shard())
                .putLong(block.first())
                .putInt(block.words())
                .position(ENTRY_BYTES)
                .put(file.block(block).asByteBuffer())
                .array());
      }
      return InputParts.join(parts);
    }
  }

  private static byte[] toFile(byte[] input) {
    List<byte[]> parts = InputParts.split(input);
    List<byte[]> blocks =
        parts.stream().skip(1).filter(part -> part.length >= ENTRY_BYTES).toList();
    ByteBuffer file =
        ByteBuffer.allocate(input.length + Integer.BYTES + CheckpointFile.TRAILER_BYTES);
    ByteBuffer map =
        ByteBuffer.allocate(file.capacity()).put(parts.getFirst()).putInt(blocks.size());
    for (byte[] block : blocks) {
      ByteBuffer entry = ByteBuffer.wrap(block);
      byte[] content = Arrays.copyOfRange(block, ENTRY_BYTES, block.length);
      map.putInt(entry.getInt()).putLong(entry.getLong()).putInt(entry.getInt());
      map.putLong(entry.getLong() + file.position())
          .putInt(entry.getInt() + content.length)
          .putInt(entry.getInt() + InputParts.crc32c(content));
      file.put(content);
    }
    byte[] bytes = InputParts.bytes(map.flip());
    return InputParts.bytes(
        file.put(bytes)
            .putInt(bytes.length)
            .putInt(InputParts.crc32c(bytes))
            .putLong(CheckpointFile.MAGIC)
            .flip());
  }
}
