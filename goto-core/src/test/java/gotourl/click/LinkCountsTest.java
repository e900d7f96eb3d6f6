package gotourl.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinkCountsTest {

  private final LinkCounts counts = new LinkCounts();

  @Test
  void countsLikeAMapForAnyNumberOfLinks() {
    Random random = new Random(Seed.next("LinkCountsTest"));
    Map<Long, Integer> expected = new HashMap<>();
    for (int i = 0; i < 200_000; i++) {
      long link =
          switch (random.nextInt(4)) {
            case 0 -> random.nextInt(10);
            case 1 -> -random.nextInt(100);
            case 2 -> random.nextInt(50_000);
            default -> random.nextLong() << random.nextInt(Long.SIZE);
          };
      counts.add(link, 1);
      expected.merge(link, 1, Integer::sum);
    }
    assertThat(content()).isEqualTo(expected);
  }

  @Test
  void theTimestampIsThatOfTheFirstClick() {
    assertThat(counts.isEmpty()).isTrue();
    counts.add(0, 1_000);
    counts.add(7, 2_000);
    counts.add(0, 3_000);
    assertThat(counts.isEmpty()).isFalse();
    assertThat(counts.millis()).isEqualTo(1_000);
    assertThat(content()).isEqualTo(Map.of(0L, 2, 7L, 1));
  }

  private Map<Long, Integer> content() {
    Map<Long, Integer> all = new HashMap<>();
    counts.forEach((link, clicks) -> assertThat(all.put(link, clicks)).isNull());
    return all;
  }
}
