package gotourl.store.embedded;

import gotourl.link.Link;
import org.jspecify.annotations.Nullable;

/**
 * Fills {@link SimilarCodes} and the {@link ReuseIndex} in the background with the links that
 * existed when the store was opened.
 */
final class SecondaryIndexBuilder implements Maintenance.Task {

  /**
   * The number of links to index per maintenance round. A round then takes under a second, and
   * indexing 100 million links takes a few minutes.
   */
  private static final int TURN_LINKS = 250_000;

  private final NumberedLinks links;
  private final SimilarCodes similar;
  private final @Nullable ReuseIndex reuse;
  private final long end;
  private long next;

  SecondaryIndexBuilder(StoreTables tables) {
    this.links = tables.links().byNumber();
    this.similar = tables.similar();
    this.reuse = tables.secondary().reuse();
    this.end = tables.links().nextNumber();
  }

  @Override
  public void perform() {
    long turnEnd = Math.min(end, next + TURN_LINKS);
    while (next < turnEnd) {
      Link link = links.link(next);
      if (link != null) {
        similar.add(similar.entry(link.key()), next);
        similar.addSpelling(link.key(), next);
        if (reuse != null) {
          reuse.add(link.content(), next);
        }
      }
      next++;
    }
    if (next == end && reuse != null) {
      reuse.complete();
    }
  }
}
