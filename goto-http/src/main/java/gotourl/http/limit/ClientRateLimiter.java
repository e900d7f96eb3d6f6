package gotourl.http.limit;

import gotourl.http.message.HeaderLookup;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.Peer.ClientAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often a client may do something, such as requesting an unknown code, with one token
 * bucket per client. It is lock-free and called by all event loops.
 *
 * <p>A bucket is stored as the time at which it will be full again (the client's "debt"), so a
 * client that is not in the table has a full bucket. The table has rows of {@link #ROW} slots, and
 * each client hashes to one row. When a row is full, a new client replaces the one with the least
 * debt. To evict its own entry, an attacker must run up equally large debts in every other slot of
 * the row, which takes more IP addresses than it is worth. One client's debt is never charged to
 * another.
 *
 * <p>At the default rate, one client finds about two links a day among 100 million generated codes,
 * or one link in 40 days among a million.
 */
public final class ClientRateLimiter {

  /** The maximum number of tracked clients. A full table takes 2 MiB. */
  static final int MAX_CLIENTS = 1 << 16;

  /** The number of slots in a row of the table. */
  static final int ROW = 8;

  private static final long NOBODY = 0;

  /**
   * The ID given to clients that are exempt from the limit. No remote client can have this ID,
   * because it corresponds to ::/64, which contains the loopback address.
   */
  public static final long NOT_COUNTED = 0;

  /** The ID of local clients where they are not exempt. Its prefix is unassigned. */
  private static final long LOCAL = 1;

  private final AtomicReferenceArray<Debt> debts;
  private final long costNanos;
  private final long bucketNanos;
  private final long salt = new SecureRandom().nextLong();
  private final LongSupplier clock;
  private final long startNanos;

  /**
   * The time at which every client will have a token again, or {@link #NOBODY} if no client is out
   * of tokens.
   */
  private final AtomicLong outUntil = new AtomicLong(NOBODY);

  /**
   * A client's ID and the time at which its bucket is full again, relative to the limiter's
   * creation.
   */
  private record Debt(long client, long fullAtNanos) {}

  /**
   * Creates a limiter.
   *
   * @param rate the bucket size and refill period, or empty for no limit
   * @param clock a monotonic clock such as {@link System#nanoTime}
   */
  public ClientRateLimiter(Optional<Rate> rate, LongSupplier clock) {
    this.debts = new AtomicReferenceArray<>(rate.isPresent() ? MAX_CLIENTS : ROW);
    this.bucketNanos = rate.map(limit -> limit.time().toNanos()).orElse(0L);
    this.costNanos = rate.map(limit -> Math.max(1, bucketNanos / limit.count())).orElse(0L);
    this.clock = clock;
    this.startNanos = clock.getAsLong();
  }

  /**
   * Returns whether the client of this request is out of tokens, in which case the fast path must
   * not serve it. While no client is out of tokens, this costs a single field read.
   */
  public boolean isRefused(Peer peer, HeaderLookup request) {
    return outUntil.get() != NOBODY && isOut(peer, request);
  }

  private boolean isOut(Peer peer, HeaderLookup request) {
    long until = outUntil.get();
    if (now() > until) {
      outUntil.compareAndSet(until, NOBODY);
      return false;
    }
    return waitNanos(peer.client(request::header)) > 0;
  }

  /** Returns how long until this client has a token, or 0 if it has one now. */
  public long waitNanos(ClientAddress client) {
    long number = clientId(client);
    if (number == NOT_COUNTED) {
      return 0;
    }
    long now = now();
    for (int slot = row(number), end = slot + ROW; slot < end; slot++) {
      Debt debt = debts.get(slot);
      if (debt != null && debt.client == number) {
        return waitNanos(debt.fullAtNanos, now);
      }
    }
    return 0;
  }

  /** Takes a token and returns 0, or returns the time to wait if the bucket is empty. */
  public long spend(ClientAddress client) {
    return spend(clientId(client));
  }

  /**
   * Takes a token for an arbitrary ID, such as a link number. {@link #NOT_COUNTED} is never
   * limited.
   */
  public long spend(long number) {
    if (number == NOT_COUNTED || costNanos == 0) {
      return 0;
    }
    while (true) {
      long now = now();
      int slot = slot(number);
      Debt before = debts.get(slot);
      boolean owes = before != null && before.client == number && before.fullAtNanos > now;
      long fullAt = owes ? before.fullAtNanos : now;
      long wait = waitNanos(fullAt, now);
      if (wait > 0) {
        return wait;
      }
      Debt after = new Debt(number, fullAt + costNanos);
      if (debts.compareAndSet(slot, before, after)) {
        long out = waitNanos(after.fullAtNanos, now);
        if (out > 0) {
          outUntil.accumulateAndGet(now + out, Math::max);
        }
        return 0;
      }
    }
  }

  /** Refunds a token, because the requested code turned out to exist. */
  public void refund(ClientAddress client) {
    refund(clientId(client));
  }

  public void refund(long number) {
    if (number == NOT_COUNTED) {
      return;
    }
    while (true) {
      int slot = slot(number);
      Debt before = debts.get(slot);
      if (before == null
          || before.client != number
          || debts.compareAndSet(slot, before, new Debt(number, before.fullAtNanos - costNanos))) {
        return;
      }
    }
  }

  /** Returns the time until the bucket holds at least one token. */
  private long waitNanos(long fullAtNanos, long now) {
    return Math.max(0, fullAtNanos - now + costNanos - bucketNanos);
  }

  /** Returns the time in which an empty bucket refills, or 0 if there is no limit. */
  long periodNanos() {
    return bucketNanos;
  }

  long now() {
    return clock.getAsLong() - startNanos + 1;
  }

  /** Returns the client's slot, or the slot to evict if the client is not in the table. */
  private int slot(long number) {
    int row = row(number);
    int least = row;
    long leastFullAt = Long.MAX_VALUE;
    for (int slot = row; slot < row + ROW; slot++) {
      Debt debt = debts.get(slot);
      if (debt != null && debt.client == number) {
        return slot;
      }
      long fullAt = debt == null ? Long.MIN_VALUE : debt.fullAtNanos;
      if (fullAt < leastFullAt) {
        least = slot;
        leastFullAt = fullAt;
      }
    }
    return least;
  }

  /** Returns the first slot of a client's row. A random salt hides which clients share a row. */
  private int row(long number) {
    long mixed = (number ^ salt) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ mixed >>> 32) * 0xD6E8FEB86659FD93L;
    mixed ^= mixed >>> 32;
    return (int) (mixed & (debts.length() - 1)) & -ROW;
  }

  /**
   * Returns the ID of a client. For IPv6 it is the /64 prefix, the smallest network assigned to a
   * household or host. IPv4 addresses are mapped into the unassigned range 0:ffff::/32.
   */
  public long clientId(ClientAddress client) {
    InetAddress address = client.address();
    return address == null || !client.distinct() || costNanos == 0
        ? NOT_COUNTED
        : networkId(address);
  }

  /**
   * Returns an ID that is never exempt. For IPv6 it is the /48 prefix, the largest network that
   * providers usually assign to one customer. Local clients share one ID.
   */
  public static long siteId(@Nullable InetAddress address) {
    return networkId(address)
        | (address instanceof Inet6Address && !address.isLoopbackAddress() ? 0xffff : 0);
  }

  private static long networkId(@Nullable InetAddress address) {
    if (address == null || address.isLoopbackAddress()) {
      return LOCAL;
    }
    ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
    return bytes.remaining() == 4
        ? 0xffff_0000_0000L | (bytes.getInt() & 0xffff_ffffL)
        : bytes.getLong();
  }

  public record Rate(int count, Duration time) {

    public Rate {
      if (count < 1 || !time.isPositive()) {
        throw new IllegalArgumentException("invalid rate: " + count + " in " + time);
      }
    }
  }
}
