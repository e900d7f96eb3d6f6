package gotourl.store.cassandra.list;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import gotourl.link.LinkStore.Range;
import gotourl.link.ListRequest.Order;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Scans {@link LinkDirectory} entries in order, in batches, for those with one of the labels.
 *
 * <p>The label index is only fast for rare labels, so the scan first takes a sample. For a frequent
 * label, it reads all entries and filters them. For a rare label, it queries the index for all
 * matches at once, and falls back to one range at a time if there are too many.
 *
 * <p>A range is spread over several {@link Buckets}, each of which is asked for its share of a
 * batch. The batch ends where the first of them was cut off, and the next batch continues there.
 */
final class EntryScan {

  /** The maximum number of entries to sort in memory (about 100 kB). */
  private static final int FEW = 1_000;

  /** A label is frequent if at least one in this many links has it. */
  private static final int FREQUENT = 16;

  /** The number of entries per read when filtering without the index. */
  private static final int SAMPLE = 1_024;

  /** The row limit for oldest-first index queries, which Cassandra cannot order or limit. */
  private static final int MAX_UNORDERED = 8 * SAMPLE;

  /** Roughly the maximum number of buckets that one step reads. */
  private static final int MAX_BUCKETS = Buckets.SHARDS;

  /** The rows to read per shard beyond its share, because gaps make the shards uneven. */
  private static final int SPARE_ROWS = 2;

  /** The limit on concurrent queries that ask every node. "My links" can have 51 labels. */
  private static final int MAX_GLOBAL_QUERIES = 8;

  /** The limit on concurrent queries for one range, which needs one per bucket and label. */
  private static final int MAX_RANGE_QUERIES = 8 * Buckets.SHARDS;

  private final LinkDirectory directory;
  private final LabelFrequencies frequencies;
  private final boolean isNewestFirst;
  private final @Nullable Set<String> labels;
  private int limit;

  /** The link numbers from {@code first} to {@code end - 1} remain to be scanned. */
  private long first;

  private long end;

  /** The size of the link number range that the next batch scans. */
  private int span;

  /** The maximum number of rows to read from one of several shards. */
  private int shardLimit;

  private boolean isIndexed;
  private boolean areAllTried;

  /**
   * Creates a scan.
   *
   * @param frequencies tells which labels have more than {@link #FEW} links, and is shared
   * @param labels the labels to match, or {@code null} to match every entry
   * @param wanted roughly how many entries the caller needs
   */
  EntryScan(
      LinkDirectory directory,
      LabelFrequencies frequencies,
      Order order,
      @Nullable Set<String> labels,
      int wanted,
      long first,
      long end) {
    this.directory = directory;
    this.frequencies = frequencies;
    this.isNewestFirst = order == Order.NEWEST;
    this.labels = labels;
    this.limit = labels == null ? wanted : Math.max(wanted, SAMPLE);
    this.first = first;
    this.end = labels != null && labels.isEmpty() ? first : end;
    this.span = labels == null ? 2 * Buckets.SIZE : SAMPLE;
    this.shardLimit = Math.ceilDiv(limit, Buckets.SHARDS) + SPARE_ROWS;
  }

  /** Skips the sample, for labels that are probably rare. */
  EntryScan assumeRare() {
    isIndexed = true;
    span = MAX_UNORDERED;
    return this;
  }

  boolean isAtEnd() {
    return first >= end;
  }

  /** Returns the link number at which a later scan should resume. */
  long position() {
    return isNewestFirst ? end : first;
  }

  /** Switches to large batches, because the caller discards most entries. */
  void widen() {
    limit = Math.max(limit, SAMPLE);
    shardLimit = Math.max(shardLimit, SAMPLE / Buckets.SHARDS);
  }

  /** Returns the next batch of entries, which may be empty. This method makes blocking queries. */
  List<Entry> next() {
    if (labels != null && isIndexed && !areAllTried) {
      areAllTried = true;
      List<Entry> all = all(labels);
      if (all != null) {
        first = end;
        return all;
      }
    }
    List<Part> parts = start();
    List<Entry> found = new ArrayList<>();
    long seen = 0;
    boolean isWhole = true;
    for (Part part : parts) {
      seen += part.await(found);
      if (isNewestFirst) {
        end = part.from;
      } else {
        first = part.to;
      }
      isWhole = part.isWhole;
      if (!isWhole || found.size() >= limit) {
        break;
      }
    }
    adapt(found.size(), seen, isWhole);
    return found;
  }

  /**
   * Chooses the strategy and range size for the next step.
   *
   * @param seen how many entries the last step covered
   * @param isWhole whether the last step covered its whole range
   */
  private void adapt(int found, long seen, boolean isWhole) {
    boolean isRare = labels != null && (long) found * FREQUENT < seen;
    if (isRare != isIndexed) {
      span = isRare ? MAX_UNORDERED : SAMPLE;
    } else if (isWhole && found < limit / 4) {
      span = Math.min(4 * span, MAX_BUCKETS * maxRows());
    }
    if (!isWhole && (isIndexed ? found : seen) < limit / 2) {
      // The entries are concentrated in a few shards.
      shardLimit = Math.min(2 * shardLimit, limit);
    }
    isIndexed = isRare;
  }

  /**
   * Returns all remaining matching entries, or {@code null} if there are too many or the query
   * fails. The query can fail for a frequent label, because a Cassandra node reads every match in a
   * bucket even if it returns only one.
   */
  private @Nullable List<Entry> all(Set<String> labels) {
    if (frequencies.hasFrequent(labels)) {
      return null;
    }
    NavigableMap<Long, Entry> all = new TreeMap<>();
    for (List<String> batch :
        labels.stream().gather(Gatherers.windowFixed(MAX_GLOBAL_QUERIES)).toList()) {
      if (!tryReadAll(batch, all) || all.size() > FEW) {
        return null;
      }
    }
    return inOrder(all, first, end);
  }

  /** Adds all entries with these labels. Returns false if one of the labels is frequent. */
  private boolean tryReadAll(List<String> batch, NavigableMap<Long, Entry> all) {
    List<CompletionStage<AsyncResultSet>> reads =
        batch.stream().map(label -> directory.startAnywhere(label, FEW + 1)).toList();
    for (int i = 0; i < batch.size(); i++) {
      List<Entry> some;
      try {
        some = LinkDirectory.entries(reads.get(i));
      } catch (UnreachableException e) {
        frequencies.recordFailure(batch.get(i));
        return false;
      }
      frequencies.record(batch.get(i), some.size() > FEW);
      if (some.size() > FEW) {
        return false;
      }
      some.forEach(entry -> all.put(entry.number(), entry));
    }
    return true;
  }

  private List<Entry> inOrder(NavigableMap<Long, Entry> entries, long from, long to) {
    NavigableMap<Long, Entry> wanted = entries.subMap(from, true, to, false);
    return List.copyOf((isNewestFirst ? wanted.descendingMap() : wanted).values());
  }

  /** Returns the maximum number of rows that one query covers. */
  private int maxRows() {
    return isIndexed && !isNewestFirst ? MAX_UNORDERED : Buckets.SIZE;
  }

  /** Starts reading the next ranges, with separate queries for each bucket. */
  private List<Part> start() {
    long low = isNewestFirst ? Math.max(first, end - span) : first;
    long high = isNewestFirst ? end : Math.min(end, first + span);
    Buckets buckets = directory.buckets();
    List<Part> parts = new ArrayList<>();
    while (low < high) {
      Range slice = buckets.slice(isNewestFirst ? high - 1 : low, maxRows());
      long from = Math.max(low, slice.first());
      long to = Math.min(high, slice.end());
      parts.add(new Part(buckets.of(from, to), from, to));
      if (isNewestFirst) {
        high = from;
      } else {
        low = to;
      }
    }
    return parts;
  }

  private final class Part {

    private final Queue<Supplier<CompletionStage<AsyncResultSet>>> waiting = new ArrayDeque<>();
    private final Queue<CompletionStage<AsyncResultSet>> started = new ArrayDeque<>();
    private final boolean isLimited = isNewestFirst || !isIndexed;
    private final int rows;
    private long from;
    private long to;
    private boolean isWhole = true;

    Part(List<Long> buckets, long from, long to) {
      this.rows = buckets.size() == 1 ? limit : shardLimit;
      this.from = from;
      this.to = to;
      buckets.forEach(bucket -> enqueue(bucket, from, to));
      startWaiting();
    }

    private void enqueue(long bucket, long low, long high) {
      if (labels == null || !isIndexed) {
        Order order = isNewestFirst ? Order.NEWEST : Order.OLDEST;
        waiting.add(() -> directory.start(bucket, low, high, order, rows));
      } else {
        for (String label : labels) {
          waiting.add(() ->
              isNewestFirst
                  ? directory.startNewest(bucket, low, high, label, rows)
                  : directory.start(bucket, low, high, label));
        }
      }
    }

    private void startWaiting() {
      while (started.size() < MAX_RANGE_QUERIES && !waiting.isEmpty()) {
        started.add(waiting.remove().get());
      }
    }

    /**
     * Adds the matching entries to {@code found} and shrinks the range to the part that was read.
     *
     * @return the number of entries in the range (an estimate if the index was used)
     */
    long await(List<Entry> found) {
      NavigableMap<Long, Entry> entries = new TreeMap<>();
      while (!started.isEmpty()) {
        List<Entry> some = LinkDirectory.entries(started.remove());
        startWaiting();
        some.forEach(entry -> entries.put(entry.number(), entry));
        if (isLimited && some.size() == rows) {
          isWhole = false;
          if (isNewestFirst) {
            from = Math.max(from, some.getLast().number());
          } else {
            to = Math.min(to, some.getLast().number() + 1);
          }
        }
      }
      List<Entry> seen = inOrder(entries, from, to);
      seen.stream().filter(each -> labels == null || each.hasAnyOf(labels)).forEach(found::add);
      return isIndexed ? to - from : seen.size();
    }
  }
}
