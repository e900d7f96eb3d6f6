# promtool test rules goto-alerts-test.yml
rule_files: [goto-alerts.yml]
evaluation_interval: 1m
tests:
  - name: a healthy server without backups or a certificate raises no alerts
    interval: 1m
    input_series:
      - {series: 'up{job="goto", instance="a"}', values: '1x60'}
      - {series: 'goto_saving_refused{job="goto", instance="a"}', values: '0x60'}
      - {series: 'goto_disk_free_bytes{job="goto", instance="a"}', values: '5e9x60'}
      - {series: 'goto_damaged_frames{job="goto", instance="a", found="start"}', values: '0x60'}
      - {series: 'goto_copy_timestamp_seconds{job="goto", instance="a", kind="standby"}', values: '0x60'}
      - {series: 'goto_copy_timestamp_seconds{job="goto", instance="a", kind="backup"}', values: '0x60'}
      - {series: 'goto_certificate_expiry_timestamp_seconds{job="goto", instance="a", host="go.example"}', values: '0x60'}
      - {series: 'process_open_fds{job="goto", instance="a"}', values: '40x60'}
      - {series: 'process_max_fds{job="goto", instance="a"}', values: '65536x60'}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 50m, exp_samples: []}

  - name: the server is down
    interval: 1m
    input_series:
      - {series: 'up{job="goto", instance="a"}', values: '1 0x9'}
    alert_rule_test:
      - alertname: GotoDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: goto, instance: a}
            exp_annotations: {summary: a is not responding}

  - name: failing writes raise an alert unless they are brief
    interval: 1m
    input_series:
      - {series: 'goto_saving_refused{instance="a"}', values: '0 1 0 0 0 1x9'}
    alert_rule_test:
      - {alertname: GotoSavingRefused, eval_time: 1m, exp_alerts: []}
      - alertname: GotoSavingRefused
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: 'a: the disk is rejecting writes; redirects still work'
              description: See /-/health for the cause.

  - name: the standby stops after ten minutes
    interval: 1m
    input_series:
      - {series: 'goto_copy_timestamp_seconds{instance="a", kind="standby"}', values: '0+60x10 600x10'}
    alert_rule_test:
      - {alertname: GotoStandbyBehind, eval_time: 10m, exp_alerts: []}
      - alertname: GotoStandbyBehind
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, kind: standby}
            exp_annotations:
              summary: 'a: the standby is 4m 0s old'
              description: The standby process has died or cannot write.

  - name: the bucket fails briefly, and later for a quarter of an hour
    interval: 1m
    input_series:
      - {series: 'goto_replica_lag_seconds{instance="a"}', values: '0 60 120 0 0 60+60x14 0x4'}
      - {series: 'goto_replica_failing{instance="a"}', values: '0 1 1 0 0 1x14 0x4'}
      - {series: 'goto_replica_superseded{instance="a"}', values: '0x24'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - {expr: 'ALERTS', eval_time: 22m, exp_samples: []}
    alert_rule_test:
      - alertname: GotoReplicaBehind
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 'a: the replica is 10m 0s behind'
              description: Newer data exists only on this server. The storage is slow or cannot be reached.
      - alertname: GotoReplicaFailing
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 'a: uploads to the replica are failing, or it is damaged'
              description: See /-/health for the cause.

  - name: a takeover of the replica raises only its own alert
    interval: 1m
    input_series:
      - {series: 'goto_replica_superseded{instance="a"}', values: '0 1x14'}
      - {series: 'goto_saving_refused{instance="a"}', values: '0 1x14'}
      - {series: 'goto_replica_failing{instance="a"}', values: '0 1x14'}
      - {series: 'goto_replica_lag_seconds{instance="a"}', values: '0+60x15'}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 14m
        exp_samples: [{labels: '{alertname="GotoReplicaSuperseded", severity="critical"}', value: 1}]

  - name: nightly backups stop, and the next backup clears the alert
    interval: 1h
    input_series:
      - {series: 'goto_copy_timestamp_seconds{instance="a", kind="backup"}', values: '3600x47 172800x10'}
    alert_rule_test:
      - {alertname: GotoBackupOld, eval_time: 30h, exp_alerts: []}
      - alertname: GotoBackupOld
        eval_time: 40h
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, kind: backup}
            exp_annotations:
              summary: 'a: the newest backup is 1d 15h 0m 0s old'
              description: This alert assumes nightly backups. Remove it if you back up manually.
      - {alertname: GotoBackupOld, eval_time: 50h, exp_alerts: []}

  - name: a certificate expires after two days
    interval: 1h
    input_series:
      - {series: 'goto_certificate_expiry_timestamp_seconds{instance="a", host="go.example"}', values: '172800x60'}
    alert_rule_test:
      - {alertname: GotoCertificateEnds, eval_time: 23h, exp_alerts: []}
      - alertname: GotoCertificateEnds
        eval_time: 50h
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, host: go.example}
            exp_annotations:
              summary: 'a: the certificate for go.example has expired or expires within a day'
              description: The certificate has not been renewed. See the log and /-/health for the cause.

  - name: one Cassandra node restarts and another stays down
    interval: 30s
    input_series:
      - {series: 'goto_cluster_nodes{instance="a", state="down"}', values: '0 1 0 0 1x10'}
    alert_rule_test:
      - {alertname: GotoClusterNodeDown, eval_time: 1m, exp_alerts: []}
      - alertname: GotoClusterNodeDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, state: down}
            exp_annotations: {summary: 'a: unreachable Cassandra nodes: 1'}

  - name: a server's clock falls behind the cluster
    interval: 1m
    input_series:
      - {series: 'goto_cluster_clock_offset_seconds{instance="a"}', values: '0.1x4 -0.4x5'}
    alert_rule_test:
      - {alertname: GotoClusterClockOffset, eval_time: 4m, exp_alerts: []}
      - alertname: GotoClusterClockOffset
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 'a: the clock differs from the Cassandra nodes by 400ms'
              description: A reset can keep or delete the wrong clicks. Synchronize the clocks of all servers and nodes.

  - name: a server cannot write clicks to the cluster and then recovers
    interval: 1m
    input_series:
      - {series: 'goto_cluster_clicks_unshared_seconds{instance="a"}', values: '3 60+60x15 3x5'}
    alert_rule_test:
      - {alertname: GotoClicksUnshared, eval_time: 10m, exp_alerts: []}
      - alertname: GotoClicksUnshared
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 'a: clicks have not been written to the cluster for 12m 0s'
              description: These clicks are missing from statistics and exist only in this server's data directory.
      - {alertname: GotoClicksUnshared, eval_time: 18m, exp_alerts: []}
