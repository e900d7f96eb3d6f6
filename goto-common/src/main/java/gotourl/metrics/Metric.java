package gotourl.metrics;

/**
 * All exported metrics, with their names and help texts. A test checks that the table in the
 * documentation matches. Duration histograms are in seconds.
 */
public enum Metric {
  BUILD_INFO(
      "goto_build_info",
      Kind.GAUGE,
      "version",
      "Build information. The value is always 1, and the label has the version."),

  REDIRECTS(
      "goto_redirects",
      Kind.COUNTER,
      "outcome",
      "Requests for short links by outcome: redirected, unknown (link not found), prefetch "
          + "(declined), failed (internal error)."),
  REDIRECT_SECONDS(
      "goto_redirect_seconds",
      Kind.HISTOGRAM,
      "Time from reading a request to writing its redirect. Requests read together share "
          + "one measurement."),
  ADD_SECONDS("goto_add_seconds", Kind.HISTOGRAM, "Time taken to save a link submitted to /add."),
  RESPONSES(
      "goto_http_responses",
      Kind.COUNTER,
      "code",
      "HTTP responses by status code, except declined prefetches."),
  REQUESTS_REFUSED(
      "goto_http_requests_refused",
      Kind.COUNTER,
      "reason",
      "Rejected requests by reason: malformed, too_large, too_slow, method, forbidden "
          + "(missing or insufficient API key or password), unsupported, target, taken, rate "
          + "(rate limited), unavailable (queue full or disk failing), failed (internal error)."),
  CONNECTIONS("goto_connections", Kind.GAUGE, "Open connections."),
  CONNECTIONS_MAX(
      "goto_connections_max",
      Kind.GAUGE,
      "Maximum number of open connections, which a low limit on open files reduces."),
  CONNECTIONS_ACCEPTED("goto_connections_accepted", Kind.COUNTER, "Connections accepted."),
  CONNECTIONS_HELD_BACK(
      "goto_connections_held_back",
      Kind.COUNTER,
      "Times that accepting paused, because the limit was reached before an idle connection could be closed."),
  CONNECTIONS_ENDED(
      "goto_connections_ended",
      Kind.COUNTER,
      "reason",
      "Connections closed for inactivity, by reason: silent (never sent a request), idle,"
          + " stalled (not reading responses), lingering (not closed by the client after the "
          + "last response), displaced (closed early, to make room for new visitors)."),
  ACCESS_LOG_LINES("goto_access_log_lines", Kind.COUNTER, "Lines written to the access log."),
  ACCESS_LOG_DROPPED(
      "goto_access_log_dropped",
      Kind.COUNTER,
      "Access log lines dropped because writing could not keep up."),

  CERTIFICATE_EXPIRY(
      "goto_certificate_expiry_timestamp_seconds",
      Kind.GAUGE,
      "host",
      "Certificate expiry by host in Unix time, or 0 if there is no certificate yet. "
          + "Limited to the 100 that expire first."),
  CERTIFICATE_ORDERS(
      "goto_certificate_orders",
      Kind.COUNTER,
      "outcome",
      "ACME certificate orders by outcome: issued, failed."),

  CLICKS("goto_clicks", Kind.COUNTER, "Clicks recorded, including bots."),
  CLICKS_WITHOUT_DETAILS(
      "goto_clicks_without_details",
      Kind.COUNTER,
      "reason",
      "Clicks recorded without visitor details, by reason: private (the visitor opted"
          + " out with DNT or GPC), overload."),
  CLICKS_UNSAVED_SECONDS(
      "goto_clicks_unsaved_seconds",
      Kind.GAUGE,
      "Age of the oldest click not yet written to disk, or 0 if there is none."),
  CLICKS_UNSAVED(
      "goto_clicks_unsaved",
      Kind.GAUGE,
      "Clicks held in memory because they cannot be written to disk."),
  CLICKS_UNSHARED_SECONDS(
      "goto_cluster_clicks_unshared_seconds",
      Kind.GAUGE,
      "Cluster only. Time since this server last uploaded its clicks to the cluster."),
  CLICK_BYTES("goto_click_bytes", Kind.GAUGE, "Size of the click files in bytes."),

  LINKS("goto_links", Kind.GAUGE, "Number of links, including those in the trash."),
  NEXT_NUMBER(
      "goto_link_numbers", Kind.COUNTER, "Link numbers assigned since the store was created."),
  INDEX_BYTES(
      "goto_index_bytes",
      Kind.GAUGE,
      "index",
      "Off-heap memory used by each index: keys, numbers, search, external-ids."),
  SEARCH_TEXT_BYTES(
      "goto_search_text_bytes", Kind.GAUGE, "Disk space used by the cache for searches."),
  DAMAGED_FRAMES(
      "goto_damaged_frames",
      Kind.GAUGE,
      "found",
      "Damaged journal frames, by whether they were found at startup or by later reads."),
  DAMAGED_READS(
      "goto_damaged_reads",
      Kind.COUNTER,
      "Reads that hit a damaged frame. The affected link is not served."),

  SAVES(
      "goto_saves",
      Kind.COUNTER,
      "Acknowledged saves, including creates, edits, deletes, code reservations and "
          + "maintenance."),
  SAVES_REFUSED(
      "goto_saves_refused",
      Kind.COUNTER,
      "reason",
      "Rejected or failed saves by reason: queue_full, disk, read_only, closed."),
  SAVE_QUEUE("goto_save_queue", Kind.GAUGE, "Saves that are queued or in progress."),
  SAVE_QUEUE_MAX(
      "goto_save_queue_max", Kind.GAUGE, "Capacity of the save queue. Further saves are rejected."),
  SAVE_QUEUE_BYTES(
      "goto_save_queue_bytes", Kind.GAUGE, "Upper estimate of the bytes in the save queue."),
  SAVE_QUEUE_BYTES_MAX(
      "goto_save_queue_bytes_max",
      Kind.GAUGE,
      "Capacity of the save queue in bytes. Further saves are rejected."),
  SAVING_REFUSED(
      "goto_saving_refused",
      Kind.GAUGE,
      "1 while saves are rejected because of a disk error or a takeover of the replica, otherwise 0."),
  BATCH_SAVES(
      "goto_batch_saves", Kind.HISTOGRAM, "Number of saves written and synced in one batch."),
  SYNC_SECONDS("goto_sync_seconds", Kind.HISTOGRAM, "Duration of disk syncs."),
  APPENDED_BYTES(
      "goto_appended_bytes", Kind.COUNTER, "Bytes appended to the journal since startup."),
  SEGMENTS("goto_segments", Kind.GAUGE, "Number of readable journal segments."),
  SEGMENT_BYTES(
      "goto_segment_bytes",
      Kind.GAUGE,
      "Size of the journal segments in bytes, excluding the unmapped end of the active segment."),
  CHECKPOINT_TIME(
      "goto_checkpoint_timestamp_seconds",
      Kind.GAUGE,
      "Unix time of the last checkpoint written by this process, or 0 if there is none yet."),
  CHECKPOINT_LACKS_BYTES(
      "goto_checkpoint_lacks_bytes",
      Kind.GAUGE,
      "Journal bytes that would have to be replayed after a crash."),
  COMPACTION_WRITTEN_BYTES(
      "goto_compaction_written_bytes", Kind.COUNTER, "Bytes of segments written by compaction."),
  COMPACTION_DROPPED_BYTES(
      "goto_compaction_dropped_bytes", Kind.COUNTER, "Bytes of segments replaced by compaction."),

  CLUSTER_NODES(
      "goto_cluster_nodes",
      Kind.GAUGE,
      "state",
      "Cluster only. Nodes in the datacenter by state, as seen by this server: up, down."),
  CLUSTER_SILENCE_SECONDS(
      "goto_cluster_silence_seconds",
      Kind.GAUGE,
      "Cluster only. Time since enough nodes last responded to learn of changes by other "
          + "servers."),
  CLUSTER_CLOCK_OFFSET_SECONDS(
      "goto_cluster_clock_offset_seconds",
      Kind.GAUGE,
      "Cluster only. How far this server's clock is at least ahead of most nodes, or behind them "
          + "if negative. 0 if no node responds."),
  CLUSTER_LOOKUPS(
      "goto_cluster_lookups",
      Kind.COUNTER,
      "answer",
      "Cluster only. Link lookups that missed the cache, by source: quorum, one_node (no "
          + "quorum was available), memory (no node responded in time, so the result may be "
          + "stale)."),
  CLUSTER_CACHED_KEYS(
      "goto_cluster_cached_keys", Kind.GAUGE, "Cluster only. Short codes in this server's cache."),

  WEBHOOK_REQUESTS(
      "goto_webhook_requests",
      Kind.COUNTER,
      "outcome",
      "Webhook requests by outcome: succeeded (status 2xx), failed."),
  WEBHOOK_FAILING(
      "goto_webhook_failing",
      Kind.GAUGE,
      "webhook",
      "1 if the webhook is failing, is paused after a restore, or was disabled by status 410."),
  WEBHOOK_PENDING(
      "goto_webhook_pending_events",
      Kind.GAUGE,
      "webhook",
      "Events that are being sent or retried, up to about 1,000 in the json format."),
  WEBHOOK_BACKLOG(
      "goto_webhook_backlog_bytes",
      Kind.GAUGE,
      "webhook",
      "Size of the event log that waits behind the pending events."),
  WEBHOOK_DROPPED(
      "goto_webhook_dropped_events",
      Kind.COUNTER,
      "webhook",
      "Events that expired before they could be delivered."),
  WEBHOOK_CLICKS_DROPPED(
      "goto_webhook_dropped_clicks",
      Kind.COUNTER,
      "Clicks left out of link.clicked events because too many links were waiting."),

  OUTBOUND_REQUESTS(
      "goto_outbound_requests",
      Kind.COUNTER,
      "outcome",
      "With -outbound. Requests to other sites by outcome: answered (with any status), refused "
          + "(the URL or IP address is not allowed), failed."),
  OUTBOUND_TITLES_DROPPED(
      "goto_outbound_titles_dropped",
      Kind.COUNTER,
      "With -outbound. Titles not fetched because the queue was full or the site asked for a pause."),
  OUTBOUND_BROKEN_LINKS(
      "goto_outbound_broken_links", Kind.GAUGE, "With -outbound. Links marked as broken."),
  OUTBOUND_GEOIP_TIME(
      "goto_outbound_geoip_timestamp_seconds",
      Kind.GAUGE,
      "With -geoip-url. Unix time at which the database was last known to be current, or 0."),
  DATA_BYTES("goto_data_bytes", Kind.GAUGE, "Size of the files in the data directory in bytes."),
  DISK_FREE_BYTES(
      "goto_disk_free_bytes", Kind.GAUGE, "Disk space available to the data directory in bytes."),

  COPY_TIME(
      "goto_copy_timestamp_seconds",
      Kind.GAUGE,
      "kind",
      "Unix time up to which a copy is current, or 0 if there is none. By kind: backup "
          + "(the newest), standby (the running standby that lags most)."),
  REPLICA_LAG(
      "goto_replica_lag_seconds",
      Kind.GAUGE,
      "Age of the oldest change that the replica may lack. Clicks count once their upload is overdue."),
  REPLICA_FAILING(
      "goto_replica_failing",
      Kind.GAUGE,
      "1 while uploads to the replica fail or it has a damaged state, otherwise 0."),
  REPLICA_SUPERSEDED(
      "goto_replica_superseded",
      Kind.GAUGE,
      "1 if another server has taken over the replica, otherwise 0."),

  RESIDENT_BYTES("process_resident_memory_bytes", Kind.GAUGE, "Resident memory size in bytes."),
  CPU_SECONDS("process_cpu_seconds", Kind.COUNTER, "Total user and system CPU time in seconds."),
  OPEN_FILES("process_open_fds", Kind.GAUGE, "Number of open file descriptors."),
  OPEN_FILES_MAX("process_max_fds", Kind.GAUGE, "Maximum number of open file descriptors."),
  START_TIME("process_start_time_seconds", Kind.GAUGE, "Start time of the process in Unix time."),
  HEAP_BYTES("goto_heap_bytes", Kind.GAUGE, "Java heap in use in bytes, including garbage."),
  HEAP_BYTES_MAX("goto_heap_bytes_max", Kind.GAUGE, "Maximum size of the Java heap in bytes.");

  public enum Kind {
    /** A value that only increases. Its exported name ends with {@code _total}. */
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  static final String NO_LABEL = "";

  private final String baseName;
  private final Kind kind;
  private final String label;
  private final String help;

  Metric(String baseName, Kind kind, String help) {
    this(baseName, kind, NO_LABEL, help);
  }

  Metric(String baseName, Kind kind, String label, String help) {
    this.baseName = baseName;
    this.kind = kind;
    this.label = label;
    this.help = help;
  }

  /** Returns the exported name, such as {@code goto_redirects_total}. */
  public String scrapedName() {
    return kind == Kind.COUNTER ? baseName + "_total" : baseName;
  }

  /** Returns the name without the counter suffix. */
  String baseName() {
    return baseName;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the name of the metric's only label, or an empty string. */
  public String label() {
    return label;
  }

  public String help() {
    return help;
  }
}
