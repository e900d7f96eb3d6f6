package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Stores the {@link SignInTokens} of a single server in memory. Its methods never block. */
final class MemorySignInTokens implements SignInTokens {

  /** The maximum number of unused tokens, which take 2 MB. A new token then evicts the oldest. */
  static final int MAX_TOKENS = 10_000;

  private final LongSupplier nanos;
  private final RandomGenerator random;

  /** The unused tokens by hash, oldest first. Guarded by {@code this}. */
  private final LinkedHashMap<SecretHash, Issued> tokens = new LinkedHashMap<>();

  /** Created on first use. Guarded by {@code this}. */
  private @Nullable SecretHash signingKey;

  private record Issued(SecretHash secret, long time) {

    boolean isOver(long now) {
      return now - time >= LIFE.toNanos();
    }
  }

  /**
   * Creates an empty token store.
   *
   * @param nanos a monotonic clock
   * @param random must be cryptographically secure and thread-safe
   */
  MemorySignInTokens(LongSupplier nanos, RandomGenerator random) {
    this.nanos = nanos;
    this.random = random;
  }

  @Override
  public String issue(SecretHash secret) {
    String token = SessionStore.randomToken(random);
    synchronized (this) {
      long now = nanos.getAsLong();
      while (!tokens.isEmpty()
          && (tokens.size() >= MAX_TOKENS || tokens.firstEntry().getValue().isOver(now))) {
        tokens.pollFirstEntry();
      }
      tokens.put(SecretHash.ofText(token), new Issued(secret, now));
    }
    return token;
  }

  @Override
  public synchronized Optional<SecretHash> redeem(String token) {
    Issued issued = tokens.remove(SecretHash.ofText(token));
    return issued == null || issued.isOver(nanos.getAsLong())
        ? Optional.empty()
        : Optional.of(issued.secret());
  }

  @Override
  public synchronized SecretHash signingKey() {
    if (signingKey == null) {
      signingKey = SecretHash.ofText(SessionStore.randomToken(random));
    }
    return signingKey;
  }

  @Override
  public SignInTokens separate() {
    return new MemorySignInTokens(nanos, random);
  }
}
