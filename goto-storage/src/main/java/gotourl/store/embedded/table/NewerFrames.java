package gotourl.store.embedded.table;

import gotourl.store.embedded.index.NumberSet;
import gotourl.text.Plural;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * Counts frames that were written by a newer version of Goto and that this version cannot read.
 * Such frames are not damaged. Recovery updates the counts, and any thread may read them.
 */
public final class NewerFrames {

  /**
   * The links whose newest frame requires a newer version. They can be neither served nor changed.
   */
  private final NumberSet links = new NumberSet();

  private final AtomicLong linkCount = new AtomicLong();
  private final AtomicLong frames = new AtomicLong();

  void add() {
    frames.incrementAndGet();
  }

  /** Records whether this version of Goto can read the latest replayed frame of a link. */
  void link(long number, boolean isUnderstood) {
    if (!isUnderstood) {
      links.add(number);
    } else if (!links.isEmpty()) {
      links.remove(number);
    }
  }

  /**
   * Completes the count after the whole journal has been read.
   *
   * @param isLink tests whether a link exists and would otherwise be served
   */
  void finish(LongPredicate isLink) {
    links.retainIf(isLink);
    linkCount.set(links.newestFirst().count());
  }

  public boolean isEmpty() {
    return frames.get() == 0;
  }

  public long frames() {
    return frames.get();
  }

  /** Returns the link numbers that require a newer version of Goto. */
  LongStream numbers() {
    return links.newestFirst();
  }

  /** Returns the number of links that are not served because they require a newer version. */
  public long links() {
    return linkCount.get();
  }

  @Override
  public String toString() {
    return "%s a newer version of Goto, so %s not served"
        .formatted(
            Plural.of(frames(), "undamaged frame requires", "undamaged frames require"),
            Plural.of(links(), "link is", "links are"));
  }
}
