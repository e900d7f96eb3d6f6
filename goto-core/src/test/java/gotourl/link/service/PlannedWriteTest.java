package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.Shortened;
import gotourl.link.code.LinkKey;
import gotourl.link.url.BaseUrl;
import gotourl.support.ForwardingStore;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PlannedWriteTest {

  private final MemoryStore store = new MemoryStore();
  private final CompletableFuture<Void> indexed = new CompletableFuture<>();
  private final LinkStore indexing =
      new ForwardingStore(store) {
        @Override
        public CompletionStage<Boolean> hasIndexedSpellings() {
          return CompletableFuture.completedFuture(false);
        }

        @Override
        public CompletionStage<List<Link>> findSpellings(LinkKey key) {
          return indexed.thenCompose(_ -> store.findSpellings(key));
        }
      };

  @Test
  void aCallerWhoSeesAllLinksDoesNotWaitForTheIndexOfSpellings() {
    UrlGuard guard = guard(LinkFilter.ALL);

    assertThat(await(createMenu(guard))).isInstanceOf(LinkStore.Saved.class);
    assertThat(guard.warnings()).singleElement().asString().contains("spellings-unchecked");
  }

  @Test
  void anyOtherCallerWaitsForItAndTakesOverNothing() {
    await(store.add(Keys.key("Menu"), "http://b/"));

    var created = createMenu(guard(LinkFilter.NONE));
    indexed.complete(null);

    assertThat(await(created)).isInstanceOf(LinkStore.Taken.class);
  }

  private UrlGuard guard(LinkFilter visible) {
    return new UrlGuard(indexing, BaseUrl.parse("go.example"), visible, false);
  }

  private CompletionStage<Shortened> createMenu(UrlGuard guard) {
    return guard.create(
        "http://a/",
        "menu",
        () -> store.add(Keys.key("menu"), "http://a/").thenApply(added -> added));
  }
}
