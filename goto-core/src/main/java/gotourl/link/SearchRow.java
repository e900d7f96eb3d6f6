package gotourl.link;

import java.util.List;

/**
 * What selections, sums and rankings need to know about a link. The embedded store reads it from
 * its index, which is a hundred times faster than decoding the link.
 */
public interface SearchRow {
  enum Text {
    CODE,
    TARGET,
    TITLE
  }

  long number();

  /** Returns the numbers besides its own under which the link's clicks are stored. */
  long[] otherNumbers();

  long createdMillis();

  long importedVisits();

  /** Returns the tags in any order. */
  List<TagName> tags();

  /** Adds an amount to the sum of each tag. Returns false if the link has no tags. */
  default boolean tryAddTo(TagSums sums, long amount) {
    List<TagName> tags = tags();
    tags.forEach(tag -> sums.add(tag, amount));
    return !tags.isEmpty();
  }

  /**
   * Returns a text, which is empty if the link has just been deleted. No index has the texts, so
   * this takes ten times as long as the other methods.
   */
  String text(Text field);

  /**
   * Receives the rows of a {@linkplain LinkService#walk(LinkFilter, Visitor) walk}, one at a time
   * and in any order within a page. It may be called on the store's thread, even shortly after the
   * search was canceled. It must therefore be fast, and change only state that is discarded if the
   * search fails.
   */
  interface Visitor {
    /**
     * Takes a row, which is valid only during the call. Returns false to ask that the page end
     * here, although more of its rows may follow.
     */
    boolean visit(SearchRow row);

    /**
     * Returns whether aliases and previous codes may come straight from the store. Otherwise they
     * are first checked against the caller's access to their links.
     */
    default boolean takesOtherCodes() {
      return false;
    }
  }
}
