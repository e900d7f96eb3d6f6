package gotourl.store.cassandra.list;

import gotourl.link.ListRequest.Order;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Returns the entries that {@link CandidateSelector} chose for a filter, in order and in batches.
 * It runs one {@link EntryScan} after the other, and merges in entries that were looked up by code.
 */
public final class CandidateScan {

  /** The scan of a range of link numbers, and the test that its entries must pass. */
  record Section(EntryScan scan, Predicate<Entry> test) {}

  private final boolean isNewestFirst;
  private final Deque<Section> sections;
  private final NavigableMap<Long, Entry> lookedUp = new TreeMap<>();
  private final boolean isExact;
  private long position;

  /**
   * Creates a scan of the link numbers from {@code first} to {@code end - 1}.
   *
   * @param sections the parts of that range, highest numbers first
   * @param lookedUp further entries, of which those outside the range are ignored
   */
  CandidateScan(
      Order order,
      long first,
      long end,
      List<Section> sections,
      List<Entry> lookedUp,
      boolean isExact) {
    isNewestFirst = order == Order.NEWEST;
    this.sections = new ArrayDeque<>(isNewestFirst ? sections : sections.reversed());
    this.sections.removeIf(section -> section.scan.isAtEnd());
    lookedUp.stream()
        .filter(entry -> entry.number() >= first && entry.number() < end)
        .forEach(entry -> this.lookedUp.put(entry.number(), entry));
    this.isExact = isExact;
    position = isNewestFirst ? end : first;
  }

  /** Returns false if links that contain a search term only in unindexed places are left out. */
  public boolean isExact() {
    return isExact;
  }

  public boolean isAtEnd() {
    return sections.isEmpty() && lookedUp.isEmpty();
  }

  /** Returns the link number at which a later scan should resume. */
  long position() {
    return position;
  }

  /** See {@link EntryScan#widen}. */
  void widen() {
    sections.forEach(section -> section.scan.widen());
  }

  /** Returns the next batch of entries, which may be empty. This method makes blocking queries. */
  public List<Entry> next() {
    NavigableMap<Long, Entry> batch = new TreeMap<>();
    if (!sections.isEmpty()) {
      Section section = sections.getFirst();
      section.scan.next().stream()
          .filter(section.test)
          .forEach(entry -> batch.put(entry.number(), entry));
      if (section.scan.isAtEnd()) {
        sections.removeFirst();
      }
    }
    NavigableMap<Long, Entry> passed = lookedUp;
    if (!sections.isEmpty()) {
      position = sections.getFirst().scan.position();
      passed = isNewestFirst ? lookedUp.tailMap(position, true) : lookedUp.headMap(position, false);
    }
    batch.putAll(passed);
    passed.clear();
    return List.copyOf((isNewestFirst ? batch.descendingMap() : batch).values());
  }
}
