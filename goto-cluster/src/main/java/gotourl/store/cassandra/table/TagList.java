package gotourl.store.cassandra.table;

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
public final class TagList {

  public static final TagList EMPTY = new TagList(Map.of(), Map.of());

  /** Supplies the current tags. */
  public interface Source extends Supplier<TagList> {

    /** Loads any of these tags that another server has only just created. May block. */
    default void load(Set<Integer> numbers) {}
  }

  private final Map<Integer, TagName> names;

  /** The aggregate keys that no longer follow their tags' names. */
  private final Map<Integer, String> fixedKeys;

  private final SortedMap<TagName, Integer> numbers = new TreeMap<>(TagName.ORDER);

  TagList(Map<Integer, TagName> names, Map<Integer, String> fixedKeys) {
    this.fixedKeys = Map.copyOf(fixedKeys);
    this.names = Map.copyOf(names);
    names.forEach((number, name) -> numbers.put(name, number));
  }

  Optional<TagName> name(int number) {
    return Optional.ofNullable(names.get(number));
  }

  /** See {@link gotourl.link.TagStore#aggregateKey}. */
  Optional<String> aggregateKey(int number) {
    return name(number).map(name -> fixedKeys.getOrDefault(number, name.folded()));
  }

  public Optional<Integer> number(TagName name) {
    return Optional.ofNullable(numbers.get(name));
  }

  /** Returns the tag numbers by name, sorted by {@link TagName#ORDER}. */
  public SortedMap<TagName, Integer> all() {
    return Collections.unmodifiableSortedMap(numbers);
  }

  boolean hasAll(List<TagName> wanted) {
    return numbers.keySet().containsAll(wanted);
  }

  int size() {
    return names.size();
  }

  /** Returns a copy with these tags added or renamed. */
  TagList with(TagList others) {
    return replacing(Set.of(), others);
  }

  TagList without(int number) {
    return replacing(Set.of(number), EMPTY);
  }

  /** Returns a copy in which the tags with these numbers are replaced by {@code others}. */
  TagList replacing(Set<Integer> removed, TagList others) {
    return new TagList(
        replacing(names, removed, others.names), replacing(fixedKeys, removed, others.fixedKeys));
  }

  private static <V> Map<Integer, V> replacing(
      Map<Integer, V> all, Set<Integer> removed, Map<Integer, V> others) {
    Map<Integer, V> next = new HashMap<>(all);
    next.keySet().removeAll(removed);
    next.putAll(others);
    return next;
  }
}
