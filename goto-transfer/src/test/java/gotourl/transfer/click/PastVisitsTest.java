package gotourl.transfer.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click.Campaign;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PastVisitsTest {

  private static final String TARGET = "https://example.org/?utm_source=shop&utm_medium=web";

  private static Campaign campaign(String query) {
    return new PastVisits()
        .click(
            new PastVisits.Visit(
                "",
                "a",
                Optional.empty(),
                Instant.EPOCH,
                "",
                "",
                "",
                false,
                "",
                "https://s.test/a" + query,
                TARGET))
        .click()
        .campaign();
  }

  @Test
  void usesTheCampaignOfTheTargetOnlyIfTheRequestHasNone() {
    assertThat(campaign("?x=1")).isEqualTo(new Campaign("shop", "web", ""));
    assertThat(campaign("?utm_source=mail")).isEqualTo(new Campaign("mail", "", ""));
  }

  @Test
  void keepsMalformedEscapesAndReplacesControlCharactersAsForLiveClicks() {
    assertThat(campaign("?utm_source=50%&utm_medium=a%0Ab"))
        .isEqualTo(new Campaign("50%", "a\ufffdb", ""));
  }

  @Test
  void truncatesLongValuesBetweenCharacters() {
    String start = "x".repeat(Campaign.MAX_CHARS - 1);

    assertThat(campaign("?utm_source=" + start + "%F0%9F%98%80").source()).isEqualTo(start);
  }
}
