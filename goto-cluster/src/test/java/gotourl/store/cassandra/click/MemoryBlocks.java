package gotourl.store.cassandra.click;

import static java.util.Comparator.comparingLong;

import gotourl.click.Click;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.click.LinkNumbers;
import gotourl.link.UnreachableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An in-memory fake of a cluster's click tables. It can simulate an outage that begins at any
 * write.
 */
public final class MemoryBlocks implements BlockStore {

  private static final Comparator<Block> ORDER =
      comparingLong((Block block) -> block.key().quarter())
          .thenComparing(block -> block.key().journal().toString())
          .thenComparingLong(block -> block.key().position());

  private final int fullDays;
  private final InstantSource clock;

  /** The blocks of each link, by link number. */
  private final Map<Long, Map<BlockStore.BlockKey, Block>> blocks = new ConcurrentHashMap<>();

  private final List<Merged> merged = new CopyOnWriteArrayList<>();
  private final Map<Long, Instant> deletions = new ConcurrentHashMap<>();
  private final AtomicLong writes = new AtomicLong();
  private volatile long lastWrite = Long.MAX_VALUE;
  private final Sums sums = new Sums();
  private final Map<SummaryKey, Summary> summaries = new ConcurrentHashMap<>();

  private final ImportLog importLog = new MemoryImportLog();
  boolean hasSummaries = true;
  Consumer<BlockKey> onRead = _ -> {};

  public MemoryBlocks(int fullDays, InstantSource clock) {
    this.fullDays = fullDays;
    this.clock = clock;
  }

  /** Returns the aggregates of the same fake cluster. */
  public SumStore sums() {
    return sums;
  }

  /**
   * Lets this many more writes succeed, and fails all later ones. Long.MAX_VALUE ends the outage.
   */
  public void failAfter(long more) {
    lastWrite = more == Long.MAX_VALUE ? more : writes.get() + more;
  }

  /** Empties the log of deletions as servers see it. The deleted blocks stay hidden. */
  void hideDeletions(boolean isTruncated) {
    sums.deletions = new SumStore.Deletions(sums.deletions.revision() + 1, Map.of(), isTruncated);
  }

  /** Returns the number of blocks. */
  public int size() {
    return blocks.values().stream().mapToInt(Map::size).sum();
  }

  private void step() {
    if (writes.get() >= lastWrite) {
      throw new UnreachableException("the cluster is away", Duration.ofSeconds(1));
    }
    writes.incrementAndGet();
  }

  /**
   * A range of blocks that were merged into one. If one of the original blocks is written again,
   * the write is ignored.
   */
  private record Merged(BlockStore.BlockKey first, long lastPosition, Instant recorded) {

    boolean covers(BlockStore.BlockKey place) {
      return place.link() == first.link()
          && place.quarter() == first.quarter()
          && place.journal().equals(first.journal())
          && place.position() > first.position()
          && place.position() <= lastPosition;
    }
  }

  private void put(Block block) {
    if (merged.stream()
        .anyMatch(each -> each.covers(block.key()) && !block.recorded().isAfter(each.recorded))) {
      return;
    }
    blocks
        .computeIfAbsent(block.key().link(), _ -> new ConcurrentHashMap<>())
        .merge(
            block.key(), block, (old, now) -> now.recorded().isBefore(old.recorded()) ? old : now);
  }

  @Override
  public void write(Collection<Block> some) {
    for (Block block : some) {
      step();
      put(block);
    }
  }

  @Override
  public List<Block> hidden(List<Block> some) {
    return some.stream()
        .filter(block ->
            of(block.key().link()).stream().noneMatch(each -> each.key().equals(block.key())))
        .toList();
  }

  @Override
  public void remove(List<Block> removed) {
    step();
    removed.forEach(
        each -> Objects.requireNonNull(blocks.get(each.key().link())).remove(each.key()));
  }

  @Override
  public void replace(Block block, long lastPosition) {
    step();
    Merged now = new Merged(block.key(), lastPosition, block.recorded());
    merged.add(now);
    blocks.getOrDefault(now.first.link(), Map.of()).keySet().removeIf(now::covers);
    put(block);
  }

  private List<Block> of(long link) {
    Instant deleted = deletions.getOrDefault(link, Instant.MIN);
    return blocks.getOrDefault(link, Map.of()).values().stream()
        .filter(block -> block.recorded().isAfter(deleted))
        .sorted(ORDER)
        .toList();
  }

  private Block asOfNow(Block block) {
    Instant start = Instant.ofEpochSecond(block.key().quarter() * Click.QUARTER_HOUR);
    return hasDetails(LocalDate.ofInstant(start, ZoneOffset.UTC))
        ? block
        : new Block(block.key(), block.recorded(), block.count(), start, block.kept(), new byte[0]);
  }

  private SumStore.Sum sumAsOfNow(SumStore.Sum sum) {
    return hasDetails(LocalDate.ofEpochDay(sum.key().day()))
        ? sum
        : new SumStore.Sum(sum.key(), sum.end(), sum.values(), new byte[0]);
  }

  private boolean hasDetails(LocalDate day) {
    LocalDate last = YearMonth.from(day).atEndOfMonth().plusDays(fullDays);
    return !last.isBefore(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
  }

  @Override
  public Iterable<Block> blocksOfJournal(long link, long quarter, UUID journal) {
    return of(link).stream()
        .filter(each -> each.key().quarter() == quarter && each.key().journal().equals(journal))
        .map(this::asOfNow)
        .toList();
  }

  @Override
  public Iterable<Block> blocks(long link, long from, long until, boolean isNewestFirst) {
    List<Block> found = find(link, from, until, isNewestFirst);
    found.forEach(block -> onRead.accept(block.key()));
    return found;
  }

  private List<Block> find(long link, long from, long until, boolean isNewestFirst) {
    List<Block> found =
        new ArrayList<>(
            of(link).stream()
                .filter(each -> each.key().quarter() >= from && each.key().quarter() < until)
                .map(this::asOfNow)
                .toList());
    if (isNewestFirst) {
      Collections.reverse(found);
    }
    return found;
  }

  @Override
  public void forEachQuarter(LinkNumbers links, long from, long until, Consumer<Quarter> action) {
    Map<List<Long>, Count> counts = new HashMap<>();
    links.stream()
        .forEach(link ->
            find(link, from, until, false)
                .forEach(block ->
                    counts.merge(
                        List.of(link, block.key().quarter()), block.count(), Count::plus)));
    counts.entrySet().stream()
        .map(each -> new Quarter(each.getKey().get(0), each.getKey().get(1), each.getValue()))
        .forEach(action);
  }

  @Override
  public long firstUncachedDay() {
    CacheHorizon horizon = CacheHorizon.at(clock.instant());
    return hasSummaries ? ClickTimes.day(horizon.until()) : 0;
  }

  @Override
  public Map<Long, Summary> summaries(long link, List<Long> days, boolean withIds) {
    Map<Long, Summary> found = new HashMap<>();
    for (long day : days) {
      Summary summary = summaries.get(summaryKey(link, day));
      if (summary != null) {
        found.put(day, withIds ? summary : new Summary(summary.counts(), new byte[0]));
      }
    }
    return found;
  }

  @Override
  public Summary summarize(long link, long day, Function<BlockStore, Summary> compute) {
    SummaryKey key = summaryKey(link, day);
    Summary summary = compute.apply(this);
    summaries.put(key, summary);
    return summary;
  }

  private record SummaryKey(long link, long day, boolean hasDetails, Instant deleted) {}

  private SummaryKey summaryKey(long link, long day) {
    Instant deleted = deletions.getOrDefault(link, Instant.MIN);
    return new SummaryKey(link, day, hasDetails(LocalDate.ofEpochDay(day)), deleted);
  }

  @Override
  public Map<Long, Total> totals(LinkNumbers links) {
    Map<Long, Total> totals = new HashMap<>();
    links.stream()
        .forEach(link -> {
          List<Block> all = of(link).stream().map(this::asOfNow).toList();
          Optional<Instant> last = all.stream().map(Block::last).max(Comparator.naturalOrder());
          last.ifPresent(time ->
              totals.put(
                  link,
                  new Total(all.stream().map(Block::count).reduce(Count.NONE, Count::plus), time)));
        });
    return totals;
  }

  @Override
  public LinkNumbers clicked(LinkNumbers links) {
    return LinkNumbers.of(links.stream().filter(link -> !of(link).isEmpty()).toArray());
  }

  @Override
  public SortedMap<Long, Iterable<Block>> blocks(LinkNumbers links, long from, long until) {
    SortedMap<Long, Iterable<Block>> found = new TreeMap<>();
    links.stream().forEach(link -> found.put(link, blocks(link, from, until, false)));
    return found;
  }

  @Override
  public Iterable<Long> allClicked() {
    return blocks.keySet().stream().filter(link -> !of(link).isEmpty()).toList();
  }

  @Override
  public Instant beginDeletion() {
    return clock.instant();
  }

  @Override
  public void delete(LinkNumbers links, Instant time) {
    step();
    links.stream().forEach(link -> deletions.put(link, time));
  }

  private final class Sums implements SumStore {

    private final Map<SumStore.SumKey, Sum> all = new ConcurrentHashMap<>();
    private final Set<UUID> finished = ConcurrentHashMap.newKeySet();
    private volatile Deletions deletions = Deletions.NONE;

    @Override
    public void write(Collection<Sum> some) {
      for (Sum sum : some) {
        step();
        if (!finished.contains(sum.key().journal())) {
          all.merge(sum.key(), sum, (old, now) -> now.end() < old.end() ? old : now);
        }
      }
    }

    @Override
    public void finish(UUID journal) {
      step();
      finished.add(journal);
    }

    @Override
    public synchronized void erase(Collection<ClickDeletion> more) {
      Map<Long, ClickDeletion> byLink = new HashMap<>(deletions.byLink());
      more.forEach(each -> byLink.merge(each.link(), each, ClickDeletion::plus));
      deletions = new Deletions(deletions.revision() + 1, byLink, false);
    }

    @Override
    public Deletions deletions() {
      return deletions;
    }

    private Sum erased(Sum sum) {
      if (deletions.byLink().isEmpty()) {
        return sum;
      }
      DaySum content = DaySum.read(sum.values(), sum.details());
      return content.erase(sum.key().day(), deletions.byLink())
          ? new Sum(sum.key(), sum.end(), content.values(), content.details())
          : sum;
    }

    @Override
    public Map<SumStore.SumKey, Sum> read(Collection<SumStore.SumKey> places) {
      Map<SumStore.SumKey, Sum> found = new HashMap<>();
      places.forEach(place ->
          Optional.ofNullable(all.get(place))
              .ifPresent(sum -> found.put(place, sumAsOfNow(erased(sum)))));
      return found;
    }

    @Override
    public Iterable<Sum> sums(String group, long from, long until) {
      return all.values().stream()
          .filter(sum -> Objects.equals(sum.key().group(), group))
          .filter(sum -> sum.key().day() >= from && sum.key().day() < until)
          .sorted(comparingLong(sum -> sum.key().day()))
          .map(this::erased)
          .map(MemoryBlocks.this::sumAsOfNow)
          .toList();
    }
  }

  @Override
  public ImportLog importLog() {
    return importLog;
  }
}
