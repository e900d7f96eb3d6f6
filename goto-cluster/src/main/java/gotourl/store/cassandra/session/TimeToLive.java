package gotourl.store.cassandra.session;

import java.time.Duration;
import java.time.Instant;

/** Computes TTL values that Cassandra accepts. */
public final class TimeToLive {

  public static final int NO_EXPIRY = 0;

  /** The longest TTL that Cassandra accepts. */
  private static final Duration LONGEST = Duration.ofDays(20 * 365);

  /** The latest expiry Cassandra accepts unless {@code storage_compatibility_mode} is NONE. */
  private static final Instant LATEST = Instant.parse("2038-01-18T00:00:00Z");

  private TimeToLive() {}

  /** Returns a TTL of at least one second, or {@link #NO_EXPIRY} if the expiry is out of range. */
  public static int seconds(Duration life, Instant now) {
    boolean isKnown =
        life.compareTo(LONGEST) <= 0 && life.compareTo(Duration.between(now, LATEST)) <= 0;
    return isKnown ? (int) Math.max(1, life.toSeconds()) : NO_EXPIRY;
  }
}
