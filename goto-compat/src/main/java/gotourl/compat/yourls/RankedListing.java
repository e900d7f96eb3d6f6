package gotourl.compat.yourls;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.click.ClickStore.Rank;
import gotourl.click.QueryBudget;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.SearchRow;
import gotourl.link.ranking.LinkRanking;
import gotourl.link.ranking.TopRanks;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lists links by a score, highest first, for the filters {@code top}, {@code bottom} and {@code
 * rand}. The native ranking does not fit, because it ignores the bots that YOURLS counts. Each scan
 * of all links keeps only the next {@link #WINDOW} of them.
 */
final class RankedListing implements YourlsListing {
  /** The number of links that one scan can rank. They take 4 MB, half of a query's memory. */
  static final int WINDOW = 50_000;

  /** The maximum number of links to read concurrently. */
  private static final int BATCH_SIZE = 64;

  interface Score {
    Score TOP = (_, clicks) -> clicks;
    Score NEWEST = (link, _) -> link.createdMillis();
    Score BOTTOM = (_, clicks) -> -clicks;

    long of(SearchRow link, long clicks);

    /** Returns a random order that is the same in every scan. */
    static Score random() {
      long seed = ThreadLocalRandom.current().nextLong();
      return (link, _) -> new SplittableRandom(seed + link.number()).nextLong();
    }
  }

  /** The result of one scan: the links from the index {@code start} on, and what follows them. */
  @SuppressWarnings("ArrayRecordComponent") // Windows are never compared.
  record Window(long start, long[] numbers, Rank last, long remaining) {}

  private final ApiRequest http;
  private final CountedLinks source;
  private final Score score;
  private final int window;
  private long toSkip;
  private Rank last = Rank.FIRST;

  /** The number of links after {@link #last}, as of the latest scan. */
  private long remaining = Long.MAX_VALUE;

  /** The link numbers that the latest scan found, and the index of the next one to return. */
  private long[] numbers = {};

  private int position;

  /** The index of the first link after {@link #numbers}. */
  private long end;

  private @Nullable Consumer<Window> keeper;

  RankedListing(ApiRequest http, CountedLinks source, Score score, long start, int window) {
    this.http = http;
    this.source = source;
    this.score = score;
    this.toSkip = start;
    this.window = window;
  }

  /**
   * Continues from an earlier request's scan, and hands full scans to {@code keeper} for later
   * ones. A client that walks all pages then needs one scan per window instead of one per page.
   */
  RankedListing continuing(Optional<Window> earlier, Consumer<Window> keeper) {
    this.keeper = keeper;
    earlier
        .filter(known -> known.start <= toSkip)
        .ifPresent(known -> {
          numbers = known.numbers;
          last = known.last;
          remaining = known.remaining;
          end = known.start + numbers.length;
          position = (int) Math.min(toSkip - known.start, numbers.length);
          toSkip -= known.start + position;
        });
    return this;
  }

  @Override
  public List<YourlsLink> next(long wanted) throws ApiException {
    while (position < numbers.length || toSkip < remaining) {
      if (position == numbers.length) {
        int size =
            keeper != null
                ? window
                : (int) Math.min(window, Math.min(toSkip, window) + Math.min(wanted, window));
        numbers = source.query(http, budget -> rank(size, budget));
        if (keeper != null) {
          keeper.accept(new Window(end, numbers, last, remaining));
        }
        end += numbers.length;
        position = (int) Math.min(toSkip, numbers.length);
        toSkip -= position;
      }
      List<Link> links = readBatch((int) Math.min(wanted, BATCH_SIZE));
      if (!links.isEmpty()) {
        return source.show(links);
      }
    }
    return List.of();
  }

  /** Returns the rank of the last link before the start, or empty if no link follows it. */
  Optional<Rank> seek() throws ApiException {
    while (toSkip > 0 && toSkip < remaining) {
      toSkip -= source.query(http, budget -> rank((int) Math.min(window, toSkip), budget)).length;
    }
    return toSkip < remaining ? Optional.of(last) : Optional.empty();
  }

  /** Finds the numbers of the next {@code size} links. */
  private long[] rank(int size, QueryBudget budget) throws ApiException {
    TopRanks top = new TopRanks(last, size);
    remaining = 0;
    boolean _ =
        source.scan(
            budget,
            (link, clicks) -> {
              Rank rank = new Rank(score.of(link, clicks), link.number());
              if (LinkRanking.ORDER.compare(rank, last) > 0) {
                remaining++;
                top.offer(rank.clicks(), rank.link());
              }
            });
    SequencedSet<Rank> best = top.ranks();
    remaining -= best.size();
    last = best.isEmpty() ? last : best.getLast();
    return best.stream().mapToLong(Rank::link).toArray();
  }

  /** Reads the next links concurrently, omitting any that were deleted after the scan. */
  private List<Link> readBatch(int size) {
    int from = position;
    position = Math.min(numbers.length, from + size);
    return source
        .services()
        .links()
        .findAll(Arrays.stream(numbers, from, position).boxed())
        .flatMap(found -> found.link().stream())
        .filter(new LinkFilter.NotInTrash()::isMetBy)
        .toList();
  }
}
