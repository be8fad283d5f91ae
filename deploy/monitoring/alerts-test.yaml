# Tests of alerts.yaml. Run them with: promtool test rules alerts-test.yaml
rule_files:
  - alerts.yaml
tests:
  - name: an expired certificate is reported although it makes the scrapes fail
    interval: 1m
    input_series:
      - series: milena_tls_certificate_expiry_timestamp_seconds{job="milena", instance="b1", listener="SSL"}
        values: 600x10 stale
    alert_rule_test:
      - {alertname: MilenaCertificateExpired, eval_time: 9m, exp_alerts: []}
      - alertname: MilenaCertificateExpired
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: milena, instance: b1, listener: SSL}
            exp_annotations:
              summary: The certificate of listener SSL on b1 has expired. Clients cannot connect.
              runbook: docs/operate/troubleshooting.md#tls-or-login-fails

  - name: displaced records raise one alert for their topic, until they are discarded
    interval: 1m
    input_series:
      - series: milena_remote_log_displaced_bytes{job="milena", instance="b1", topic="orders"}
        values: 0 4096x15 0
      - series: milena_remote_log_displaced_bytes{job="milena", instance="b1"}
        values: 0 4096x15 0
      - series: milena_remote_log_partition_problems{job="milena", instance="b1", kind="displaced"}
        values: 0 1x15 0
    alert_rule_test:
      - alertname: MilenaRecordsDisplaced
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: milena, instance: b1, topic: orders}
            exp_annotations:
              summary: orders on b1 has displaced records. Export them if you need them, then discard them.
              runbook: docs/operate/tiered-storage.md#displaced-records
      - {alertname: MilenaTieredPartitionsFailing, eval_time: 15m, exp_alerts: []}
      - {alertname: MilenaRecordsDisplaced, eval_time: 17m, exp_alerts: []}

  - name: untiered history has its own alert, and other problems keep theirs
    interval: 1m
    input_series:
      - series: milena_remote_log_partition_problems{job="milena", instance="b1", kind="untiered"}
        values: 0 3x15
      - series: milena_remote_log_partition_problems{job="milena", instance="b1", kind="bucket"}
        values: 0 2x15
    alert_rule_test:
      - {alertname: MilenaUntieredHistory, eval_time: 0m, exp_alerts: []}
      - alertname: MilenaUntieredHistory
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: milena, instance: b1, kind: untiered}
            exp_annotations:
              summary: The bucket has records of 3 partitions whose topics are not tiered. Decide on them before producers write.
              runbook: docs/operate/tiered-storage.md#problems
      - alertname: MilenaTieredPartitionsFailing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: milena, instance: b1, kind: bucket}
            exp_annotations:
              summary: Tiered storage fails for 2 partitions on b1 (bucket).
              runbook: docs/operate/tiered-storage.md#problems

  - name: unwritable partitions are counted once and named by topic, unless a broker reaches the database
    interval: 1m
    input_series:
      - {series: 'milena_metadata_heartbeat_failing{job="milena", instance="b1"}', values: 1x5}
      - {series: 'milena_metadata_heartbeat_failing{job="milena", instance="b2"}', values: 1x2 0x2}
      - {series: 'milena_partitions_unwritable{job="milena", instance="b1", reason="no_leader"}', values: 2x5}
      - {series: 'milena_partitions_unwritable{job="milena", instance="b2", reason="no_leader"}', values: 2x2 0x2}
      - {series: 'milena_partition_unwritable{job="milena", instance="b1", reason="no_leader", topic="orders", partition="0"}', values: 1x5}
      - {series: 'milena_partition_unwritable{job="milena", instance="b2", reason="no_leader", topic="orders", partition="0"}', values: 1x2}
      - {series: 'milena_partition_unwritable{job="milena", instance="b1", reason="no_leader", topic="bills", partition="4"}', values: 1x5}
    alert_rule_test:
      - alertname: MilenaPartitionsUnwritable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: milena, reason: no_leader}
            exp_annotations:
              summary: 2 partitions of milena cannot take writes until the metadata database is back (no_leader).
              description: "Unwritable partitions in the first 20 topics: bills (1) orders (1)"
              runbook: docs/operate/troubleshooting.md#the-metadata-database-is-unavailable
      - {alertname: MilenaPartitionsUnwritable, eval_time: 4m, exp_alerts: []}

  - name: unwritable partitions raise the alert although heartbeats succeed, if all brokers report them
    interval: 1m
    input_series:
      - {series: 'milena_metadata_heartbeat_failing{job="milena", instance="b1"}', values: 0x5}
      - {series: 'milena_partitions_unwritable{job="milena", instance="b1", reason="leader_unreachable"}', values: 2x5}
    promql_expr_test:
      - expr: count(ALERTS{alertname="MilenaPartitionsUnwritable", alertstate="firing"})
        eval_time: 2m
        exp_samples: [{labels: '{}', value: 1}]

  - name: a backup is stale after three intervals and five minutes, by the most recent view of its cluster
    interval: 1m
    input_series:
      - {series: 'milena_backup_age_seconds{job="milena", instance="b1"}', values: 0+60x20}
      - {series: 'milena_backup_age_seconds{job="milena", instance="b2"}', values: 0+60x20}
      - {series: 'milena_backup_interval_seconds{job="milena", instance="b1"}', values: 10x20}
      - {series: 'milena_backup_fenced{job="milena", instance="b1"}', values: 0x20}
      - {series: 'milena_backup_age_seconds{job="milena-hourly", instance="h1"}', values: 7200+60x20}
      - {series: 'milena_backup_interval_seconds{job="milena-hourly", instance="h1"}', values: 3600x20}
      - {series: 'milena_backup_age_seconds{job="milena-cut-off", instance="c1"}', values: 0+60x20}
      - {series: 'milena_backup_age_seconds{job="milena-cut-off", instance="c2"}', values: 5x20}
      - {series: 'milena_backup_interval_seconds{job="milena-cut-off", instance="c2"}', values: 10x20}
    alert_rule_test:
      - {alertname: MilenaBackupStale, eval_time: 7m, exp_alerts: []}
      - alertname: MilenaBackupStale
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, job: milena}
            exp_annotations:
              summary: milena has completed no recovery point for 10m 0s.
              runbook: docs/operate/troubleshooting.md#the-backup-is-stale

  - name: a damaged point alerts although it was verified recently
    interval: 1m
    input_series:
      - {series: 'milena_backup_damaged{job="milena", instance="b1"}', values: 0x4 1x5}
      - {series: 'milena_backup_verified_age_seconds{job="milena", instance="b1"}', values: 86400x10}
      - {series: 'milena_backup_interval_seconds{job="milena", instance="b1"}', values: 10x10}
    alert_rule_test:
      - {alertname: MilenaBackupUnverified, eval_time: 4m, exp_alerts: []}
      - alertname: MilenaBackupUnverified
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: milena}
            exp_annotations:
              summary: The backup of milena is damaged, or has not been proved restorable for three days.
              runbook: docs/operate/troubleshooting.md#the-backup-is-damaged-or-unverified

  - name: each lagging standby node has one alert, and a fenced cluster only its own
    interval: 1m
    input_series:
      - {series: 'milena_backup_standby_lag_seconds{job="milena", instance="b1", standby="1"}', values: 20x10}
      - {series: 'milena_backup_standby_lag_seconds{job="milena", instance="b1", standby="2"}', values: 1200x10}
      - {series: 'milena_backup_standby_lag_seconds{job="milena", instance="b2", standby="2"}', values: 1200x10}
      - {series: 'milena_backup_interval_seconds{job="milena", instance="b1"}', values: 10x10}
      - {series: 'milena_backup_age_seconds{job="milena", instance="b1"}', values: 5x4 600x5}
      - {series: 'milena_backup_fenced{job="milena", instance="b1"}', values: 0x4 1x5}
    alert_rule_test:
      - alertname: MilenaStandbyLagging
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: milena, standby: "2"}
            exp_annotations:
              summary: Standby node 2 of milena is 20m 0s behind, or has stopped reporting.
              runbook: docs/operate/troubleshooting.md#a-standby-lags
      - {alertname: MilenaStandbyLagging, eval_time: 10m, exp_alerts: []}
      - {alertname: MilenaBackupStale, eval_time: 10m, exp_alerts: []}
      - alertname: MilenaClusterFenced
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, job: milena}
            exp_annotations:
              summary: milena refuses writes, because another site has taken over its backup.
              runbook: docs/operate/troubleshooting.md#the-cluster-is-fenced

  - name: a pending commit raises one alert for its server after two minutes, also while a broker restarts
    interval: 1m
    input_series:
      - series: milena_transaction_oldest_pending_commit_seconds{job="milena", instance="b1", server="web-1"}
        values: 0 60 120 180 stale _ _
      - series: milena_transaction_oldest_pending_commit_seconds{job="milena", instance="b2", server="web-1"}
        values: 0 60 120 180 240 stale _
    alert_rule_test:
      - {alertname: MilenaCommitPending, eval_time: 2m, exp_alerts: []}
      - alertname: MilenaCommitPending
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: milena, server: web-1}
            exp_annotations:
              summary: A database commit of web-1 has been pending for 3m 0s. Its rows stay locked.
              runbook: docs/operate/troubleshooting.md#a-commit-is-pending
      - alertname: MilenaCommitPending
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: milena, server: web-1}
            exp_annotations:
              summary: A database commit of web-1 has been pending for 4m 0s. Its rows stay locked.
              runbook: docs/operate/troubleshooting.md#a-commit-is-pending
      - {alertname: MilenaCommitPending, eval_time: 5m, exp_alerts: []}
