package gotourl.store.clicks.details;

import gotourl.visitor.CountryLookup;
import gotourl.visitor.CountryLookup.Location;
import gotourl.visitor.IpAddressParser;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the location of each /24 IPv4 and /48 IPv6 block, in memory only. A country lookup takes
 * about 400 ns and allocates 600 bytes. Not thread-safe.
 *
 * <p>A block that the database divides into smaller networks is not cached, because its addresses
 * can be in different places.
 */
final class LocationCache {

  /**
   * The number of slots, which must be a power of two. The slots take 800 KB. With 50,000 blocks, a
   * cache of a quarter of this size has half the hit rate.
   */
  private static final int SIZE = 1 << 16;

  /**
   * The number of distinct locations at which the cache starts over. They take 1.5 MB, or 4.5 MB if
   * all names have the maximum length.
   */
  static final int MAX_LOCATIONS = 8_192;

  private static final int IPV4_BYTES = 4;
  private static final int IPV4_BLOCK_BYTES = 3;
  private static final int IPV6_BLOCK_BYTES = 6;

  /** The block {@code ::/48}, which is never cached because it embeds all IPv4 addresses. */
  private static final long EMBEDDED_IPV4 =
      (long) IPV6_BLOCK_BYTES << (IPV6_BLOCK_BYTES * Byte.SIZE);

  /** The 64-bit golden ratio, for Fibonacci hashing. */
  private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;

  private final CountryLookup lookup;

  /** The block in each slot. A collision replaces the old entry. */
  private final long[] blocks;

  /** The location in each slot, or null if the slot is empty. */
  private final @Nullable Location[] locations;

  /** One instance of each cached location, which its blocks share. */
  private final Map<Location, Location> distinct = new HashMap<>();

  /** The version of the GeoIP data that the cached entries came from. */
  private int version;

  LocationCache(CountryLookup lookup) {
    this.lookup = lookup;
    this.version = lookup.version();
    int size = lookup.equals(CountryLookup.UNKNOWN) ? 0 : SIZE;
    this.blocks = new long[size];
    this.locations = new Location[size];
  }

  /**
   * Returns the location of an IP address.
   *
   * @param bytes contains the address, which is 4, 16 or 0 bytes long
   */
  Location of(byte[] bytes, int start, int end) {
    if (start == end || blocks.length == 0) {
      return Location.UNKNOWN;
    }
    int now = lookup.version();
    if (now != version || distinct.size() == MAX_LOCATIONS) {
      version = now;
      Arrays.fill(locations, null);
      distinct.clear();
    }
    int blockBytes = end - start == IPV4_BYTES ? IPV4_BLOCK_BYTES : IPV6_BLOCK_BYTES;
    long block = block(bytes, start, blockBytes);
    int slot = (int) ((block * GAMMA) >>> Integer.SIZE) & (SIZE - 1);
    Location cached = locations[slot];
    if (cached != null && blocks[slot] == block) {
      return cached;
    }
    CountryLookup.Match match =
        lookup.locate(IpAddressParser.of(Arrays.copyOfRange(bytes, start, end)));
    if (match.prefixLength() > blockBytes * Byte.SIZE || block == EMBEDDED_IPV4) {
      return match.location();
    }
    Location shared = distinct.computeIfAbsent(match.location(), location -> location);
    blocks[slot] = block;
    locations[slot] = shared;
    return shared;
  }

  /** Returns the first bytes of an address, preceded by their count to tell IPv4 from IPv6. */
  private static long block(byte[] bytes, int start, int count) {
    long block = count;
    for (int i = 0; i < count; i++) {
      block = block << Byte.SIZE | (bytes[start + i] & 0xff);
    }
    return block;
  }
}
