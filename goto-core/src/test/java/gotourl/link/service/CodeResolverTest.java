package gotourl.link.service;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.StillIndexingException;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.service.CodeResolver.Miss;
import gotourl.link.service.CodeResolver.Pending;
import gotourl.link.service.CodeResolver.Result;
import gotourl.link.url.BaseUrl;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodeResolverTest {

  private static final BaseUrl BASE = BaseUrl.parse("https://go.example");

  private final MemoryStore store = new MemoryStore();

  @BeforeEach
  void addLinks() {
    for (String code : List.of("v1", "v1.", "V1", "docs", "old")) {
      store.add(key(code), "https://example.org/").toCompletableFuture().join();
    }
    LinkContent content = LinkContent.to("https://example.org/");
    store.move(key("old"), 1, key("new"), content, true).toCompletableFuture().join();
  }

  @ParameterizedTest
  @CsvSource({
    "v1, v1, false",
    "v1., v1., false",
    "V1, V1, false",
    "v1.), v1., false",
    "V1), V1, false",
    "DOCS., docs, false",
    "docs+, docs, true",
    "docs&utm_source=x, docs, false",
    "DOCS&a=1&b=https://example.org/x, docs, false",
    "Docs+., docs, true",
    "old, new, false",
    "OLD, new, false"
  })
  void theFirstMatchWinsInMemoryAndRemotely(String path, String code, boolean isPreview) {
    Link link = store.find(key(code)).toCompletableFuture().join().orElseThrow();
    Match expected = new Match(link, isPreview);
    assertThat(new CodeResolver(store, BASE).resolve(store.domain(), path)).isEqualTo(expected);
    assertThat(resolveRemotely(path)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"none, UNKNOWN_CODE", "none/, UNKNOWN_CORRECTION"})
  void aMissIsTheSameInMemoryAndRemotely(String path, Miss miss) {
    assertThat(new CodeResolver(store, BASE).resolve(store.domain(), path)).isEqualTo(miss);
    assertThat(resolveRemotely(path)).isEqualTo(miss);
    assertThat(CodeResolver.couldMatch(store.domain(), path, () -> List.of(path.split("/", -1))))
        .isTrue();
  }

  @Test
  void anInvalidPathNeedsNoRemoteLookup() {
    CodeResolver resolver = new CodeResolver(ForwardingStore.elsewhere(store), BASE);
    assertThat(resolver.resolve(store.domain(), "a b")).isEqualTo(Miss.NOT_A_CODE);
    assertThat(CodeResolver.couldMatch(store.domain(), "a b", () -> List.of("a b"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"a/, ''", "a/, b", "a/, b).).", "A/, b&c=d.", "long-segment/, b"})
  void anUnknownPathOf100SegmentsTakesAtMostEightLookups(String segment, String end) {
    List<LinkKey> reads = new ArrayList<>();
    LinkStore recording =
        new ForwardingStore(store) {
          @Override
          public Peek peek(LinkKey key) {
            reads.add(key);
            return Peek.Absent.ABSENT;
          }

          @Override
          public Peek peekSimilar(LinkKey key) {
            return peek(key);
          }
        };
    assertThat(new CodeResolver(recording, BASE).resolve(store.domain(), segment.repeat(100) + end))
        .isInstanceOf(CodeResolver.Miss.class);
    assertThat(reads).hasSizeBetween(5, 8).contains(key(segment.replace("/", "")));
  }

  @Test
  void whileTheStoreIsIndexingAForwardedPathMatchesButAMissFails() {
    var _ =
        store.add(
            key("manual"),
            LinkContent.to("https://a.example/")
                .withSettings(LinkSettings.NONE.withExtraPath(LinkSettings.ExtraPath.APPEND)));
    LinkStore indexing =
        new ForwardingStore(store) {
          @Override
          public Peek peekSimilar(LinkKey key) {
            return Peek.Elsewhere.ELSEWHERE;
          }

          @Override
          public CompletionStage<Optional<Link>> findSimilar(LinkKey key) {
            return CompletableFuture.failedFuture(new StillIndexingException());
          }
        };
    CodeResolver starting = new CodeResolver(indexing, BASE);

    assertThat(starting.complete(starting.resolve(store.domain(), "manual/intro")))
        .isCompletedWithValueMatching(
            result -> result instanceof Match match && match.link().key().equals(key("manual")));
    assertThat(starting.complete(starting.resolve(store.domain(), "MANUAL")))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(StillIndexingException.class);
  }

  @Test
  void anExactMatchReadsTheStoreOnce() {
    List<LinkKey> reads = new ArrayList<>();
    LinkStore recording =
        new ForwardingStore(store) {
          @Override
          public Peek peek(LinkKey key) {
            reads.add(key);
            return super.peek(key);
          }
        };
    assertThat(new CodeResolver(recording, BASE).resolve(store.domain(), "v1."))
        .isInstanceOf(Match.class);
    assertThat(reads).containsExactly(key("v1."));
  }

  @ParameterizedTest
  @CsvSource({
    "docs, DEFAULT docs",
    "DOCS., DEFAULT docs",
    "old, DEFAULT new",
    "wiki/a, DEFAULT wiki",
    "wiki/secret, DEFAULT wiki",
    "Map, DEFAULT Map",
    "guide/intro, DEFAULT guide/intro",
    "map, b.example map",
    "MAP, b.example map",
    "v1, b.example v1",
    "guide/other, b.example guide",
    "secret, UNKNOWN_CODE",
    "SECRET+, UNKNOWN_CODE",
    "hidden, UNKNOWN_CODE",
    "shop/a, UNKNOWN_CODE",
    "loop, UNKNOWN_CODE",
    "before, UNKNOWN_CODE"
  })
  void aDomainBorrowsThePublicDefaultLinksThatItDoesNotHide(String path, String expected) {
    DomainKey own = borrowingDomain();
    LinkSettings prefix = LinkSettings.NONE.withExtraPath(LinkSettings.ExtraPath.APPEND);
    LinkSettings secret = LinkSettings.NONE.withPrivate(true);
    add(key("wiki"), prefix);
    add(key("shop"), prefix);
    add(key("wiki/secret"), secret);
    add(key("secret"), secret);
    add(key("hidden"), LinkSettings.NONE.withMovedTo(Optional.of("unlisted")));
    LinkContent unlisted =
        LinkContent.to("https://example.org/")
            .withSettings(secret)
            .withMetadata(LinkMetadata.EMPTY.withAliases(List.of("hidden")));
    store.add(key("unlisted"), unlisted).toCompletableFuture().join();
    add(key("Map"), LinkSettings.NONE);
    add(key("guide/intro"), LinkSettings.NONE);
    store.add(key("loop"), "https://b.example/loop?a=1").toCompletableFuture().join();
    add(key("before"), LinkSettings.NONE.withMovedTo(Optional.of("after")));
    LinkContent renamed =
        LinkContent.to("https://b.example/before")
            .withMetadata(LinkMetadata.EMPTY.withAliases(List.of("before")));
    store.add(key("after"), renamed).toCompletableFuture().join();
    add(key(own, "map"), LinkSettings.NONE);
    add(key(own, "guide"), prefix);
    add(key(own, "v1"), LinkSettings.NONE.withEnabled(false));
    add(key(own, "shop"), prefix.withTrashed(true));

    Result result = (Result) new CodeResolver(store, BASE).resolve(own, path);

    assertThat(describe(result)).isEqualTo(expected);
    assertThat(resolveRemotely(own, path)).isEqualTo(result);
  }

  @Test
  void aPrivateDefaultDomainLendsNoLinks() {
    DomainKey own = borrowingDomain();
    var _ = store.domains().update(0, domain -> DomainOption.PRIVATE.set(domain, true));

    assertThat(new CodeResolver(store, BASE).resolve(own, "docs")).isEqualTo(Miss.UNKNOWN_CODE);
  }

  @ParameterizedTest
  @CsvSource({
    "summerfest, false, DEFAULT summerfest",
    "Summerfest, false, DEFAULT SummerFest",
    "summerfest, true, DEFAULT SummerFest",
    "summerfest., true, DEFAULT SummerFest",
    "docs/gone, false, DEFAULT docs/gone",
    "docs/gone, true, UNKNOWN_CODE"
  })
  void aLinkInTheTrashKeepsOnlyItsOwnSpellingAndAnUndoneOneNone(
      String path, boolean isUndone, String expected) {
    LinkSettings trashed = LinkSettings.NONE.withTrashed(true).withIsUndone(isUndone);
    add(key("SummerFest"), LinkSettings.NONE);
    add(key("summerfest"), trashed);
    add(key("docs/gone"), trashed);

    Result result = (Result) new CodeResolver(store, BASE).resolve(store.domain(), path);

    assertThat(describe(result)).isEqualTo(expected);
    assertThat(resolveRemotely(path)).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({"go.example", "www.go.example"})
  void theDomainAtTheMainHostServesAPrivateDefaultDomainPrivately(String host) {
    var _ = store.domains().create("go.example", false, Fallbacks.NONE);
    var _ = store.domains().update(0, domain -> DomainOption.PRIVATE.set(domain, true));
    DomainKey own = store.domains().current().named("go.example").orElseThrow().domain();

    Match match = (Match) new CodeResolver(store, BaseUrl.parse(host)).resolve(own, "docs");

    assertThat(describe(match)).isEqualTo("DEFAULT docs");
    assertThat(match.link().settings().isPrivate()).isTrue();
  }

  private DomainKey borrowingDomain() {
    DomainOptions options = DomainOptions.NONE.withUsesDefaultLinks(true);
    var _ = store.domains().create("b.example", false, Fallbacks.NONE, options);
    return store.domains().current().named("b.example").orElseThrow().domain();
  }

  private void add(LinkKey key, LinkSettings settings) {
    LinkContent content = LinkContent.to("https://example.org/").withSettings(settings);
    store.add(key, content).toCompletableFuture().join();
  }

  private String describe(Result result) {
    return result instanceof Match(Link link, _, _)
        ? store.domains().current().of(link.key().domain()).orElseThrow().name()
            + " "
            + link.key().code()
        : result.toString();
  }

  private Result resolveRemotely(String path) {
    return resolveRemotely(store.domain(), path);
  }

  private Result resolveRemotely(DomainKey domain, String path) {
    CodeResolver resolver = new CodeResolver(ForwardingStore.elsewhere(store), BASE);
    Pending pending = (Pending) resolver.resolve(domain, path);
    return resolver.fetch(pending).toCompletableFuture().join();
  }
}
