package gotourl.link.service;

import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.TagStore.Tag;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rules for creating, renaming and deleting tags, shared by all storage engines. Results use
 * the stored spelling of a tag, even if the request used different capitalization.
 */
public final class TagRules {

  private static final int MAX_NUMBER = Integer.MAX_VALUE - 1;

  /**
   * A storage engine's view of its tags during one change. Reads reflect the writes made so far.
   */
  public interface Table {

    Optional<Integer> number(TagName name);

    /** Returns the tag with this number, which must exist. */
    Tag tag(int number);

    int size();

    int nextNumber();

    /**
     * Renames or creates tags. New tags must be numbered consecutively from {@link #nextNumber}.
     */
    void put(Map<Integer, TagName> names);

    void remove(int number);
  }

  private final Table table;

  public TagRules(Table table) {
    this.table = table;
  }

  /**
   * Returns the numbers of the named tags, creating any tags that do not exist yet. The names must
   * be distinct. If the new tags would exceed the tag limit, this method creates no tags and
   * returns empty.
   */
  public Optional<List<Integer>> intern(List<TagName> names) {
    List<Integer> numbers = new ArrayList<>(names.size());
    Map<Integer, TagName> created = new LinkedHashMap<>();
    for (TagName name : names) {
      Optional<Integer> existing = table.number(name);
      if (existing.isPresent()) {
        numbers.add(existing.get());
        continue;
      }
      int number = table.nextNumber() + created.size();
      if (table.size() + created.size() >= TagStore.MAX_TAGS || number > MAX_NUMBER) {
        return Optional.empty();
      }
      created.put(number, name);
      numbers.add(number);
    }
    if (!created.isEmpty()) {
      table.put(created);
    }
    return Optional.of(numbers);
  }

  public TagStore.CreateOutcome create(TagName name) {
    return intern(List.of(name))
        .<TagStore.CreateOutcome>map(numbers -> new TagStore.Known(table.tag(numbers.getFirst())))
        .orElseGet(TagStore.LimitReached::new);
  }

  public TagStore.Renamed rename(TagName from, TagName to) {
    Optional<Integer> number = table.number(from);
    Optional<Integer> holder = table.number(to);
    if (number.isEmpty()) {
      return new TagStore.NoSuchTag();
    }
    if (holder.isPresent() && !holder.equals(number)) {
      return new TagStore.NameTaken(table.tag(holder.get()));
    }
    table.put(Map.of(number.get(), to));
    return new TagStore.Known(table.tag(number.get()));
  }

  public TagStore.Deleted delete(TagName name) {
    Optional<Integer> number = table.number(name);
    if (number.isEmpty()) {
      return new TagStore.NoSuchTag();
    }
    Tag tag = table.tag(number.get());
    table.remove(number.get());
    return new TagStore.Gone(tag);
  }
}
