package gotourl.store.cassandra;

import java.util.List;
import java.util.Map;

/**
 * What a node's commit log settings guarantee.
 *
 * @param settings the settings that matter, as they would appear in {@code cassandra.yaml}
 * @param period how often the log is synced, if writes do not wait for that
 */
record CommitLog(Safety safety, String settings, String period) {

  /** Ordered from the weakest guarantee to the strongest. */
  enum Safety {
    /** Writes stay in the node's own memory until the next sync. */
    BUFFERED,
    /**
     * Writes reach the operating system at once, but a restarted node replays only those before the
     * last marker, which it writes every 100 ms (CASSANDRA-13987).
     */
    MAPPED,
    /** The user may not read the settings, or they have a value that Goto does not know. */
    UNKNOWN,
    /** Writes are acknowledged after they are synced. */
    SYNCED
  }

  static final CommitLog UNKNOWN = new CommitLog(Safety.UNKNOWN, "", "");

  private static final String SYNC = "commitlog_sync";
  private static final String PERIOD = "commitlog_sync_period";
  private static final String ACCESS = "commitlog_disk_access_mode";
  private static final String COMPRESSION = "commitlog_compression.class_name";
  private static final String ENCRYPTION = "transparent_data_encryption_options.enabled";

  /** The names in {@code system_views.settings} that {@link #of} needs. */
  static final List<String> NAMES = List.of(SYNC, PERIOD, ACCESS, COMPRESSION, ENCRYPTION);

  /** Classifies a node's settings. Those without a value must be missing from the map. */
  static CommitLog of(Map<String, String> settings) {
    String sync = settings.getOrDefault(SYNC, "");
    return switch (sync) {
      case "group", "batch" -> new CommitLog(Safety.SYNCED, SYNC + ": " + sync, "");
      case "periodic" -> periodic(settings);
      default -> UNKNOWN;
    };
  }

  boolean isPeriodic() {
    return safety == Safety.BUFFERED || safety == Safety.MAPPED;
  }

  private static CommitLog periodic(Map<String, String> settings) {
    String period = settings.getOrDefault(PERIOD, "10s");
    String access = settings.getOrDefault(ACCESS, "legacy");
    String described = SYNC + ": periodic and ";
    if (settings.containsKey(COMPRESSION) || "true".equals(settings.get(ENCRYPTION))) {
      return new CommitLog(
          Safety.BUFFERED, described + "a compressed or encrypted commit log", period);
    }
    // "auto" selects direct I/O wherever it can, and a node does not reveal what it has selected.
    boolean isMapped = access.equals("legacy") || access.equals("mmap");
    return new CommitLog(
        isMapped ? Safety.MAPPED : Safety.BUFFERED, described + ACCESS + ": " + access, period);
  }
}
