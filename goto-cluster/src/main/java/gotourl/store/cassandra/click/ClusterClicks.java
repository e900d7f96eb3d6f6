package gotourl.store.cassandra.click;

import static java.time.temporal.ChronoUnit.DAYS;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickRings;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.LinkCounter;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.ReadLimits;
import gotourl.click.RecordedClick;
import gotourl.click.RecordedGroups;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.LinuxThread;
import gotourl.journal.Disk;
import gotourl.link.UnreachableException;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.store.clicks.ClickIntake;
import gotourl.store.clicks.ClickJournal;
import gotourl.store.clicks.ClickRecording;
import gotourl.store.clicks.MonthFileId;
import gotourl.store.clicks.ParquetExport;
import gotourl.store.clicks.ServerClicks;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The click store of a cluster. Each server records its clicks in a local journal, and a {@link
 * ClickLoader} uploads them, so a click becomes visible after a few seconds. Under heavy load, that
 * holds only for the overall totals, and the rest waits for up to a minute ({@link UploadPace}).
 *
 * <p>Queries about listed links read their blocks in bounded memory, and the caller keeps to the
 * {@link #limits} unless it is a job. Other queries read aggregates, or are rejected.
 */
public final class ClusterClicks implements ServerClicks {

  private static final Logger LOG = System.getLogger(ClusterClicks.class.getName());

  /** The shortest interval between uploads. */
  private static final long LOAD_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** The maximum number of links in a total or a Parquet file, which read them all at once. */
  static final int MAX_LINKS = MAX_CLUSTER_LINKS;

  /** How many days past today queries read, to cover clock skew and future-dated imports. */
  private static final long FUTURE_DAYS = 2;

  /** The time limit for the final upload, so that a large backlog does not delay shutdown. */
  private static final long CLOSING_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final String ONE_LINK = " In a cluster, select a single link.";

  /**
   * The settings and dependencies of the click store.
   *
   * @param fullDays the number of days for which click details are shown
   * @param details converts a recorded click to the stored form; called from one thread
   * @param groups looks up the domains and tags of links whose clicks were recorded without them;
   *     may block
   * @param recorded returns the groups of a click that was recorded with them; may block
   */
  public record Options(
      int fullDays,
      Function<RecordedClick, Click> details,
      Function<LinkNumbers, Map<Long, List<LinkGroup>>> groups,
      Function<RecordedGroups, List<LinkGroup>> recorded,
      ReadLimits limits,
      InstantSource clock) {

    /** Creates the options for a process that serves no redirects, and thus records no tags. */
    public Options(
        int fullDays,
        Function<RecordedClick, Click> details,
        Function<LinkNumbers, Map<Long, List<LinkGroup>>> groups,
        InstantSource clock) {
      this(fullDays, details, groups, Options::refuse, ReadLimits.DEFAULT, clock);
    }

    private static List<LinkGroup> refuse(RecordedGroups click) {
      throw new IllegalStateException("only a server can upload clicks with " + click);
    }
  }

  private final RetainedBlocks blocks;
  private final SumStore sums;
  private final Options options;
  private final ClusterClickReader reader;
  private final ClickRings rings = ClickRings.withGroups();
  private final ClickJournal journal;
  private final ClickIntake intake;
  private final ClickRecording recording;
  private final BlockMerger merger;
  private final ClickLoader loader;
  private final ClusterImports imports;
  private final UploadPace pace;
  private final BackgroundLoop loading = new BackgroundLoop();
  private volatile boolean closing;
  private volatile long closingNanos;

  /** The position up to which the journal is durable. */
  private final AtomicLong durable = new AtomicLong();

  /** The {@link #uploadDay} on which the last of the {@link JournalParts} began. */
  private long partDay;

  private boolean isFailing;
  private volatile long sharedNanos = System.nanoTime();

  private ClusterClicks(ClickJournals journals, BlockStore blocks, SumStore sums, Options options) {
    this.blocks = new RetainedBlocks(blocks, this::areDetailsExpired);
    this.sums = sums;
    this.options = options;
    this.reader = new ClusterClickReader(this.blocks, journals.temporary());
    UUID current = UUID.randomUUID();
    this.journal = ClickJournal.withGroups(journals.disk(current));
    this.intake =
        new ClickIntake(
            rings, options.details, ClickIntake.Listener.NONE, 0, journal, System::nanoTime);
    this.recording = new ClickRecording(intake, journal);
    this.merger = new BlockMerger(blocks, options.clock);
    ClickGrouper grouper = new ClickGrouper(options.groups, options.recorded);
    this.loader =
        new ClickLoader(
            journals,
            current,
            new BlockUploader(blocks, merger::written, options.clock),
            new GroupSums(sums),
            grouper);
    this.imports = new ClusterImports(blocks, sums, grouper, intake::countImported, options.clock);
    this.pace = new UploadPace(options.clock);
    this.partDay = uploadDay();
  }

  /**
   * Opens the click store. Call {@link #start} to start its threads.
   *
   * @param data the data directory, which this process must have locked
   */
  public static ClusterClicks open(Path data, BlockStore blocks, SumStore sums, Options options) {
    return open(new ClickJournalDirectories(data), blocks, sums, options);
  }

  static ClusterClicks open(
      ClickJournals journals, BlockStore blocks, SumStore sums, Options options) {
    return new ClusterClicks(journals, blocks, sums, options);
  }

  /** Returns the directory in which a server records its unfinished permanent link deletions. */
  public static Disk pendingPurges(Path data) {
    return new ClickJournalDirectories(data).purges();
  }

  /**
   * Starts recording clicks and uploading them to the cluster.
   *
   * @param housekeeping a task that runs every few seconds and may make blocking queries
   */
  public void start(Runnable housekeeping) {
    try {
      reader.deleteLeftovers();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot delete temporary click files: " + e);
    }
    // An upload can take longer than the intake can hold full blocks in memory.
    recording.start(this::releaseDurableBlocks);
    loading.start(
        ClickRecording.thread(
            "goto-clicks-share",
            () -> {
              LinuxThread.beNice();
              while (!closing) {
                attempt(() -> {
                  housekeeping.run();
                  shareIfDue();
                });
                LockSupport.parkNanos(LOAD_NANOS);
              }
            }));
  }

  private interface IoTask {
    void run() throws IOException;
  }

  /** Runs a task that will be retried later if it fails. Only the first failure is logged. */
  private void attempt(IoTask task) {
    try {
      task.run();
      if (isFailing) {
        isFailing = false;
        LOG.log(Level.INFO, "uploading clicks to the cluster has resumed");
      }
    } catch (UnreachableException e) {
      failed(e.getMessage(), null);
    } catch (IOException | RuntimeException e) {
      failed(e.toString(), e);
    }
  }

  private void failed(@Nullable String reason, @Nullable Exception cause) {
    if (!isFailing) {
      isFailing = true;
      LOG.log(
          cause == null ? Level.WARNING : Level.ERROR,
          "cannot upload clicks to the cluster; keeping them on this server for now: " + reason,
          cause);
    }
  }

  /** Uploads the clicks recorded so far, or only their totals if the clicks should wait. */
  synchronized void shareIfDue() throws IOException {
    seal();
    if (pace.check(durable.get())) {
      upload();
      pace.uploaded();
    } else {
      loader.loadTotals(durable.get());
    }
  }

  /**
   * Uploads all clicks recorded so far.
   *
   * @throws RuntimeException if the cluster does not accept them
   */
  public synchronized void share() throws IOException {
    seal();
    upload();
  }

  /** Completes the current journal file, and syncs it, so that it can be uploaded. */
  void seal() {
    if (journal.isOpen()) {
      intake.sealAll();
    }
    releaseDurableBlocks();
  }

  private void upload() throws IOException {
    long today = uploadDay();
    boolean isComplete =
        loader.load(
            durable.get(),
            () -> {
              releaseDurableBlocks();
              return !closing || System.nanoTime() - closingNanos < CLOSING_NANOS;
            });
    if (!isComplete) {
      throw new UnreachableException("the server is shutting down", Duration.ZERO);
    }
    merger.merge();
    sharedNanos = System.nanoTime();
    if (today != partDay) {
      loader.beginPart();
      imports.finishJournal();
      partDay = today;
    }
  }

  /** Returns the UTC day. It changes a minute late, when a day's last clicks are in the journal. */
  private long uploadDay() {
    return ClickTimes.day(options.clock.instant().minusSeconds(60));
  }

  /** Syncs the journal and frees the memory of the full blocks that are now durable in it. */
  private void releaseDurableBlocks() {
    if (journal.isOpen()) {
      long end = intake.position();
      if (recording.syncOnce()) {
        intake.sealedBefore(end);
        durable.accumulateAndGet(end, Math::max);
      }
    }
  }

  /** Returns the intake, for tests that run without the background threads. */
  ClickIntake intake() {
    return intake;
  }

  @Override
  public void observe(Consumer<List<Click>> observer) {
    intake.observe(observer);
  }

  @Override
  public ClickRings rings() {
    return rings;
  }

  /**
   * Uploads the recorded clicks, or keeps them for the next start if that fails. The event loops
   * must have stopped.
   */
  @Override
  public void close() {
    closingNanos = System.nanoTime();
    closing = true;
    loading.close();
    recording.close();
    recordOverflow();
    // Reset the flag so that an upload failure is logged again. This warns an operator who is
    // about to delete the data directory.
    isFailing = false;
    attempt(this::share);
    // A journal that has failed could not complete its last file, which may still have clicks.
    boolean isSaved = recording.syncOnce() && intake.unsaved() == 0;
    recording.closeJournal(LOG);
    if (isSaved && !isFailing) {
      attempt(() -> loader.finishIfUploaded(intake.position()));
      attempt(imports::finishJournal);
    }
  }

  /** Records the clicks in {@code OverflowCounts}, syncing full blocks to free memory for them. */
  private void recordOverflow() {
    long before = Long.MAX_VALUE;
    while (intake.unsaved() > 0 && intake.unsaved() < before) {
      before = intake.unsaved();
      releaseDurableBlocks();
      intake.recordRemaining();
    }
  }

  @Override
  public long unsaved() {
    return intake.unsaved();
  }

  @Override
  public void measure(Metrics metrics) {
    intake.measure(metrics);
    metrics.read(
        Metric.CLICKS_UNSHARED_SECONDS,
        () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - sharedNanos));
  }

  /** Returns the links if they are few enough to be read one by one, or rejects the query. */
  private static LinkNumbers requireFewLinks(Links links, String message) {
    if (links instanceof LinkNumbers numbers && numbers.size() <= MAX_LINKS) {
      return numbers;
    }
    throw new UnsupportedQueryException(message + ONE_LINK);
  }

  @Override
  public boolean hasGroups() {
    return true;
  }

  @Override
  public Count count(Links links) {
    if (links instanceof LinkNumbers) {
      LinkNumbers numbers =
          requireFewLinks(links, "Too many links are selected to count their clicks.");
      return totals(numbers).values().stream().map(Total::count).reduce(Count.NONE, Count::plus);
    }
    Count count = Count.NONE;
    for (LinkGroup group : SumQueries.groups(ClickFilter.of(links))) {
      for (SumStore.Sum each : sums.sums(group.label(), SumStore.ALL_TIME, SumStore.ALL_TIME + 1)) {
        count = count.plus(DaySum.read(each.values(), each.details()).counted());
      }
    }
    return count;
  }

  @Override
  public long countWithin(LinkNumbers links, Periods range) {
    AtomicLong clicks = new AtomicLong();
    blocks.forEachQuarter(
        links,
        LinkBlock.quarter(range.from()),
        LinkBlock.quarter(range.until()),
        each -> clicks.addAndGet(each.count().total()));
    return clicks.get();
  }

  @Override
  public <T extends LinkCounter> T countByLink(
      ClickFilter filter, Periods periods, Supplier<T> counters, QueryBudget budget) {
    T counter = counters.get();
    for (LinkNumbers some : listed(filter, "counted").batches(StatisticsQuery.MAX_TOP)) {
      var _ = ServerClicks.super.countByLink(filter.on(some), periods, () -> counter, budget);
    }
    return counter;
  }

  private static LinkNumbers listed(ClickFilter filter, String action) {
    if (filter.links() instanceof LinkNumbers numbers) {
      return numbers;
    }
    throw new UnsupportedQueryException(
        "Individual clicks cannot be " + action + " across many links." + ONE_LINK);
  }

  @Override
  public ReadLimits limits() {
    return options.limits;
  }

  @Override
  public Optional<LinkNumbers> allClicked(int limit, QueryBudget budget) {
    LinkNumbers.Builder links = new LinkNumbers.Builder();
    long count = 0;
    for (long link : blocks.allClicked()) {
      if (!Orphan.isOrphan(link)) {
        if (++count > limit) {
          return Optional.empty();
        }
        links.add(link);
        budget.advance(1);
      }
    }
    return Optional.of(links.build());
  }

  @Override
  public LinkNumbers clicked(LinkNumbers links) {
    return blocks.clicked(links);
  }

  @Override
  public Map<Long, Total> totals(LinkNumbers links) {
    return blocks.totals(links);
  }

  @Override
  public int[][] daily(long[] links, LocalDate today, int days, ZoneId zone) {
    LocalDate first = today.minusDays(days - 1L);
    Map<Long, int[]> counts = new HashMap<>();
    int[][] clicks = new int[links.length][];
    for (int i = 0; i < links.length; i++) {
      clicks[i] = counts.computeIfAbsent(links[i], _ -> new int[days]);
    }
    blocks.forEachQuarter(
        LinkNumbers.of(links),
        first.atStartOfDay(zone).toEpochSecond() / Click.QUARTER_HOUR,
        today.plusDays(1).atStartOfDay(zone).toEpochSecond() / Click.QUARTER_HOUR,
        each -> {
          Instant time = Instant.ofEpochSecond(each.quarter() * Click.QUARTER_HOUR);
          int[] ofLink = counts.get(each.link());
          int day = (int) DAYS.between(first, LocalDate.ofInstant(time, zone));
          if (ofLink != null && day >= 0 && day < days) {
            ofLink[day] += (int) each.count().people();
          }
        });
    return clicks;
  }

  @Override
  public List<Rank> ranking(Rank after, int limit) {
    throw new UnsupportedQueryException(
        "Links cannot be sorted by clicks in a cluster. Use the statistics to find the "
            + "most clicked links.");
  }

  private long lastDay() {
    return ClickTimes.day(options.clock.instant()) + FUTURE_DAYS;
  }

  @Override
  public Statistics statistics(StatisticsQuery query, QueryBudget budget) {
    return statistics(List.of(query), budget).getFirst();
  }

  @Override
  public List<Statistics> statistics(List<StatisticsQuery> queries, QueryBudget budget) {
    if (queries.isEmpty()) {
      return List.of();
    }
    if (!(queries.getFirst().filter().links() instanceof LinkNumbers links)) {
      return new SumQueries(sums, lastDay(), this::areDetailsExpired, budget).statistics(queries);
    }
    return queries.size() == 1 || RangeVisitors.fit(queries)
        ? ClusterStatisticsScan.statistics(queries, lastDay(), blocks, links, budget)
        : ServerClicks.super.statistics(queries, budget);
  }

  @Override
  public List<ListedClick> newest(
      ClickFilter filter, ClickCursor after, int limit, QueryBudget budget) {
    return new ClusterNewestScan(blocks, filter, after, limit, budget)
        .newest(listed(filter, "listed"));
  }

  @Override
  public void checkExport(ClickFilter filter) {
    var _ = listed(filter, "exported");
  }

  @Override
  public void forEach(ClickFilter filter, Sink sink) throws IOException {
    forEach(filter, QueryBudget.DEFAULT, sink);
  }

  @Override
  public void forEach(ClickFilter filter, QueryBudget budget, Sink sink) throws IOException {
    reader.forEach(filter, listed(filter, "exported"), budget, sink);
  }

  @Override
  public void checkParquet(ClickFilter filter) {
    var _ = parquetLinks(filter);
  }

  private LinkNumbers parquetLinks(ClickFilter filter) {
    checkExport(filter);
    return requireFewLinks(filter.links(), "Too many links are selected for a Parquet export.");
  }

  @Override
  public void writeParquet(
      ClickFilter filter, Function<Long, LinkName> names, OutputStream out, QueryBudget budget)
      throws IOException {
    LinkNumbers links = parquetLinks(filter);
    ParquetExport file = new ParquetExport(filter, names, out, budget);
    reader.export(filter, links, budget, file);
    file.finish();
  }

  /** Deletes all clicks on the selected links, including those that are not uploaded yet. */
  @Override
  public long purge(ClickFilter filter) {
    if (!(filter.links() instanceof LinkNumbers numbers)
        || !filter.equals(ClickFilter.of(numbers))) {
      throw new UnsupportedQueryException(
          "You can only delete all of a link's clicks at once, not by visitor or any "
              + "other filter."
              + ONE_LINK);
    }
    long deleted =
        totals(numbers).values().stream().mapToLong(total -> total.count().total()).sum();
    Instant time = blocks.beginDeletion();
    sums.erase(new DeletedClicks(blocks.stored()).of(numbers, time));
    blocks.delete(numbers, time);
    return deleted;
  }

  @Override
  public Import beginImport() {
    return beginImport(() -> {});
  }

  @Override
  public Import beginImport(Runnable checkCancelled) {
    return imports.begin(checkCancelled);
  }

  /** Uploads the last batch of an interrupted import that has not been repeated. */
  public void completeAbandonedImport() {
    imports.completeAbandoned();
  }

  @Override
  public boolean areDetailsExpired(Instant time) {
    return MonthFileId.of(0, time.getEpochSecond())
        .lastDay()
        .plusDays(options.fullDays)
        .isBefore(LocalDate.ofInstant(options.clock.instant(), ZoneOffset.UTC));
  }
}
