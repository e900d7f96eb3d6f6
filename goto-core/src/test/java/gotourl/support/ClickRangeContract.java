package gotourl.support;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.StatisticsQuery;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that a click store selects time ranges to the second. */
public interface ClickRangeContract {

  /** Returns a store that has these clicks with all their details. */
  ClickStore storeWith(List<Click> clicks) throws IOException;

  @Test
  default void adjacentRangesHaveEachClickOnce() throws IOException {
    Instant start = Instant.parse("2026-10-31T23:58:30Z"); // A month ends 90 seconds later.
    List<Click> clicks =
        IntStream.range(0, 120)
            .mapToObj(i ->
                Click.at(1 + i % 3, start.plusSeconds(i / 2 * 3L))
                    .country(i % 5 == 0 ? "FR" : "DE")
                    .visitor(1 + i % 7)
                    .build())
            .toList();
    ClickStore store = storeWith(clicks);
    ClickStore expected = new MemoryClicks().add(clicks.toArray(Click[]::new));
    ClickFilter all = ClickFilter.of(LinkNumbers.of(1, 2, 3));

    for (ClickFilter filter :
        List.of(
            store.hasGroups() ? all : ClickFilter.ALL,
            ClickFilter.of(LinkNumbers.of(2)),
            all.with(Map.of(Dimension.COUNTRY, Set.of("DE"))))) {
      for (int second = -5; second < 185; second += 17) {
        ClickFilter range =
            filter.between(start.plusSeconds(second), start.plusSeconds(second + 17));
        List<Click> within = clicks.stream().filter(range::has).toList();
        List<Click> exported = new ArrayList<>();
        store.forEach(range, exported::add);
        Periods period = Periods.one(range.from(), range.until());
        var query = new StatisticsQuery(filter, period, Set.of(Dimension.COUNTRY), 10);

        assertThat(log(store, range)).containsExactlyInAnyOrderElementsOf(within);
        assertThat(exported).containsExactlyInAnyOrderElementsOf(within);
        assertThat(store.statistics(query)).isEqualTo(expected.statistics(query));
      }
    }
  }

  /** Reads all pages of the click log. */
  private static List<Click> log(ClickStore store, ClickFilter filter) {
    List<Click> all = new ArrayList<>();
    List<ListedClick> page = store.newest(filter, ClickCursor.START, 5, QueryBudget.DEFAULT);
    while (!page.isEmpty()) {
      page.forEach(listed -> all.add(listed.click()));
      page = store.newest(filter, page.getLast().cursor(), 5, QueryBudget.DEFAULT);
    }
    return all;
  }
}
