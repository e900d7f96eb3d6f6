package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.LinkKey;
import gotourl.link.url.BaseUrl;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PlannedWriteTest {

  @Test
  void aWriteDoesNotWaitForTheIndexOfSpellingsButWarns() {
    LinkStore indexing =
        new ForwardingStore(new MemoryStore()) {
          @Override
          public CompletionStage<Boolean> hasIndexedSpellings() {
            return CompletableFuture.completedFuture(false);
          }

          @Override
          public CompletionStage<List<Link>> findSpellings(LinkKey key) {
            return new CompletableFuture<>();
          }
        };
    UrlGuard guard = new UrlGuard(indexing, BaseUrl.parse("go.example"), LinkFilter.ALL, false);
    LinkKey key = LinkKey.ofStored(indexing.domain(), "menu");

    var created =
        guard.create(
            "http://a/", "menu", () -> indexing.add(key, "http://a/").thenApply(added -> added));

    assertThat(created).isCompletedWithValueMatching(LinkStore.Saved.class::isInstance);
    assertThat(guard.warnings()).singleElement().asString().contains("spellings-unchecked");
  }
}
