package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.TagSums.Total;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TagSumsTest {

  private static final TagName NEWS = TagName.ofStored("News");
  private static final TagName SHOP = TagName.ofStored("Shop");

  private final TagSums sums = new TagSums();

  @Test
  void aTagHasOneSumByNameAndByNumber() {
    sums.add(TagName.ofStored("news"), 2);
    assertThat(sums.tryAdd(1, _ -> NEWS, 3)).isTrue();
    sums.add(SHOP, 0);
    assertThat(sums.totals()).containsExactly(new Total(NEWS, 5));
  }

  @Test
  void eachNumberIsLookedUpOnce() {
    List<Integer> lookups = new ArrayList<>();
    IntFunction<@Nullable TagName> names =
        number -> {
          lookups.add(number);
          return number == 1 ? NEWS : null;
        };
    for (int i = 0; i < 3; i++) {
      assertThat(sums.tryAdd(1, names, 1)).isTrue();
      assertThat(sums.tryAdd(2, names, 1)).isFalse();
    }
    assertThat(lookups).containsExactly(1, 2);
  }

  @Test
  void tagsThatShareASlotKeepTheirOwnSums() {
    int high = Integer.MAX_VALUE - 1;
    int low = high % TagSums.SLOTS;
    Map<Integer, TagName> names = Map.of(low, NEWS, high, SHOP);
    for (int i = 0; i < 3; i++) {
      assertThat(sums.tryAdd(low, names::get, 1)).isTrue();
      assertThat(sums.tryAdd(low + TagSums.SLOTS, names::get, 10)).isFalse();
      assertThat(sums.tryAdd(high, names::get, 100)).isTrue();
    }
    assertThat(sums.totals()).containsExactlyInAnyOrder(new Total(NEWS, 3), new Total(SHOP, 300));
  }
}
