package gotourl.link;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A sum for each tag. With {@link TagStore#MAX_TAGS} tags, they take less than 5 MB. Not
 * thread-safe.
 *
 * <p>A store that numbers its tags can add by number, which saves looking up and hashing a name for
 * each link. Numbers are not reused, so they can be far higher than the number of tags. Tag {@code
 * n} is therefore cached in the slot {@code n % SLOTS}, until another tag needs that slot.
 */
public final class TagSums {

  /** The size of the cache, which takes 128 KB. */
  static final int SLOTS = 1 << 14;

  public record Total(TagName tag, long sum) {}

  private static final class Sum {
    private long value;
  }

  private final Map<TagName, Sum> byName = new HashMap<>();

  /** The number of the tag in each slot, or 0 if the slot is unused. */
  private final int[] numbers = new int[SLOTS];

  /** The sum of the tag in each slot, or null if the tag was deleted. */
  private final @Nullable Sum[] cached = new Sum[SLOTS];

  public void add(TagName tag, long amount) {
    sum(tag).value += amount;
  }

  /**
   * Adds to the sum of a numbered tag. Returns false if the tag was deleted.
   *
   * @param number a positive number, which must stand for the same tag in every call
   * @param names returns the name for a number, or null if the tag was deleted
   */
  public boolean tryAdd(int number, IntFunction<@Nullable TagName> names, long amount) {
    int slot = number & (SLOTS - 1);
    if (numbers[slot] != number) {
      TagName name = names.apply(number);
      numbers[slot] = number;
      cached[slot] = name == null ? null : sum(name);
    }
    Sum sum = cached[slot];
    if (sum == null) {
      return false;
    }
    sum.value += amount;
    return true;
  }

  private Sum sum(TagName tag) {
    return byName.computeIfAbsent(tag, _ -> new Sum());
  }

  public long of(TagName tag) {
    Sum sum = byName.get(tag);
    return sum == null ? 0 : sum.value;
  }

  /** Returns the positive sums, in any order. */
  public List<Total> totals() {
    return byName.entrySet().stream()
        .map(each -> new Total(each.getKey(), each.getValue().value))
        .filter(total -> total.sum() > 0)
        .toList();
  }
}
