package gotourl.config;

import gotourl.journal.SyncPolicy;
import gotourl.store.cassandra.session.ClusterAddress;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a server that stores its links in a cluster.
 *
 * @param cacheTtl how long a cached link is served without querying the cluster
 * @param visitLease how many visits a server reserves at once for a link that has a visit limit
 */
public record ClusterSettings(
    ClusterAddress address, Duration cacheTtl, long cacheBytes, int visitLease) {

  /** The value of {@code -store} that selects the embedded store instead of a cluster. */
  private static final String EMBEDDED = "embedded";

  private static final Duration MIN_TTL = Duration.ofSeconds(1);

  /**
   * The maximum TTL. It limits how long a server keeps redirecting to a target that was removed as
   * harmful.
   */
  private static final Duration MAX_TTL = Duration.ofHours(1);

  /**
   * The maximum share of the heap for the cache. The rest is needed for requests and garbage
   * collection.
   */
  private static final int MAX_HEAP_PERCENT = 75;

  private static final int MAX_MEGABYTES = 1 << 20;

  private static final int MAX_VISIT_LEASE = 10_000;

  /** The settings that apply only to the embedded store. */
  static final Set<Setting> EMBEDDED_ONLY = EnumSet.of(Setting.ACCEPT_LOSS, Setting.BACKUP_DIR);

  private static final Set<Setting> CLUSTER_ONLY =
      EnumSet.of(Setting.CACHE_TTL, Setting.CACHE_SIZE, Setting.VISIT_LEASE, Setting.REDIRECT_ONLY);

  /** Parses the cluster settings. Returns empty if the embedded store is selected. */
  static Optional<ClusterSettings> of(SettingValues values, SyncPolicy sync) {
    Optional<ClusterAddress> address = values.read(Setting.STORE, ClusterSettings::address);
    if (address.isPresent()) {
      refuse(
          values,
          EMBEDDED_ONLY,
          "applies only to the embedded store and cannot be combined with -store");
      if (sync == SyncPolicy.EACH_SECOND) {
        values.addError(
            Setting.SYNC,
            "\"1s\" applies only to the embedded store; remove it, or use never to accept "
                + "Cassandra nodes with commitlog_sync: periodic");
      }
    } else if (!values.isGiven(Setting.STORE)) {
      refuse(values, CLUSTER_ONLY, "requires -store");
    }
    Duration ttl = values.read(Setting.CACHE_TTL, ClusterSettings::ttl);
    long bytes = values.read(Setting.CACHE_SIZE, ClusterSettings::bytes);
    int visitLease =
        values.read(
            Setting.VISIT_LEASE,
            text ->
                SettingParsers.parse(
                    text, 1, MAX_VISIT_LEASE, "is not a number from 1 to " + MAX_VISIT_LEASE));
    return address.map(cluster -> new ClusterSettings(cluster, ttl, bytes, visitLease));
  }

  private static void refuse(SettingValues values, Set<Setting> settings, String why) {
    for (Setting setting : settings) {
      if (!setting.isDefault(values.read(setting, text -> text))) {
        values.addError(setting, why);
      }
    }
  }

  private static Optional<ClusterAddress> address(String text) throws InvalidSettingException {
    if (text.equals(EMBEDDED)) {
      return Optional.empty();
    }
    try {
      return Optional.of(ClusterAddress.parse(text));
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(String.valueOf(e.getMessage()));
    }
  }

  private static Duration ttl(String text) throws InvalidSettingException {
    String errorMessage = "must be a duration from 1s to 1h, such as 30s or 5m";
    int count = number(text, (int) MAX_TTL.toSeconds(), errorMessage);
    Duration ttl =
        switch (text.charAt(text.length() - 1)) {
          case 's' -> Duration.ofSeconds(count);
          case 'm' -> Duration.ofMinutes(count);
          case 'h' -> Duration.ofHours(count);
          default -> throw new InvalidSettingException(errorMessage);
        };
    if (ttl.compareTo(MIN_TTL) < 0 || ttl.compareTo(MAX_TTL) > 0) {
      throw new InvalidSettingException(errorMessage);
    }
    return ttl;
  }

  private static long bytes(String text) throws InvalidSettingException {
    String errorMessage =
        "must be a percentage of the heap from 1% to 75%, or a size such as 256m or 2g";
    boolean isShare = text.endsWith("%");
    int count = number(text, isShare ? MAX_HEAP_PERCENT : MAX_MEGABYTES, errorMessage);
    return switch (text.charAt(text.length() - 1)) {
      case '%' -> Runtime.getRuntime().maxMemory() / 100 * count;
      case 'm' -> (long) count << 20;
      case 'g' -> (long) count << 30;
      default -> throw new InvalidSettingException(errorMessage);
    };
  }

  /** Parses the number in a value that ends with a one-character unit, such as {@code 50%}. */
  private static int number(String text, int max, String errorMessage)
      throws InvalidSettingException {
    return SettingParsers.parse(
        text.substring(0, Math.max(0, text.length() - 1)), 1, max, errorMessage);
  }
}
