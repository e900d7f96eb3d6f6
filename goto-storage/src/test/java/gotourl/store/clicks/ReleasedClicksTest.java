package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Count;
import gotourl.click.LinkNumbers;
import gotourl.store.embedded.index.NumberIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the clicks of deleted links whose totals are no longer in memory. */
class ReleasedClicksTest {

  private static final Instant NOW = Instant.parse("2026-11-26T08:00:00Z");
  private static final long LINK = 5;

  @TempDir Path data;

  @Test
  void theyAreStillCountedAndPurged() throws IOException {
    NumberIndex numbers = new NumberIndex();
    numbers.put(1 << 20, 1);
    try (EmbeddedClicks clicks =
        EmbeddedClicks.open(
            ClickDisks.in(data),
            30,
            _ -> Click.withoutDetails(LINK, NOW),
            InstantSource.fixed(NOW),
            _ -> NOW,
            numbers)) {
      clicks.start(() -> {});
      try (ClickStore.Import saving = clicks.beginImport()) {
        saving.add(Click.withoutDetails(LINK, NOW.minusSeconds(90 * 86_400)));
        saving.add(new Click(LINK, NOW, 0, true, "", "", "", "", "", "", "", 0));
        saving.add(Click.withoutDetails(LINK + 1, NOW));
      }

      assertThat(clicks.count(LINK)).isEqualTo(new Count(2, 1));
      assertThat(clicks.purge(ClickFilter.of(LinkNumbers.of(LINK)))).isEqualTo(2);
      assertThat(clicks.count(LINK)).isEqualTo(Count.NONE);
      assertThat(clicks.count(ClickFilter.Links.All.ALL)).isEqualTo(new Count(1, 0));
    }
  }
}
