# Prometheus alert rules. Each cluster is one scrape job whose name begins with "milena". Adapt the thresholds for lag and disk space.
groups:
  - name: milena-availability
    rules:
      - alert: MilenaBrokerDown
        expr: up{job=~"milena.*"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.instance }} cannot be scraped."
          runbook: docs/operate/troubleshooting.md#a-broker-is-offline
      - alert: MilenaBrokerFenced
        expr: sum by (job) (kafka_controller_kafkacontroller_fencedbrokercount{job=~"milena.*"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} registered brokers of {{ $labels.job }} are offline or fenced."
          runbook: docs/operate/troubleshooting.md#a-broker-is-offline
      - alert: MilenaControllerCountNotOne
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount{job=~"milena.*"}) != 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} active controllers instead of one."
          runbook: docs/operate/troubleshooting.md#the-metadata-database-is-unavailable
      - alert: MilenaMetadataDatabaseUnavailable
        expr: milena_metadata_heartbeat_failing{job=~"milena.*"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The heartbeats of {{ $labels.instance }} do not reach the metadata database. Leaders cannot fail over."
          runbook: docs/operate/troubleshooting.md#the-metadata-database-is-unavailable
      - alert: MilenaMetadataDatabaseWithoutStandby
        expr: max by (job) (milena_metadata_synchronous_standby{job=~"milena.*"}) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The metadata database of {{ $labels.job }} has no synchronous standby. The failure of its server can lose changes."
          runbook: docs/operate/troubleshooting.md#the-metadata-database-has-no-synchronous-standby
      # If a broker reaches the database and reports nothing, the partitions are repaired, and the others' reports are outdated.
      - alert: MilenaPartitionsUnwritable
        expr: >-
          max by (job, reason) (milena_partitions_unwritable{job=~"milena.*"}) > 0
          and on (job) (min by (job) (milena_metadata_heartbeat_failing{job=~"milena.*"}) == 1
          or min by (job) (sum by (job, instance) (milena_partitions_unwritable{job=~"milena.*"})) > 0)
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} cannot take writes until the metadata database is back ({{ $labels.reason }})."
          description: >-
            Unwritable partitions in the first 20 topics:
            {{- $each := printf "max by (topic, partition) (milena_partition_unwritable{job=%q, reason=%q})" $labels.job $labels.reason }}
            {{- range $i, $topic := printf "count by (topic) (%s)" $each | query | sortByLabel "topic" }}
            {{- if lt $i 20 }} {{ $topic.Labels.topic }} ({{ $topic.Value }}){{ end }}
            {{- end }}
          runbook: docs/operate/troubleshooting.md#the-metadata-database-is-unavailable
      - alert: MilenaOfflinePartitions
        expr: sum by (job) (kafka_controller_kafkacontroller_offlinepartitionscount{job=~"milena.*"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} have no leader and cannot be read or written."
          runbook: docs/operate/troubleshooting.md#partitions-are-offline
      - alert: MilenaUncleanLeaderElection
        expr: sum by (job) (increase(kafka_controller_controllerstats_uncleanleaderelections_total{job=~"milena.*"}[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has held an unclean leader election. Committed records may be lost."
          runbook: docs/operate/troubleshooting.md#partitions-are-offline

  - name: milena-replication
    rules:
      - alert: MilenaUnderMinIsrPartitions
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount{job=~"milena.*"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} are below min.insync.replicas and refuse writes with acks=all."
          runbook: docs/operate/troubleshooting.md#partitions-are-under-replicated
      - alert: MilenaUnderReplicatedPartitions
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions{job=~"milena.*"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} are under-replicated."
          runbook: docs/operate/troubleshooting.md#partitions-are-under-replicated
      - alert: MilenaReplicasStalled
        expr: milena_replicas_stalled{job=~"milena.*"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} followers on {{ $labels.instance }} make no progress."
          runbook: docs/operate/troubleshooting.md#partitions-are-under-replicated

  - name: milena-storage
    rules:
      - alert: MilenaLogDirectoryOffline
        expr: kafka_log_logmanager_offlinelogdirectorycount{job=~"milena.*"} > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} log directories of {{ $labels.instance }} are offline."
          runbook: docs/operate/troubleshooting.md#a-log-directory-is-offline
      - alert: MilenaLogDamaged
        expr: milena_log_directory_damaged_logs{job=~"milena.*"} > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} logs in {{ $labels.directory }} on {{ $labels.instance }} are damaged and not repaired yet."
          runbook: docs/operate/troubleshooting.md#a-log-is-damaged
      - alert: MilenaScrubOverdue
        expr: milena_log_directory_scrub_overdue_seconds{job=~"milena.*"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The scrub of {{ $labels.directory }} on {{ $labels.instance }} is {{ $value | humanizeDuration }} overdue."
          runbook: docs/operate/troubleshooting.md#the-scrub-is-overdue
      - alert: MilenaClockDiffers
        expr: abs(milena_clock_offset_seconds{job=~"milena.*"}) > 60
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from that of the metadata database by {{ $value | humanizeDuration }}."
          runbook: docs/operate/troubleshooting.md#a-clock-is-wrong
      - alert: MilenaLogDirectoryNotWritable
        expr: milena_log_directory_writable{job=~"milena.*"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} is full or offline, and refuses produce requests."
          runbook: docs/operate/troubleshooting.md#a-disk-is-full
      - alert: MilenaDiskSpaceLow
        expr: milena_log_directory_usable_bytes{job=~"milena.*"} / milena_log_directory_total_bytes{job=~"milena.*"} < 0.15
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk free."
          runbook: docs/operate/troubleshooting.md#a-disk-is-full
      - alert: MilenaDiskFillingUp
        expr: predict_linear(milena_log_directory_usable_bytes{job=~"milena.*"}[1h], 4 * 3600) < 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "At the current rate, {{ $labels.directory }} on {{ $labels.instance }} is full within four hours."
          runbook: docs/operate/troubleshooting.md#a-disk-is-full

  - name: milena-tiered-storage
    rules:
      - alert: MilenaTieredStorageUnavailable
        expr: milena_remote_log_broker_problem{job=~"milena.*"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot use the bucket of tiered storage ({{ $labels.kind }}). Its disks fill up."
          runbook: docs/operate/tiered-storage.md#problems
      - alert: MilenaTieredStorageDamaged
        expr: milena_remote_log_partition_problems{job=~"milena.*", kind="damage"} > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} have missing or damaged objects in the bucket."
          runbook: docs/operate/tiered-storage.md#problems
      - alert: MilenaTieredPartitionsFailing
        expr: milena_remote_log_partition_problems{job=~"milena.*", kind!~"damage|displaced|untiered"} > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Tiered storage fails for {{ $value }} partitions on {{ $labels.instance }} ({{ $labels.kind }})."
          runbook: docs/operate/tiered-storage.md#problems
      - alert: MilenaRecordsDisplaced
        expr: milena_remote_log_displaced_bytes{job=~"milena.*", topic!=""} > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.topic }} on {{ $labels.instance }} has displaced records. Export them if you need them, then discard them."
          runbook: docs/operate/tiered-storage.md#displaced-records
      - alert: MilenaUntieredHistory
        expr: milena_remote_log_partition_problems{job=~"milena.*", kind="untiered"} > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The bucket has records of {{ $value }} partitions whose topics are not tiered. Decide on them before producers write."
          runbook: docs/operate/tiered-storage.md#problems
      - alert: MilenaUploadsStalled
        expr: |-
          kafka_server_brokertopicmetrics_remotecopylagsegments{job=~"milena.*", topic!=""} > 0
          and increase(kafka_server_brokertopicmetrics_remotecopybytes_total{job=~"milena.*", topic!=""}[30m]) == 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} segments of {{ $labels.topic }} on {{ $labels.instance }} wait, but nothing is uploaded."
          runbook: docs/operate/tiered-storage.md#the-upload-lag-grows

  # Every broker reports the whole cluster, so the rules take the most recent view. A fenced cluster takes no points, and has only its own alert.
  - name: milena-backup
    rules:
      - alert: MilenaBackupStale
        expr: >-
          min by (job) (milena_backup_age_seconds{job=~"milena.*"})
          > clamp_min(3 * max by (job) (milena_backup_interval_seconds{job=~"milena.*"}), 300)
          unless on (job) milena_backup_fenced{job=~"milena.*"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has completed no recovery point for {{ $value | humanizeDuration }}."
          runbook: docs/operate/troubleshooting.md#the-backup-is-stale
      - alert: MilenaBackupUnverified
        expr: >-
          (min by (job) (milena_backup_damaged{job=~"milena.*"}) == 1
          or min by (job) (milena_backup_verified_age_seconds{job=~"milena.*"})
          > clamp_min(3 * max by (job) (milena_backup_interval_seconds{job=~"milena.*"}), 3 * 86400))
          unless on (job) milena_backup_fenced{job=~"milena.*"} == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The backup of {{ $labels.job }} is damaged, or has not been proved restorable for three days."
          runbook: docs/operate/troubleshooting.md#the-backup-is-damaged-or-unverified
      - alert: MilenaTopicsHeld
        expr: >-
          min by (job) (milena_backup_held_topics{job=~"milena.*"}) > 0
          unless on (job) milena_backup_fenced{job=~"milena.*"} == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} holds the retention of {{ $value }} topics since a restore, so its disks fill up."
          runbook: docs/operate/recovery-points.md#release-the-held-topics
      - alert: MilenaStandbyLagging
        expr: >-
          min by (job, standby) (milena_backup_standby_lag_seconds{job=~"milena.*"})
          > on (job) group_left() clamp_min(3 * max by (job) (milena_backup_interval_seconds{job=~"milena.*"}), 900)
          unless on (job) milena_backup_fenced{job=~"milena.*"} == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Standby node {{ $labels.standby }} of {{ $labels.job }} is {{ $value | humanizeDuration }} behind, or has stopped reporting."
          runbook: docs/operate/troubleshooting.md#a-standby-lags
      - alert: MilenaClusterFenced
        expr: max by (job) (milena_backup_fenced{job=~"milena.*"}) == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} refuses writes, because another site has taken over its backup."
          runbook: docs/operate/troubleshooting.md#the-cluster-is-fenced

  - name: milena-clients
    rules:
      - alert: MilenaConsumerLagHigh
        expr: max by (job, consumergroup, topic) (kafka_consumergroup_lag_sum{job=~"milena.*"}) > 10000
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.consumergroup }} has a lag of {{ $value | humanize }} on {{ $labels.topic }}."
          runbook: docs/operate/troubleshooting.md#consumer-lag-grows
      - alert: MilenaConsumerStalled
        expr: |-
          kafka_consumergroup_lag{job=~"milena.*"} > 0
          and changes(kafka_consumergroup_current_offset{job=~"milena.*"}[10m]) == 0
          and on (job, consumergroup) kafka_consumergroup_members{job=~"milena.*"} > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.consumergroup }} has members and lag, but commits no new offset for {{ $labels.topic }}-{{ $labels.partition }}."
          runbook: docs/operate/troubleshooting.md#consumer-lag-grows
      - alert: MilenaConsumerNotCommitting
        # Exclude the groups that store their offsets elsewhere.
        expr: |-
          max by (job, consumergroup, topic) (milena_consumer_group_uncommitted_records{job=~"milena.*"}) > 0
          and on (job, consumergroup) kafka_consumergroup_members{job=~"milena.*"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.consumergroup }} has no committed offset for {{ $value | humanize }} records of {{ $labels.topic }}."
          runbook: docs/operate/troubleshooting.md#consumer-lag-grows
      - alert: MilenaRetentionRefusesProducers
        expr: |-
          sum by (job, group, topic) (milena_retention_held_bytes{job=~"milena.*"})
          and max by (job, group, topic) (milena_retention_held_limit_ratio{job=~"milena.*"}) >= 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.topic }} refuses producers, because group {{ $labels.group }} holds {{ $value | humanize1024 }}B of it."
          runbook: docs/operate/retention-that-waits.md#a-group-holds-too-much
      - alert: MilenaRetentionNearLimit
        expr: |-
          sum by (job, group, topic) (milena_retention_held_bytes{job=~"milena.*"})
          and max by (job, group, topic) (milena_retention_held_limit_ratio{job=~"milena.*"}) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.group }} holds {{ $value | humanize1024 }}B of {{ $labels.topic }}, over 80% of the limit in a partition."
          runbook: docs/operate/retention-that-waits.md#a-group-holds-too-much
      - alert: MilenaRetentionOverdue
        expr: |-
          sum by (job, group, topic) (milena_retention_held_bytes{job=~"milena.*"})
          and sum by (job, group, topic) (milena_retention_overdue_partitions{job=~"milena.*"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.group }} holds {{ $value | humanize1024 }}B of {{ $labels.topic }}, some of it beyond its retention."
          runbook: docs/operate/retention-that-waits.md#a-group-holds-too-much
      - alert: MilenaConsumerSkippedRecords
        expr: |-
          milena_consumer_group_skipped_records_total{job=~"milena.*"}
          and milena_consumer_group_skipped_age_seconds{job=~"milena.*"} < 3600
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.group }} has skipped up to {{ $value | humanize }} records of {{ $labels.topic }}, which were deleted before it consumed them."
          runbook: docs/operate/retention-that-waits.md#skipped-records
      - alert: MilenaShareGroupLagHigh
        # A coordinator of release 0.3 exports only the second series.
        expr: |-
          (max by (job, group, topic) (milena_share_group_due_lag_sum{job=~"milena.*"})
          or max by (job, group, topic) (milena_share_group_lag_sum{job=~"milena.*"})) > 10000
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Share group {{ $labels.group }} has a lag of {{ $value | humanize }} on {{ $labels.topic }}."
          runbook: docs/operate/troubleshooting.md#share-group-lag-grows
      - alert: MilenaShareGroupStalled
        expr: |-
          milena_share_group_lag{job=~"milena.*"} > 0
          and changes(milena_share_group_start_offset{job=~"milena.*"}[10m]) == 0
          and on (job, group) milena_share_group_members{job=~"milena.*"} > 0
          unless milena_share_group_oldest_not_due{job=~"milena.*"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Share group {{ $labels.group }} has members, but does not finish its oldest record of {{ $labels.topic }}-{{ $labels.partition }}."
          runbook: docs/operate/troubleshooting.md#share-group-lag-grows
      - alert: MilenaShareGroupWaitingLimit
        expr: sum by (job, group, topic) (milena_share_group_waiting_limit_partitions{job=~"milena.*"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "So many records of {{ $labels.topic }} wait in share group {{ $labels.group }} that the delivery of others is slowed or stopped."
          runbook: docs/operate/troubleshooting.md#share-group-lag-grows
      - alert: MilenaShareGroupInvalidDeliveryTime
        expr: sum by (job, group, topic) (milena_share_group_invalid_time_records{job=~"milena.*"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} records of {{ $labels.topic }} have no valid delivery time, and wait for an operator in share group {{ $labels.group }}."
          runbook: docs/operate/troubleshooting.md#share-group-lag-grows
      - alert: MilenaShareGroupSelectorFailing
        # The series appears with a member's first fetch, so its first value may already count failures.
        expr: |-
          sum by (job, group, topic) (increase(milena_share_group_selector_failures_total{job=~"milena.*"}[15m]) > 0
          or (milena_share_group_selector_failures_total{job=~"milena.*"}
          unless last_over_time(milena_share_group_selector_failures_total{job=~"milena.*"}[1h] offset 15m))) > 0
        labels:
          severity: warning
        annotations:
          summary: "A selector of share group {{ $labels.group }} exceeds its limits on records of {{ $labels.topic }}, which its member does not get."
          runbook: docs/operate/troubleshooting.md#share-group-lag-grows
      - alert: MilenaShareGroupSkippedRecords
        expr: max by (job, group, topic) (delta(milena_share_group_skipped_records{job=~"milena.*"}[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.topic }} were deleted before share group {{ $labels.group }} finished them."
          runbook: docs/operate/troubleshooting.md#share-group-lag-grows
      - alert: MilenaDeadLettersBlocked
        expr: sum by (job, group, topic) (milena_share_group_records{job=~"milena.*", state="awaiting_dead_letter"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Share group {{ $labels.group }} cannot write failed records of {{ $labels.topic }} to its dead-letter topic."
          runbook: docs/operate/troubleshooting.md#share-group-lag-grows
      - alert: MilenaListenerBlocked
        expr: max by (job, group, application, server, listener) (milena_group_listener_state{job=~"milena.*", state=~"STUCK|OUTAGE"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Listener {{ $labels.listener }} of {{ $labels.application }} on {{ $labels.server }} is stuck or in an outage."
          runbook: docs/operate/troubleshooting.md#a-listener-is-blocked
      - alert: MilenaTransactionSplit
        expr: sum by (job) (increase(milena_transaction_splits_total{job=~"milena.*"}[1h])) > 0
        labels:
          severity: critical
        annotations:
          summary: "Another resource failed to complete a transaction as {{ $labels.job }} did. Topics and a database may disagree."
          runbook: docs/operate/troubleshooting.md#a-transaction-is-split
      - alert: MilenaCommitPending
        expr: max by (job, server) (milena_transaction_oldest_pending_commit_seconds{job=~"milena.*"}) > 120
        labels:
          severity: critical
        annotations:
          summary: "A database commit of {{ $labels.server }} has been pending for {{ $value | humanizeDuration }}. Its rows stay locked."
          runbook: docs/operate/troubleshooting.md#a-commit-is-pending
      - alert: MilenaXaBranchInDoubt
        expr: milena_transaction_oldest_branch_in_doubt_seconds{job=~"milena.*"} > 600
        labels:
          severity: warning
        annotations:
          summary: "An XA branch on {{ $labels.instance }} has been in doubt for {{ $value | humanizeDuration }} and blocks read_committed consumers."
          runbook: docs/operate/troubleshooting.md#a-transaction-blocks-consumers
      - alert: MilenaHangingTransaction
        expr: kafka_server_replicamanager_partitionswithlatetransactionscount{job=~"milena.*"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} have a transaction that is open beyond the maximum timeout."
          runbook: docs/operate/troubleshooting.md#a-transaction-blocks-consumers
      - alert: MilenaRequestsFailing
        expr: |-
          rate(kafka_server_brokertopicmetrics_failedproducerequests_total{job=~"milena.*", topic=""}[5m])
          + rate(kafka_server_brokertopicmetrics_failedfetchrequests_total{job=~"milena.*", topic=""}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Produce or fetch requests keep failing on {{ $labels.instance }}."
          runbook: docs/operate/troubleshooting.md#client-errors
      - alert: MilenaCertificateExpiresSoon
        expr: milena_tls_certificate_expiry_timestamp_seconds{job=~"milena.*"} - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The certificate of listener {{ $labels.listener }} on {{ $labels.instance }} expires within 14 days, or has expired."
          runbook: docs/operate/troubleshooting.md#tls-or-login-fails
      # Prometheus can no longer scrape a broker whose certificate has expired, so this uses the last sample.
      - alert: MilenaCertificateExpired
        expr: last_over_time(milena_tls_certificate_expiry_timestamp_seconds{job=~"milena.*"}[1d]) < time()
        labels:
          severity: critical
        annotations:
          summary: "The certificate of listener {{ $labels.listener }} on {{ $labels.instance }} has expired. Clients cannot connect."
          runbook: docs/operate/troubleshooting.md#tls-or-login-fails

  - name: milena-resources
    rules:
      - alert: MilenaFileDescriptorsLow
        expr: process_open_fds{job=~"milena.*"} / process_max_fds{job=~"milena.*"} > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors."
          runbook: docs/operate/troubleshooting.md#the-broker-is-slow-or-out-of-memory
      - alert: MilenaGarbageCollectionHigh
        # The cycles of ZGC and Shenandoah run beside the broker.
        expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum{job=~"milena.*", gc!~".*Cycles"}[5m])) > 0.2
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in garbage collection."
          runbook: docs/operate/troubleshooting.md#the-broker-is-slow-or-out-of-memory
