package gotourl.link;

import static gotourl.concurrent.Blocking.await;
import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.NamedDomain;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DomainWithholdingTest {
  private static final int DOMAIN = DomainKey.DEFAULT_NUMBER;
  private static final int LINKS = 800;

  private final LinkStore store = new MemoryStore();
  private final DomainWithholding withholding = of(store);

  @BeforeEach
  void addLinks() {
    for (int i = 0; i < LINKS; i++) {
      var _ = await(store.add(key("k" + i), LinkContent.to("http://a/")));
    }
  }

  @Test
  void aRequestLeavesTheRestOfALargeDomainToTheBackground() {
    var _ = setPrivate(true);

    assertThat(withholding.update(DOMAIN)).isEmpty();
    assertThat(withheld()).isEqualTo(500);

    withholding.resume(withholding.ownMarkers(), () -> false);
    assertThat(withholding.markers()).isEmpty();
    assertThat(withheld()).isEqualTo(LINKS);
  }

  @Test
  void aServerThatHasNotSeenTheChangeKeepsItsMarker() {
    var _ = withholding.prepare(DOMAIN, true);

    withholding.resume(withholding.markers(), () -> false);

    assertThat(withholding.markers()).hasSize(1);
    assertThat(withholding.ownMarkers()).isEmpty();
  }

  @Test
  void interruptedChangesResumeInBothDirections() {
    var _ = setPrivate(true);
    withholding.resume(withholding.markers(), () -> false);
    assertThat(withheld()).isEqualTo(LINKS);
    LinkStore closing =
        new ForwardingStore(store) {
          @Override
          public PendingPage list(ListRequest listing) {
            return PendingPage.of(new Unlisted(Unlisted.Reason.CLOSED, Duration.ZERO));
          }
        };

    NamedDomain domain = setPrivate(false);
    assertThat(of(closing).update(DOMAIN)).isPresent();
    withholding.resume(withholding.markers(), () -> true);
    assertThat(withholding.isNeeded(domain, domain)).isTrue();

    withholding.resume(withholding.markers(), () -> false);
    assertThat(withheld()).isZero();
    assertThat(withholding.isNeeded(domain, domain)).isFalse();
  }

  private static DomainWithholding of(LinkStore store) {
    return new DomainWithholding(new LinkWriter(store, store));
  }

  private NamedDomain setPrivate(boolean isPrivate) {
    assertThat(withholding.prepare(DOMAIN, isPrivate)).isEqualTo(new DocumentStore.Done());
    DomainOptions options = DomainOptions.NONE.withPrivate(isPrivate);
    var saved = await(store.domains().update(DOMAIN, old -> old.withOptions(options)));
    return ((Domains.Saved) saved).domain();
  }

  private long withheld() {
    return IntStream.range(0, LINKS)
        .mapToObj(i -> await(store.find(key("k" + i))).orElseThrow())
        .filter(link -> link.settings().isWithheldForDomain())
        .count();
  }
}
