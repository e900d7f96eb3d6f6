package gotourl.cli.data;

import static gotourl.concurrent.Blocking.await;

import gotourl.audit.AuditIds;
import gotourl.audit.AuditImport;
import gotourl.audit.AuditStore;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.UnreachableException;
import gotourl.link.service.LinkWalk;
import gotourl.server.AuditSetup;
import gotourl.server.ShutdownHook;
import gotourl.store.audit.AuditFiles;
import gotourl.store.cassandra.LinkReplica;
import gotourl.store.cassandra.MigrationStage;
import gotourl.store.cassandra.click.ClusterClicks;
import gotourl.store.cassandra.migration.ClickTransfer;
import gotourl.store.cassandra.migration.ClusterRetry;
import gotourl.store.cassandra.migration.DeletedClickCopy;
import gotourl.store.cassandra.migration.HistoryCopy;
import gotourl.store.cassandra.migration.LinkCopy;
import gotourl.store.cassandra.migration.LinkFingerprints;
import gotourl.store.cassandra.migration.ServerStateCopy;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import gotourl.text.Plural;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code goto import -from-data DIR}: migrates a whole data directory into a cluster. With {@code
 * -follow}, it keeps copying changes until the source server stops, after which the cluster's
 * servers can take over.
 *
 * <p>Each pass scans all links and copies those that changed since the previous pass, so the import
 * can be interrupted and repeated until the {@linkplain MigrationStage switch}.
 */
final class DataDirectoryImport {

  static final CommandOption FROM =
      new CommandOption(
          "from-data",
          "DIR",
          "migrate this data directory into the -store cluster instead of importing FILE");

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The number of links whose clicks are read in one batch, which needs about a megabyte. */
  private static final int MAX_LINKS = 10_000;

  private final Path directory;
  private final Configuration configuration;
  private final ClusterSettings settings;
  private final Terminal terminal;
  private final ResultPrinter results;
  private final CountDownLatch stop = new CountDownLatch(1);

  /**
   * The link fingerprints from the last complete copy pass, or {@code null} before the first one.
   */
  private @Nullable LinkFingerprints before;

  /** Clicks before this time were copied by earlier passes. */
  private Instant clicksSince = Instant.MIN;

  private final LongAdder rows = new LongAdder();
  private long clicks;

  private DataDirectoryImport(
      Path directory,
      Configuration configuration,
      ClusterSettings settings,
      Terminal terminal,
      ResultPrinter results) {
    this.directory = directory;
    this.configuration = configuration;
    this.settings = settings;
    this.terminal = terminal;
    this.results = results;
  }

  static DataDirectoryImport of(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    if (input.isOn(ImportCommandOptions.DRY_RUN)) {
      throw CommandException.usageError("-dry-run cannot be combined with -from-data");
    }
    ClusterSettings cluster =
        configuration
            .cluster()
            .orElseThrow(() ->
                CommandException.usageError(
                    "-from-data requires -store, such as cassandra://host1,host2/keyspace"));
    Path directory = CommandInput.path(input.last(FROM).orElseThrow());
    if (!Files.isDirectory(directory)) {
      throw new CommandException(directory + " is not a directory");
    }
    return new DataDirectoryImport(
        directory,
        OfflineSettings.ofDirectory(OfflineSettings.of(configuration), directory),
        cluster,
        terminal,
        ResultPrinter.of(terminal, input));
  }

  int run() throws CommandException {
    CountDownLatch ended = new CountDownLatch(1);
    ShutdownHook hook =
        ShutdownHook.onSignal(() -> {
          stop.countDown();
          ended.await();
        });
    boolean isStopping;
    try {
      runAll();
    } catch (UnreachableException e) {
      throw CommandException.temporary(
          settings.address() + ": " + e.getMessage() + "; run the import again", e);
    } catch (TransferException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException("reading " + directory + " failed: " + e.getMessage(), e);
    } finally {
      // After a failure, the hook would replace the exit code with 0.
      isStopping = !hook.tryRemove();
      ended.countDown();
    }
    return isStopping ? hook.await() : ExitCode.DONE;
  }

  private void runAll() throws CommandException, IOException {
    try (TemporaryDirectory temporary = TemporaryDirectory.create("goto-import");
        SourceDirectory source = new SourceDirectory(directory, temporary.path());
        ClusterConnection cluster =
            ClusterConnection.open(configuration, settings, temporary.path().resolve("clicks"))) {
      ServerStateCopy state =
          new ServerStateCopy(cluster.store(), cluster.store().access().credentials());
      LinkCopy links = new LinkCopy(cluster.store().replica(), state, terminal::printError);
      boolean isRunning = follow(source, cluster, state, links);
      copyAuditLog(cluster.store().access().auditEvents(configuration.audit().retention()));
      if (!isRunning) {
        new MigrationStage(cluster.store()).complete();
      }
      printResult(links, isRunning);
    }
  }

  /** Copies the events unchanged, because the cluster continues the same server's history. */
  private void copyAuditLog(AuditStore cluster) throws IOException {
    var _ =
        ClusterRetry.call(() -> {
          AuditImport copy = AuditSetup.log(configuration, cluster).beginImport();
          try (AuditFiles files = AuditFiles.in(directory)) {
            files.scan(
                AuditIds.MIN,
                AuditIds.MAX,
                event -> {
                  copy.add(event);
                  return true;
                });
          }
          copy.flush();
          return copy.added();
        });
  }

  /**
   * Copies the directory once, or repeatedly if {@code -follow} is set. Returns whether the source
   * server is still running.
   */
  private boolean follow(
      SourceDirectory source, ClusterConnection cluster, ServerStateCopy state, LinkCopy links)
      throws CommandException, IOException {
    while (true) {
      boolean isStopping = stop.getCount() == 0;
      boolean isRunning = !source.lock();
      long begin = System.nanoTime();
      if (source.update() || before == null) {
        copy(source, cluster, state, links, isRunning);
      }
      if (!isRunning || !configuration.follow() || isStopping) {
        return isRunning;
      }
      pause(Math.max(PAUSE.toNanos(), System.nanoTime() - begin));
    }
  }

  /**
   * Pauses between copy passes to limit the load on the source server. A stop signal ends the pause
   * and triggers a final pass.
   */
  private void pause(long nanos) {
    try {
      var _ = stop.await(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TransferException("interrupted", e);
    }
  }

  private void copy(
      SourceDirectory source,
      ClusterConnection cluster,
      ServerStateCopy state,
      LinkCopy links,
      boolean isRunning)
      throws CommandException, IOException {
    Instant begin = Instant.now();
    try (SourceDirectory.State sourceState = source.read();
        Progress progress = Progress.of(terminal, rows::sum)) {
      if (before == null && !ClusterRetry.call(new MigrationStage(cluster.store())::tryBegin)) {
        throw new TransferException(
            settings.address()
                + ": the migration is complete, and servers have used the keyspace since, so "
                + "another import would undo their changes; to migrate again, use a new keyspace");
      }
      EmbeddedStore store = sourceState.store();
      progress.ofRows(store.size());
      LinkReplica replica = cluster.store().replica();
      long next = Math.max(store.nextNumber(), sourceState.clicks().linksEnd());
      if (next > replica.end()
          && !ClusterRetry.call(
              () -> replica.tryReserveNumbers(next + (isRunning ? ServerStateCopy.AHEAD : 0)))) {
        throw new TransferException(
            settings.address()
                + " already contains other links; use a new keyspace, or import an export "
                + "file instead");
      }
      state.update(store, isRunning);
      LinkNumbers.Builder deletedCodes = new LinkNumbers.Builder();
      LinkFingerprints marks = copyLinks(sourceState, replica, links, deletedCodes, !isRunning);
      state.removeOthers(store);
      copyClicks(sourceState.clicks(), cluster.clicks(), state, links, marks);
      long[] inherited =
          deletedCodes.build().stream()
              .filter(number ->
                  await(store.findClicked(number))
                      .filter(link -> !links.isLeftOut(link.number()))
                      .isPresent())
              .toArray();
      clicks += copyClicks(sourceState.clicks(), cluster.clicks(), state, inherited, Instant.MIN);
      LongStream unnamed =
          isRunning
              ? LongStream.empty()
              : LongStream.concat(LongStream.of(inherited), state.orphans().stream());
      removeDeletedClicks(sourceState.clicks(), cluster.clicks(), state, unnamed.toArray());
      if (!isRunning) {
        ClusterRetry.call(() -> replica.releaseNumbers(next));
        state.endCodes(store.generator());
      } else if (before == null && configuration.follow()) {
        LOG.log(Level.INFO, directory + ": all links are in the cluster; following changes");
      }
      before = marks;
      clicksSince = quarterHour(begin.minusSeconds(Click.QUARTER_HOUR));
      progress.end();
    }
  }

  /**
   * Copies the changed links with their histories, and collects their deleted previous codes, which
   * may have clicks.
   */
  private LinkFingerprints copyLinks(
      SourceDirectory.State sourceState,
      LinkReplica replica,
      LinkCopy links,
      LinkNumbers.Builder deletedCodes,
      boolean isLastPass)
      throws IOException {
    LinkFingerprints last = before;
    LinkFingerprints marks = new LinkFingerprints();
    HistoryCopy history = new HistoryCopy(sourceState.store(), links, replica, retention());
    rows.reset();
    try (LinkCopy.Batch batch = links.begin(sourceState.store())) {
      LinkWalk walk = new LinkWalk(sourceState.store()::list, LinkFilter.ALL).withOtherCodes();
      while (walk.hasNext()) {
        for (Link link : nextPage(walk).links()) {
          long mark = mark(link, sourceState.store().visits(link.number()));
          marks.add(link.number(), mark, sourceState.clicks().count(link.number()).total());
          boolean isChanged = last == null || last.fingerprint(link.number()) != mark;
          if (isChanged) {
            batch.copy(link);
            history.add(link);
          }
          if (isChanged || isLastPass) {
            link.lineage().deletedCodes().forEach(deletedCodes::add);
          }
          rows.increment();
        }
        if (last == null && stop.getCount() == 0) {
          throw new TransferException("the import was interrupted; run it again to continue");
        }
      }
      long[] earlier =
          last == null
              ? ClusterRetry.call(() -> replica.numbers().toArray())
              : last.numbers().toArray();
      LongStream.of(earlier).filter(number -> !marks.has(number)).forEach(batch::remove);
    }
    history.run();
    return marks;
  }

  /** Limits the number of versions only on request, because the servers may keep more. */
  private Retention retention() {
    Retention configured = configuration.store().retention();
    boolean isLimited =
        configuration.settings().stream()
            .anyMatch(
                each -> each.setting() == Setting.HISTORY_VERSIONS && !each.origins().isEmpty());
    return isLimited ? configured : new Retention(configured.age(), Retention.FOREVER.versions());
  }

  private static Page nextPage(LinkWalk walk) throws IOException {
    return switch (walk.next()) {
      case Page page -> page;
      case Unlisted unlisted -> throw new IOException(unlisted.reason().message());
    };
  }

  /**
   * Computes a fingerprint of a link. The version alone is not enough, because tags and visit
   * counts can change without it.
   */
  private static long mark(Link link, int visits) {
    int rest = 31 * link.content().hashCode() + visits;
    return (long) link.version() << Integer.SIZE | Integer.toUnsignedLong(rest);
  }

  private void copyClicks(
      ClickStore sourceState,
      ClusterClicks target,
      ServerStateCopy state,
      LinkCopy links,
      LinkFingerprints marks)
      throws IOException {
    LinkFingerprints last = before;
    LongUnaryOperator rise = link -> marks.clicks(link) - (last == null ? 0 : last.clicks(link));
    // New clicks can make up for deleted ones.
    long[] changed =
        marks
            .numbers()
            .filter(link -> !links.isLeftOut(link))
            .filter(link ->
                last == null
                    || rise.applyAsLong(link) != 0
                    || (marks.clicks(link) > 0 && hasRecentClicks(sourceState, link)))
            .toArray();
    long[] clicked = LongStream.of(changed).filter(link -> marks.clicks(link) > 0).toArray();
    long missing = LongStream.of(clicked).map(rise).filter(count -> count > 0).sum();
    long added = copyClicks(sourceState, target, state, clicked, clicksSince);
    if (last != null && added < missing) {
      // Some new clicks are still missing. They must have been imported with older timestamps, so
      // scan the entire click history of these links.
      added += copyClicks(sourceState, target, state, clicked, Instant.MIN);
    }
    clicks +=
        added
            + copyClicks(
                sourceState, target, state, state.orphans().stream().toArray(), clicksSince);
    removeDeletedClicks(sourceState, target, state, changed);
  }

  private boolean hasRecentClicks(ClickStore sourceState, long link) {
    return sourceState.totals(LinkNumbers.of(link)).values().stream()
        .anyMatch(total -> !total.last().isBefore(clicksSince));
  }

  private static long copyClicks(
      ClickStore sourceState,
      ClusterClicks target,
      ServerStateCopy state,
      long[] links,
      Instant since)
      throws IOException {
    ClickTransfer transfer =
        new ClickTransfer(sourceState, target, target.beginMigration(), state::clicked);
    try (transfer) {
      for (LinkNumbers some : batches(links)) {
        transfer.copy(some, since);
      }
    }
    return transfer.added();
  }

  private static void removeDeletedClicks(
      ClickStore sourceState, ClusterClicks target, ServerStateCopy state, long[] links)
      throws IOException {
    DeletedClickCopy deletions = new DeletedClickCopy(sourceState, target, state::clicked);
    for (LinkNumbers some : batches(links)) {
      long[] affected = deletions.removeIntervals(some);
      if (affected.length > 0) {
        var _ = copyClicks(sourceState, target, state, affected, Instant.MIN);
      }
    }
  }

  private static List<LinkNumbers> batches(long[] links) {
    return IntStream.iterate(0, i -> i < links.length, i -> i + MAX_LINKS)
        .mapToObj(i ->
            LinkNumbers.of(Arrays.copyOfRange(links, i, Math.min(links.length, i + MAX_LINKS))))
        .toList();
  }

  private static Instant quarterHour(Instant time) {
    return Instant.ofEpochSecond(
        Math.floorDiv(time.getEpochSecond(), Click.QUARTER_HOUR) * Click.QUARTER_HOUR);
  }

  private void printResult(LinkCopy links, boolean isRunning) {
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("source", directory.toString());
    result.put("links", links.copied());
    result.put("removed", links.removed());
    result.put("taken", links.leftOut());
    result.put("clicks", clicks);
    result.put("complete", !isRunning);
    results.print(
        result,
        "%s: %s and %s added or updated, %s deleted, %d skipped because of conflicts (in %s)%s"
            .formatted(
                directory,
                Plural.of(links.copied(), "link"),
                Plural.of(clicks, "click"),
                Plural.of(links.removed(), "link"),
                links.leftOut(),
                settings.address(),
                isRunning
                    ? "; the source server is still running, so import again after it stops"
                    : ""));
  }
}
