# Prometheus alert rules for Kafka Connect. They never fire where milena-connect.war is not deployed.
# Every worker reports the states of all connectors and tasks of its Connect cluster, so those rules take the maximum.
groups:
  - name: milena-connect
    rules:
      - alert: MilenaConnectWorkerDown
        expr: milena_connect_worker_running{job=~"milena.*"} == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The Connect worker on {{ $labels.instance }} is not running."
          runbook: docs/operate/connect/README.md#the-worker-is-not-running
      - alert: MilenaConnectTaskFailed
        expr: max by (job, connector) (milena_connect_tasks{job=~"milena.*", state="failed"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} tasks of connector {{ $labels.connector }} have failed. Connect does not restart them."
          runbook: docs/operate/connect/README.md#a-connector-or-task-has-failed
      - alert: MilenaConnectorFailed
        expr: max by (job) (milena_connect_connectors{job=~"milena.*", state="failed"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} connectors of {{ $labels.job }} have failed."
          runbook: docs/operate/connect/README.md#a-connector-or-task-has-failed
      - alert: MilenaConnectTaskUnassigned
        expr: max by (job, connector) (milena_connect_tasks{job=~"milena.*", state="unassigned"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} tasks of connector {{ $labels.connector }} run on no worker."
          runbook: docs/operate/connect/README.md#the-worker-is-not-running
      - alert: MilenaConnectRecordsFailing
        expr: sum by (job, connector) (increase(milena_connect_task_errors_total{job=~"milena.*"}[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Records of connector {{ $labels.connector }} have failed in the last 15 minutes."
          runbook: docs/operate/connect/README.md#records-are-failing
      - alert: MilenaConnectPluginBroken
        expr: milena_connect_broken_plugins{job=~"milena.*"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} Connect plugins on {{ $labels.instance }} cannot be loaded."
          runbook: docs/operate/connect/README.md#if-a-plugin-is-not-listed
