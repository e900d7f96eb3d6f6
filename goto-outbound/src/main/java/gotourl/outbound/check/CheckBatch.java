package gotourl.outbound.check;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.Intervals;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkCheckStore;
import gotourl.link.LinkCheckStore.FailingLink;
import gotourl.link.LinkCheckStore.Progress;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.Fingerprint;
import gotourl.outbound.SiteClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One step of the link checks. It rechecks a few failing links, continues the walk over all links,
 * and saves the results. With every request timing out, it takes less than 15 minutes.
 */
final class CheckBatch {

  static final int MAX_RECHECKS = 8;
  static final int MAX_WALKED = 16;

  /** The minimum time between the starts of two walks over all links. */
  static final Duration ROUND_INTERVAL = Duration.ofDays(1);

  /** The time between the checks of a failing link, so that a short outage does not mark it. */
  static final Duration RECHECK_INTERVAL = Duration.ofHours(6);

  static final Duration REQUEST_SPACING = Duration.ofSeconds(1);
  static final Duration HOST_SPACING = Duration.ofSeconds(5);

  /** Waits, and returns false if the server is shutting down. */
  interface Sleeper {
    boolean sleep(Duration time);
  }

  private record Checked(Link link, String target, CheckResult result, Instant time) {
    boolean isUnreachable() {
      return result instanceof CheckResult.Failed && !result.hasResponse();
    }
  }

  private final LinkStore links;
  private final LinkCheckStore store;
  private final FailureTable table;
  private final SiteClient sites;
  private final @Nullable LongConsumer fetchTitle;
  private final InstantSource clock;
  private final Sleeper sleeper;

  private final SequencedMap<Long, Checked> checked = new LinkedHashMap<>();
  private final Set<Long> cleared = new HashSet<>();
  private boolean isStopping;

  CheckBatch(
      LinkStore links,
      LinkCheckStore store,
      FailureTable table,
      SiteClient sites,
      @Nullable LongConsumer fetchTitle,
      InstantSource clock,
      Sleeper sleeper) {
    this.links = links;
    this.store = store;
    this.table = table;
    this.sites = sites;
    this.fetchTitle = fetchTitle;
    this.clock = clock;
    this.sleeper = sleeper;
  }

  /** Runs the batch, and returns whether more links are due. */
  boolean run(LinkChecker.Listener listener) {
    Progress before = store.progress();
    boolean hasMoreFailures = recheck();
    Progress walked = walk(before);
    long reachable = lastReachable().orElse(before.reachable());
    boolean isOnline =
        checked.values().stream().noneMatch(Checked::isUnreachable) || responds(reachable);
    if (isStopping) {
      return false; // The next start repeats this batch.
    }
    table.refresh(); // Another server may have saved a dismissal.
    saveResults(listener, isOnline);
    Progress after = new Progress(walked.roundStarted(), walked.next(), reachable);
    if (!after.equals(before)) {
      store.saveProgress(after);
    }
    return hasMoreFailures || !walked.equals(before);
  }

  /** Checks the failing links that have waited longest, and returns whether more may be due. */
  private boolean recheck() {
    List<FailingLink> due =
        table.all().stream()
            .filter(failure ->
                Intervals.hasPassed(
                    FailureTable.isBroken(failure) ? ROUND_INTERVAL : RECHECK_INTERVAL,
                    failure.details().checkedAt(),
                    clock.instant()))
            .sorted(Comparator.comparing(failure -> failure.details().checkedAt()))
            .limit(MAX_RECHECKS)
            .toList();
    due.forEach(failure -> check(failure.number()));
    return due.size() == MAX_RECHECKS;
  }

  /** Checks the next links. After the last one, the walk waits for new links or the next round. */
  private Progress walk(Progress from) {
    ListRequest request =
        new ListRequest(
            new Cursor(ListRequest.Order.OLDEST, from.next()), MAX_WALKED, LinkFilter.ALL);
    if (!(links.list(request).join() instanceof LinkStore.Page page)) {
      return from; // The store is busy, so the next batch tries again.
    }
    long next = from.next();
    for (Link link : page.links()) {
      if (target(link).isPresent()
          && table.find(link).isEmpty()
          && !checked.containsKey(link.number())) {
        check(link.number());
      }
      // This catches up with the titles that did not fit into the queue after a bulk change.
      if (fetchTitle != null
          && link.hasOutdatedTitle()
          && sites.target(link).map(url -> awaitTurn(url.host())).orElse(true)) {
        fetchTitle.accept(link.number());
      }
      next = link.number() + 1;
    }
    next = page.next().map(Cursor::number).orElse(next);
    Instant started = from.next() == 0 && next > 0 ? clock.instant() : from.roundStarted();
    boolean startsOver =
        page.next().isEmpty() && Intervals.hasPassed(ROUND_INTERVAL, started, clock.instant());
    return new Progress(started, startsOver ? 0 : next, from.reachable());
  }

  private void check(long number) {
    request(number)
        .ifPresentOrElse(result -> checked.put(number, result), () -> cleared.add(number));
  }

  /** Requests a link's target in its turn. Returns empty if the link is not to be checked. */
  private Optional<Checked> request(long number) {
    Optional<RequestUrl> planned = find(number).flatMap(this::target);
    if (planned.isEmpty()) {
      return Optional.empty();
    }
    boolean hasTurn = awaitTurn(planned.get().host());
    // The link may have been given a password while it was waiting.
    return find(number)
        .flatMap(link -> {
          Link visited = states().withExpiredUrlAsTarget(link);
          return target(visited)
              .map(url ->
                  hasTurn
                      ? CheckResult.of(sites, url, table.exemptHosts())
                      : new CheckResult.Inconclusive())
              .map(result ->
                  new Checked(
                      link, visited.target(), result, Instant.ofEpochMilli(clock.millis())));
        });
  }

  /** Waits for the host's turn. Returns false if the host is paused or is busy with titles. */
  private boolean awaitTurn(String host) {
    if (sites.isPaused(host) || !sleep(REQUEST_SPACING)) {
      return false;
    }
    Duration wait = sites.tryTakeTurn(host, HOST_SPACING);
    return wait.isZero()
        || (wait.compareTo(HOST_SPACING) <= 0
            // The extra millisecond covers the difference between the timer and the clock.
            && sleep(wait.plusMillis(1))
            && sites.tryTakeTurn(host, HOST_SPACING).isZero());
  }

  private boolean sleep(Duration time) {
    isStopping = isStopping || !sleeper.sleep(time);
    return !isStopping;
  }

  private Optional<Long> lastReachable() {
    return checked.reversed().values().stream()
        .filter(each -> each.result.hasResponse())
        .map(each -> each.link.number())
        .findFirst();
  }

  /** Tests this server's own network with a site that has responded before. */
  private boolean responds(long number) {
    return number != Progress.NO_LINK
        && request(number).filter(each -> each.result.hasResponse()).isPresent();
  }

  private void saveResults(LinkChecker.Listener listener, boolean isOnline) {
    List<FailingLink> failed = new ArrayList<>();
    for (Checked each : checked.values()) {
      CheckResult result =
          each.isUnreachable() && !isOnline ? new CheckResult.Inconclusive() : each.result;
      Optional<FailingLink> previous = table.find(each.link);
      switch (result) {
        case CheckResult.Failed(Reason reason, int status) -> {
          FailingLink failure = failure(each, previous, reason, status);
          failed.add(failure);
          if (FailureTable.isMarked(failure) && previous.filter(FailureTable::isMarked).isEmpty()) {
            listener.broken(each.link, failure.details());
          }
        }
        // A failure of the same kind has ended, or was counted by an older version.
        case CheckResult.Doubtful(Reason reason, int status)
            when previous.filter(old -> !isOfKind(old, reason, status)).isPresent() ->
            failed.add(postponed(previous.get(), each.time));
        case CheckResult.Inconclusive _ when previous.isPresent() ->
            failed.add(postponed(previous.get(), each.time));
        default -> cleared.add(each.link.number());
      }
    }
    table.update(failed, cleared);
  }

  private static FailingLink failure(
      Checked check, Optional<FailingLink> previous, Reason reason, int status) {
    // After a dismissal, another kind of failure must be confirmed like a first one.
    Optional<FailingLink> continued =
        previous.filter(old -> !old.isDismissed() || isOfKind(old, reason, status));
    Instant since = continued.map(failure -> failure.details().since()).orElse(check.time);
    return new FailingLink(
        check.link.number(),
        Fingerprint.of(check.target),
        continued.map(FailingLink::count).orElse(0) + 1,
        new Broken(since, check.time, reason, status),
        previous.map(FailingLink::dismissal).orElse(""));
  }

  private static boolean isOfKind(FailingLink failure, Reason reason, int status) {
    return failure.details().reason() == reason && failure.details().status() == status;
  }

  private static FailingLink postponed(FailingLink failure, Instant time) {
    Broken details = failure.details();
    return new FailingLink(
        failure.number(),
        failure.targetHash(),
        failure.count(),
        new Broken(details.since(), time, details.reason(), details.status()));
  }

  private LinkStates states() {
    return new LinkStates(clock.instant(), links::visits);
  }

  /** Returns the target or the expired URL, whichever visitors get now, if it is to be checked. */
  private Optional<RequestUrl> target(Link stored) {
    Link link = states().withExpiredUrlAsTarget(stored);
    return states().of(link) == LinkState.ACTIVE && !table.exemptHosts().covers(link.target())
        ? sites.target(link)
        : Optional.empty();
  }

  private Optional<Link> find(long number) {
    return await(links.find(number));
  }
}
