package gotourl.support;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.reverseOrder;
import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A click store backed by a list. It is the simple reference implementation of every query. */
public final class MemoryClicks implements ClickStore {

  private static final Comparator<Value> BY_TEXT = comparing(Value::value);

  private static final Comparator<Value> BY_NUMBER =
      comparingLong((Value value) -> Long.parseLong(value.value())).reversed();

  private final List<Click> clicks = Collections.synchronizedList(new ArrayList<>());
  private final Map<LinkGroup, Set<Long>> groups = new ConcurrentHashMap<>();
  private final boolean isShared;
  private volatile boolean full;
  private volatile boolean isIncomplete;
  private volatile Instant privatePartsSince = Instant.MIN;
  private volatile Instant examplesSince = Instant.MIN;
  private volatile Instant detailsSince = Instant.MIN;
  private volatile Consumer<QueryBudget> beforeQuery = _ -> {};

  public MemoryClicks() {
    this(false);
  }

  /**
   * Creates an empty store.
   *
   * @param isShared whether it acts like a cluster's store, which aggregates clicks by domain and
   *     tag
   */
  public MemoryClicks(boolean isShared) {
    this.isShared = isShared;
  }

  @Override
  public boolean hasGroups() {
    return isShared;
  }

  @Override
  public Instant privatePartsSince() {
    return privatePartsSince;
  }

  public void keepPrivatePartsSince(Instant time) {
    privatePartsSince = time;
  }

  /** Makes the aggregate of a group include all clicks on a link. */
  public void addToGroup(LinkGroup group, long link) {
    groups.computeIfAbsent(group, _ -> ConcurrentHashMap.newKeySet()).add(link);
  }

  private ClickFilter withoutGroup(ClickFilter filter) {
    if (!(filter.links() instanceof Aggregates selected)) {
      return filter;
    }
    if (selected.groups().getFirst().isCampaign()) {
      return filter.on(selected.publicPart().groups().isEmpty() ? LinkNumbers.of() : Links.All.ALL);
    }
    Stream<Long> links =
        selected.groups().stream().flatMap(group -> groups.getOrDefault(group, Set.of()).stream());
    return filter.on(LinkNumbers.of(links.mapToLong(Long::longValue).toArray()));
  }

  /**
   * Makes all statistics report that they may lack clicks, as those of a cluster's campaign can.
   */
  public void markIncomplete() {
    isIncomplete = true;
  }

  public MemoryClicks add(Click... more) {
    clicks.addAll(List.of(more));
    return this;
  }

  /**
   * Makes the store behave as if its disk were full if the argument is true, and normally
   * otherwise.
   */
  public void fill(boolean isFull) {
    full = isFull;
  }

  /**
   * Sets an action that runs at the start of each query that computes statistics, lists clicks or
   * exports them as Parquet.
   */
  public void beforeQuery(Consumer<QueryBudget> action) {
    beforeQuery = action;
  }

  private List<Click> all() {
    synchronized (clicks) {
      return List.copyOf(clicks);
    }
  }

  private List<Click> of(ClickFilter filter) {
    return all().stream().filter(filter::has).toList();
  }

  private static Count countOf(List<Click> some) {
    return new Count(some.size(), some.stream().filter(Click::isBot).count());
  }

  @Override
  public Count count(Links links) {
    return countOf(of(withoutGroup(ClickFilter.of(links))));
  }

  @Override
  public Map<Long, Total> totals(LinkNumbers links) {
    return of(ClickFilter.of(links)).stream()
        .collect(groupingBy(Click::link, collectingAndThen(toList(), MemoryClicks::total)));
  }

  private static Total total(List<Click> some) {
    return new Total(
        countOf(some), some.stream().map(Click::time).max(naturalOrder()).orElseThrow());
  }

  @Override
  public int[][] daily(long[] links, LocalDate today, int days, ZoneId zone) {
    return LongStream.of(links)
        .mapToObj(link ->
            IntStream.range(0, days)
                .map(day -> (int) people(link, today.minusDays(days - 1L - day), zone))
                .toArray())
        .toArray(int[][]::new);
  }

  private long people(long link, LocalDate day, ZoneId zone) {
    return of(ClickFilter.of(LinkNumbers.of(link))
            .by(Audience.PEOPLE)
            .between(
                day.atStartOfDay(zone).toInstant(), day.plusDays(1).atStartOfDay(zone).toInstant()))
        .size();
  }

  @Override
  public List<Rank> ranking(Rank after, int limit) {
    return of(ClickFilter.ALL.by(Audience.PEOPLE)).stream()
        .collect(groupingBy(Click::link, counting()))
        .entrySet()
        .stream()
        .map(entry -> new Rank(entry.getValue(), entry.getKey()))
        .sorted(comparingLong(Rank::clicks).thenComparingLong(Rank::link).reversed())
        .filter(rank ->
            rank.clicks() < after.clicks()
                || (rank.clicks() == after.clicks() && rank.link() < after.link()))
        .limit(limit)
        .toList();
  }

  @Override
  public Statistics statistics(StatisticsQuery query, QueryBudget budget) {
    beforeQuery.accept(budget);
    ClickFilter filter = withoutGroup(query.filter());
    Periods periods = query.periods();
    List<Click> counted = within(periods, filter);
    if (isShared) {
      budget.checkClicks(within(periods, ClickFilter.of(filter.links())).size());
    }
    long[] clicksOf = new long[periods.count()];
    long[] visitorsOf = new long[periods.count()];
    counted.forEach(click -> clicksOf[periods.of(click.time().getEpochSecond())]++);
    for (Click first : firstOfDay(filter.between(Instant.MIN, Instant.MAX))) {
      int period = filter.has(first) ? periods.of(first.time().getEpochSecond()) : -1;
      if (period >= 0) {
        visitorsOf[period]++;
      }
    }
    Map<Dimension, Breakdown> by = new EnumMap<>(Dimension.class);
    query.by().forEach(each -> by.put(each, breakdown(counted, each, query.top())));
    return new Statistics(
        counted.size(),
        countOf(within(periods, filter.by(Audience.ALL))).bots(),
        LongStream.of(visitorsOf).sum(),
        counted.stream()
            .filter(click -> click.visitor() != 0)
            .map(click ->
                List.of(click.time().atZone(ZoneOffset.UTC).toLocalDate(), click.visitor()))
            .distinct()
            .count(),
        counted.stream().filter(click -> click.visitor() == 0).count(),
        false,
        IntStream.range(0, periods.count())
            .mapToObj(i -> new Statistics.Count(clicksOf[i], visitorsOf[i]))
            .toList(),
        by,
        isIncomplete);
  }

  @Override
  public Map<Dimension, Map<String, List<Long>>> exampleLinks(
      ClickFilter filter, Periods range, Map<Dimension, Set<String>> values, QueryBudget budget) {
    List<Click> known =
        within(range, withoutGroup(filter)).stream()
            .filter(click -> !click.time().isBefore(examplesSince))
            .toList();
    return values.keySet().stream()
        .collect(
            toMap(
                dimension -> dimension,
                dimension ->
                    known.stream()
                        .collect(groupingBy(dimension::of, mapping(Click::link, toList())))));
  }

  public void keepExamplesSince(Instant time) {
    examplesSince = time;
  }

  private List<Click> within(Periods periods, ClickFilter filter) {
    return of(filter).stream()
        .filter(click -> periods.of(click.time().getEpochSecond()) >= 0)
        .toList();
  }

  /** Returns each visitor's first click of each UTC day. */
  private List<Click> firstOfDay(ClickFilter filter) {
    Set<List<Object>> seen = new HashSet<>();
    return of(filter).stream()
        .filter(click -> click.visitor() != 0)
        .sorted(comparing(Click::time))
        .filter(click ->
            seen.add(List.of(click.time().atZone(ZoneOffset.UTC).toLocalDate(), click.visitor())))
        .toList();
  }

  private static Breakdown breakdown(List<Click> some, Dimension dimension, int top) {
    Map<String, Long> counts = some.stream().collect(groupingBy(dimension::of, counting()));
    List<Value> values =
        counts.entrySet().stream()
            .map(entry -> new Value(entry.getKey(), entry.getValue()))
            .sorted(
                comparingLong(Value::clicks)
                    .reversed()
                    .thenComparing(dimension == Dimension.LINK ? BY_NUMBER : BY_TEXT))
            .limit(top)
            .toList();
    return new Breakdown(values, some.size() - values.stream().mapToLong(Value::clicks).sum());
  }

  @Override
  public List<ListedClick> newest(
      ClickFilter filter, ClickCursor after, int limit, QueryBudget budget) {
    beforeQuery.accept(budget);
    Map<List<Long>, Integer> indexes = new HashMap<>();
    List<ListedClick> listed = new ArrayList<>();
    for (Click click : of(filter)) {
      long second = click.time().getEpochSecond();
      int index = indexes.merge(List.of(second, click.link()), 1, Integer::sum) - 1;
      listed.add(new ListedClick(new ClickCursor(second, click.link(), index), click));
    }
    return listed.stream()
        .filter(each -> each.cursor().compareTo(after) < 0)
        .sorted(comparing(ListedClick::cursor, reverseOrder()))
        .limit(limit)
        .toList();
  }

  @Override
  public void forEach(ClickFilter filter, Sink sink) throws IOException {
    for (Click click :
        of(filter).stream()
            .sorted(comparingLong(Click::link).thenComparing(Click::time))
            .toList()) {
      sink.accept(click);
    }
  }

  @Override
  public void writeParquet(
      ClickFilter filter, Function<Long, LinkName> names, OutputStream out, QueryBudget budget) {
    beforeQuery.accept(budget);
    throw new UnsupportedOperationException("only the server's own store writes Parquet");
  }

  @Override
  public long purge(ClickFilter filter) throws IOException {
    if (isShared) {
      throw new UnsupportedQueryException("Nobody knows where they are.");
    }
    if (full) {
      throw new IOException("no space left");
    }
    synchronized (clicks) {
      int before = clicks.size();
      clicks.removeIf(filter::has);
      return (long) before - clicks.size();
    }
  }

  @Override
  public Import beginImport() {
    return new Import() {
      @Override
      public void add(Click click) {
        clicks.add(click);
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public boolean areDetailsExpired(Instant time) {
    return time.isBefore(detailsSince);
  }

  /** Makes the store report that the details of earlier clicks have expired. */
  public void expireDetailsBefore(Instant time) {
    detailsSince = time;
  }
}
