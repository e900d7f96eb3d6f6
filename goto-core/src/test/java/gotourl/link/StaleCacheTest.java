package gotourl.link;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.link.service.LinkService;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a server that still has a link in its cache after another server has moved it to the trash.
 */
class StaleCacheTest {

  private static final LinkKey KEY = key("docs");

  private final MemoryStore shared = new MemoryStore();
  private final Link cached = ((Saved) join(shared.add(KEY, LinkContent.to("http://a/")))).link();
  private final LinkService links =
      service(
          new ForwardingStore(shared) {
            @Override
            public Peek peek(LinkKey key) {
              return new Peek.Found(cached);
            }
          });

  private static LinkService service(LinkStore store) {
    return new LinkService(
        store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())));
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  @BeforeEach
  void trashElsewhere() {
    assertThat(service(shared).changes().moveToTrash(KEY, VersionMatch.ANY, 1))
        .isInstanceOf(Saved.class);
  }

  @Test
  void anEditBackToTheCachedContentIsSaved() {
    var _ = links.changes().restoreFromTrash(KEY, VersionMatch.ANY, 1);
    assertThat(join(shared.find(KEY)).orElseThrow().settings().trashed()).isFalse();
  }

  @Test
  void theCurrentVersionCausesNoConflictOnEdit() {
    assertThat(links.changes().restoreFromTrash(KEY, VersionMatch.of(Set.of(2)), 1))
        .isInstanceOf(Saved.class);
  }

  @Test
  void theCurrentVersionCausesNoConflictOnDelete() {
    assertThat(links.changes().remove(KEY, VersionMatch.of(Set.of(2)))).isInstanceOf(Deleted.class);
  }

  @Test
  void anEditIsNotAcknowledgedFromAnOlderCopyDuringAnOutage() {
    LinkService cutOff =
        service(
            new ForwardingStore(shared) {
              @Override
              public CompletionStage<Optional<Link>> find(LinkKey key) {
                return CompletableFuture.completedFuture(Optional.of(cached));
              }

              @Override
              public CompletionStage<Optional<Link>> findLatest(LinkKey key) {
                return CompletableFuture.failedFuture(
                    new UnreachableException("cut off", Duration.ZERO));
              }
            });

    assertThat(cutOff.changes().restoreFromTrash(KEY, VersionMatch.ANY, 1))
        .isEqualTo(new Unsaved(Unsaved.Cause.UNREACHABLE, Duration.ZERO));
    assertThat(cutOff.findUncached(KEY)).contains(cached);
  }

  @Test
  void noCodeIsOfferedAsFreeDuringAnOutage() {
    LinkService cutOff =
        service(
            new ForwardingStore(ForwardingStore.elsewhere(shared)) {
              @Override
              public CompletionStage<Optional<Link>> find(LinkKey key) {
                return CompletableFuture.failedFuture(
                    new UnreachableException("cut off", Duration.ZERO));
              }
            });
    var domain = shared.domains().current().ofDefault();

    assertThat(cutOff.lookup().freeCode("docs", domain)).isEmpty();
    assertThat(service(shared).lookup().freeCode("wiki", domain)).isPresent();
  }
}
