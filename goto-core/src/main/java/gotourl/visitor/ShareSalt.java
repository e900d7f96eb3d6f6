package gotourl.visitor;

import gotourl.crypto.Sha256;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The secret salt for traffic splits. Without the salt, nobody can compute from an IP address and
 * user agent which target a visitor is assigned to.
 */
public final class ShareSalt {

  static final int BYTES = 16;

  /**
   * Only the /64 prefix of an IPv6 address is hashed. Providers assign one prefix per household,
   * and the rest of the address changes daily.
   */
  private static final int IPV6_BYTES = 8;

  private final byte[] bytes;

  /**
   * A digest that has already consumed the salt. Each hash starts from a clone of this digest,
   * which is much cheaper than creating a new one.
   */
  private final MessageDigest salted = Sha256.newDigest();

  private ShareSalt(byte[] bytes) {
    this.bytes = bytes;
    salted.update(bytes);
  }

  public static ShareSalt random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return new ShareSalt(bytes);
  }

  /** Creates a salt from exactly {@value #BYTES} bytes. */
  public static ShareSalt of(byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException("a salt must be " + BYTES + " bytes long");
    }
    return new ShareSalt(bytes.clone());
  }

  /** Derives a salt from a secret, which cannot be recovered from the salt. */
  public static ShareSalt derive(byte[] secret) {
    MessageDigest digest = Sha256.newDigest();
    digest.update("shares of visitors".getBytes(StandardCharsets.US_ASCII));
    return new ShareSalt(Arrays.copyOf(digest.digest(secret), BYTES));
  }

  public byte[] bytes() {
    return bytes.clone();
  }

  /**
   * Returns a visitor's salted hash. It is used only for traffic splits and never stored or sent.
   */
  long hash(@Nullable InetAddress address, String userAgent) {
    MessageDigest digest = copy();
    // Hash the address family first, so that different address and user agent pairs cannot produce
    // the same input.
    digest.update((byte) (address == null ? 0 : address instanceof Inet6Address ? 6 : 4));
    if (address != null) {
      byte[] network = address.getAddress();
      digest.update(address instanceof Inet6Address ? Arrays.copyOf(network, IPV6_BYTES) : network);
    }
    byte[] bytes = digest.digest(userAgent.getBytes(StandardCharsets.UTF_8));
    long hash = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      hash = hash << 8 | (bytes[i] & 0xFF);
    }
    return hash;
  }

  private MessageDigest copy() {
    try {
      return (MessageDigest) salted.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("the JDK's SHA-256 digest is cloneable", e);
    }
  }

  /**
   * Assigns a visitor to a uniformly distributed bucket from 0 to {@code shares - 1}. The results
   * for different links or rules are independent.
   */
  static int share(long hash, long link, int rule, int shares) {
    long place = mix(mix(link + GAMMA) + rule);
    return (int) Math.unsignedMultiplyHigh(mix(hash ^ place), shares);
  }

  /** The 64-bit golden ratio. It is added to the link number because mix(0) is 0. */
  private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;

  /**
   * Scrambles the bits of a value. This is Stafford's variant 13 of the MurmurHash3 finalizer, as
   * used by {@code SplittableRandom}.
   */
  private static long mix(long word) {
    long mixed = (word ^ word >>> 30) * 0xBF58_476D_1CE4_E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D0_49BB_1331_11EBL;
    return mixed ^ mixed >>> 31;
  }
}
