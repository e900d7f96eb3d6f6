package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.support.SimDisk;
import org.junit.jupiter.api.Test;

/** Similar codes after a start, beyond what every engine does. */
class SimilarCodesTest {

  private final SimDisk disk = new SimDisk(1);

  /** Whoever may choose codes can make very many of them. */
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

  /** A code whose capitals are in too many places for its letter case to be described. */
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
  void afterAStartCodesWithCapitalsAreAddedInTheBackground() throws Exception {
    EmbeddedStore first = SimStore.open(disk);
    var lower = first.add(key("menu"), "http://a/");
    var mixed = first.add(key("Report"), "http://b/");
    first.saveOnce();
    assertThat(lower).isCompleted();
    assertThat(mixed).isCompleted();
    first.close();
    try (EmbeddedStore store = SimStore.open(disk)) {
      assertThat(store.peekSimilar(key("Menu"))).isInstanceOf(Peek.Found.class);
      assertThat(store.peekSimilar(key("report"))).isEqualTo(Peek.Absent.ABSENT);
      store.maintenance().maintainOnce();
      assertThat(store.peekSimilar(key("report"))).isInstanceOf(Peek.Found.class);
    }
  }
}
