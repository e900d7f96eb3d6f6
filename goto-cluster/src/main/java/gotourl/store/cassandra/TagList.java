package gotourl.store.cassandra;

import gotourl.link.TagName;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** An immutable snapshot of the names and numbers of all tags. */
final class TagList {

  static final TagList EMPTY = new TagList(Map.of());

  /** Supplies the current tags. */
  interface Source extends Supplier<TagList> {

    /** Loads any of these tags that another server has only just created. May block. */
    default void load(Set<Integer> numbers) {}
  }

  private final Map<Integer, TagName> names;
  private final SortedMap<TagName, Integer> numbers = new TreeMap<>(TagName.ORDER);

  TagList(Map<Integer, TagName> names) {
    this.names = Map.copyOf(names);
    names.forEach((number, name) -> numbers.put(name, number));
  }

  Optional<TagName> name(int number) {
    return Optional.ofNullable(names.get(number));
  }

  Optional<Integer> number(TagName name) {
    return Optional.ofNullable(numbers.get(name));
  }

  /** Returns the tag numbers by name, sorted by {@link TagName#ORDER}. */
  SortedMap<TagName, Integer> all() {
    return Collections.unmodifiableSortedMap(numbers);
  }

  boolean hasAll(List<TagName> wanted) {
    return numbers.keySet().containsAll(wanted);
  }

  int size() {
    return names.size();
  }

  /** Returns a copy with these tags added or renamed. */
  TagList with(Map<Integer, TagName> others) {
    return replacing(Set.of(), others);
  }

  TagList without(int number) {
    return replacing(Set.of(number), Map.of());
  }

  /** Returns a copy in which the tags with these numbers are replaced by {@code others}. */
  TagList replacing(Set<Integer> removed, Map<Integer, TagName> others) {
    Map<Integer, TagName> next = new HashMap<>(names);
    next.keySet().removeAll(removed);
    next.putAll(others);
    return new TagList(next);
  }
}
