package gotourl.store.cassandra.click;

import gotourl.click.ClickStore.Total;
import gotourl.click.LinkNumbers;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/**
 * Hides the details that are past this server's retention, because their TTL may come from a longer
 * one. Merges and cached summaries keep the details, so other servers are not affected.
 */
record RetainedBlocks(BlockStore stored, Predicate<Instant> areDetailsExpired)
    implements BlockStore {

  @Override
  public Iterable<Block> blocks(long link, long from, long until, boolean isNewestFirst) {
    return retained(stored.blocks(link, from, until, isNewestFirst));
  }

  @Override
  public SortedMap<Long, Iterable<Block>> blocks(LinkNumbers links, long from, long until) {
    SortedMap<Long, Iterable<Block>> blocks = new TreeMap<>(stored.blocks(links, from, until));
    blocks.replaceAll((_, ofLink) -> retained(ofLink));
    return blocks;
  }

  private Iterable<Block> retained(Iterable<Block> blocks) {
    return () -> StreamSupport.stream(blocks.spliterator(), false).map(this::retained).iterator();
  }

  private Block retained(Block block) {
    Instant start = ClickTimes.start(block.key().quarter());
    return areDetailsExpired.test(start)
        ? new Block(block.key(), start, block.count(), start, block.kept(), new byte[0])
        : block;
  }

  private Summary retained(long day, Summary summary) {
    return areDetailsExpired.test(ClickTimes.start(ClickTimes.firstQuarter(day)))
        ? DaySummarizer.withoutDetails(summary)
        : summary;
  }

  @Override
  public Map<Long, Summary> summaries(long link, List<Long> days, boolean withIds) {
    Map<Long, Summary> summaries = new HashMap<>(stored.summaries(link, days, withIds));
    summaries.replaceAll(this::retained);
    return summaries;
  }

  @Override
  public Summary summarize(long link, long day, Function<BlockStore, Summary> compute) {
    return retained(day, stored.summarize(link, day, compute));
  }

  @Override
  public Map<Long, Total> totals(LinkNumbers links) {
    Map<Long, Total> totals = new HashMap<>(stored.totals(links));
    totals.replaceAll((_, total) ->
        areDetailsExpired.test(total.last())
            ? ClickRetention.retained(total, ClickRetention.EXPIRED)
            : total);
    return totals;
  }

  @Override
  public Iterable<Block> blocksOfJournal(long link, long quarter, UUID journal) {
    return stored.blocksOfJournal(link, quarter, journal);
  }

  @Override
  public void write(Collection<Block> blocks) {
    stored.write(blocks);
  }

  @Override
  public List<Block> hidden(List<Block> blocks) {
    return stored.hidden(blocks);
  }

  @Override
  public void replace(Block merged, long lastPosition) {
    stored.replace(merged, lastPosition);
  }

  @Override
  public void remove(List<Block> blocks) {
    stored.remove(blocks);
  }

  @Override
  public void forEachQuarter(LinkNumbers links, long from, long until, Consumer<Quarter> each) {
    stored.forEachQuarter(links, from, until, each);
  }

  @Override
  public long firstUncachedDay() {
    return stored.firstUncachedDay();
  }

  @Override
  public LinkNumbers clicked(LinkNumbers links) {
    return stored.clicked(links);
  }

  @Override
  public Iterable<Long> allClicked() {
    return stored.allClicked();
  }

  @Override
  public Instant beginDeletion() {
    return stored.beginDeletion();
  }

  @Override
  public void delete(LinkNumbers links, Instant time) {
    stored.delete(links, time);
  }

  @Override
  public ImportLog importLog() {
    return stored.importLog();
  }
}
