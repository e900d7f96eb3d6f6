package gotourl.support;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Domains;
import gotourl.link.Edited;
import gotourl.link.Edited.DomainRefused;
import gotourl.link.Edited.WouldLoseAccess;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.code.CodeReference;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests moving links to another domain. The test class of each storage engine inherits these tests.
 */
public abstract class DomainMoveContract extends AliasContract {

  private static final LinkContent CONTENT = LinkContent.to("http://a/");
  private static final LinkKey MENU = key("menu");

  @Test
  void allCodesOfAMovedLinkKeepWorkingAndItCanMoveBack() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    await(store.add(key("meun"), CONTENT.withSettings(LinkSettings.NONE.withMaxVisits(5))));
    edit(key("meun"), LinkEdit.NONE.with(LinkField.ALIASES, List.of("food")));
    edit(key("meun"), LinkEdit.NONE.withCode(Optional.of(new LinkEdit.NewCode("menu", true))));
    Link before = stored(MENU);
    await(store.countVisit(MENU, before.number()));

    Link moved = move(MENU, shop);

    assertThat(moved.key()).isEqualTo(in(shop, "menu"));
    assertThat(moved.created()).isEqualTo(before.created());
    assertThat(store.visits(moved.number())).isEqualTo(1);
    assertThat(moved.metadata().aliases()).isEmpty();
    assertThat(moved.otherKeys()).containsExactly(key("food"), key("meun"), MENU);
    edit(moved.key(), LinkEdit.NONE.with(LinkField.LONG_URL, "http://b/"));
    assertThat(moved.otherKeys()).allMatch(old -> resolved(old).target().equals("http://b/"));

    Link back = move(moved.key(), store.domain());

    assertThat(back.number()).isEqualTo(before.number());
    assertThat(back.otherKeys()).containsExactly(key("food"), key("meun"), moved.key());
    assertThat(back.otherKeys()).allMatch(old -> resolved(old).equals(back));
  }

  @Test
  void versionsFromAnotherDomainAreHiddenFromACallerWithoutAccessToIt() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    await(store.add(MENU, CONTENT));
    Link moved = move(MENU, shop);
    LinkService ofShop =
        links().restrictedTo(LinkFilter.of(new LinkFilter.OfDomain(shop.number())));

    assertThat(((LinkStore.Page) await(links().history(moved.key()))).links()).hasSize(2);
    assertThat(((LinkStore.Page) await(ofShop.history(moved.key()))).links())
        .containsExactly(moved);
  }

  @Test
  void theOldUrlOfAMovedLinkCanBeTurnedOff() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    await(store.add(MENU, CONTENT));

    edit(MENU, moveTo(shop, false));

    assertThat(resolved(MENU).key()).isEqualTo(MENU);
    assertThat(resolved(MENU).settings().enabled()).isFalse();
  }

  @Test
  void aMoveIsRefusedIfAnySpellingOfTheCodeIsTaken() {
    DomainKey shop = addDomain(true, DomainOptions.NONE.withIgnoresSeparators(true));
    Link holder = ((Saved) await(store.add(in(shop, "my-menu"), CONTENT))).link();

    for (String code : List.of("my-menu", "My-Menu", "mymenu")) {
      Link link = ((Saved) await(store.add(key(code), CONTENT))).link();
      assertThat(edit(key(code), moveTo(shop, true))).isEqualTo(new Taken(holder));
      assertThat(stored(key(code))).isEqualTo(link);
    }
  }

  @Test
  void aLinkGetsItsSpellingBackWhenItReturnsFromACaseInsensitiveDomain() {
    DomainKey shop = addDomain(true, DomainOptions.NONE);
    await(store.add(key("aBc"), CONTENT));

    assertThat(move(key("aBc"), shop).key()).isEqualTo(in(shop, "abc"));
    assertThat(move(in(shop, "abc"), store.domain()).key()).isEqualTo(key("aBc"));
  }

  @Test
  void aLinkIsPrivateAtItsOldUrlInAPrivateDomainAndAfterLeavingIt() {
    DomainKey team = addDomain(false, DomainOptions.NONE.withPrivate(true));
    await(store.add(MENU, CONTENT));

    Link moved = move(MENU, team);

    assertThat(moved.settings().isPrivate()).isFalse();
    assertThat(resolved(MENU).settings().isPrivate()).isTrue();
    assertThat(await(store.lookUp(MENU)).orElseThrow().settings().isPrivate()).isTrue();
    assertThat(move(moved.key(), store.domain()).settings().isPrivate()).isTrue();
  }

  @Test
  void aMoveNeedsAccessToBothDomainsAndSoDoesThePreviousCode() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    await(store.add(MENU, CONTENT));
    LinkService old = limitedTo(store.domain());

    assertThat(old.changes().edit(MENU, VersionMatch.ANY, moveTo(shop, true)))
        .isEqualTo(new WouldLoseAccess());
    long previous = stored(MENU).number();
    move(MENU, shop);

    assertThat(old.find(MENU)).isEmpty();
    assertThat(limitedTo(shop).find(previous)).isEmpty();
  }

  @Test
  void thePreviousCodeFollowsAMovedLinkThroughTheTrashAndIsDeletedWithIt() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    LinkKey old = in(shop, "menu");
    await(store.add(old, CONTENT));
    move(old, store.domain());

    links().changes().moveToTrash(MENU, VersionMatch.ANY, 0);
    assertThat(resolved(old).settings().trashed()).isTrue();
    links().changes().restoreFromTrash(MENU, VersionMatch.ANY, 0);
    assertThat(resolved(old).settings().trashed()).isFalse();
    assertThat(await(store.domains().remove(shop.number()))).isEqualTo(new Domains.InUse());

    await(store.purge(MENU));
    assertThat(await(store.findLatest(old))).isEmpty();
  }

  @Test
  void aDeletedDomainNoLongerLeadsToAMovedLinkAndCannotReceiveOne() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    await(store.add(in(shop, "menu"), CONTENT));
    move(in(shop, "menu"), store.domain());

    await(store.remove(in(shop, "menu"), ANY));

    assertThat(stored(MENU).otherKeys()).isEmpty();
    assertThat(await(store.domains().remove(shop.number()))).isInstanceOf(Domains.Gone.class);
    assertThat(edit(MENU, moveTo(shop, true))).isInstanceOf(LinkStore.Unsaved.class);
  }

  @Test
  void repeatingAMoveCompletesItAfterACrashAtAnyStep() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    LinkKey to = in(shop, "menu");
    await(store.add(MENU, CONTENT));
    edit(MENU, LinkEdit.NONE.with(LinkField.ALIASES, List.of("food")));
    LinkContent link = stored(MENU).content();
    LinkContent alias = stored(key("food")).content();
    move(MENU, shop);

    // Put back the old content of the alias "food", as if the move had crashed just before updating
    // the alias. Repeating the move must finish the job.
    await(store.replace(key("food"), ANY, alias));
    assertThat(move(MENU, shop)).isEqualTo(resolved(key("food")));

    // Put back the old link too, as if the move had crashed right after its first step, which
    // writes the link to the new domain.
    await(store.replace(key("food"), ANY, alias));
    await(store.replace(MENU, ANY, link));
    assertThat(move(MENU, shop).key()).isEqualTo(to);
    assertThat(stored(to)).isEqualTo(resolved(MENU)).isEqualTo(resolved(key("food")));
  }

  @Test
  void aMoveIsRefusedIfTheLinkWouldRedirectToItselfOrItsCodeIsTooLong() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    LinkKey longest = key("x".repeat(CodeReference.MAX_CODE_BYTES));
    LinkKey tooLong = key(longest.code() + "x");
    await(store.add(MENU, "https://shop.example/menu"));
    await(store.add(key("www"), "https://www.shop.example/www"));
    await(store.add(longest, CONTENT));
    await(store.add(tooLong, CONTENT));

    assertThat(edit(MENU, moveTo(shop, true))).isInstanceOf(DomainRefused.class);
    assertThat(edit(tooLong, moveTo(shop, true))).isInstanceOf(DomainRefused.class);
    assertThat(move(key("www"), shop)).isEqualTo(resolved(key("www")));
    assertThat(move(longest, shop)).isEqualTo(resolved(longest));
  }

  @Test
  void aMovedLinkIsCrawlableOnlyInItsNewDomain() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    await(
        store.add(
            MENU,
            new LinkContent(
                "http://a/", LinkSettings.NONE.withCrawlable(true), LinkMetadata.EMPTY, 0)));

    move(MENU, shop);

    assertThat(stored(MENU).settings().crawlable()).isFalse();
    assertThat(store.hasCrawlable(shop.number())).isTrue();
  }

  DomainKey addDomain(boolean foldsCase, DomainOptions options) {
    var created = store.domains().create("shop.example", foldsCase, Fallbacks.NONE, options);
    return ((Domains.Saved) await(created)).domain().domain();
  }

  static LinkKey in(DomainKey domain, String code) {
    return LinkKey.ofStored(domain, code);
  }

  LinkService links() {
    var options = new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of());
    return new LinkService(store, new UrlPolicy(options));
  }

  private LinkService limitedTo(DomainKey domain) {
    return links().restrictedTo(LinkFilter.of(new LinkFilter.OfDomain(domain.number())));
  }

  private static LinkEdit moveTo(DomainKey domain, boolean keepsOldUrl) {
    return LinkEdit.NONE.withCode(
        Optional.of(new LinkEdit.NewCode(Optional.empty(), Optional.of(domain), keepsOldUrl)));
  }

  private Link move(LinkKey key, DomainKey domain) {
    return ((Saved) edit(key, moveTo(domain, true))).link();
  }

  private Edited edit(LinkKey key, LinkEdit edit) {
    return links().changes().edit(key, VersionMatch.ANY, edit);
  }

  private Link stored(LinkKey key) {
    return await(store.findLatest(key)).orElseThrow();
  }

  private Link resolved(LinkKey key) {
    return await(store.findCurrent(key)).orElseThrow();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
