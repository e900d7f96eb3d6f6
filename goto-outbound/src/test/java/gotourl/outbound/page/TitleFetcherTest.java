package gotourl.outbound.page;

import static gotourl.support.LoopbackSite.html;
import static gotourl.support.LoopbackSite.respond;
import static gotourl.support.LoopbackSite.status;
import static gotourl.support.Shortening.shortenUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.BrokenLinks;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.PasswordHash;
import gotourl.link.Shortened;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.Shortener;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.metrics.Metrics;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.SiteClient;
import gotourl.support.Keys;
import gotourl.support.LoopbackSite;
import gotourl.support.MemoryStore;
import gotourl.support.Scrape;
import gotourl.support.SiteHabits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the fetcher together with the services that create and edit links. */
class TitleFetcherTest {

  private static final LinkKey KEY = Keys.key("docs");
  private static final AddOptions REUSE = new AddOptions(Optional.empty(), true);
  private static final LinkSettings LIMITED = LinkSettings.NONE.withMaxVisits(1);
  private static final LinkSettings PROTECTED =
      LinkSettings.NONE.withPassword(Optional.of(new PasswordHash("pbkdf2-sha256$x")));

  private Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private final LoopbackSite site = SiteHabits.newSite();
  private final OutboundClient client = LoopbackSite.client();
  private final MemoryStore store = new MemoryStore();
  private final UrlPolicy policy = site.policy();
  private final List<RequestUrl> prefetched = new ArrayList<>();
  private final TitleFetcher titles =
      new TitleFetcher(
          store,
          store,
          new SiteClient(client, policy, store.domains(), () -> now),
          prefetched::add);
  private final Shortener shortener =
      new Shortener(store, store, policy, new Shortener.Options(7, false), titles);
  private final LinkService links = new LinkService(store, store, policy, titles, BrokenLinks.OFF);

  @BeforeEach
  void publishPage() {
    site.on("/page", html("<title>Fetched</title>"));
  }

  @AfterEach
  void close() {
    client.close();
    site.close();
  }

  @Test
  void aNewLinkGetsATitleAndKeepsItsAuthor() {
    create(content("/page").withAuthor(7));
    assertThat(site.requests()).isEmpty();
    fetchAll();
    assertThat(link().metadata().title()).isEqualTo("Fetched");
    assertThat(link().author()).isEqualTo(7);
    assertThat(link().version()).isEqualTo(2);
    assertThat(prefetched).hasSize(1);
  }

  @Test
  void theTargetOfALinkWithAnExternalIdIsRequestedOnlyIfItsDomainAllowsIt() {
    create(content("/page").withMetadata(LinkMetadata.EMPTY.withExternalId("order:1")));
    fetchAll();
    assertThat(site.requests()).isEmpty();
    assertThat(prefetched).isEmpty();

    join(
        store.domains().update(0, domain -> DomainOption.FETCH_WITH_EXTERNAL_ID.set(domain, true)));
    titles.request(link());
    fetchAll();
    assertThat(link().metadata().title()).isEqualTo("Fetched");
  }

  @Test
  void onlyANewTargetIsFetchedAfterAnEdit() {
    join(store.add(KEY, site.url("/imported")));
    edit(VersionMatch.ANY, LinkEdit.NONE.with(LinkField.NOTE, "note"));
    fetchAll();
    edit(VersionMatch.ANY, LinkEdit.NONE.with(LinkField.LONG_URL, site.url("/page")));
    fetchAll();
    edit(VersionMatch.ANY, LinkEdit.NONE.with(LinkField.NOTE, "another note"));
    fetchAll();
    assertThat(site.takeTargets()).containsExactly("/page");
    assertThat(link().metadata().title()).isEqualTo("Fetched");
  }

  @Test
  void aFetchedTitleFollowsTheTarget() {
    createTitled();
    assertThat(titleAfter(to("/article"))).isEqualTo(SiteHabits.TITLE);
  }

  @Test
  void aFetchedTitleEndsIfTheNewTargetGivesNone() {
    createTitled();
    for (String target :
        List.of(site.url("/closed/oauth"), site.url("gone.test", "/"), site.url("/closed/503"))) {
      assertThat(titleAfter(LinkEdit.NONE.with(LinkField.LONG_URL, target))).isEmpty();
      assertThat(titleAfter(to("/page"))).isEqualTo("Fetched");
    }
    site.takeTargets();
    LinkEdit secret = to("/article").with(LinkField.PASSWORD, PROTECTED.password().orElseThrow());
    assertThat(titleAfter(secret)).isEmpty();
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void aTypedTitleStaysUntilItIsCleared() {
    createTitled();
    titleAfter(LinkEdit.NONE.with(LinkField.TITLE, "Mine"));
    titleAfter(LinkEdit.NONE.with(LinkField.TITLE, "Fetched"));
    assertThat(titleAfter(to("/article"))).isEqualTo("Fetched");
    assertThat(titleAfter(LinkEdit.NONE.with(LinkField.TITLE, ""))).isEqualTo(SiteHabits.TITLE);
  }

  @Test
  void aTitleIsStillFetchedAfterARestoreAndARename() {
    createTitled();
    titleAfter(LinkEdit.NONE.with(LinkField.TITLE, "Mine"));
    links.changes().restore(KEY, VersionMatch.ANY, 2, 0);
    edit(VersionMatch.ANY, LinkEdit.NONE.withCode(Optional.of(new LinkEdit.NewCode("new", true))));
    LinkKey renamed = Keys.key("new");
    assertThat(join(store.find(renamed)).orElseThrow().version()).isEqualTo(5);
    links.changes().edit(renamed, VersionMatch.ANY, to("/article"));
    fetchAll();
    assertThat(join(store.find(renamed)).orElseThrow().metadata().title())
        .isEqualTo(SiteHabits.TITLE);
  }

  @Test
  void aLinkThatDoesNotFitIntoTheQueueKeepsItsTitleForNow() {
    createTitled();
    for (int i = 0; i < TitleQueue.CAPACITY; i++) {
      join(shortenUrl(shortener, site.url(i + ".test", "/")));
    }
    edit(VersionMatch.ANY, to("/article"));
    assertThat(dropped()).isEqualTo(1);
    assertThat(link().metadata().title()).isEqualTo("Fetched");
    assertThat(link().hasOutdatedTitle()).isTrue();
  }

  @Test
  void aFetchedTitleFollowsABulkChange() {
    createTitled();
    links.changes().saveInBulk(link(), link().content().withTarget(site.url("/article")));
    fetchAll();
    assertThat(link().metadata().title()).isEqualTo(SiteHabits.TITLE);
  }

  @Test
  void aTitleThatIsFetchedAgainAfterAnOutageCausesNoEditConflict() {
    createTitled();
    site.on("/busy", status(503));
    assertThat(titleAfter(to("/busy"))).isEmpty();
    site.on("/busy", html("<title>Back</title>"));
    titles.fetch(link().number());
    assertThat(link().version()).isEqualTo(5);
    assertThat(edit(VersionMatch.of(Set.of(2)), LinkEdit.NONE)).isInstanceOf(Stale.class);
    for (int seen = 3; seen <= 5; seen++) {
      assertThat(edit(VersionMatch.of(Set.of(seen)), LinkEdit.NONE)).isInstanceOf(Saved.class);
    }
  }

  private void createTitled() {
    create(content("/page"));
    fetchAll();
  }

  private LinkEdit to(String path) {
    return LinkEdit.NONE.with(LinkField.LONG_URL, site.url(path));
  }

  private String titleAfter(LinkEdit change) {
    assertThat(edit(VersionMatch.ANY, change)).isInstanceOf(Saved.class);
    fetchAll();
    return link().metadata().title();
  }

  @Test
  void protectedLinksAreNeverFetchedEvenIfProtectedWhileWaiting() {
    for (LinkSettings settings : List.of(LIMITED, PROTECTED)) {
      create(content("/page").withSettings(settings));
      fetchAll();
      join(store.remove(KEY, LinkStore.ANY_VERSION));
      create(content("/page"));
      join(store.replace(KEY, 1, content("/page").withSettings(settings)));
      fetchAll();
      join(store.remove(KEY, LinkStore.ANY_VERSION));
    }
    assertThat(site.requests()).isEmpty();
    assertThat(prefetched).isEmpty();
  }

  @Test
  void errorPagesOtherContentAndOurOwnDomainGiveNoTitle() {
    byte[] page = "<title>Wrong</title>".getBytes(UTF_8);
    site.on("/error", respond(404, page, "Content-Type", "text/html"));
    site.on("/text", respond(200, page, "Content-Type", "text/plain"));
    site.on("/back", status(302, "Location", site.url("own.test", "/page")));
    for (String path : List.of("/error", "/text", "/back")) {
      create(content(path));
      fetchAll();
      assertThat(link().version()).isEqualTo(1);
      assertThat(site.takeTargets()).containsExactly(path);
      join(store.remove(KEY, 1));
    }
  }

  @Test
  void theStartOfAnOversizedPageIsUsed() {
    site.on("/big", html("<meta property=og:title content=Big><script>" + "x".repeat(2 << 20)));
    create(content("/big"));
    fetchAll();
    assertThat(link().metadata().title()).isEqualTo("Big");
  }

  @Test
  void anEditDuringTheFetchWins() {
    assertThat(afterRace(content("/race").withMetadata(new LinkMetadata("Mine", ""))))
        .isEqualTo(new LinkMetadata("Mine", ""));
    assertThat(afterRace(content("/other"))).isEqualTo(LinkMetadata.EMPTY);
    assertThat(afterRace(content("/race").withSettings(PROTECTED))).isEqualTo(LinkMetadata.EMPTY);
    assertThat(afterRace(content("/race").withMetadata(new LinkMetadata("", "note"))))
        .isEqualTo(new LinkMetadata("Fetched", "note"));
  }

  private LinkMetadata afterRace(LinkContent edited) {
    site.on(
        "/race",
        exchange -> {
          join(store.replace(KEY, 1, edited));
          html("<title>Fetched</title>").handle(exchange);
        });
    create(content("/race"));
    fetchAll();
    LinkMetadata result = link().metadata();
    join(store.remove(KEY, LinkStore.ANY_VERSION));
    return new LinkMetadata(result.title(), result.note());
  }

  @Test
  void aFetchedTitleCausesNoEditConflictButOtherChangesDo() {
    VersionMatch first = VersionMatch.of(Set.of(1));
    create(content("/page"));
    fetchAll();
    assertThat(edit(first, LinkEdit.NONE.with(LinkField.NOTE, "note"))).isInstanceOf(Saved.class);
    assertThat(link().metadata().title()).isEqualTo("Fetched");
    assertThat(link().metadata().note()).isEqualTo("note");
    assertThat(edit(first, LinkEdit.NONE)).isInstanceOf(Stale.class);
    assertThat(edit(VersionMatch.of(Set.of(2)), LinkEdit.NONE)).isInstanceOf(Stale.class);

    join(store.remove(KEY, LinkStore.ANY_VERSION));
    create(content("/page"));
    fetchAll();
    assertThat(links.changes().remove(KEY, first)).isInstanceOf(LinkStore.Deleted.class);
  }

  @Test
  void repeatingARequestWithReuseFindsTheSameLink() {
    store.reuse(LinkStore.Reuse.READY);
    LinkContent content = content("/page");
    List<Supplier<CompletionStage<Shortened>>> requests =
        List.of(
            () -> shortener.shortenAccepted(store.domain(), content, "docs", REUSE),
            () ->
                shortener.shortenAccepted(
                    store.domain(),
                    content.withSettings(LinkSettings.NONE.withCrawlable(true)),
                    CodeFormat.DEFAULT,
                    REUSE,
                    shortener.anonymousGuard()));
    for (var request : requests) {
      assertThat(join(request.get())).isInstanceOf(Saved.class);
      fetchAll();
      assertThat(((Existing) join(request.get())).link().metadata().title()).isEqualTo("Fetched");
    }
  }

  @Test
  void aBulkRequestIsSpacedOutAndLimitedPerHost() {
    for (int i = 0; i < TitleQueue.MAX_PER_HOST + 5; i++) {
      join(shortenUrl(shortener, site.url("/page")));
    }
    join(shortenUrl(shortener, site.url("other.test", "/other")));
    assertThat(List.of(titles.fetchNext(), titles.fetchNext(), titles.fetchNext()))
        .containsExactly(true, true, false);
    assertThat(site.takeTargets()).containsExactly("/page", "/other");
    assertThat(dropped()).isEqualTo(5);

    site.on("/page", status(429));
    fetchAll();
    assertThat(site.takeTargets()).containsExactly("/page");
    assertThat(dropped()).isEqualTo(TitleQueue.MAX_PER_HOST + 3);
  }

  @Test
  void theQueueIsLimited() {
    for (int i = 0; i <= TitleQueue.CAPACITY; i++) {
      join(shortenUrl(shortener, site.url(i + ".test", "/")));
    }
    assertThat(dropped()).isEqualTo(1);
  }

  private double dropped() {
    Metrics metrics = new Metrics();
    titles.measure(metrics);
    return new Scrape(new String(metrics.text(), UTF_8))
        .value("goto_outbound_titles_dropped_total");
  }

  private void fetchAll() {
    do {
      now = now.plusSeconds(1);
    } while (titles.fetchNext());
  }

  private LinkContent content(String path) {
    return LinkContent.to(site.url(path));
  }

  private void create(LinkContent content) {
    assertThat(join(shortener.shorten(content, KEY.code()))).isInstanceOf(Saved.class);
  }

  private Edited edit(VersionMatch versions, LinkEdit change) {
    return links.changes().edit(KEY, versions, change);
  }

  private Link link() {
    return join(store.find(KEY)).orElseThrow();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
