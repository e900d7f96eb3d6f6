package gotourl.link;

import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest.Order;
import gotourl.link.TagStore.Tag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Counts the tags of the links that a caller can see. The stored counts cover all links. */
public final class AccessibleTags {

  /** Small pages keep the memory of concurrent requests low without a reservation. */
  private static final int MAX_PAGE_BYTES = 256 << 10;

  public sealed interface Outcome {}

  /** The tags that the links outside the trash have, sorted by name. */
  public record Counted(List<Tag> tags) implements Outcome {}

  public record SearchFailed(Unlisted why) implements Outcome {}

  private AccessibleTags() {}

  /**
   * Reads all accessible links. This method blocks.
   *
   * @param searches receives each store search as it starts, so that the caller can cancel it
   */
  public static Outcome count(LinkService accessible, Consumer<PendingPage> searches) {
    Map<TagName, Long> counts = new HashMap<>();
    LinkFilter filter = LinkFilter.of(new LinkFilter.NotInTrash());
    Optional<Cursor> next = Optional.of(Cursor.start(Order.OLDEST));
    while (next.isPresent()) {
      PendingPage pending =
          accessible.list(
              new ListRequest(next.get(), ListRequest.MAX_LIMIT, filter)
                  .withMaxBytes(MAX_PAGE_BYTES));
      searches.accept(pending);
      switch (pending.join()) {
        case Unlisted why -> {
          return new SearchFailed(why);
        }
        case Page page -> {
          page.links().stream()
              .flatMap(link -> link.metadata().tags().names().stream())
              .forEach(tag -> counts.merge(tag, 1L, Long::sum));
          next = page.next();
        }
      }
    }
    return new Counted(
        counts.keySet().stream()
            .sorted(TagName.ORDER)
            .map(tag -> new Tag(tag, counts.getOrDefault(tag, 0L)))
            .toList());
  }
}
