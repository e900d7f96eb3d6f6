package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.Owner;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HandoverTest {

  private static final Owner FROM = Owner.ofGroup("sales");
  private static final Owner TO = Owner.ofGroup("marketing");

  private final MemoryStore store = new MemoryStore();
  private final LinkService links =
      new LinkService(
          store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())));

  private void addLinks(int count) {
    LinkContent content =
        LinkContent.to("https://example.org/").withMetadata(LinkMetadata.EMPTY.withOwner(FROM));
    for (int i = 0; i < count; i++) {
      var _ = store.add(((LinkKey.Valid) LinkKey.parse(store.domain(), "link" + i)).key(), content);
    }
  }

  /**
   * Runs one step of transferring links from the owner {@code FROM} to the owner {@code TO}. The
   * fake clock reaches the time limit of a step after one batch of links.
   */
  private Handover.Outcome slowStep() {
    AtomicLong nanos = new AtomicLong();
    return new Handover(links, FROM, TO, 1, () -> nanos.addAndGet(Handover.TIME_LIMIT.toNanos()))
        .run(() -> true);
  }

  @Test
  void aStepEndsAtItsTimeLimitAndTheNextOneContinues() {
    addLinks(Handover.BATCH_SIZE + 7);

    assertThat(slowStep()).isEqualTo(new Handover.Step(Handover.BATCH_SIZE, false));
    assertThat(slowStep()).isEqualTo(new Handover.Step(7, true));
    assertThat(slowStep()).isEqualTo(new Handover.Step(0, true));
  }

  @Test
  void aFailedSaveIsReported() {
    addLinks(1);
    Unsaved diskFull = new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9));
    store.refuseWith(diskFull);

    assertThat(slowStep()).isEqualTo(new Handover.Failed(diskFull));
  }

  @Test
  void aStepContinuesWhileItHasTime() {
    addLinks(Handover.BATCH_SIZE + 1);

    assertThat(new Handover(links, FROM, TO, 1, Handover.TIME_LIMIT::toNanos).run(() -> true))
        .isEqualTo(new Handover.Step(Handover.BATCH_SIZE + 1, true));
  }

  @Test
  void aDamagedLinkIsSkipped() {
    addLinks(1);
    store.refuseWith(new Unsaved(Unsaved.Cause.DAMAGE, Duration.ZERO));

    assertThat(slowStep()).isEqualTo(new Handover.Step(0, true));
  }

  @Test
  void anAliasThatAnInterruptedStepLeftBehindFollowsItsLink() {
    LinkKey alias = Keys.key("old");
    LinkKey key = Keys.key("new");
    LinkContent content = LinkContent.to("https://example.org/");
    LinkMetadata given =
        LinkMetadata.EMPTY.withOwner(TO).withPreviousCodes(List.of(key.referenceTo(alias)));
    var _ = store.add(key, content.withMetadata(given));
    var _ =
        store.add(
            alias,
            content
                .withMetadata(LinkMetadata.EMPTY.withOwner(FROM))
                .movedTo(alias.referenceTo(key), true));
    Unsaved diskFull = new Unsaved(Unsaved.Cause.DISK, Duration.ZERO);

    store.refuseWith(diskFull);
    assertThat(slowStep()).isEqualTo(new Handover.Failed(diskFull));
    store.refuseWith(null);
    assertThat(slowStep()).isEqualTo(new Handover.Step(0, true));
    assertThat(await(store.find(alias)).map(Link::owner)).contains(TO);
  }
}
