package gotourl.store.embedded.record;

import gotourl.link.code.LinkKey;
import gotourl.link.code.SipHash;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;

/** Hashes short codes with a secret seed, so that clients cannot craft hash collisions. */
public final class LinkKeyHash {

  private static final long DOMAIN_STEP = 0x9E3779B97F4A7C15L;

  private final byte[] seed;
  private final SipHash hash;

  public LinkKeyHash(byte[] seed) {
    this.seed = seed.clone();
    this.hash = new SipHash(seed);
  }

  public static LinkKeyHash random(RandomGenerator random) {
    byte[] seed = new byte[SipHash.KEY_BYTES];
    random.nextBytes(seed);
    return new LinkKeyHash(seed);
  }

  public byte[] seed() {
    return seed.clone();
  }

  public HashedKey of(LinkKey key) {
    byte[] code = key.code().getBytes(StandardCharsets.UTF_8);
    return new HashedKey(key, code, of(key.domain(), code));
  }

  public long of(int domain, byte[] code) {
    return of(domain, code, 0, code.length);
  }

  public long of(int domain, byte[] bytes, int from, int count) {
    return hash.hash(bytes, from, count) + domain * DOMAIN_STEP;
  }

  /**
   * A key with its hash. The hash is computed on the caller's thread to save time on the save loop.
   *
   * @param code the short code in UTF-8, as stored in frames
   */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  public record HashedKey(LinkKey key, byte[] code, long hash) {}
}
