package gotourl.transfer;

import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Sink;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.link.Link;
import gotourl.transfer.ClickSort.Cursor;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds out which imported clicks a store is missing, which makes imports idempotent. Each stored
 * click matches at most one imported click. Not thread-safe.
 *
 * <p>Equal clicks are matched first. Of the remaining clicks, two match if they differ only in
 * properties that one of them has lost ({@link ClickGaps}). For that, the clicks on each side are
 * grouped by their gaps, and each pair of groups is sorted and joined, the strictest comparison
 * first. The sorts use temporary files, so memory does not depend on the number of clicks.
 *
 * <p>A stored click is never changed, even if the imported one has more details.
 */
public final class ClickMatcher implements Closeable {

  /** The number of links per batch. Reading the store has a fixed cost, which the links share. */
  private static final int BATCH_LINKS = 1_000;

  private final ClickStore store;
  private final Sink missing;
  private final Runnable matched;

  /** Whether the store may have had clicks for each link when the batch began. */
  private final Map<Long, Boolean> hasClicks = new HashMap<>();

  /** The deleted previous codes whose stored clicks count for a link of the batch. */
  private final Map<Long, Long> heirs = new HashMap<>();

  /** The 15-minute intervals of the clicks in {@link #imported}. */
  private final BitSet quarters = new BitSet();

  /** The imported clicks that have no match yet, by their gaps. */
  private final Map<Integer, ClickSort> imported = new TreeMap<>();

  /** The stored clicks that have no match yet, by their gaps. */
  private final Map<Integer, ClickSort> stored = new TreeMap<>();

  private long sequence;

  /**
   * Creates a matcher, which only reads the store.
   *
   * @param missing receives each click that the store lacks, in import order for each link
   * @param matched runs for each click that the store already has
   */
  public ClickMatcher(ClickStore store, Sink missing, Runnable matched) {
    this.store = store;
    this.missing = missing;
    this.matched = matched;
  }

  /** Announces links before their first click, so that a cluster can look them up together. */
  public void expect(LinkNumbers links) {
    LinkNumbers clicked = store.clicked(links);
    links.stream().forEach(link -> hasClicks.put(link, Orphan.isOrphan(link) || clicked.has(link)));
  }

  /** Announces a link whose clicks may also be stored under its deleted previous codes. */
  void expectWithDeletedCodes(Link link) {
    for (long number : link.lineage().deletedCodes()) {
      heirs.put(number, link.number());
      hasClicks.put(number, true);
      hasClicks.put(link.number(), true);
    }
  }

  /**
   * Adds a click to the batch.
   *
   * @param isPastVisit whether the click was converted from another product's visit
   */
  public void add(Click click, boolean isPastVisit) throws IOException {
    if (mayHaveClicks(click.link())) {
      int gaps = ClickGaps.of(click) | (isPastVisit ? ClickGaps.PAST_VISIT : ClickGaps.NONE);
      group(imported, gaps).add(sequence++, click);
      quarters.set(Math.toIntExact(click.quarterHour()));
    } else {
      missing.accept(click);
    }
  }

  private boolean mayHaveClicks(long link) {
    Boolean known = hasClicks.get(link);
    if (known != null) {
      return known;
    }
    expect(LinkNumbers.of(link));
    return hasClicks.getOrDefault(link, true);
  }

  private static ClickSort group(Map<Integer, ClickSort> side, int gaps) {
    return side.computeIfAbsent(gaps, _ -> new ClickSort(ClickGaps.NONE));
  }

  /** Returns whether the batch should be finished before the next link begins. */
  boolean isBatchFull() {
    return hasClicks.size() >= BATCH_LINKS;
  }

  /**
   * Reports the remaining clicks of the batch, which must contain all imported clicks of its links.
   * If the store cannot be read, the call can be repeated.
   */
  public void finishBatch() throws IOException {
    if (!imported.isEmpty()) {
      readStored();
      List<Pair> pairs = pairs();
      for (Pair pair : pairs) {
        if (pair.canBeEqual()) {
          match(pair, ClickGaps.NONE);
        }
      }
      for (Pair pair : pairs) {
        if (pair.gaps() != ClickGaps.NONE) {
          match(pair, pair.gaps());
        }
      }
      reportMissing();
    }
    close();
  }

  private void readStored() throws IOException {
    clear(stored);
    LinkNumbers links =
        LinkNumbers.of(
            hasClicks.entrySet().stream()
                .filter(Map.Entry::getValue)
                .mapToLong(Map.Entry::getKey)
                .toArray());
    store.forEach(
        ClickFilter.of(links).between(start(quarters.nextSetBit(0)), start(quarters.length())),
        click -> {
          if (quarters.get(Math.toIntExact(click.quarterHour()))) {
            Long heir = heirs.get(click.link());
            group(stored, ClickGaps.of(click))
                .add(sequence++, heir == null ? click : click.toBuilder().link(heir).build());
          }
        });
  }

  private static Instant start(int quarter) {
    return Instant.ofEpochSecond(quarter * Click.QUARTER_HOUR);
  }

  /** A group of stored clicks and a group of imported clicks, identified by their gaps. */
  private record Pair(int stored, int imported) {

    int gaps() {
      return stored | imported;
    }

    int difference() {
      return stored ^ imported;
    }

    boolean canBeEqual() {
      return (difference() & ~ClickGaps.PAST_VISIT) == 0;
    }
  }

  /** Returns all pairs of groups. Those with fewer gaps, and then similar ones, come first. */
  private List<Pair> pairs() {
    List<Pair> pairs = new ArrayList<>();
    for (int ours : stored.keySet()) {
      for (int theirs : imported.keySet()) {
        pairs.add(new Pair(ours, theirs));
      }
    }
    pairs.sort(comparingInt(Pair::gaps).thenComparingInt(Pair::difference));
    return pairs;
  }

  /** Removes the clicks that are equal except for these gaps from both groups. */
  private void match(Pair pair, int gaps) throws IOException {
    if (!group(stored, pair.stored).overlaps(group(imported, pair.imported))) {
      return;
    }
    try (ClickSort storedSort = take(stored, pair.stored, gaps);
        ClickSort importedSort = take(imported, pair.imported, gaps)) {
      Cursor ours = storedSort.sorted();
      Cursor theirs = importedSort.sorted();
      while (ours.hasClick() || theirs.hasClick()) {
        int order = !ours.hasClick() ? 1 : !theirs.hasClick() ? -1 : ours.compareKeys(theirs);
        if (order < 0) {
          ours.moveTo(group(stored, pair.stored));
        } else if (order > 0) {
          theirs.moveTo(group(imported, pair.imported));
        } else {
          ours.advance();
          theirs.advance();
          matched.run();
        }
      }
    }
  }

  /** Removes a group, and returns its clicks sorted for a comparison that ignores these gaps. */
  private static ClickSort take(Map<Integer, ClickSort> side, int group, int gaps)
      throws IOException {
    if (gaps != ClickGaps.NONE) {
      try (ClickSort old = requireNonNull(side.put(group, new ClickSort(gaps)))) {
        old.copyTo(group(side, group));
      }
    }
    return requireNonNull(side.remove(group));
  }

  private void reportMissing() throws IOException {
    try (ClickSort all = new ClickSort(ClickSort.NO_KEY)) {
      for (ClickSort group : imported.values()) {
        group.copyTo(all);
      }
      for (Cursor cursor = all.sorted(); cursor.hasClick(); cursor.advance()) {
        missing.accept(cursor.click());
      }
    }
  }

  private static void clear(Map<Integer, ClickSort> side) throws IOException {
    for (ClickSort group : side.values()) {
      group.close();
    }
    side.clear();
  }

  /** Discards the current batch and its temporary files. */
  @Override
  public void close() throws IOException {
    hasClicks.clear();
    heirs.clear();
    quarters.clear();
    clear(imported);
    clear(stored);
  }
}
