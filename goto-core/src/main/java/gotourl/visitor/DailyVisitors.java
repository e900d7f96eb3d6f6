package gotourl.visitor;

import gotourl.crypto.Sha256;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each visitor an ID that is stable for one UTC day: 32 bits of a hash of the network
 * address and user agent, keyed with a random daily salt.
 *
 * <p>Without the salt, the IDs reveal only which clicks of one day belong together. With the salt,
 * an attacker can try all four billion IPv4 addresses, and a slower hash would not prevent that.
 * Visitor privacy therefore depends on discarding the salt ({@link SaltSource}), which is never
 * part of a backup, standby or export.
 *
 * <p>Not thread-safe, except for {@link #endDay}.
 */
public final class DailyVisitors {

  /** The name of the file in the data directory that holds the daily salt. */
  public static final String FILE = "visitor-salt";

  /** The result of {@link #number} for a visitor who cannot be identified. */
  public static final int UNKNOWN = 0;

  private static final long DAY_MILLIS = 86_400_000;

  private static final int IPV4_BYTES = 4;

  private final SaltSource salts;
  private final InstantSource clock;
  private final Function<byte[], ToLongFunction<byte[]>> keyedHash;

  /** The hash input: the visitor's network address and user agent hash, 8 bytes each. */
  private final ByteBuffer visitor = ByteBuffer.allocate(2 * Long.BYTES);

  /** The current salt, or {@code null} if it is not available yet. */
  private volatile @Nullable Salt salt;

  /** A hash function keyed with one day's salt. {@code dayMillis} is the start of that day. */
  private record Salt(long dayMillis, ToLongFunction<byte[]> hash) {

    boolean isOf(long millis) {
      return millis >= dayMillis && millis - dayMillis < DAY_MILLIS;
    }
  }

  /**
   * Creates an instance. {@code keyedHash} builds a pseudorandom function, such as SipHash, from a
   * 16-byte key.
   */
  public DailyVisitors(
      SaltSource salts, InstantSource clock, Function<byte[], ToLongFunction<byte[]>> keyedHash) {
    this.salts = salts;
    this.clock = clock;
    this.keyedHash = keyedHash;
    endDay();
  }

  /**
   * Creates an instance that uses the salt file in the data directory, and replaces the salt if it
   * is from another day. I/O errors are logged rather than thrown. After such an error, a restart
   * may cause that day's visitors to be counted twice.
   */
  public static DailyVisitors open(
      Path directory, InstantSource clock, Function<byte[], ToLongFunction<byte[]>> keyedHash) {
    return new DailyVisitors(new DailySaltFile(directory), clock, keyedHash);
  }

  /**
   * Replaces the salt if the UTC day has changed. The caller should invoke this method every
   * minute, so that an idle server also discards its old salt. This method is thread-safe.
   */
  public synchronized void endDay() {
    long today = today();
    Salt before = salt;
    if (before == null || today != before.dayMillis) {
      byte[] next = salts.of(LocalDate.ofInstant(Instant.ofEpochMilli(today), ZoneOffset.UTC));
      salt = next == null ? null : new Salt(today, keyedHash.apply(next));
    }
  }

  /**
   * Returns a visitor's nonzero ID, or {@link #UNKNOWN} if there is no IP address or the click is
   * not from today. The salt of an earlier day has been discarded, and using today's salt for an
   * older click would link visits across days.
   *
   * @param millis the time of the click
   * @param bytes holds the IP address (0, 4 or 16 bytes). Only the first 8 bytes of an IPv6 address
   *     are used.
   * @param userAgent the result of {@link #userAgentHash}
   */
  public int number(long millis, byte[] bytes, int start, int end, long userAgent) {
    if (start == end) {
      return UNKNOWN;
    }
    Salt today = salt;
    if (today == null || !today.isOf(millis)) {
      endDay();
      today = salt;
    }
    if (today == null || !today.isOf(millis)) {
      return UNKNOWN;
    }
    // An IPv4 address is padded with 32 leading zero bits. No public IPv6 network begins with those
    // bits, so the two kinds of address cannot collide.
    visitor.putInt(0, 0);
    boolean isIpv4 = end - start == IPV4_BYTES;
    visitor.put(isIpv4 ? IPV4_BYTES : 0, bytes, start, isIpv4 ? IPV4_BYTES : Long.BYTES);
    visitor.putLong(Long.BYTES, userAgent);
    int number = (int) today.hash.applyAsLong(visitor.array());
    return number == UNKNOWN ? 1 : number;
  }

  /** Hashes a user agent. The result may be cached for later clicks. */
  public static long userAgentHash(String userAgent) {
    return Sha256.prefixOf(Visitor.truncated(userAgent));
  }

  private long today() {
    return Math.floorDiv(clock.millis(), DAY_MILLIS) * DAY_MILLIS;
  }
}
