package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.domain.DomainOption;
import gotourl.link.service.TrashCleanup.Options;
import gotourl.link.service.TrashCleanup.Round;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import gotourl.support.SampleBases;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrashCleanupTest {

  private static final Instant START = Instant.parse("2026-11-26T08:00:00Z");
  private static final Duration MONTH = Duration.ofDays(30);
  private static final LinkSettings ENDED = LinkSettings.NONE.withValidUntil(Optional.of(START));

  private Instant now = START;
  private final MemoryStore store = new MemoryStore(false, () -> now);
  private final List<Duration> rests = new ArrayList<>();

  @Test
  void trashedLinksAreDeletedAfterTheRetentionPeriod() throws Exception {
    add("docs", LinkSettings.NONE.withTrashed(true));
    add("plain", LinkSettings.NONE);
    now = START.plus(MONTH);
    assertThat(round(MONTH, Duration.ZERO)).isEqualTo(new Round(0, 0, true));
    now = now.plusMillis(1);
    assertThat(round(MONTH, Duration.ZERO)).isEqualTo(new Round(1, 0, true));
    assertThat(store.peek(Keys.key("docs"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void linksThatAFileListsStayInTheTrashAndDoNotHoldUpTheOthers() throws Exception {
    LinkContent trashed = draft(LinkSettings.NONE.withTrashed(true));
    int listed = 2 * TrashCleanup.PAGE_LINKS + 1;
    for (int i = 0; i < listed; i++) {
      now(store.add(Keys.key("listed" + i), SampleBases.applied(trashed, SampleBases.listed(1))));
    }
    now(store.add(Keys.key("unlisted"), SampleBases.applied(trashed, SampleBases.UNLISTED)));
    now = START.plus(MONTH).plusMillis(1);

    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(1, 0, true));
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(0, 0, true));
    assertThat(store.size()).isEqualTo(listed);
    assertThat(rests).isEmpty();
  }

  @Test
  void anExpiredLinkThatAFileListsGoesToTheTrashAndStaysThere() throws Exception {
    now(store.add(Keys.key("docs"), SampleBases.applied(draft(ENDED), SampleBases.listed(1))));
    now = START.plus(MONTH).plusMillis(1);
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(0, 1, true));
    now = now.plus(MONTH).plusMillis(1);
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(0, 0, true));
  }

  @Test
  void theRetentionPeriodStartsAtTheCurrentVersion() throws Exception {
    add("docs", LinkSettings.NONE);
    now = START.plus(MONTH);
    replace("docs", LinkSettings.NONE.withTrashed(true));
    now = now.plus(MONTH);
    assertThat(round(MONTH, Duration.ZERO)).isEqualTo(new Round(0, 0, true));
  }

  @Test
  void longExpiredLinksAreTrashedWithoutAnAuthor() throws Exception {
    LinkContent draft =
        new LinkContent(
            "https://example.org/",
            LinkSettings.NONE.withValidUntil(Optional.of(START)).withRedirectStatus(301),
            new LinkMetadata("Title", "Note"),
            7);
    now(store.add(Keys.key("docs"), draft));
    now = START.plus(MONTH).plusMillis(1);
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(0, 1, true));
    Link link = link("docs");
    assertThat(link.version()).isEqualTo(2);
    assertThat(link.author()).isEqualTo(LinkContent.NO_AUTHOR);
    assertThat(link.metadata()).isEqualTo(draft.metadata());
    assertThat(link.settings()).isEqualTo(draft.settings().withTrashed(true));
    now = now.plus(MONTH).plusMillis(1);
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(1, 0, true));
  }

  /** A user who restores an expired link gets the full grace period to change its expiry date. */
  @Test
  void editingAnExpiredLinkRestartsItsGracePeriod() throws Exception {
    add("docs", ENDED.withTrashed(true));
    now = START.plus(MONTH);
    replace("docs", ENDED);
    now = now.plus(MONTH);
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(0, 0, true));
    now = now.plusMillis(1);
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(0, 1, true));
  }

  @Test
  void anExpiredLinkThatStillRedirectsIsKept() throws Exception {
    add(
        "sale",
        LinkSettings.NONE
            .withValidUntil(Optional.of(START))
            .withExpiredUrl(Optional.of("https://example.org/over")));
    now = START.plus(MONTH).plusMillis(1);
    assertThat(round(MONTH, MONTH)).isEqualTo(new Round(0, 0, true));
  }

  @Test
  void aZeroPeriodDisablesTheCleanup() throws Exception {
    add("binned", LinkSettings.NONE.withTrashed(true));
    add("ended", LinkSettings.NONE.withValidUntil(Optional.of(START)));
    now = START.plus(Duration.ofDays(36_500));
    assertThat(round(Duration.ZERO, Duration.ZERO)).isEqualTo(new Round(0, 0, true));
    assertThat(round(Duration.ZERO, MONTH)).isEqualTo(new Round(0, 1, true));
    assertThat(store.size()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({", 30, 1", ", 0, 0", "0, 30, 0", "7, 0, 1", "7, 90, 1", "90, 30, 0"})
  void aDomainsPeriodReplacesTheServers(@Nullable String ofDomain, int ofServer, int trashed)
      throws Exception {
    add("ended", ENDED);
    now = START.plus(MONTH).plusMillis(1);
    TrashCleanup cleanUp = cleanUp(Duration.ZERO, Duration.ofDays(ofServer));
    setExpiredDays(ofDomain);

    assertThat(cleanUp.round()).isEqualTo(new Round(0, trashed, true));
  }

  @Test
  void extendingADomainsPeriodAffectsARunningRound() throws Exception {
    for (int i = 0; i <= TrashCleanup.PAGE_LINKS; i++) {
      add("k" + i, ENDED);
    }
    now = START.plus(MONTH).plusMillis(1);
    TrashCleanup cleanUp =
        new TrashCleanup(
            store, store, new Options(MONTH, MONTH), () -> now, _ -> setExpiredDays("0"));

    assertThat(cleanUp.round()).isEqualTo(new Round(0, TrashCleanup.PAGE_LINKS, true));
  }

  @Test
  void nothingIsSearchedWhileNoPeriodIsSet() throws Exception {
    setExpiredDays("0");
    LinkStore unlisted = before("list", () -> fail("the store was searched"));
    Options off = new Options(Duration.ZERO, Duration.ZERO);

    assertThat(new TrashCleanup(unlisted, store, off, () -> now, rests::add).round())
        .isEqualTo(new Round(0, 0, true));
  }

  @Test
  void manyLinksAreDeletedInPagesWithPauses() throws Exception {
    int count = 2 * TrashCleanup.PAGE_LINKS + 1;
    for (int i = 0; i < count; i++) {
      add("k" + i, LinkSettings.NONE.withTrashed(true));
    }
    now = START.plus(MONTH).plusMillis(1);
    assertThat(round(MONTH, Duration.ZERO)).isEqualTo(new Round(count, 0, true));
    assertThat(store.size()).isZero();
    assertThat(rests).hasSize(2).containsOnly(TrashCleanup.PAGE_PAUSE);
  }

  @Test
  void aDeletionThatFailsOnDiskIsRetriedInTheNextRound() throws Exception {
    add("docs", LinkSettings.NONE.withTrashed(true));
    now = START.plus(MONTH).plusMillis(1);
    store.refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(1)));
    assertThat(round(MONTH, Duration.ZERO)).isEqualTo(new Round(0, 0, true));
    store.refuseWith(null);
    assertThat(round(MONTH, Duration.ZERO)).isEqualTo(new Round(1, 0, true));
  }

  @Test
  void aConcurrentEditWinsOverTheCleanup() throws Exception {
    add("docs", LinkSettings.NONE.withTrashed(true));
    now = START.plus(MONTH).plusMillis(1);
    TrashCleanup cleanUp =
        new TrashCleanup(
            store,
            before("remove", () -> replace("docs", LinkSettings.NONE)),
            new Options(MONTH, Duration.ZERO),
            () -> now,
            rests::add);
    assertThat(cleanUp.round()).isEqualTo(new Round(0, 0, true));
    assertThat(link("docs").settings()).isEqualTo(LinkSettings.NONE);
  }

  @Test
  void doesNothingAfterItIsStopped() throws Exception {
    add("docs", LinkSettings.NONE.withTrashed(true));
    now = START.plus(MONTH).plusMillis(1);
    TrashCleanup cleanUp = cleanUp(MONTH, Duration.ZERO);
    cleanUp.stop();
    assertThat(cleanUp.round()).isEqualTo(new Round(0, 0, false));
    assertThat(store.size()).isEqualTo(1);
  }

  private LinkStore before(String methodName, Runnable what) {
    return (LinkStore)
        Proxy.newProxyInstance(
            TrashCleanupTest.class.getClassLoader(),
            new Class<?>[] {LinkStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals(methodName)) {
                what.run();
              }
              return method.invoke(store, arguments);
            });
  }

  private void setExpiredDays(@Nullable String days) {
    now(store.domains().update(0, domain -> DomainOption.EXPIRED_DAYS.set(domain, days)));
  }

  private Round round(Duration binned, Duration expired) throws InterruptedException {
    return cleanUp(binned, expired).round();
  }

  private TrashCleanup cleanUp(Duration binned, Duration expired) {
    return new TrashCleanup(store, store, new Options(binned, expired), () -> now, rests::add);
  }

  private void add(String code, LinkSettings settings) {
    now(store.add(Keys.key(code), draft(settings)));
  }

  private void replace(String code, LinkSettings settings) {
    now(store.replace(Keys.key(code), LinkStore.ANY_VERSION, draft(settings)));
  }

  private static LinkContent draft(LinkSettings settings) {
    return new LinkContent(
        "https://example.org/", settings, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR);
  }

  private Link link(String code) {
    return ((Peek.Found) store.peek(Keys.key(code))).link();
  }

  private static <T> T now(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
