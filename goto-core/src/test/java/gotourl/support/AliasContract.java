package gotourl.support;

import static gotourl.support.Keys.key;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Aliases;
import gotourl.link.Domains;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkState;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest;
import gotourl.link.Shortened;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.Shortener;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests aliases, which are additional short codes of a link. The test class of each storage engine
 * inherits these tests.
 */
public abstract class AliasContract extends LinkStoreContract {

  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of()));

  @Test
  void aliasesFollowTheirLinkUntilTheyAreRemoved() {
    Link link = ((Saved) createLink("docs", "a", "b")).link();
    assertThat(link.version()).isEqualTo(1);
    assertThat(resolved("a")).contains(link);

    Edited edited = edit(store, "docs", aliases("b", "c"));

    assertThat(edited).isEqualTo(new Saved(stored("docs").orElseThrow()));
    assertThat(metadata("docs").aliases()).containsExactly("b", "c");
    assertThat(metadata("docs").previousCodes()).isEmpty();
    assertThat(stored("a")).isEmpty();
    assertThat(resolved("b")).isEqualTo(resolved("c")).isEqualTo(stored("docs"));
    await(store.remove(key("b"), ANY));
    assertThat(metadata("docs").aliases()).containsExactly("c");
    await(store.purge(key("docs"), ANY));
    assertThat(stored("c")).isEmpty();
  }

  @Test
  void aliasesSurviveACodeChangeAndCanBecomeTheCode() {
    createLink("docs", "a", "b");
    edit(store, "docs", renameTo("manual"));
    assertThat(metadata("manual").aliases()).containsExactly("a", "b");
    assertThat(resolved("a")).isEqualTo(stored("manual"));

    edit(store, "manual", renameTo("a"));
    assertThat(metadata("a").aliases()).containsExactly("b");
    edit(store, "a", aliases());

    assertThat(stored("b")).isEmpty();
    assertThat(metadata("a").previousCodes()).containsExactly("docs", "manual");
    assertThat(resolved("docs")).isEqualTo(stored("a"));
  }

  @Test
  void theLinksOfAPrivateDomainStayActiveAndAreNotMarkedPrivate() {
    NamedDomain domain =
        ((Domains.Saved) await(store.domains().create("team.example", false, Fallbacks.NONE)))
            .domain();
    LinkKey before = LinkKey.ofStored(domain.domain(), "before");
    LinkKey after = before.withCode("after");
    LinkKey renamed = before.withCode("renamed");
    LinkContent content = LinkContent.to("http://a/");
    LinkService service = new LinkService(store, POLICY);
    await(store.add(before, content));

    await(
        store
            .domains()
            .update(domain.number(), old -> old.withOptions(DomainOptions.NONE.withPrivate(true))));
    await(store.add(after, content));
    await(store.move(after, 1, renamed, content, true));

    LinkFilter active =
        LinkFilter.of(new LinkFilter.InState(Set.of(LinkState.ACTIVE), service.states()));
    var page =
        (LinkStore.Page)
            store.list(ListRequest.first(ListRequest.Order.OLDEST, 10).withFilter(active)).join();
    assertThat(page.links()).extracting(Link::key).containsExactly(before, renamed);
    assertThat(page.links()).noneMatch(link -> link.settings().isPrivate());
  }

  @Test
  void aTakenAliasChangesNothing() {
    createLink("blog", "news");
    Link link = ((Saved) createLink("docs", "old")).link();

    assertThat(edit(store, "docs", aliases("a", "blog"))).isEqualTo(new Aliases.Taken(key("blog")));
    assertThat(createLink("shop", "a", "news")).isEqualTo(new Aliases.Taken(key("news")));
    assertThat(createLink("docs", "a")).isEqualTo(new LinkStore.Taken(link));

    assertThat(resolved("old")).contains(link);
    assertThat(stored("a")).isEmpty();
    assertThat(stored("shop")).isEmpty();
  }

  @Test
  void anAliasThatIsTakenDuringTheChangeReleasesTheOthers() {
    Link link = ((Saved) createLink("docs")).link();
    await(store.add(key("late"), "http://late/"));
    LinkStore unaware =
        new ForwardingStore(store) {
          @Override
          public CompletionStage<Optional<Link>> findLatest(LinkKey key) {
            return key.code().equals("late") ? completedFuture(Optional.empty()) : find(key);
          }
        };

    assertThat(edit(unaware, "docs", aliases("a", "late")))
        .isEqualTo(new Aliases.Taken(key("late")));

    assertThat(stored("a")).isEmpty();
    assertThat(stored("docs")).contains(link);
  }

  @Test
  void anAliasFromAnUnconfirmedChangeRedirectsOnlyOnceTheChangeIsRepeated() {
    createLink("docs");
    Unsaved unconfirmed = new Unsaved(Unsaved.Cause.UNCONFIRMED, Duration.ZERO);
    LinkStore failing =
        new ForwardingStore(store) {
          @Override
          public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
            return completedFuture(unconfirmed);
          }
        };

    assertThat(edit(failing, "docs", aliases("a"))).isEqualTo(unconfirmed);
    assertThat(resolved("a")).isPresent().isEqualTo(stored("a"));

    assertThat(edit(store, "docs", aliases("a"))).isInstanceOf(Saved.class);
    assertThat(resolved("a")).isEqualTo(stored("docs"));
  }

  @Test
  void aCodeThatACrashHasLeftReservedIsFreeForEveryUse() {
    createLink("docs");
    createLink("blog");
    List.of("a", "b", "c").forEach(code -> reserve(code, "unsaved"));
    reserve("d", "docs");
    LinkStore later = later(store);

    assertThat(createLink(later, "shop", "a")).isInstanceOf(Saved.class);
    assertThat(createLink(later, "b")).isInstanceOf(Saved.class);
    assertThat(edit(later, "docs", renameTo("c"))).isInstanceOf(Saved.class);
    assertThat(edit(later, "blog", aliases("d"))).isInstanceOf(Saved.class);

    assertThat(resolved("a")).isEqualTo(stored("shop"));
    assertThat(resolved("d")).isEqualTo(stored("blog"));
  }

  @Test
  void aDryRunTakesSuchACodeForFreeAndLeavesIt() {
    createLink("docs");
    reserve("a", "unsaved");
    LinkService service = new LinkService(later(store), POLICY);

    assertThat(
            service
                .changes(service.guard(LinkFilter.ALL, true))
                .edit(key("docs"), VersionMatch.ANY, aliases("a")))
        .isInstanceOf(Saved.class);
    assertThat(stored("a")).isPresent();
  }

  @Test
  void aRequestWaitsForTheLinkOfARecentReservation() {
    reserve("a", "twin");
    LinkStore engine = store;
    LinkStore racing =
        new ForwardingStore(store) {
          @Override
          public Instant now() {
            createLink(engine, "twin", "a");
            return engine.now();
          }
        };

    assertThat(createLink(racing, "shop", "a")).isEqualTo(new Aliases.Taken(key("a")));
    assertThat(resolved("a")).isPresent().isEqualTo(stored("twin"));
  }

  @Test
  void anOldReservationStaysIfItsLinkWasOnlyWaitingToBeSaved() {
    reserve("a", "twin");
    LinkStore engine = store;
    LinkContent twin = LinkField.ALIASES.restore(LinkContent.to("http://twin/"), List.of("a"));
    LinkStore stalled =
        new ForwardingStore(later(store)) {
          @Override
          public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
            await(engine.add(key("twin"), twin));
            return engine.replace(key, version, content);
          }
        };

    assertThat(createLink(stalled, "shop", "a")).isEqualTo(new Aliases.Taken(key("a")));
    assertThat(resolved("a")).isPresent().isEqualTo(stored("twin"));
  }

  private void reserve(String alias, String link) {
    assertThat(await(store.add(key(alias), LinkContent.to("http://a/").movedTo(link, true))))
        .isInstanceOf(Saved.class);
  }

  private static LinkStore later(LinkStore engine) {
    return new ForwardingStore(engine) {
      @Override
      public Instant now() {
        return engine.now().plusSeconds(60);
      }
    };
  }

  private Shortened createLink(String code, String... aliases) {
    return createLink(store, code, aliases);
  }

  private static Shortened createLink(LinkStore store, String code, String... aliases) {
    LinkMetadata metadata = LinkMetadata.EMPTY.withAliases(List.of(aliases));
    try (Shortener shortener = new Shortener(store, POLICY, new Shortener.Options(6, false))) {
      return await(shortener.shorten(LinkContent.to("http://a/").withMetadata(metadata), code));
    }
  }

  private static Edited edit(LinkStore store, String code, LinkEdit edit) {
    return new LinkService(store, POLICY).changes().edit(key(code), VersionMatch.ANY, edit);
  }

  private static LinkEdit aliases(String... codes) {
    return LinkEdit.NONE.with(LinkField.ALIASES, List.of(codes));
  }

  private static LinkEdit renameTo(String code) {
    return LinkEdit.NONE.withCode(Optional.of(new LinkEdit.NewCode(code, true)));
  }

  private Optional<Link> stored(String code) {
    return await(store.findLatest(key(code)));
  }

  private Optional<Link> resolved(String code) {
    return await(store.findCurrent(key(code)));
  }

  private LinkMetadata metadata(String code) {
    return stored(code).orElseThrow().metadata();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
