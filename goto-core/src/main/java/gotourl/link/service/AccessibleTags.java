package gotourl.link.service;

import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.PendingPage;
import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.link.TagStore.Tag;
import gotourl.link.TagSums;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Counts tags where the stored counts, which cover all records, do not apply. Its methods block,
 * and pass each store search to {@code searches}, so that the caller can cancel it.
 */
public final class AccessibleTags {

  /** Small pages keep the memory of concurrent requests low without a reservation. */
  private static final int MAX_PAGE_BYTES = 256 << 10;

  /** The limits of the search for aliases and previous codes. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  private static final int MAX_PAGES = 1_000;

  private static final LinkFilter NOT_IN_TRASH = LinkFilter.of(new LinkFilter.NotInTrash());

  private static final LinkFilter LISTED = NOT_IN_TRASH.and(LinkFilter.PRIMARY_CODES);

  public sealed interface Outcome {}

  /**
   * The tags that the links outside the trash have, sorted by name.
   *
   * @param isExact false if the search reached its limit, so that some aliases and previous codes
   *     are still counted
   */
  public record Counted(List<Tag> tags, boolean isExact) implements Outcome {}

  public record SearchFailed(Unlisted why) implements Outcome {}

  private AccessibleTags() {}

  /** Counts the accessible links, and also their other codes unless {@code groupsCodes} is set. */
  public static Outcome count(
      LinkService accessible, boolean groupsCodes, Consumer<PendingPage> searches) {
    TagSums counts = new TagSums();
    Optional<List<Tag>> stored = accessible.tags().counted(LISTED.and(accessible.restrictions()));
    List<Tag> used = stored.orElse(List.of()).stream().filter(tag -> tag.links() > 0).toList();
    if (stored.isPresent() && groupsCodes) {
      return new Counted(used, true);
    }
    used.forEach(tag -> counts.add(tag.name(), tag.links()));
    // No counter knows whether the link of an alias or previous code is accessible.
    LinkWalk walk =
        accessible.walk(
            stored.isPresent() ? NOT_IN_TRASH.and(LinkFilter.OTHER_CODES) : NOT_IN_TRASH,
            new Counter(counts, false));
    Optional<Unlisted> failure =
        run(groupsCodes ? walk : walk.withOtherCodes(), () -> false, searches);
    return failure.isPresent()
        ? new SearchFailed(failure.get())
        : new Counted(
            counts.totals().stream()
                .map(total -> new Tag(total.tag(), total.sum()))
                .sorted(Comparator.comparing(Tag::name, TagName.ORDER))
                .toList(),
            true);
  }

  /** Returns all stored tags, with counts that exclude aliases and previous codes. */
  public static Outcome withoutOtherCodes(LinkService links, Consumer<PendingPage> searches) {
    Optional<List<Tag>> stored = links.tags().counted(LISTED);
    if (stored.isPresent()) {
      return new Counted(stored.get(), true);
    }
    TagSums others = new TagSums();
    LinkWalk walk =
        links
            .unrestricted()
            .walk(NOT_IN_TRASH.and(LinkFilter.OTHER_CODES), new Counter(others, true));
    long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
    BooleanSupplier isOver = () -> walk.pages() == MAX_PAGES || System.nanoTime() - deadline > 0;
    Optional<Unlisted> failure = run(walk.withOtherCodes(), isOver, searches);
    return failure.isPresent()
        ? new SearchFailed(failure.get())
        : new Counted(
            links.tags().all().stream()
                .map(tag -> new Tag(tag.name(), Math.max(0, tag.links() - others.of(tag.name()))))
                .toList(),
            !walk.hasNext());
  }

  /** Continues a walk until it ends or reaches a limit, and returns any failure. */
  private static Optional<Unlisted> run(
      LinkWalk walk, BooleanSupplier isOver, Consumer<PendingPage> searches) {
    return walk.pageBytes(MAX_PAGE_BYTES).watchedBy(searches).forEach(isOver, _ -> {});
  }

  private record Counter(TagSums counts, boolean takesOtherCodes) implements SearchRow.Visitor {
    @Override
    public boolean visit(SearchRow row) {
      var _ = row.tryAddTo(counts, 1);
      return true;
    }
  }
}
