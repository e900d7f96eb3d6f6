package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class VisitCountsTest {

  @Test
  void eachLinkHasItsOwnCountUntilItIsTaken() {
    VisitCounts counts = new VisitCounts();
    for (int i = 0; i < 5_000; i++) {
      for (int visit = 0; visit <= i % 3; visit++) {
        assertThat(counts.add(key("c" + i))).isTrue();
      }
    }
    for (int i = 0; i < 5_000; i++) {
      assertThat(counts.take(key("c" + i))).isEqualTo(1 + i % 3);
      assertThat(counts.take(key("c" + i))).isZero();
    }
    assertThat(counts.take(key("other"))).isZero();
  }

  @Test
  @Tag("slow")
  void takingACountFreesItsSlotAndPendingLinksAreLimited() {
    VisitCounts counts = new VisitCounts();
    for (int i = 0; i < 3 * VisitCounts.MAX_LINKS; i++) {
      assertThat(counts.add(key("c" + i))).isTrue();
      assertThat(counts.take(key("c" + i))).isEqualTo(1);
    }
    int waiting = 0;
    while (waiting <= VisitCounts.MAX_LINKS && counts.add(key("w" + waiting))) {
      waiting++;
    }
    assertThat(waiting).isEqualTo(VisitCounts.MAX_LINKS);
    assertThat(counts.add(key("w0"))).isTrue();
    assertThat(counts.take(key("w0"))).isEqualTo(2);
  }
}
