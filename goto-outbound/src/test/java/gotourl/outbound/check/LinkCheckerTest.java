package gotourl.outbound.check;

import static gotourl.support.LoopbackSite.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.Link;
import gotourl.link.LinkCheckStore.FailingLink;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.PasswordHash;
import gotourl.link.field.LinkField;
import gotourl.link.service.AutoTitles;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.HostSet;
import gotourl.link.url.TargetHost;
import gotourl.outbound.Fingerprint;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.SiteClient;
import gotourl.outbound.page.TitleFetcher;
import gotourl.support.Keys;
import gotourl.support.LoopbackSite;
import gotourl.support.MemoryStore;
import gotourl.support.SiteHabits;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the link checker with a simulated clock. When the checker pauses, the clock advances
 * instead.
 */
class LinkCheckerTest {
  private final List<String> reported = new ArrayList<>();

  @TempDir private Path directory;
  private volatile Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private final LoopbackSite site = SiteHabits.newSite();
  private final OutboundClient client = LoopbackSite.client();
  private final MemoryStore store = new MemoryStore();
  private LinkChecker checker;

  @BeforeEach
  void restart() {
    SiteClient sites = new SiteClient(client, site.policy(), store.domains(), () -> now);
    checker =
        new LinkChecker(
            store,
            new LinkCheckFiles(directory),
            sites,
            new TitleFetcher(store, store, sites, _ -> {})::fetch,
            () -> now,
            (link, _) -> reported.add(link.key().code()));
  }

  @AfterEach
  void close() {
    client.close();
    site.close();
  }

  @Test
  void aLinkIsMarkedAfterThreeFailuresHoursApartAndUnmarkedOnSuccess() {
    Link link = add("a", site.url("/a"));
    Instant first = now.plus(CheckBatch.REQUEST_SPACING);
    runAfter(Duration.ZERO);
    runAfter(Duration.ofHours(1));
    runAfter(CheckBatch.RECHECK_INTERVAL);
    assertThat(site.takeTargets()).hasSize(2);
    assertThat(broken(link)).isEmpty();

    runAfter(CheckBatch.RECHECK_INTERVAL);
    Broken expected = new Broken(first, now, Reason.STATUS, 404);
    assertThat(broken(link)).hasValue(expected);
    assertThat(checker.brokenLinks().condition(true).isMetBy(link)).isTrue();
    assertThat(checker.brokenLinks().condition(false).isMetBy(link)).isFalse();
    assertThat(store.peek(link.key())).isEqualTo(new LinkStore.Peek.Found(link));

    restart();
    runAfter(Duration.ZERO);
    assertThat(broken(link)).hasValue(expected);
    site.on("/a", status(200));
    runAfter(CheckBatch.ROUND_INTERVAL);
    assertThat(broken(link)).isEmpty();
    assertThat(new LinkCheckFiles(directory).failures()).isEmpty();
  }

  @Test
  void theExpiredUrlIsCheckedWhileVisitorsGetIt() {
    LinkSettings over = LinkSettings.NONE.withExpiredUrl(Optional.of(site.url("/over")));
    LinkSettings ending = over.withValidUntil(Optional.of(now.plus(Duration.ofDays(10))));
    Link sale = add("sale", ending);
    Link once = add("once", over.withMaxVisits(1));
    add("off", ending.withEnabled(false));
    add("gone", LinkSettings.NONE.withValidUntil(Optional.of(now)));
    runThreeTimes();
    assertThat(site.takeTargets()).containsOnly("/sale");
    checker.brokenLinks().setDismissed(sale, true);

    join(store.countVisit(once.key(), once.number()));
    runAfter(Duration.ofDays(10));
    assertThat(broken(sale)).isEmpty();
    runThreeTimes();
    assertThat(site.takeTargets()).containsOnly("/over");
    assertThat(reported).containsExactly("sale", "sale", "once");
    assertThat(broken(sale)).isPresent();
    assertThat(broken(once)).isPresent();

    checker.brokenLinks().edited(sale, sale.withContent(sale.content().withSettings(over)));
    assertThat(checker.brokenLinks().contains(sale.number())).isFalse();
  }

  @Test
  void theListenerIsNotifiedOnceThatALinkIsBroken() {
    add("a", site.url("/a"));
    runAfter(Duration.ZERO);
    runAfter(CheckBatch.RECHECK_INTERVAL);
    assertThat(reported).isEmpty();

    runThreeTimes();
    restart();
    runAfter(CheckBatch.ROUND_INTERVAL);
    assertThat(reported).containsExactly("a");
  }

  @Test
  void aLinkIsMarkedOnlyIfABrowserWouldFailToo() {
    site.on("/own", status(302, "Location", site.url("own.test", "/404")));
    List<String> working = new ArrayList<>(List.of(site.url("/own")));
    for (int status : new int[] {400, 401, 403, 429}) {
      site.on("/" + status, status(status));
      working.add(site.url("s" + status + ".test", "/" + status));
    }
    Stream.of("/open/", "/closed/")
        .forEach(prefix -> site.paths(prefix).forEach(path -> working.add(site.url(path))));
    Stream.of("wiki", "nas.local", "git.example.internal", "hr.corp", "router.home.arpa")
        .forEach(host -> working.add(site.url(host, "/")));
    List<String> failing = site.paths("/broken/").stream().map(site::url).toList();
    List<Link> links = new ArrayList<>();
    Stream.concat(working.stream(), failing.stream())
        .forEach(target -> links.add(add("k" + links.size(), target)));
    runThreeTimes();
    assertThat(links.stream().filter(link -> broken(link).isPresent()).map(Link::target))
        .isNotEmpty()
        .isEqualTo(failing);
  }

  @Test
  void aDismissalHoldsUntilAnotherFailureIsConfirmed() {
    Link link = add("a", site.url("/a"));
    assertThat(checker.brokenLinks().setDismissed(link, true)).isFalse();
    runThreeTimes();
    assertThat(checker.brokenLinks().setDismissed(link, true)).isTrue();
    assertThat(checker.brokenLinks().contains(link.number())).isFalse();
    restart();
    for (int status : new int[] {404, 502, 404, 404, 404, 500, 500}) {
      site.on("/a", status(status));
      runAfter(CheckBatch.ROUND_INTERVAL);
      assertThat(broken(link)).isEmpty();
      assertThat(checker.brokenLinks().dismissed(link).isPresent()).isEqualTo(status == 404);
    }
    assertThat(reported).hasSize(1);

    runAfter(CheckBatch.ROUND_INTERVAL);
    assertThat(broken(link).map(Broken::status)).hasValue(500);
    assertThat(reported).hasSize(2);
  }

  @Test
  void aDismissalCanBeUndoneAndFollowsANewCodeButNotANewTarget() {
    Link link = add("a", site.url("/a"));
    runThreeTimes();
    checker.brokenLinks().setDismissed(link, true);
    checker.brokenLinks().setDismissed(link, false);
    assertThat(broken(link)).isPresent();

    checker.brokenLinks().setDismissed(link, true);
    Link renamed = edit(link, LinkEdit.NONE.withCode(Optional.of(new LinkEdit.NewCode("b", true))));
    runThreeTimes();
    assertThat(checker.brokenLinks().dismissed(renamed)).isPresent();
    assertThat(reported).containsExactly("a");

    Link moved = edit(renamed, LinkEdit.NONE.with(LinkField.LONG_URL, site.url("/b")));
    runThreeTimes();
    assertThat(broken(moved)).isPresent();
    assertThat(reported).containsExactly("a", "b");
  }

  @Test
  void exemptHostsLoseTheirMarksAndAreNotChecked() {
    site.on("/out", status(302, "Location", site.url("git.code.test", "/moved")));
    Link exempt = add("exempt", site.url("git.code.test", "/private"));
    Link indirect = add("indirect", site.url("/out"));
    Link other = add("other", site.url("barcode.test", "/other"));
    runThreeTimes();
    checker.exempt(HostSet.of(List.of(new TargetHost("code.test"))));
    assertThat(broken(exempt)).isEmpty();
    runAfter(Duration.ZERO);
    assertThat(checker.brokenLinks().contains(exempt.number())).isFalse();

    site.takeTargets();
    runThreeTimes();
    assertThat(site.takeTargets()).doesNotContain("/private");
    assertThat(broken(indirect)).isEmpty();
    assertThat(broken(other)).isPresent();
  }

  @Test
  void theWalkRefreshesOutdatedTitlesAndRetriesAfterATemporaryFailure() {
    LinkMetadata outdated = LinkMetadata.EMPTY.withTitleFrom("https://old.example/", "Old", 0);
    Link link = add("a", site.url("/a"));
    join(store.replace(link.key(), 1, link.content().withMetadata(outdated)));
    site.on("/a", status(503));
    runThreeTimes();
    assertThat(join(store.find(link.key())).orElseThrow().metadata().title()).isEmpty();

    site.on("/a", LoopbackSite.html("<title>New</title>"));
    runThreeTimes();
    Link refreshed = join(store.find(link.key())).orElseThrow();
    assertThat(refreshed.metadata().title()).isEqualTo("New");
    assertThat(refreshed.version()).isEqualTo(4);
  }

  private Link edit(Link link, LinkEdit change) {
    LinkService links =
        new LinkService(store, store, site.policy(), AutoTitles.OFF, checker.brokenLinks());
    return ((LinkStore.Saved) links.changes().edit(link.key(), VersionMatch.ANY, change)).link();
  }

  @Test
  void aMarkThatAnOlderVersionSetForStatus503Ends() {
    Link link = add("shop", site.url("/closed/503"));
    Broken details = new Broken(now, now, Reason.STATUS, 503);
    var failure = new FailingLink(link.number(), Fingerprint.of(link.target()), 9, details);
    new LinkCheckFiles(directory).update(List.of(failure), Set.of());
    runAfter(CheckBatch.ROUND_INTERVAL);
    assertThat(broken(link)).isEmpty();
  }

  @Test
  void failuresDoNotCountWhileOurOwnNetworkIsDown() {
    site.on("/good", status(200));
    site.on("/bad", status(200));
    Link bad = add("bad", site.url("bad.test", "/bad"));
    Link good = add("good", site.url("/good"));
    runAfter(Duration.ZERO);

    HttpHandler unresolvable = status(302, "Location", site.url("gone.test", "/"));
    site.on("/good", unresolvable);
    site.on("/bad", unresolvable);
    runThreeTimes();
    assertThat(new LinkCheckFiles(directory).failures()).isEmpty();

    site.on("/good", status(200));
    runThreeTimes();
    assertThat(broken(bad).map(Broken::reason)).hasValue(Reason.DNS);
    assertThat(broken(good)).isEmpty();
  }

  @Test
  void inactiveAndProtectedLinksAreNotRequested() {
    LinkSettings none = LinkSettings.NONE;
    List<LinkSettings> skipped =
        List.of(
            none.withMaxVisits(5),
            none.withPassword(Optional.of(new PasswordHash("pbkdf2-sha256$x"))),
            none.withEnabled(false),
            none.withTrashed(true),
            none.withValidUntil(Optional.of(now.minusSeconds(1))));
    for (LinkSettings settings : skipped) {
      join(
          store.add(
              Keys.key("k" + skipped.indexOf(settings)),
              LinkContent.to(site.url("/")).withSettings(settings)));
    }
    Link late = add("late", site.url("/"));
    checker.runBatch(_ -> {
      join(
          store.replace(
              late.key(), LinkStore.ANY_VERSION, late.content().withSettings(skipped.getFirst())));
      return true;
    });
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void aMarkEndsWhenTheTargetChangesOrTheLinkIsDeleted() {
    Link edited = add("edited", site.url("/a"));
    Link deleted = add("deleted", site.url("/b"));
    runThreeTimes();
    LinkService links =
        new LinkService(store, store, site.policy(), AutoTitles.OFF, checker.brokenLinks());
    assertThat(checker.brokenLinks().contains(edited.number())).isTrue();
    assertThat(broken(edited.withContent(LinkContent.to(site.url("/new"))))).isEmpty();

    site.on("/new", status(200));

    links
        .changes()
        .edit(
            edited.key(),
            VersionMatch.ANY,
            LinkEdit.NONE.with(LinkField.LONG_URL, site.url("/new")));
    assertThat(checker.brokenLinks().contains(edited.number())).isFalse();
    checker.close();
    assertThat(new LinkCheckFiles(directory).failures()).hasSize(1);

    restart();
    join(store.remove(deleted.key(), LinkStore.ANY_VERSION));
    runAfter(CheckBatch.ROUND_INTERVAL);
    assertThat(new LinkCheckFiles(directory).failures()).isEmpty();
  }

  @Test
  void theWalkIsSpacedOutResumesAfterARestartAndRepeatsDaily() {
    int count = CheckBatch.MAX_WALKED + 4;
    List<Instant> times = new CopyOnWriteArrayList<>();
    site.on(
        "/",
        exchange -> {
          times.add(now);
          status(200).handle(exchange);
        });
    List<String> targets = IntStream.range(0, count).mapToObj(i -> "/?" + i).toList();
    targets.forEach(target -> add("k" + targets.indexOf(target), site.url(target)));
    assertThat(checker.runBatch(this::sleep)).isTrue();
    for (int i = 1; i < times.size(); i++) {
      assertThat(Duration.between(times.get(i - 1), times.get(i)))
          .isGreaterThanOrEqualTo(CheckBatch.HOST_SPACING);
    }
    restart();
    runAfter(Duration.ZERO);
    assertThat(site.takeTargets()).isEqualTo(targets);

    add("new", site.url("/?new"));
    runAfter(Duration.ofHours(1));
    assertThat(site.takeTargets()).containsExactly("/?new");
    runAfter(CheckBatch.ROUND_INTERVAL);
    assertThat(site.takeTargets()).hasSize(count + 1);
  }

  @Test
  void aHostThatAsksForAPauseIsSkipped() {
    site.on("/busy", status(429, "Retry-After", "3600"));
    add("a", site.url("/busy"));
    add("b", site.url("/skipped"));
    add("c", site.url("other.test", "/other"));
    runAfter(Duration.ZERO);
    assertThat(site.takeTargets()).containsExactly("/busy", "/other");
  }

  private void runThreeTimes() {
    for (int i = 0; i < FailureTable.FAILURES_UNTIL_BROKEN; i++) {
      runAfter(CheckBatch.ROUND_INTERVAL);
    }
  }

  /** Lets time pass, and runs batches until nothing is due. */
  private void runAfter(Duration time) {
    now = now.plus(time);
    for (int batches = 0; checker.runBatch(this::sleep); batches++) {
      assertThat(batches).isLessThan(20);
    }
  }

  private boolean sleep(Duration time) {
    now = now.plus(time);
    return true;
  }

  private Optional<Broken> broken(Link link) {
    return checker.brokenLinks().of(link);
  }

  private Link add(String code, String target) {
    return ((LinkStore.Saved) join(store.add(Keys.key(code), target))).link();
  }

  private Link add(String code, LinkSettings settings) {
    Link link = add(code, site.url("/" + code));
    return ((LinkStore.Saved)
            join(store.replace(link.key(), 1, link.content().withSettings(settings))))
        .link();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
