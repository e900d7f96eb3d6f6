package gotourl.store.cassandra.table;

import gotourl.link.TagName;
import gotourl.link.Tags;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The tags of a stored link, represented by tag numbers. The names are looked up on demand, so
 * renaming a tag does not require updating any links.
 */
public final class NumberedTagSet extends Tags {

  private final Set<Integer> numbers;
  private final String ids;
  private final Supplier<TagList> tags;

  private NumberedTagSet(Set<Integer> numbers, Supplier<TagList> tags) {
    this.numbers = Set.copyOf(numbers);
    this.ids = numbers.stream().sorted().map(String::valueOf).collect(Collectors.joining(" "));
    this.tags = tags;
  }

  public static Tags of(Set<Integer> numbers, Supplier<TagList> tags) {
    return numbers.isEmpty() ? NONE : new NumberedTagSet(numbers, tags);
  }

  /** Returns the tag numbers. The tags must come from storage or {@link CassandraTags#intern}. */
  public static Set<Integer> numbers(Tags tags) {
    if (tags instanceof NumberedTagSet numbered) {
      return numbered.numbers;
    }
    if (tags.isEmpty()) {
      return Set.of();
    }
    throw new IllegalArgumentException("the tags have not been assigned numbers");
  }

  @Override
  public String ids() {
    return ids;
  }

  @Override
  public List<TagName> names() {
    TagList now = tags.get();
    return numbers.stream()
        .flatMap(number -> now.name(number).stream())
        .sorted(TagName.ORDER)
        .toList();
  }
}
