package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Click;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DaySumTest {

  private static final String FREQUENT = "news.example";

  private static Click from(String referrer) {
    return Click.at(1, Instant.EPOCH).referrer(referrer).build();
  }

  private static DaySum reloaded(DaySum sum) {
    return DaySum.read(sum.values(), sum.details());
  }

  private static Map<String, Long> counts(DaySum sum, Dimension dimension) {
    Map<String, Long> counts = new HashMap<>();
    sum.forEachValue(
        dimension, (value, clicks) -> counts.merge(value, clicks.in(0, Audience.ALL), Long::sum));
    return counts;
  }

  /**
   * Returns an aggregate that holds the maximum number of referrers. Each referrer has {@code
   * clicksEach} clicks.
   */
  private static DaySum full(int clicksEach) {
    DaySum sum = new DaySum();
    for (int i = 0; i < clicksEach * FrequentValues.MAX_VALUES; i++) {
      sum.add(from("early" + i / clicksEach), false, Map.of());
    }
    return sum;
  }

  private static void assertCounted(DaySum sum, long least, long most) {
    for (Dimension dimension : List.of(Dimension.REFERRER, Dimension.SOURCE)) {
      Map<String, Long> counts = counts(reloaded(sum), dimension);
      assertThat(counts).hasSize(FrequentValues.MAX_VALUES);
      assertThat(counts.get(FREQUENT)).as("%s", dimension).isBetween(least, most);
    }
  }

  @Test
  void droppedLinksAreStillKnownAfterAllOthersWerePurged() {
    for (int links : List.of(FrequentValues.MAX_VALUES, FrequentValues.MAX_VALUES + 1)) {
      DaySum sum = new DaySum();
      Map<Long, ClickDeletion> purged = new HashMap<>();
      for (long link = 0; link < links; link++) {
        sum.add(Click.withoutDetails(link, Instant.EPOCH), false, Map.of());
        purged.put(
            link, new ClickDeletion(link, Instant.ofEpochSecond(1), Set.of(0L), Set.of(), false));
      }
      DaySum stored = reloaded(sum);

      assertThat(stored.erase(0, purged)).isTrue();
      assertThat(reloaded(stored).hasDroppedValues(Dimension.LINK))
          .isEqualTo(links > FrequentValues.MAX_VALUES);
    }
  }

  @Test
  void aFrequentValueDisplacesEarlierOnesEvenIfEachClickIsFollowedByAReload() {
    DaySum sum = full(2);
    for (int i = 0; i < 20; i++) {
      sum.add(from(FREQUENT), false, Map.of());
      sum = reloaded(sum);
    }
    assertCounted(sum, 18, 20);
  }

  @Test
  void aFrequentValueDisplacesEarlierOnesAmidManyRareOnes() {
    DaySum sum = full(10);
    for (int i = 0; i < 30_000; i++) {
      sum.add(from(i % 300 == 0 ? FREQUENT : "rare" + i), false, Map.of());
    }
    assertCounted(sum, 80, 100);
  }

  @Test
  void anAppIsTheSourceWithAndWithoutAMedium() {
    DaySum sum = new DaySum();
    for (String medium : List.of("", "cpc")) {
      Click.Campaign campaign = new Click.Campaign("", medium, "");
      sum.add(
          Click.at(1, Instant.EPOCH).browser("line").campaign(campaign).build(), false, Map.of());
    }
    assertThat(counts(reloaded(sum), Dimension.SOURCE)).isEqualTo(Map.of("LINE", 2L));
    assertThat(counts(reloaded(sum), Dimension.CHANNEL)).isEqualTo(Map.of("social", 2L));
  }

  @Test
  void placesAreListedByTheirNameAlone() {
    DaySum sum = new DaySum();
    for (String country : List.of("BE", "NL")) {
      sum.add(
          Click.at(1, Instant.EPOCH).country(country).region("Limburg").build(), false, Map.of());
    }
    DaySum read = DaySum.read(sum.values(), sum.details(), Set.of(Dimension.FULL_REGION));
    assertThat(counts(read, Dimension.FULL_REGION)).isEqualTo(Map.of("Limburg", 2L));
  }

  @Test
  void aNewerVersionIsRefusedWithAdvice() {
    byte[] values = new DaySum().values();
    values[0] = 3;
    assertThatThrownBy(() -> DaySum.read(values, new byte[0]))
        .hasMessageContaining("version 3; upgrade Goto");
  }
}
