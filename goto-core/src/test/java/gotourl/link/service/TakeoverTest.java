package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.Shortened;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlTemplate;
import gotourl.support.ForwardingStore;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@link UrlGuard} for jobs, and on a store that is slow or unreachable. */
class TakeoverTest {
  private static final BaseUrl BASE = BaseUrl.parse("goto.example");
  private static final LinkContent PLAIN = LinkContent.to("https://example.org/");
  private static final LinkContent FORWARDING = template("{path}");

  private final MemoryStore store = new MemoryStore();

  @Test
  void aJobTakesOverUrlsOnlyWithARowThatItSaves() {
    add("docs", FORWARDING);
    assertThat(ofJob("docs/api", PLAIN, false)).contains(Takeover.Kind.FORWARDED_PATH);

    add("docs/api", PLAIN);
    assertThat(ofJob("docs/api", FORWARDING, false)).isEmpty();
    assertThat(ofJob("docs/api", PLAIN, true)).isEmpty();
    assertThat(ofJob("docs/api", FORWARDING, true)).contains(Takeover.Kind.FORWARDED_PATH);
  }

  @Test
  void aJobTakesOverUrlsWithTheCodeOfAnUndoneImport() {
    add("docs", FORWARDING);
    add("docs/api", PLAIN.withSettings(LinkSettings.NONE.withTrashed(true).withIsUndone(true)));

    assertThat(ofJob("docs/api", FORWARDING, false)).contains(Takeover.Kind.FORWARDED_PATH);
  }

  @Test
  void aJobTakesOverNothingWithACodeThatIsTakenInAnotherSpelling() {
    DomainOptions options = DomainOptions.NONE.withIgnoresSeparators(true);
    var _ = await(store.domains().update(0, old -> old.withOptions(options)));
    add("docs", FORWARDING);
    add("docs/my-api", PLAIN);

    assertThat(ofJob("docs/myapi", FORWARDING, false)).isEmpty();
  }

  @Test
  void aSpellingThatBecomesAmbiguousIsTakenOver() {
    add("MENU", PLAIN);
    add("menu", PLAIN.withSettings(LinkSettings.NONE.withTrashed(true)));

    assertThat(ofJob("menu", PLAIN, true)).contains(Takeover.Kind.SIMILAR_CODE);
  }

  @Test
  void nothingIsSavedIfHiddenLinksCannotBeChecked() {
    LinkStore unreachable =
        new ForwardingStore(store) {
          @Override
          public CompletionStage<List<Link>> findSpellings(LinkKey key) {
            return CompletableFuture.failedFuture(
                new UnreachableException("the database is down", Duration.ofSeconds(1)));
          }
        };
    UrlGuard guard = new UrlGuard(unreachable, BASE, LinkFilter.NONE, false);

    assertThat(await(guard.create(PLAIN.target(), "menu", this::saveMenu)))
        .isInstanceOf(LinkStore.Unsaved.class);
    assertThat(await(guard.createGenerated(Keys.key("menu"), PLAIN, this::saveMenu)))
        .isInstanceOf(LinkStore.Unsaved.class);
    assertThat(store.size()).isZero();
  }

  /** The caller may be an event loop, or a bulk request whose rows must stay in order. */
  @ParameterizedTest
  @CsvSource({"true, false, true", "false, false, false", "true, true, false"})
  void onlyAQuickCheckRunsOnTheCallersThread(
      boolean isLocal, boolean hasBorrower, boolean isQuick) {
    DomainOptions options = DomainOptions.NONE.withUsesDefaultLinks(hasBorrower);
    var _ = await(store.domains().create("shop.example", false, Fallbacks.NONE, options));
    List<Thread> threads = new ArrayList<>();
    LinkStore watched =
        new ForwardingStore(store) {
          @Override
          public boolean isLocal() {
            return isLocal;
          }

          @Override
          public CompletionStage<List<Link>> findSpellings(LinkKey key) {
            threads.add(Thread.currentThread());
            return super.findSpellings(key);
          }
        };
    UrlGuard guard = new UrlGuard(watched, BASE, LinkFilter.NONE, false);

    assertThat(await(guard.create(PLAIN.target(), "menu", this::saveMenu)))
        .isInstanceOf(LinkStore.Saved.class);
    assertThat(threads.contains(Thread.currentThread())).isEqualTo(isQuick);
  }

  @Test
  void aCodeIsTakenIfADomainWithTheServersHostHasIt() {
    var saved =
        (Domains.Saved) await(store.domains().create("goto.example", false, Fallbacks.NONE));
    var _ = await(store.add(Keys.key(saved.domain().domain(), "menu"), PLAIN));
    UrlGuard guard = new UrlGuard(store, BASE, LinkFilter.ALL, false);

    assertThat(await(guard.create(PLAIN.target(), "menu", this::saveMenu)))
        .isInstanceOf(LinkStore.Taken.class);
  }

  @Test
  void aTemplateForDeepPathsIsProtected() {
    add("repo", template("{1}/{2}/{3}/{4}"));

    assertThat(ofJob("repo/new", FORWARDING, false)).contains(Takeover.Kind.FORWARDED_PATH);
  }

  @Test
  void aDomainCannotTakeThePathsBelowALongerHiddenCode() {
    add("team/wiki", FORWARDING);
    DomainOptions options = DomainOptions.NONE.withUsesDefaultLinks(true);
    var shop =
        (Domains.Saved)
            await(store.domains().create("shop.example", false, Fallbacks.NONE, options));
    UrlGuard guard = new UrlGuard(store, BASE, LinkFilter.NONE, false);

    // There are more attempts than searches may run at once, so each must free its place.
    for (int i = 0; i < 3; i++) {
      assertThat(
              await(
                  guard.create(
                      shop.domain().domain(), "team", "", template("{1}/{2}"), this::saveMenu)))
          .isInstanceOf(LinkStore.Taken.class);
    }
  }

  private static LinkContent template(String path) {
    return PLAIN.withSettings(
        LinkSettings.NONE.withTemplate(Optional.of(UrlTemplate.of(PLAIN.target() + path))));
  }

  private CompletionStage<Shortened> saveMenu() {
    return store.add(Keys.key("menu"), PLAIN).thenApply(added -> added);
  }

  private void add(String code, LinkContent content) {
    assertThat(await(store.add(Keys.key(code), content))).isInstanceOf(LinkStore.Saved.class);
  }

  private Optional<Takeover.Kind> ofJob(String code, LinkContent content, boolean replaces) {
    return new UrlGuard(store, BASE, LinkFilter.ALL, false)
        .ofJob(Keys.key(code), content, replaces, _ -> true)
        .map(Takeover::kind);
  }
}
