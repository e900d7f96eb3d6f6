package gotourl.outbound.check;

import static gotourl.support.LoopbackSite.status;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AutoTitles;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkEdit;
import gotourl.link.LinkService;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.PasswordHash;
import gotourl.link.VersionMatch;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.SiteClient;
import gotourl.support.Keys;
import gotourl.support.LoopbackSite;
import gotourl.support.MemoryStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the checks with a simulated clock, which their pauses advance. */
class LinkCheckerTest {
  private final List<String> reported = new ArrayList<>();

  @TempDir private Path directory;
  private volatile Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private final LoopbackSite site = new LoopbackSite();
  private final OutboundClient client = LoopbackSite.client();
  private final MemoryStore store = new MemoryStore();
  private LinkChecker checker;

  @BeforeEach
  void restart() {
    SiteClient sites = new SiteClient(client, site.policy(), () -> now);
    checker =
        new LinkChecker(
            store,
            new LinkCheckFiles(directory),
            sites,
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
  void onlyMissingPagesServerErrorsAndUnreachableSitesFail() {
    List<Link> links = new ArrayList<>();
    for (int status : new int[] {200, 400, 401, 403, 404, 410, 429, 500, 503, 999}) {
      site.on("/" + status, status(status));
      links.add(add("s" + status, site.url("s" + status + ".test", "/" + status)));
    }
    site.on("/loop", status(302, "Location", "/loop"));
    site.on("/own", status(302, "Location", site.url("own.test", "/404")));
    site.on("/down", status(503, "Retry-After", "60"));
    for (String path : List.of("loop", "own", "down")) {
      links.add(add(path, site.url(path + "s.test", "/" + path)));
    }
    links.add(add("dns", site.url("gone.test", "/")));
    runThreeTimes();
    assertThat(
            links.stream().filter(link -> broken(link).isPresent()).map(link -> link.key().code()))
        .containsExactly("s404", "s410", "s500", "s503", "loop", "dns");
  }

  @Test
  void failuresDoNotCountWhileOurOwnNetworkIsDown() {
    site.on("/good", status(200));
    site.on("/bad", status(200));
    Link bad = add("bad", site.url("bad.test", "/bad"));
    Link good = add("good", site.url("/good"));
    runAfter(Duration.ZERO);

    site.on("/good", _ -> {});
    site.on("/bad", _ -> {});
    runThreeTimes();
    assertThat(new LinkCheckFiles(directory).failures()).isEmpty();

    site.on("/good", status(200));
    runThreeTimes();
    assertThat(broken(bad).map(Broken::reason)).hasValue(Reason.CONNECTION);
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
    join(
        links
            .changes()
            .edit(
                edited.key(),
                VersionMatch.ANY,
                LinkEdit.NONE.withTarget(Optional.of(site.url("/new")))));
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
      assertThat(batches).isLessThan(10);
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

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
