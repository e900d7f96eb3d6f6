package gotourl.store.clicks;

import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickRings;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.Interval;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.RecordedClick;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.TimeSlices;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.ClickTotals;
import gotourl.store.clicks.column.DamagedClicksException;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.query.LinkCountScan;
import gotourl.store.clicks.query.LinkScan;
import gotourl.store.clicks.query.NewestScan;
import gotourl.store.clicks.query.StatisticsScan;
import gotourl.store.embedded.index.ReleasedNumbers;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The click store of a data directory. A click is first held in memory and in the click journal,
 * and then moves to the file for its month ({@link ClickFiles}). Queries read the files in place.
 */
public final class EmbeddedClicks implements ServerClicks {

  private static final Logger LOG = System.getLogger(EmbeddedClicks.class.getName());

  private static final long FILES_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ClickRings rings;
  private final ClickTotals totals;
  private final ReleasedNumbers released;
  private final ClickFiles files;
  private final ClickJournal journal;
  private final ClickIntake intake;
  private final ClickFileMaintainer maintainer;
  private final ClickRecording recording;
  private final BackgroundLoop maintenance = new BackgroundLoop();
  private final BackgroundLoop flushing;
  private final boolean isReadOnly;
  private volatile boolean closing;

  private EmbeddedClicks(
      ClickRings rings,
      ClickTotals totals,
      ReleasedNumbers released,
      ClickFiles files,
      ClickJournal journal,
      ClickIntake intake,
      ClickFileMaintainer maintainer,
      BackgroundLoop flushing,
      boolean isReadOnly) {
    this.flushing = flushing;
    this.isReadOnly = isReadOnly;
    this.rings = rings;
    this.totals = totals;
    this.released = released;
    this.files = files;
    this.journal = journal;
    this.intake = intake;
    this.maintainer = maintainer;
    this.recording = new ClickRecording(intake, journal);
  }

  /** Opens a store that trusts its clock, for callers that control the time or keep everything. */
  public static EmbeddedClicks open(
      ClickDisks disks, int fullDays, Function<RecordedClick, Click> details, InstantSource clock)
      throws IOException {
    return open(disks, fullDays, details, clock, _ -> clock.instant(), ReleasedNumbers.NONE);
  }

  /**
   * Opens the click store. Call {@link #start} to start its threads. This works on an unwritable
   * disk, because the journal is only created with the first click.
   *
   * @param fullDays the number of days for which click details are kept
   * @param details converts a recorded click to the stored form; called from one thread
   * @param trusted returns the time by which details expire, given the time of the latest click
   *     that was stored before this call
   * @param released the deleted links whose totals need not stay in memory
   */
  public static EmbeddedClicks open(
      ClickDisks disks,
      int fullDays,
      Function<RecordedClick, Click> details,
      InstantSource clock,
      UnaryOperator<Instant> trusted,
      ReleasedNumbers released)
      throws IOException {
    try (JournalContent content = JournalContent.open(disks.journal())) {
      Consumer<String> problems = line -> LOG.log(Level.ERROR, line);
      EmbeddedClicks clicks =
          recover(disks, content, fullDays, details, clock, trusted, released, problems, false);
      content.setDamagedAside();
      return clicks;
    }
  }

  /**
   * Opens the clicks of a data directory read-only, even while a server is using them. Operations
   * that would modify them fail.
   */
  public static EmbeddedClicks openForReading(Path data) throws IOException {
    return openForReading(ClickDisks.forReading(data), line -> LOG.log(Level.WARNING, line));
  }

  static EmbeddedClicks openForReading(ClickDisks disks, Consumer<String> problems)
      throws IOException {
    try (JournalContent content = JournalContent.open(disks.journal())) {
      return recover(
          disks,
          content,
          Integer.MAX_VALUE,
          entry -> Click.withoutDetails(entry.link(), Instant.ofEpochMilli(entry.millis())),
          InstantSource.system(),
          _ -> Instant.EPOCH,
          ReleasedNumbers.NONE,
          problems,
          true);
    }
  }

  private static EmbeddedClicks recover(
      ClickDisks disks,
      JournalContent content,
      int fullDays,
      Function<RecordedClick, Click> details,
      InstantSource clock,
      UnaryOperator<Instant> trusted,
      ReleasedNumbers released,
      Consumer<String> problems,
      boolean isReadOnly)
      throws IOException {
    ClickTotals totals = new ClickTotals(released);
    ClickFiles files = ClickFiles.open(disks.files(), problems);
    files.totals((link, clicks, bots) -> add(totals, link, clicks, bots));
    ClickRings rings = new ClickRings();
    BackgroundLoop flushing = new BackgroundLoop();
    ClickJournal journal = new ClickJournal(disks.journal());
    ClickIntake intake =
        new ClickIntake(
            rings,
            details,
            new IntakeListener(files, totals, flushing::wake),
            files.sealed(),
            journal,
            System::nanoTime);
    intake.recover(content, files.end(), problems);
    Instant latest = files.latest();
    InstantSource expiry = () -> trusted.apply(latest);
    ClickFileMaintainer maintainer =
        new ClickFileMaintainer(
            intake, files, journal, fullDays, clock, expiry, damage -> drop(damage, files, totals));
    return new EmbeddedClicks(
        rings, totals, released, files, journal, intake, maintainer, flushing, isReadOnly);
  }

  private static void add(ClickTotals totals, long link, int clicks, int bots) {
    if (!Orphan.isOrphan(link)) {
      totals.add(link, clicks, bots);
    }
  }

  private static void drop(DamagedClicksException damage, ClickFiles files, ClickTotals totals) {
    files.drop(damage, (link, clicks, bots) -> add(totals, link, -clicks, -bots));
  }

  /**
   * Starts recording clicks and maintaining the click files.
   *
   * @param housekeeping a task that runs every second
   */
  public void start(Runnable housekeeping) {
    recording.start();
    maintenance.start(
        ClickRecording.thread("goto-clicks-files", () -> maintainFiles(housekeeping)));
    flushing.start(ClickRecording.thread("goto-clicks-flush", this::flushFiles));
  }

  /** Syncs the journal. Does nothing while the disk is unwritable. */
  void syncOnce() {
    var _ = recording.syncOnce();
  }

  private void runHousekeeping(Runnable housekeeping) {
    try {
      housekeeping.run();
    } catch (RuntimeException e) { // Maintenance must continue even if housekeeping fails.
      LOG.log(Level.ERROR, "click housekeeping failed", e);
    }
  }

  private void maintainFiles(Runnable housekeeping) {
    TimeSlices.enterBackground();
    while (!closing) {
      runHousekeeping(housekeeping);
      runHousekeeping(totals::shrink);
      boolean succeeded = maintainer.workOnce();
      LockSupport.parkNanos(succeeded ? FILES_NANOS : RETRY_NANOS);
    }
  }

  private void flushFiles() {
    TimeSlices.enterBackground();
    while (!closing) {
      maintainer.flushOnce();
      LockSupport.parkNanos(RETRY_NANOS); // The intake wakes this thread for each full block.
    }
  }

  /** Returns the intake, for tests that run without the background threads. */
  ClickIntake intake() {
    return intake;
  }

  ClickFileMaintainer maintainer() {
    return maintainer;
  }

  void checkFiles() {
    files.check();
  }

  /** Returns a number that is greater than the number of every link that has clicks. */
  public long linksEnd() {
    return totals.end();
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
   * Makes all recorded clicks durable. The event loops must have stopped. A running merge is
   * aborted and repeated after the next start.
   */
  @Override
  public void close() {
    closing = true;
    maintainer.stop();
    if (isReadOnly) {
      files.close();
      return;
    }
    recording.close();
    flushing.close();
    maintenance.close();
    maintainer.awaitIdle();
    syncOnce();
    recording.closeJournal(LOG);
    files.close();
  }

  /** Runs a query. If a file turns out to be damaged, the query is repeated without that file. */
  private <T> T runQuery(Function<ClickSnapshot, T> query) {
    while (true) {
      try (ClickSnapshot snapshot = files.snapshot()) {
        return query.apply(snapshot);
      } catch (DamagedClicksException e) {
        drop(e, files, totals);
      }
    }
  }

  private interface IoTask {
    void run() throws IOException;
  }

  /**
   * Runs a task that exports clicks or modifies click files. Unlike a query, the task is not
   * retried if it finds a damaged file, because it may already be partly done.
   */
  private void run(IoTask task) throws IOException {
    try {
      task.run();
    } catch (DamagedClicksException e) {
      drop(e, files, totals);
      throw new IOException(
          "a click file is damaged and will be skipped from now on; try again", e);
    }
  }

  @Override
  public Count count(Links links) {
    return switch (links) {
      case Links.All _ -> totals.count();
      case LinkNumbers numbers -> {
        Count sum = Count.NONE;
        for (var left = numbers.iterator(); left.hasNext(); ) {
          sum = sum.plus(count(left.nextLong()));
        }
        yield sum;
      }
      case Links.Orphans _, Aggregates _ ->
          throw new IllegalArgumentException("the embedded store has no total for " + links);
    };
  }

  /** Reads the count from memory, without I/O, unless the link has been released. */
  @Override
  public Count count(long link) {
    Count count = Orphan.isOrphan(link) ? Count.NONE : totals.count(link);
    // This is checked last, because the link may be released during the read.
    return released.isReleased(link)
        ? runQuery(snapshot ->
            new Count(
                LinkScan.total(link, Audience.ALL, snapshot),
                LinkScan.total(link, Audience.BOTS, snapshot)))
        : count;
  }

  @Override
  public Map<Long, Total> totals(LinkNumbers links) {
    LinkNumbers clicked = clicked(links);
    Map<Long, Total> all = new HashMap<>();
    runQuery(snapshot -> LinkScan.last(clicked, snapshot))
        .forEach((link, last) -> all.put(link, new Total(count(link), last)));
    return all;
  }

  @Override
  public int[][] daily(long[] links, LocalDate today, int days, ZoneId zone) {
    Instant from = today.minusDays(days - 1L).atStartOfDay(zone).toInstant();
    Instant until = today.plusDays(1).atStartOfDay(zone).toInstant();
    Periods periods = Periods.of(Interval.DAY, zone, from, until);
    return runQuery(snapshot -> LinkScan.clicks(links, periods, Audience.PEOPLE, snapshot));
  }

  @Override
  public List<Rank> ranking(Rank after, int limit) {
    return totals.ranking(after, limit);
  }

  @Override
  public Statistics statistics(StatisticsQuery query, QueryBudget budget) {
    return statistics(List.of(query), budget).getFirst();
  }

  @Override
  public List<Statistics> statistics(List<StatisticsQuery> queries, QueryBudget budget) {
    return runQuery(snapshot -> StatisticsScan.statistics(queries, snapshot, budget));
  }

  @Override
  public <T extends LinkCounter> T countByLink(
      ClickFilter filter, Periods periods, Supplier<T> counters, QueryBudget budget) {
    return runQuery(snapshot ->
        LinkCountScan.count(filter, periods, snapshot, linksEnd(), counters.get(), budget));
  }

  @Override
  public List<ListedClick> newest(
      ClickFilter filter, ClickCursor after, int limit, QueryBudget budget) {
    return runQuery(snapshot -> NewestScan.newest(filter, after, limit, snapshot, budget));
  }

  @Override
  public void forEach(ClickFilter filter, Sink sink) throws IOException {
    run(() -> {
      try (ClickSnapshot snapshot = files.snapshot()) {
        ClickExport.forEach(filter, snapshot, sink);
      }
    });
  }

  @Override
  public void writeParquet(
      ClickFilter filter, Function<Long, LinkName> names, OutputStream out, QueryBudget budget)
      throws IOException {
    run(() -> {
      try (ClickSnapshot snapshot = files.snapshot()) {
        ParquetExport file = new ParquetExport(filter, names, out, budget);
        file.write(snapshot);
        file.finish();
      }
    });
  }

  @Override
  public long purge(ClickFilter filter) throws IOException {
    maintainer.takeRecorded();
    if (filter.links() instanceof LinkNumbers links && hasNone(links)) {
      return 0;
    }
    long[] purged = {0};
    run(() ->
        maintainer.purge(
            filter,
            (link, clicks, bots) -> {
              purged[0] += clicks;
              add(totals, link, -clicks, -bots);
            }));
    return purged[0];
  }

  /** Returns whether none of these links has clicks, which is true for most purges. */
  private boolean hasNone(LinkNumbers links) {
    for (int i = 0; i < links.size(); i++) {
      if (Orphan.isOrphan(links.get(i)) || count(links.get(i)).total() > 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Import beginImport() {
    // Flush first: files are sorted by link, so a link's existing clicks are quick to find.
    intake.sealAll();
    return new ClickImport(
        intake,
        clicks -> {
          intake.writeNow();
          journal.sync();
          maintainer.addImported(clicks);
          maintenance.wake();
        });
  }

  @Override
  public boolean areDetailsExpired(Instant time) {
    return maintainer.isAged(new MonthFileId(YearMonth.from(time.atOffset(ZoneOffset.UTC)), false));
  }

  public void merge() throws IOException {
    run(maintainer::mergeAll);
  }

  @Override
  public long unsaved() {
    return intake.unsaved();
  }

  @Override
  public void measure(Metrics metrics) {
    intake.measure(metrics);
    metrics.read(Metric.CLICK_BYTES, files::bytes);
  }
}
