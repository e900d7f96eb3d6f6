package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.click.LinkNumbers;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import gotourl.store.cassandra.session.StatementWindow;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Stores the content of large blocks, with one partition per link and 15-minute interval. A payload
 * has its block's write timestamp, and is written before the block's row.
 */
final class BlockPayloads {

  private static final String JOURNAL =
      " WHERE link = :link AND quarter = :quarter AND journal = :journal";
  private static final String KEY = JOURNAL + " AND position = :position AND clicks = :clicks";

  private record Partition(long link, long quarter) {}

  private final CassandraSession session;
  private final ReplicaBatches batches;
  private final ClickRetention retention;
  private final MonthSplits splits;
  private final PreparedQuery setKept;
  private final PreparedQuery setDetails;
  private final PreparedQuery read;
  private final PreparedQuery readSizes;
  private final PreparedQuery readClicks;
  private final PreparedQuery deleteOne;
  private final PreparedQuery deleteMerged;
  private final PreparedQuery deleteQuarter;

  BlockPayloads(CassandraSession session, ClickRetention retention, MonthSplits splits) {
    this.splits = splits;
    this.session = session;
    this.batches = new ReplicaBatches(session);
    this.retention = retention;
    String update = "UPDATE click_payloads USING TIMESTAMP :written";
    setKept = session.prepare(update + " SET kept = :kept" + KEY);
    setDetails = session.prepare(update + " AND TTL :life SET details = :details" + KEY);
    read = session.prepare("SELECT kept, details FROM click_payloads" + KEY);
    readSizes =
        session.prepare(
            "SELECT quarter, payload_bytes FROM click_blocks"
                + " WHERE link = :link AND month = :month");
    readClicks =
        session.prepare(
            "SELECT clicks FROM click_blocks"
                + JOURNAL
                + " AND month = :month AND position = :position");
    String delete = "DELETE FROM click_payloads USING TIMESTAMP :written";
    deleteOne = session.prepare(delete + KEY);
    deleteMerged =
        session.prepare(
            delete + JOURNAL + " AND position >= :position AND position <= :last_position");
    deleteQuarter = session.prepare(delete + " WHERE link = :link AND quarter = :quarter");
  }

  private static BoundStatement bind(PreparedQuery statement, BlockKey key) {
    return statement
        .bind()
        .setLong("link", key.link())
        .setInt("quarter", Math.toIntExact(key.quarter()))
        .setUuid("journal", key.journal())
        .setLong("position", key.position());
  }

  private static BoundStatement bind(PreparedQuery statement, Block block) {
    return bind(statement, block.key()).setInt("clicks", Math.toIntExact(block.count().total()));
  }

  void write(Collection<Block> blocks) {
    batches.run(blocks, this::insertions);
  }

  private List<BoundStatement> insertions(Block block) {
    long written = ClickTimes.micros(block.recorded());
    BoundStatement kept =
        bind(setKept, block)
            .setLong("written", written)
            .setByteBuffer("kept", ByteBuffer.wrap(block.kept()));
    int ttl = retention.remainingTtl(ClickTimes.start(block.key().quarter()));
    if (ttl == ClickRetention.EXPIRED) {
      return List.of(kept);
    }
    return List.of(
        kept,
        bind(setDetails, block)
            .setLong("written", written)
            .setInt("life", ttl)
            .setByteBuffer("details", ByteBuffer.wrap(block.details())));
  }

  /** Returns these blocks with their content, except for those whose payload has been deleted. */
  Map<BlockKey, Block> fill(List<Block> blocks) {
    Map<BlockKey, Block> filled = new HashMap<>();
    new StatementWindow(session)
        .run(
            blocks,
            block -> bind(read, block),
            (block, rows) -> rows.forEach(row -> filled.put(block.key(), filled(block, row))));
    return filled;
  }

  private static Block filled(Block block, Row payload) {
    return new Block(
        block.key(),
        block.recorded(),
        block.count(),
        block.last(),
        Rows.bytes(payload, "kept"),
        Rows.bytes(payload, "details"));
  }

  /**
   * Deletes the payloads of late blocks whose rows have just been written but are hidden. An
   * earlier {@link #delete} did not know about these payloads, and no later one could find them.
   */
  void deleteHidden(List<Block> blocks) {
    Instant late = ClickDeletion.loggedSince(retention.clock().instant());
    List<Block> hidden =
        withoutRow(
            blocks.stream().filter(block -> block.recorded().isBefore(late)).toList(),
            (block, row) -> row.getInt("clicks") == block.count().total());
    batches.run(
        hidden,
        block ->
            List.of(
                bind(deleteOne, block).setLong("written", ClickTimes.micros(block.recorded()))));
  }

  /** Returns the blocks whose key has no visible row that passes a test. */
  List<Block> withoutRow(List<Block> blocks, BiPredicate<Block, Row> test) {
    List<Block> found = new ArrayList<>();
    new StatementWindow(session)
        .run(
            blocks,
            block ->
                bind(readClicks, block.key())
                    .setInt("month", splits.partition(block.key()).month()),
            (block, rows) -> {
              if (rows.stream().noneMatch(row -> test.test(block, row))) {
                found.add(block);
              }
            });
    return found;
  }

  /** Deletes the payloads of the blocks that a merged block has replaced, but not its own. */
  void deleteMerged(Block merged, long lastPosition) {
    session.run(
        bind(deleteMerged, merged.key())
            .setLong("last_position", lastPosition)
            .setLong("written", ClickTimes.micros(merged.recorded()) - 1));
  }

  /**
   * Deletes the payloads that were recorded up to a time, including recent ones that are not
   * written yet. The rows of their blocks must still exist.
   */
  void delete(LinkNumbers links, Collection<LinkMonth> months, Instant time) {
    Set<Partition> partitions = new HashSet<>();
    for (LinkMonth month : months) {
      partitions.addAll(session.readPages(month.bind(readSizes), rows -> used(month, rows)));
    }
    for (long quarter = ClickTimes.quarter(time.minus(ClickDeletion.MAX_BACKLOG));
        quarter <= ClickTimes.quarter(time);
        quarter++) {
      for (int i = 0; i < links.size(); i++) {
        partitions.add(new Partition(links.get(i), quarter));
      }
    }
    batches.run(
        partitions,
        each ->
            List.of(
                deleteQuarter
                    .bind()
                    .setLong("link", each.link)
                    .setInt("quarter", Math.toIntExact(each.quarter))
                    .setLong("written", ClickTimes.micros(time))));
  }

  private static Set<Partition> used(LinkMonth month, ResultSet blocks) {
    Set<Partition> used = new HashSet<>();
    for (Row block : blocks) {
      if (block.getInt("payload_bytes") > 0) {
        used.add(new Partition(month.link(), block.getInt("quarter")));
      }
    }
    return used;
  }
}
