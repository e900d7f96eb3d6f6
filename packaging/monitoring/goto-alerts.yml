# Prometheus alerts for a job that scrapes /-/metrics on the -admin listener:
#   rule_files: [goto-alerts.yml]
#   scrape_configs:
#     - job_name: goto
#       metrics_path: /-/metrics
#       static_configs: [{targets: ["127.0.0.1:3001"]}]
# See docs/run/monitoring.md for details.
groups:
  - name: goto
    rules:
      - alert: GotoDown
        expr: up{job="goto"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
      - alert: GotoSavingRefused
        expr: goto_saving_refused == 1 unless goto_replica_superseded == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: the disk is rejecting writes; redirects still work"
          description: See /-/health for the cause.
      - alert: GotoDiskFillsUp
        expr: goto_disk_free_bytes < 1e9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanize1024 }}B of disk space left"
          description: Changes will fail when the disk is full.
      - alert: GotoDamage
        expr: increase(goto_damaged_reads_total[5m]) > 0 or goto_damaged_frames > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: a file in the data directory is damaged"
          description: Run goto verify to identify the file, then restore or repair it.
      - alert: GotoCertificateEnds
        expr: (goto_certificate_expiry_timestamp_seconds > 0) - time() < 86400
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: the certificate for {{ $labels.host }} has expired or expires within a day"
          description: The certificate has not been renewed. See the log and /-/health for the cause.
      - alert: GotoStandbyBehind
        expr: time() - (goto_copy_timestamp_seconds{kind="standby"} > 0) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the standby is {{ $value | humanizeDuration }} old"
          description: The standby process has died or cannot write.
      - alert: GotoReplicaBehind
        expr: goto_replica_lag_seconds > 60 unless goto_replica_superseded == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the replica is {{ $value | humanizeDuration }} behind"
          description: Newer data exists only on this server. The storage is slow or cannot be reached.
      - alert: GotoReplicaFailing
        expr: goto_replica_failing == 1 unless goto_replica_superseded == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: uploads to the replica are failing, or it is damaged"
          description: See /-/health for the cause.
      - alert: GotoReplicaSuperseded
        expr: goto_replica_superseded == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: another server has taken over the replica; redirects still work"
          description: This server accepts no changes. See /-/health for how to rescue the links that only it has.
      - alert: GotoBackupOld
        expr: time() - (goto_copy_timestamp_seconds{kind="backup"} > 0) > 129600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the newest backup is {{ $value | humanizeDuration }} old"
          description: This alert assumes nightly backups. Remove it if you back up manually.
      - alert: GotoDefect
        expr: increase(goto_http_responses_total{code="500"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: internal server error; see the log for the stack trace"
      - alert: GotoSaveQueueFull
        expr: rate(goto_saves_refused_total{reason="queue_full"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the save queue is full because the disk cannot keep up"
      - alert: GotoSlowDisk
        expr: histogram_quantile(0.99, rate(goto_sync_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: p99 disk sync latency is {{ $value | humanizeDuration }}"
          description: A slow disk delays every change.
      - alert: GotoSlowRedirects
        expr: histogram_quantile(0.99, rate(goto_redirect_seconds_bucket[5m])) > 0.01
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: p99 redirect latency is {{ $value | humanizeDuration }}"
          description: The CPU is busy, or links are read from disk because the page cache needs more memory.
      - alert: GotoConnectionsHeldBack
        expr: increase(goto_connections_held_back_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the connection limit has been reached"
      - alert: GotoOpenFiles
        expr: process_open_fds{job="goto"} / process_max_fds{job="goto"} > 0.8
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: more than 80% of file descriptors are in use"
          description: The server will soon be unable to accept connections. Raise its limit (ulimit -n).
      - alert: GotoSegments
        expr: goto_segments > 7500
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} of 8128 segments are open"
          description: The data directory is nearly full. Above the limit, changes are rejected until compaction has run.
      - alert: GotoClusterSilent
        expr: goto_cluster_silence_seconds > 10
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: too few Cassandra nodes have responded for {{ $value | humanizeDuration }}"
          description: Recently visited links still redirect, but links cannot be created or edited.
      - alert: GotoClusterNodeDown
        expr: goto_cluster_nodes{state="down"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: unreachable Cassandra nodes: {{ $value }}"
      - alert: GotoClusterClockOffset
        expr: abs(goto_cluster_clock_offset_seconds) > 0.125
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the clock differs from the Cassandra nodes by {{ $value | humanizeDuration }}"
          description: A reset can keep or delete the wrong clicks. Synchronize the clocks of all servers and nodes.
      - alert: GotoClicksUnshared
        expr: goto_cluster_clicks_unshared_seconds > 600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: clicks have not been written to the cluster for {{ $value | humanizeDuration }}"
          description: These clicks are missing from statistics and exist only in this server's data directory.
      - alert: GotoWebhookFailing
        expr: goto_webhook_failing > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: webhook {{ $labels.webhook }} is not receiving events"
          description: Its events are kept for three days. Run "goto webhooks" to see the reason.
      - alert: GotoAccessLogGaps
        expr: increase(goto_access_log_dropped_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: access log entries are being dropped"
