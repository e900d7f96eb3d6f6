package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkState.LinkStates;
import gotourl.support.Keys;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkStatesTest {

  private static final Instant NOW = Instant.parse("2026-11-26T08:00:00Z");

  private static final int VISITS = 3;

  private final LinkStates states = new LinkStates(NOW, number -> number == 5 ? VISITS : 0);

  @Test
  void aPlainLinkIsActive() {
    assertThat(of(LinkSettings.NONE)).isEqualTo(LinkState.ACTIVE);
  }

  @Test
  void theValidityPeriodIncludesItsStartButNotItsEnd() {
    assertThat(of(LinkSettings.NONE.withValidSince(Optional.of(NOW)))).isEqualTo(LinkState.ACTIVE);
    assertThat(of(LinkSettings.NONE.withValidSince(Optional.of(NOW.plusMillis(1)))))
        .isEqualTo(LinkState.SCHEDULED);
    assertThat(of(LinkSettings.NONE.withValidUntil(Optional.of(NOW.plusMillis(1)))))
        .isEqualTo(LinkState.ACTIVE);
    assertThat(of(LinkSettings.NONE.withValidUntil(Optional.of(NOW)))).isEqualTo(LinkState.EXPIRED);
  }

  @Test
  void aLinkIsUsedUpWithItsLastVisit() {
    assertThat(of(LinkSettings.NONE.withMaxVisits(VISITS + 1))).isEqualTo(LinkState.ACTIVE);
    assertThat(of(LinkSettings.NONE.withMaxVisits(VISITS))).isEqualTo(LinkState.USED_UP);
    assertThat(of(LinkSettings.NONE.withMaxVisits(VISITS - 1))).isEqualTo(LinkState.USED_UP);
  }

  @Test
  void trashedTakesPrecedenceOverDisabledAndDisabledOverExpired() {
    LinkSettings all =
        LinkSettings.NONE
            .withTrashed(true)
            .withEnabled(false)
            .withValidSince(Optional.of(NOW.plusSeconds(1)))
            .withValidUntil(Optional.of(NOW))
            .withMaxVisits(1);
    assertThat(of(all)).isEqualTo(LinkState.BINNED);
    assertThat(of(all.withTrashed(false))).isEqualTo(LinkState.DISABLED);
    assertThat(of(all.withTrashed(false).withEnabled(true))).isEqualTo(LinkState.EXPIRED);
  }

  private LinkState of(LinkSettings settings) {
    LinkContent draft =
        new LinkContent("http://a/", settings, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR);
    return states.of(new Link(5, 1, Keys.key("a"), draft, NOW, NOW));
  }
}
