package gotourl.store.cassandra.table;

import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Range;
import java.time.Duration;
import java.util.BitSet;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Assigns link numbers from blocks claimed by this server. Listings are ordered by number, so a
 * block is abandoned after its {@link #lifetime} if another server has claimed a higher one.
 * Otherwise new links would appear older than they are.
 *
 * <p>All claims go to one partition. A block is sized to last for its lifetime at this server's
 * rate, and the lifetime grows with the number of servers. The cluster therefore makes about ten
 * claims a second, however many links and servers there are.
 *
 * <p>Imported links keep their numbers and arrive in any order, so the block tracks which numbers
 * are taken.
 */
public final class NumberBlocks {

  private static final Duration MIN_LIFETIME = Duration.ofSeconds(1);
  private static final Duration LIFETIME_PER_SERVER = Duration.ofMillis(100);

  /** How many times longer than a slow claim its block lives, up to {@link #MAX_STRETCHED}. */
  private static final int STRETCH = 4;

  private static final Duration MAX_STRETCHED = Duration.ofMinutes(1);

  /** The size of a block relative to the expected demand. Unused numbers become gaps. */
  private static final double HEADROOM = 1.25;

  /** The maximum growth per claim, because a short burst suggests a rate that will not last. */
  private static final int MAX_GROWTH = 4;

  private static final int FIRST_COUNT = 15;
  private static final int MIN_COUNT = 3;

  /** The maximum size of a block, which lasts for ten seconds at 25,000 links per second. */
  private static final int MAX_COUNT = (1 << 18) - 1;

  /** The limit on link numbers tracked as taken, far above the number of imports in progress. */
  private static final int MAX_TAKEN = 1 << 20;

  private final CassandraSequences sequences;
  private final IntSupplier servers;
  private final LongSupplier nanos;

  // These two fields are written under the lock, but first() reads them without it.
  private volatile Range block = new Range(0, 0);

  /** One above the highest number in use. */
  private volatile long next;

  /** The numbers in use, as offsets from the start of the block. */
  private BitSet taken = new BitSet();

  /** The last claim, whose count is 0 if there was none. */
  private Claim last = new Claim(0, 0, 0, 0);

  /** A claim of {@code count} numbers, after which {@code next} was the first unused number. */
  private record Claim(int count, long next, long nanosTaken, long finishedAt) {}

  /**
   * Creates the allocator.
   *
   * @param servers returns the number of running servers without blocking
   */
  public NumberBlocks(CassandraSequences sequences, IntSupplier servers, LongSupplier nanos) {
    this.sequences = sequences;
    this.servers = servers;
    this.nanos = nanos;
  }

  /** Returns the time to within which link numbers follow the order in which links were added. */
  public Duration lifetime() {
    Duration shared = LIFETIME_PER_SERVER.multipliedBy(servers.getAsInt());
    return shared.compareTo(MIN_LIFETIME) > 0 ? shared : MIN_LIFETIME;
  }

  /** Returns the next link number. Waits for the cluster if a new block must be claimed. */
  public synchronized long next() {
    if (next == block.end() || isExpired()) {
      claim(0);
    }
    long number = next;
    mark(number);
    return number;
  }

  /**
   * Returns the lifetime of a block. If the last claim took longer than the usual lifetime, the
   * partition is overloaded, and claiming again so soon would keep it that way.
   */
  private long lifetimeNanos() {
    long usual = lifetime().toNanos();
    long stretched = Math.min(STRETCH * last.nanosTaken, MAX_STRETCHED.toNanos());
    return last.nanosTaken > usual ? Math.max(usual, stretched) : usual;
  }

  private boolean isExpired() {
    return sequences.next(LinkStore.NUMBERS) > block.end()
        && nanos.getAsLong() - last.finishedAt > lifetimeNanos();
  }

  private void mark(long number) {
    taken.set(offset(number));
    next = Math.max(next, number + 1);
  }

  private int offset(long number) {
    return Math.toIntExact(number - block.first());
  }

  /** Claims a new block of link numbers, enlarged by {@code more} numbers. */
  private void claim(int more) {
    long startedAt = nanos.getAsLong();
    int count = last.count == 0 ? FIRST_COUNT : nextCount(startedAt);
    Range claimed = sequences.claim(LinkStore.NUMBERS, 0, more + count);
    if (claimed.first() == block.end()) {
      block = new Range(block.first(), claimed.end());
    } else {
      // If the block changed first, first() could take the old number for one of the new block.
      next = claimed.first();
      block = claimed;
      taken = new BitSet();
    }
    if (taken.length() > MAX_TAKEN) {
      block = new Range(block.first() + MAX_TAKEN / 2, block.end());
      taken = taken.get(MAX_TAKEN / 2, taken.length());
    }
    long finishedAt = nanos.getAsLong();
    last = new Claim(count, next, finishedAt - startedAt, finishedAt);
  }

  /**
   * Returns the size of the next block. The size is odd, because otherwise servers that use only
   * the start of each block would write to only some of the {@linkplain Buckets shards}.
   */
  private int nextCount(long now) {
    // The wait for the last claim does not count, or slow claims would lead to more claims.
    double rate = (double) (next - last.next) / Math.max(1, now - last.finishedAt);
    long wanted = Math.round(HEADROOM * rate * lifetimeNanos());
    int gradual = Math.clamp(wanted, last.count / 2, last.count * MAX_GROWTH);
    return Math.clamp(gradual, MIN_COUNT, MAX_COUNT) | 1;
  }

  /**
   * Tries to take a specific link number, either from this server's current block or by claiming a
   * new block that contains the number.
   *
   * @param number at most {@link LinkStore#MAX_NUMBERS_AHEAD} above {@link #first}
   */
  public synchronized boolean tryTake(long number) {
    long ahead = number - sequences.next(LinkStore.NUMBERS);
    if (number >= block.end() && ahead >= 0) {
      claim(Math.toIntExact(ahead));
    }
    if (number < block.first() || number >= block.end() || taken.get(offset(number))) {
      return false;
    }
    mark(number);
    return true;
  }

  /** Returns a number above all numbers that this server knows to be assigned. Never blocks. */
  public long first() {
    long claimed = sequences.next(LinkStore.NUMBERS);
    return claimed > block.end() ? claimed : next;
  }

  /**
   * Returns a number above all numbers that any server has assigned. This makes a query, because
   * other servers may have claimed any amount since the last poll.
   */
  public long readEnd() {
    return sequences.readNext(LinkStore.NUMBERS);
  }

  public synchronized void close() {
    if (next < block.end()) {
      sequences.release(LinkStore.NUMBERS, next, block.end());
      next = block.end();
    }
  }
}
