package gotourl.outbound.check;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.Intervals;
import gotourl.concurrent.StopSignal;
import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.LinkCheckStore;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.url.HostSet;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.outbound.SiteClient;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the link checks on a background thread. In a cluster, one server checks, and the others load
 * its results. It changes nothing in a link but an outdated title.
 */
public final class LinkChecker implements AutoCloseable {

  private static final Logger LOG = System.getLogger(LinkChecker.class.getName());

  /** The delay between batches when there is nothing to check, and between loads of the results. */
  private static final Duration IDLE_PAUSE = Duration.ofSeconds(15);

  private final LinkStore links;
  private final LinkCheckStore store;
  private final SiteClient sites;
  private final @Nullable LongConsumer fetchTitle;
  private final InstantSource clock;
  private final Listener listener;
  private final FailureTable table;
  private final StopSignal closing = new StopSignal();
  private final BackgroundLoop loop = new BackgroundLoop();
  private boolean isFailing;
  private Instant refreshedAt = Instant.EPOCH;

  /** The exempt hosts whose failures have been deleted. */
  private HostSet appliedExemptions = HostSet.NONE;

  /** Learns that a link has become broken. If it throws, the link is checked and reported again. */
  public interface Listener {
    void broken(Link link, BrokenLinks.Broken details);
  }

  /**
   * Creates a checker that takes ownership of {@code store}.
   *
   * @param fetchTitle fetches the title of the link with a number, or is null if titles are off
   */
  public LinkChecker(
      LinkStore links,
      LinkCheckStore store,
      SiteClient sites,
      @Nullable LongConsumer fetchTitle,
      InstantSource clock,
      Listener listener) {
    this.listener = listener;
    this.links = links;
    this.store = store;
    this.sites = sites;
    this.fetchTitle = fetchTitle;
    this.clock = clock;
    this.table =
        new FailureTable(
            store, () -> new LinkStates(clock.instant(), links::visits), sites::mayRequest);
  }

  public BrokenLinks brokenLinks() {
    return table;
  }

  /** Stops checking these hosts, and ends the marks of their links. Any thread may call it. */
  public void exempt(HostSet hosts) {
    table.exempt(hosts);
  }

  public void start() {
    loop.start(Thread.ofPlatform().daemon().name("goto-link-checks").unstarted(this::run));
  }

  private void run() {
    attempt(() -> {
      table.refresh();
      return false;
    });
    boolean hasMore = false;
    while (closing.sleep(hasMore ? CheckBatch.REQUEST_SPACING : IDLE_PAUSE)) {
      hasMore = attempt(() -> runBatch(closing::sleep));
    }
  }

  /** Runs one batch if it is this server's turn, and returns whether more links are due. */
  boolean runBatch(CheckBatch.Sleeper sleeper) {
    boolean leads = store.tryLead();
    refresh();
    if (!leads) {
      return false;
    }
    deleteExemptFailures();
    // A batch takes minutes, during which other servers save dismissals.
    CheckBatch.Sleeper refreshing =
        time -> {
          if (Intervals.hasPassed(IDLE_PAUSE, refreshedAt, clock.instant())) {
            refresh();
          }
          return sleeper.sleep(time);
        };
    return new CheckBatch(links, store, table, sites, fetchTitle, clock, refreshing).run(listener);
  }

  private void refresh() {
    table.refresh();
    refreshedAt = clock.instant();
  }

  private void deleteExemptFailures() {
    HostSet hosts = table.exemptHosts();
    if (!hosts.equals(appliedExemptions)) {
      table.update(
          List.of(),
          table.all().stream()
              .flatMap(failure -> await(links.find(failure.number())).stream())
              .filter(link -> hosts.covers(link.target()))
              .map(Link::number)
              .collect(Collectors.toSet()));
      appliedExemptions = hosts;
    }
  }

  /** Runs a step, and logs only the first of several failures in a row. */
  private boolean attempt(BooleanSupplier step) {
    try {
      boolean result = step.getAsBoolean();
      isFailing = false;
      return result;
    } catch (RuntimeException e) {
      LOG.log(isFailing ? Level.DEBUG : Level.WARNING, "link checks failed and will be retried", e);
      isFailing = true;
      return false;
    }
  }

  public void measure(Metrics metrics) {
    metrics.read(
        Metric.OUTBOUND_BROKEN_LINKS,
        () -> table.all().stream().filter(failure -> table.contains(failure.number())).count());
  }

  /** Stops the checks. Close the client first to cancel a request in progress. */
  @Override
  public void close() {
    closing.stop();
    loop.close();
    try (store) {
      table.saveEdits();
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "cannot save the state of the link checks: " + e.getMessage());
    }
  }
}
