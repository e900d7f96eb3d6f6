package gotourl.store.embedded.search;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.Batch;
import gotourl.journal.Journal;
import gotourl.journal.Save;
import gotourl.journal.Save.Refusal;
import gotourl.journal.SaveLoop;
import gotourl.journal.Segments;
import gotourl.journal.SyncPolicy;
import gotourl.link.Link;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkFrameCodec;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.Recovery;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.table.TableReplay;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests how the link table replays a journal, including one that has lost frames to damage. */
class LinkTableTest {

  private final SimDisk disk = new SimDisk(1);
  private final List<String> findings = new ArrayList<>();

  /**
   * Two links have the same code, because the record of the first link's deletion is missing, as if
   * damage had destroyed it. Only the second link may be listed.
   */
  @Test
  void aLinkWhoseCodeWasReassignedIsNotListed() throws Exception {
    Link owner = link(2, 1, "k");
    StoreTables tables = recovered(put(link(1, 1, "k")), put(owner));
    assertThat(listed(tables)).containsExactly(owner);
    assertThat(tables.links().size()).isEqualTo(1);
    tables = recovered(tombstone(2, 2, "k"));
    assertThat(listed(tables)).isEmpty();
    assertThat(tables.links().size()).isZero();
  }

  /**
   * Link 1 was deleted, and its code was given to link 2, which was then deleted too. Damage has
   * destroyed the two records in the middle. The remaining deletion of link 2 must also hide link
   * 1.
   */
  @Test
  void aLinkWhoseCodeWasDeletedIsNotListed() throws Exception {
    StoreTables tables = recovered(put(link(1, 1, "k")), tombstone(2, 2, "k"));
    assertThat(listed(tables)).isEmpty();
    assertThat(tables.links().find(key("k"))).isNull();
  }

  @Test
  void aTombstoneWithoutALinkChangesNothing() throws Exception {
    StoreTables tables = recovered(put(link(1, 1, "k")), tombstone(2, 2, "j"));
    assertThat(listed(tables)).containsExactly(link(1, 1, "k"));
    assertThat(tables.links().nextNumber()).isEqualTo(3);
  }

  @Test
  void aVersionWithoutFieldsClearsTheEarlierFields() throws Exception {
    StoreTables tables =
        recovered(
            new JournalRecord.Put(link(1, 1, "k"), LinkFrame.NO_SEGMENT, new byte[] {9, 1, 1}),
            new JournalRecord.Put(link(1, 2, "k"), 1, LinkFrameCodec.NO_BYTES));
    assertThat(tables.links().fieldsBytes(tables.links().hashed(key("k")))).isZero();
    assertThat(tables.links().find(key("k"))).isEqualTo(link(1, 2, "k"));
  }

  /** Appends the records to the journal without any checks, and replays it into new tables. */
  private StoreTables recovered(JournalRecord... records) throws IOException {
    Segments segments = new Segments();
    StoreTables tables = new StoreTables(segments, LinkKeyHash.random(new Random(3)));
    Recovery recovery = new Recovery(tables, findings::add);
    Journal journal =
        Journal.open(
            disk,
            Journal.Options.of(RecordCodec.CONTENT, SyncPolicy.ALWAYS),
            segments,
            new TableReplay(recovery, tables, InstantSource.system(), null),
            InstantSource.system(),
            new Random(4));
    SaveLoop loop = new SaveLoop(journal, new SaveLoop.Options(10, 1 << 20), () -> {});
    for (JournalRecord record : records) {
      loop.submit(new Raw(record));
      loop.saveOnce();
    }
    loop.close();
    journal.close();
    Segments read = new Segments();
    StoreTables result = new StoreTables(read, LinkKeyHash.random(new Random(3)));
    Journal.replay(disk, RecordCodec.CONTENT, read, new Recovery(result, findings::add));
    assertThat(findings).isEmpty();
    return result;
  }

  /** A save that appends a record without checking it against the store. */
  private static final class Raw extends Save {
    private final JournalRecord record;

    Raw(JournalRecord record) {
      super(1000);
      this.record = record;
    }

    @Override
    protected void decide(Batch batch) {
      ByteBuffer out = ByteBuffer.allocate(1000);
      int kind =
          switch (record) {
            case JournalRecord.Put put -> RecordCodec.encodePut(out, batch.segment(), put);
            case JournalRecord.Tombstone tombstone ->
                RecordCodec.encodeTombstone(out, batch.segment(), tombstone);
            case JournalRecord.Purge purge -> RecordCodec.encodePurge(out, batch.segment(), purge);
            case JournalRecord.Auxiliary aside -> throw new AssertionError(aside);
            case JournalRecord.StoreIdentity birth -> throw new AssertionError(birth);
            case JournalRecord.Claim claim -> throw new AssertionError(claim);
          };
      batch.append(kind, out.array(), out.position());
    }

    @Override
    protected void publish() {}

    @Override
    protected void acknowledge() {}

    @Override
    protected void refuse(Refusal refusal) {
      throw new AssertionError(refusal);
    }

    @Override
    protected void fail(RuntimeException defect) {
      throw defect;
    }
  }

  private static JournalRecord put(Link link) {
    return new JournalRecord.Put(link, LinkFrame.NO_SEGMENT, LinkFrameCodec.NO_BYTES);
  }

  private static JournalRecord tombstone(long number, int version, String code) {
    return new JournalRecord.Tombstone(
        number,
        version,
        key(code),
        Instant.EPOCH,
        LinkFrame.NO_SEGMENT,
        OptionalLong.empty(),
        false);
  }

  private static List<Link> listed(StoreTables tables) {
    // The scan needs a reader of raw bytes only to apply a filter. This request has no filter, so a
    // reader without any segments is enough.
    PageScan scan = new PageScan(tables.links().source(), ListRequest.first(Order.NEWEST, 10));
    assertThat(scan.step()).isFalse();
    return scan.page().links();
  }

  private static Link link(long number, int version, String code) {
    return new Link(number, version, key(code), "http://a/", Instant.EPOCH, Instant.EPOCH);
  }
}
