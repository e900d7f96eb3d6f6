package gotourl.store.embedded.table;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.domain.DomainOptions;
import gotourl.link.service.SeparatorRules;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests lenient lookups, which find a code despite differences in case or separators. These tests
 * focus on the embedded store just after startup. The store contract tests cover the general
 * behavior.
 */
class SimilarCodesTest {
  private static final String TARGET = "http://b/";

  private final SimDisk disk = new SimDisk(1);

  /**
   * Any user who may choose short codes can create many that differ only in case. While they all
   * exist, a lookup in lower case is ambiguous and finds nothing. Once only one is left, the lookup
   * must find it.
   */
  @Test
  void theFirstOfManyCaseVariantsIsFoundAfterTheOthersAreDeleted() throws Exception {
    try (EmbeddedStore store = SimStore.open(disk)) {
      int count = 3 * ReuseIndex.MAX_CANDIDATES;
      for (int i = 1; i <= count; i++) {
        var _ = store.add(key(code(i)), "http://a/" + i);
      }
      store.saveOnce();
      assertThat(store.size()).isEqualTo(count);
      assertThat(store.peekSimilar(key("annualgeneralmeeting"))).isEqualTo(Peek.Absent.ABSENT);
      for (int i = 2; i <= count; i++) {
        var _ = store.remove(key(code(i)), LinkStore.ANY_VERSION);
      }
      store.saveOnce();
      assertThat(store.peekSimilar(key("annualgeneralmeeting")))
          .isInstanceOfSatisfying(
              Peek.Found.class, found -> assertThat(found.link().key()).isEqualTo(key(code(1))));
    }
  }

  /**
   * Returns a spelling of "AnnualgeneralMeeting" in which the bits of {@code number} select extra
   * capitals. The capitals are too irregular for the compact encoding of {@code LetterCaseIndex},
   * so the store needs its fallback to find these codes.
   */
  private static String code(int number) {
    StringBuilder code = new StringBuilder("AnnualgeneralMeeting");
    for (int bit = 0; bit < 6; bit++) {
      if ((number >> bit & 1) != 0) {
        code.setCharAt(1 + bit, Character.toUpperCase(code.charAt(1 + bit)));
      }
    }
    return code.toString();
  }

  @Test
  void afterAStartAnotherSpellingIsUndecidedUntilTheCodesAreIndexed() throws Exception {
    try (EmbeddedStore store = restartedWith("Report", 0)) {
      assertThat(store.peek(key("Report"))).isInstanceOf(Peek.Found.class);
      assertThat(store.peekSimilar(key("report"))).isEqualTo(Peek.Elsewhere.ELSEWHERE);
      store.maintenance().maintainOnce();
      assertThat(store.peekSimilar(key("report"))).isInstanceOf(Peek.Found.class);
      assertThat(store.peekSimilar(key("other"))).isEqualTo(Peek.Absent.ABSENT);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_001})
  void aLookupJustAfterAStartFindsAnotherSpelling(int olderLinks) throws Exception {
    try (EmbeddedStore store = restartedWith("Report", olderLinks)) {
      // The lookup may give up on a busy machine, but it must never deny that the link exists.
      Optional<String> found =
          store
              .findSimilar(key("report"))
              .thenApply(link -> link.map(Link::target))
              .exceptionally(failure ->
                  Optional.ofNullable(failure.getCause())
                      .map(cause -> cause.getClass().getSimpleName()))
              .toCompletableFuture()
              .join();
      assertThat(found.orElseThrow()).isIn(TARGET, "StillIndexingException");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_001})
  void aNewSpellingJustAfterAStartIsStillTaken(int olderLinks) throws Exception {
    try (EmbeddedStore store = restartedWith("a-b", olderLinks)) {
      assertThat(
              SeparatorRules.holder(store, key("ab"), LinkContent.to(TARGET))
                  .toCompletableFuture()
                  .join())
          .map(Link::key)
          .contains(key("a-b"));
    }
  }

  /** Returns a store that ignores separators, and has not run any maintenance since its start. */
  private EmbeddedStore restartedWith(String code, int olderLinks) throws Exception {
    try (EmbeddedStore first = SimStore.open(disk)) {
      var _ =
          first
              .domains()
              .update(0, old -> old.withOptions(DomainOptions.NONE.withIgnoresSeparators(true)));
      first.saveOnce();
      for (int i = 0; i <= olderLinks; i++) {
        var _ = first.add(key(i == olderLinks ? code : "old" + i), TARGET);
        first.saveOnce();
      }
      assertThat(first.size()).isEqualTo(olderLinks + 1);
    }
    return SimStore.open(disk);
  }
}
