package gotourl.link.ranking;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.LinkNumbers;
import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ListRequest;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.ranking.LinkSelection.Selected;
import gotourl.link.service.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryStore;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class LinkSelectionTest {

  private static final LinkContent PLAIN = LinkContent.to("http://a/");

  private final MemoryStore store = new MemoryStore();
  private final MemoryClicks clicks = new MemoryClicks();
  private final LinkService links =
      new LinkService(
          store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())));

  private LinkSelection selection(IntPredicate memory) {
    return new LinkSelection(links, new LinkClicks(links, clicks), _ -> {}, memory);
  }

  private Link add(String code) {
    return ((Saved) store.add(key(code), PLAIN).toCompletableFuture().join()).link();
  }

  private Link click(Link link) {
    clicks.add(Click.withoutDetails(link.number(), Instant.EPOCH));
    return link;
  }

  @Test
  void aQuerySkipsLinksWithoutClicksButALiveStreamDoesNot() {
    Link clicked = click(add("a"));
    Link unclicked = add("b");
    assertThat(selection(_ -> true).clicked(LinkFilter.ALL))
        .isEqualTo(new Selected(LinkNumbers.of(clicked.number())));
    assertThat(selection(_ -> true).all(LinkFilter.ALL))
        .isEqualTo(new Selected(LinkNumbers.of(clicked.number(), unclicked.number())));
  }

  @Test
  void aLinkWhoseClicksAreAllOnAPreviousCodeIsSelected() {
    Link old = click(add("old"));
    var moved = store.move(old.key(), old.version(), key("new"), PLAIN, true);
    Link current = ((Saved) moved.toCompletableFuture().join()).link();
    assertThat(selection(_ -> true).clicked(LinkFilter.ALL))
        .isEqualTo(new Selected(LinkNumbers.of(old.number(), current.number())));
  }

  @Test
  void theClicksOfAMovedLinkCountForItsNewDomain() {
    Link old = click(add("menu"));
    var created = store.domains().create("shop.example", false, Fallbacks.NONE);
    var shop = ((Domains.Saved) created.toCompletableFuture().join()).domain().domain();
    var moved = store.move(old.key(), 1, LinkKey.ofStored(shop, "menu"), PLAIN, true);
    Link current = ((Saved) moved.toCompletableFuture().join()).link();

    assertThat(selection(_ -> true).clicked(LinkFilter.of(new LinkFilter.OfDomain(shop.number()))))
        .isEqualTo(new Selected(LinkNumbers.of(old.number(), current.number())));
    assertThat(selection(_ -> true).clicked(LinkFilter.of(new LinkFilter.OfDomain(0))))
        .isEqualTo(new Selected(LinkNumbers.of()));
  }

  /**
   * A selection of links reserves memory for the compact {@code LinkNumbers} set that holds it, and
   * for nothing else. {@code LinkNumbersTest} shows that such a set stays small even for 100
   * million links.
   */
  @Test
  void memoryIsReservedForTheSizeOfTheSetAndNotPerLink() {
    LinkNumbers.Builder expected = new LinkNumbers.Builder();
    for (int i = 0; i < 10 * ListRequest.MAX_LIMIT; i++) {
      expected.add(add("c" + i).number());
    }
    AtomicInteger reserved = new AtomicInteger();
    var outcome = selection(bytes -> reserved.addAndGet(bytes) < 10_000).all(LinkFilter.ALL);
    assertThat(reserved.longValue()).isEqualTo(expected.bytes());
    assertThat(outcome).isEqualTo(new Selected(expected.build()));
  }
}
