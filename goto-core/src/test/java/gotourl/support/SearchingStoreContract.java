package gotourl.support;

import static gotourl.support.Keys.key;
import static gotourl.support.TagCounts.name;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.ApplyBase;
import gotourl.link.ImportBaseline;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Reuse;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.ReuseRule;
import gotourl.link.ReuseRule.Equality;
import gotourl.link.Tags;
import gotourl.link.TextFilter;
import gotourl.link.code.LinkKey;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests text search and the reuse of identical links, for storage engines that support them. */
public abstract class SearchingStoreContract extends RepeatedRequestContract {

  private static final int RACING_THREADS = 8;

  @Test
  void linksAreFoundByTheirTexts() {
    Link code = added(store.add(key("sUMMer"), "http://a/"));
    Link target = added(store.add(key("b"), "http://b/last-Summer"));
    added(store.add(key("c"), "http://c/"));
    assertThat(passing(text("SumMer"))).containsExactly(code, target);
    assertThat(passing(text("winter"))).isEmpty();
    assertThat(passing(text("summer"), text("last"))).containsExactly(target);
  }

  @Test
  void aConditionThatTheStoreDoesNotKnowIsListedAndCounted() {
    LinkContent secure = LinkContent.to("https://example.com/");
    Link plain = added(store.add(key("a"), secure));
    added(store.add(key("b"), "http://example.com/"));
    Link owned = added(store.add(key("c"), ownedBy(ANNA).withTarget(secure.target())));
    added(store.add(key("d"), ownedBy(ANNA).withTarget("http://example.com/")));
    Link trashed =
        added(store.add(key("e"), secure.withSettings(LinkSettings.NONE.withTrashed(true))));
    LinkFilter.Condition unknown = link -> link.target().startsWith("https:");

    assertSelects(LinkFilter.of(unknown), plain, owned, trashed);
    assertSelects(LinkFilter.of(unknown, new LinkFilter.NotInTrash()), plain, owned);
    assertSelects(LinkFilter.of(unknown, new LinkFilter.OwnedBy(Set.of(ANNA))), owned);
    assertSelects(LinkFilter.of(unknown, text("example")), plain, owned, trashed);
  }

  private void assertSelects(LinkFilter filter, Link... oldestFirst) {
    List<Link> links = List.of(oldestFirst);
    assertThat(Listings.all(store, Order.OLDEST, filter, 2)).isEqualTo(links);
    assertThat(Listings.all(store, Order.NEWEST, filter, 2)).isEqualTo(links.reversed());
    assertThat(Listings.all(store, Order.CREATED, filter, 2))
        .containsExactlyInAnyOrder(oldestFirst);
    assertThat(Listings.page(store, ListRequest.count(filter)).total())
        .contains(new Total(links.size(), true));
  }

  @Test
  void aLinkIsFoundByItsTemplate() {
    LinkSettings settings =
        LinkSettings.NONE.withTemplate(
            Optional.of(UrlTemplate.of("https://jira.example/Büro/browse/{1}")));
    Link link =
        added(store.add(key("a"), new LinkContent("http://a/", settings, LinkMetadata.EMPTY, 0)));
    added(store.add(key("b"), "http://b/"));
    for (String text :
        List.of("JIRA", "büro", "browse/{1}", "https://jira.example/Büro/browse/{1}")) {
      assertThat(passing(text(text))).as(text).containsExactly(link);
    }
  }

  private static final AddOptions REUSING = new AddOptions(Optional.empty(), true);

  @Test
  void anIdenticalLinkIsReused() {
    Link link = awaitReuse();
    assertThat(join(store.add(key("b"), LinkContent.to("http://a/"), REUSING)))
        .isEqualTo(new Existing(link));
    assertThat(look(key("b"))).isEqualTo(Peek.Absent.ABSENT);
    LinkContent noted =
        new LinkContent("http://a/", LinkSettings.NONE, new LinkMetadata("other words", ""), 0);
    assertThat(join(store.add(key("b"), noted, REUSING))).isInstanceOf(Saved.class);
    assertThat(join(store.add(key("c"), LinkContent.to("http://c/"), REUSING)))
        .isInstanceOf(Saved.class);
  }

  @Test
  void aReusableLinkIsFoundWithoutItsTitleButOnlyForItsOwner() {
    awaitReuse();
    LinkContent wanted = ownedBy(ANNA).withTarget("https://example.org/titled");
    Link titled =
        added(store.add(key("b"), wanted.withMetadata(wanted.metadata().withTitle("Title"))));
    added(store.add(key("c"), ownedBy(Owner.NONE).withTarget(wanted.target())));
    int domain = titled.key().domain();
    var rule = new ReuseRule(Equality.SETTINGS, false, LinkFilter.ALL, "");

    assertThat(join(store.findReusable(domain, wanted, rule))).contains(titled);
    assertThat(join(store.findReusable(domain + 1, wanted, rule))).isEmpty();
    saved(store.replace(titled.key(), 1, wanted.withTarget("https://example.org/other")));
    assertThat(join(store.findReusable(domain, wanted, rule))).isEmpty();
  }

  @Test
  void onlyAFetchedTitleMatchesARequestWithoutOne() {
    Link link = awaitReuse();
    LinkMetadata fetched = link.metadata().withTitleFrom(link.target(), "Fetched", 2);
    Link titled = saved(store.replace(link.key(), 1, link.content().withMetadata(fetched)));
    LinkContent typed = link.content().withMetadata(fetched.withFetchedTitle(Optional.empty()));

    assertThat(join(store.add(key("b"), link.content(), REUSING))).isEqualTo(new Existing(titled));
    assertThat(join(store.add(key("b"), typed, REUSING))).isEqualTo(new Existing(titled));
    saved(store.replace(link.key(), 2, typed));
    assertThat(join(store.add(key("b"), link.content(), REUSING))).isInstanceOf(Saved.class);
  }

  @Test
  void theCallersUntitledLinkComesBeforeAnothersWithAFetchedTitle() {
    Link link = awaitReuse();
    LinkMetadata fetched = link.metadata().withTitleFrom(link.target(), "Fetched", 2);
    saved(store.replace(link.key(), 1, link.content().withMetadata(fetched)));
    Link own = added(store.add(key("b"), link.content().withAuthor(7)));

    assertThat(join(store.add(key("c"), own.content(), REUSING))).isEqualTo(new Existing(own));
  }

  @Test
  void theCallersUntitledLinkComesBeforeItsOlderOneWithAFetchedTitle() {
    Link link = awaitReuse();
    LinkMetadata fetched = link.metadata().withTitleFrom(link.target(), "Fetched", 2);
    saved(store.replace(link.key(), 1, link.content().withMetadata(fetched)));
    Link untitled = added(store.add(key("b"), link.content()));

    assertThat(join(store.add(key("c"), link.content(), REUSING)))
        .isEqualTo(new Existing(untitled));
  }

  @Test
  void anImportedLinkDoesNotDisplaceTheCallersLinkWithAFetchedTitle() {
    Link link = awaitReuse();
    LinkMetadata fetched = link.metadata().withTitleFrom(link.target(), "Fetched", 2);
    Link titled = saved(store.replace(link.key(), 1, link.content().withMetadata(fetched)));
    ImportBaseline baseline = ImportBaseline.read(ByteBuffer.allocate(8));
    added(store.add(key("b"), link.content().withMetadata(link.metadata().withBaseline(baseline))));

    assertThat(join(store.add(key("c"), link.content(), REUSING))).isEqualTo(new Existing(titled));
  }

  @Test
  void reuseIgnoresTheApplyBase() {
    LinkContent content = SampleBases.applied(awaitReuse().content(), SampleBases.listed(1));
    Link applied = added(store.add(key("b"), content));

    assertThat(join(store.add(key("c"), content.withApplyBase(ApplyBase.NONE), REUSING)))
        .isEqualTo(new Existing(applied));
  }

  @Test
  void aRetargetedOrDeletedLinkIsNotReusedForItsOldTarget() {
    awaitReuse();
    Link moved = saved(store.replace(key("a"), 1, "http://b/"));
    assertThat(join(store.add(key("b"), LinkContent.to("http://b/"), REUSING)))
        .isEqualTo(new Existing(moved));
    Link first = added(store.add(key("c"), LinkContent.to("http://a/"), REUSING));
    join(store.remove(key("c"), ANY));
    assertThat(added(store.add(key("d"), LinkContent.to("http://a/"), REUSING)).number())
        .isGreaterThan(first.number());
  }

  @Test
  void aLinkWithoutAnOwnerIsReusedForAnOwnerOnlyOnRequest() {
    awaitReuse();
    LinkContent annas = ownedBy(ANNA).withTarget("https://example.org/older");
    LinkContent unowned = ownedBy(Owner.NONE).withTarget(annas.target());
    Link old = added(store.add(key("old"), unowned, REUSING));

    assertThat(join(store.add(key("b"), annas, REUSING.changingReuse(ReuseRule::orUnowned))))
        .isEqualTo(new Existing(old));

    Link own = added(store.add(key("b"), annas, REUSING));
    assertThat(join(store.add(key("c"), annas, REUSING.changingReuse(ReuseRule::orUnowned))))
        .isEqualTo(new Existing(own));
  }

  /**
   * When a store looks for an identical link to reuse, it may compare only a limited number of
   * candidates. This test creates more links with the same target than that limit, to show that
   * links with other owners do not crowd out the right one.
   */
  @Test
  void ownerAndVisibilityMustMatchForReuse() {
    awaitReuse();
    List<LinkContent> contents = new ArrayList<>();
    for (int i = 0; i < 35; i++) {
      contents.add(ownedBy(Owner.ofGroup("Team " + i)));
    }
    contents.add(contents.getFirst().withSettings(LinkSettings.NONE.withPrivate(true)));
    contents.add(ownedBy(Owner.NONE).withSettings(LinkSettings.NONE.withPrivate(true)));
    List<Link> links = new ArrayList<>();
    for (LinkContent content : contents) {
      links.add(added(store.add(key("k" + links.size()), content, REUSING)));
    }

    for (Link link : links) {
      assertThat(join(store.add(key("b"), link.content(), REUSING))).isEqualTo(new Existing(link));
    }
    Link handedOver = saved(store.replace(key("k1"), 1, ownedBy(ANNA)));
    assertThat(join(store.add(key("b"), ownedBy(ANNA), REUSING)))
        .isEqualTo(new Existing(handedOver));
  }

  @Test
  void racingRequestsForAnIdenticalLinkCreateItOnce() throws Exception {
    awaitReuse();
    try (ExecutorService threads = Executors.newFixedThreadPool(RACING_THREADS)) {
      for (int round = 0; round < rounds(20); round++) {
        String target = "http://race/" + round;
        List<Future<Added>> outcomes = new ArrayList<>();
        for (int i = 0; i < RACING_THREADS; i++) {
          LinkKey key = key("r" + round + "/" + i);
          outcomes.add(threads.submit(() -> join(store.add(key, LinkContent.to(target), REUSING))));
        }
        int made = 0;
        for (Future<Added> outcome : outcomes) {
          made += outcome.get() instanceof Saved ? 1 : 0;
        }
        assertThat(made).isEqualTo(1);
      }
    }
  }

  @Test
  void nonAsciiLettersAreFoundRegardlessOfCaseAndComposition() {
    Link small = added(store.add(key("\u00e4pfel"), "http://a/"));
    Link large = added(store.add(key("\u00c4PFEL"), "http://a/"));
    assertThat(passing(text("a\u0308Pfel"))).containsExactly(small, large);
    assertThat(passing(text("\u00c4pfel"))).containsExactly(small, large);
  }

  @Test
  @Tag("long")
  void filteringMatchesAReferenceList() {
    Random random = new Random(Seed.next("LinkStoreContract"));
    for (int i = 0; i < rounds(500); i++) {
      LinkKey key = key(word(random, 3) + i);
      added(store.add(key, "http://" + word(random, 3) + "/" + word(random, 6)));
      if (random.nextInt(3) == 0) {
        join(store.replace(key, ANY, "http://x/" + word(random, 6)));
      } else if (random.nextInt(5) == 0) {
        join(store.remove(key, ANY));
      }
    }
    List<Link> links = Listings.newest(store);
    for (int i = 0; i < rounds(Seed.rounds(50, 100)); i++) {
      LinkFilter filter = LinkFilter.of(text(word(random, 4)));
      List<Link> passing = links.stream().filter(filter::passes).toList();
      int limit = 1 + random.nextInt(40);
      assertThat(Listings.all(store, Order.NEWEST, filter, limit)).isEqualTo(passing);
      assertThat(Listings.all(store, Order.OLDEST, filter, limit)).isEqualTo(passing.reversed());
    }
  }

  @Test
  @Tag("slow")
  void amongManyLinksATextIsFoundInTitlesNotesAndTagsOfEveryScript() {
    Random random = new Random(Seed.next("LinkStoreContract"));
    for (int i = 0; i < rounds(500); i++) {
      LinkMetadata metadata =
          switch (random.nextInt(4)) {
            case 0 -> new LinkMetadata(scripts(random, 9), "");
            case 1 -> new LinkMetadata("", scripts(random, 9));
            case 2 -> new LinkMetadata("", "", Tags.of(Set.of(name("t" + scripts(random, 3)))));
            default -> LinkMetadata.EMPTY;
          };
      added(store.add(key("k" + i), LinkContent.to("http://t/" + i).withMetadata(metadata)));
    }
    List<Link> links = Listings.newest(store);
    for (int i = 0; i < rounds(Seed.rounds(50, 100)); i++) {
      LinkFilter filter = LinkFilter.of(text("t" + scripts(random, 2)), text(scripts(random, 2)));
      LinkFilter one = LinkFilter.of(filter.conditions().get(i % 2));
      for (LinkFilter each : List.of(filter, one)) {
        assertThat(Listings.all(store, Order.NEWEST, each, 100))
            .isEqualTo(links.stream().filter(each::passes).toList());
      }
    }
  }

  @Test
  void aTextIsFoundInTitles() {
    LinkContent draft = LinkContent.to("http://a/");
    join(store.add(key("a"), draft.withMetadata(draft.metadata().withTitle("The Überraschung"))));
    join(store.add(key("b"), "http://b/"));
    assertThat(codes(text("the üb"))).isEqualTo(List.of("a"));
    assertThat(codes(text("THE Üb"))).isEqualTo(List.of("a"));
  }

  @Test
  void aCancelledPageIsEitherCancelledOrComplete() {
    added(store.add(key("a"), "http://a/"));
    PendingPage page =
        store.list(ListRequest.first(Order.NEWEST, 1).withFilter(LinkFilter.of(text("b"))));
    page.cancel(false);
    assertThat(page.join())
        .isIn(
            new Unlisted(Unlisted.Reason.CANCELLED, Duration.ZERO),
            new Page(List.of(), Optional.empty()));
    assertThat(Listings.newest(store)).hasSize(1);
  }

  /**
   * Returns a random word made of letters that are hard to match regardless of case. Changing their
   * case can change their encoded bytes, their length or their Unicode composition.
   */
  private static String scripts(Random random, int length) {
    StringBuilder word = new StringBuilder();
    for (int i = 1 + random.nextInt(length); i > 0; i--) {
      word.append("tTi\u0130\u0131e\u0301\u00e9\u00c9\u0432\u0412".charAt(random.nextInt(11)));
    }
    return word.toString();
  }

  private static TextFilter text(String text) {
    return ((TextFilter.Valid) TextFilter.parse(text)).text();
  }

  /** Returns a random word from a four-letter alphabet, so that searches often match. */
  private static String word(Random random, int length) {
    StringBuilder word = new StringBuilder();
    for (int i = 1 + random.nextInt(length); i > 0; i--) {
      word.append("abAB".charAt(random.nextInt(4)));
    }
    return word.toString();
  }

  private Link awaitReuse() {
    // The store may still be indexing the links that it had when it was opened.
    Eventually.until("the reuse index is filled", () -> store.reuse() != Reuse.FILLING);
    return added(store.add(key("a"), "http://a/"));
  }
}
