package gotourl.api.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.ClickFilter.Links;
import gotourl.click.LinkNumbers;
import gotourl.support.MemoryClicks;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;

class ResolutionTest {

  @Test
  void aClusterCountsWholeUtcHoursOnlyInItsAggregates() {
    MemoryClicks cluster = new MemoryClicks(true);
    ZonedDateTime from = ZonedDateTime.parse("2026-06-10T00:00:00+05:30");
    Timespan time = new Timespan(from, from.plusMinutes(90).plusSeconds(1));

    assertThat(new Resolution(cluster, LinkNumbers.of(1)).round(time)).isEqualTo(time);
    assertThat(new Resolution(cluster, Links.All.ALL).round(time))
        .isEqualTo(new Timespan(from.plusMinutes(30), from.plusMinutes(150)));
  }
}
