package gotourl.store.cassandra.list;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkState;
import gotourl.store.cassandra.table.NumberedTagSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The links that share a counter. Each link is in one category with {@link #ANY_TAG}, and in one
 * for each of its tags. The total of a list is the sum of the categories that its filter selects.
 */
public record LinkCategory(
    int tag, int domain, boolean isTrashed, boolean isArchived, boolean isPrimary) {

  public static final int ANY_TAG = -1;

  /** The beginning of the label of every category. */
  public static final String PREFIX = "in:";

  static Stream<LinkCategory> of(Link link) {
    return Stream.concat(
            Stream.of(ANY_TAG), NumberedTagSet.numbers(link.metadata().tags()).stream())
        .map(tag ->
            new LinkCategory(
                tag,
                link.key().domain(),
                link.settings().trashed(),
                link.metadata().archived(),
                link.isCurrentCode()));
  }

  public static String prefix(int tag) {
    return PREFIX + tag + ":";
  }

  String label() {
    String flags = (isTrashed ? "t" : "") + (isArchived ? "a" : "") + (isPrimary ? "p" : "");
    return prefix(tag) + domain + ":" + flags;
  }

  public static LinkCategory parse(String label) {
    String[] parts = label.split(":", -1);
    return new LinkCategory(
        Integer.parseInt(parts[1]),
        Integer.parseInt(parts[2]),
        parts[3].contains("t"),
        parts[3].contains("a"),
        parts[3].contains("p"));
  }

  /** Returns the test for these conditions, or empty if one of them can split a category. */
  public static Optional<Predicate<LinkCategory>> selectedBy(List<Condition> conditions) {
    Predicate<LinkCategory> test = _ -> true;
    for (Condition condition : conditions) {
      switch (condition) {
        case LinkFilter.OfDomain(Set<Integer> domains) ->
            test = test.and(each -> domains.contains(each.domain));
        case LinkFilter.InState(Set<LinkState> states, _)
            when states.equals(Set.of(LinkState.BINNED)) ->
            test = test.and(each -> each.isTrashed);
        case LinkFilter.NotInTrash _ -> test = test.and(each -> !each.isTrashed);
        case LinkFilter.Archived(boolean value) ->
            test = test.and(each -> each.isArchived == value);
        case LinkFilter.PrimaryCode _ -> test = test.and(each -> each.isPrimary);
        case LinkFilter.OtherCode _ -> test = test.and(each -> !each.isPrimary);
        default -> {
          return Optional.empty();
        }
      }
    }
    return Optional.of(test);
  }
}
