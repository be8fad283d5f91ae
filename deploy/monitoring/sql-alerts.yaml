# Prometheus alert rules for streaming SQL. They never fire where milena-sql.war is not deployed.
# Every server reports the states of all persistent queries of the cluster, so those rules take the maximum.
groups:
  - name: milena-sql
    rules:
      - alert: MilenaSqlDown
        expr: milena_sql_up{job=~"milena.*"} == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The SQL service on {{ $labels.instance }} is not running. The console's overview names the cause."
          runbook: docs/operate/troubleshooting.md#connect-or-sql-is-not-running
      - alert: MilenaSqlQueryFailed
        expr: max by (job) (milena_sql_queries{job=~"milena.*", state="failed"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} persistent queries of {{ $labels.job }} have failed. They stay stopped until they are resumed."
          runbook: docs/operate/sql.md#when-a-query-fails
      - alert: MilenaSqlQueryNotRunning
        expr: max by (job, state) (milena_sql_queries{job=~"milena.*", state=~"restarting|waiting"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} persistent queries of {{ $labels.job }} are {{ $labels.state }}. Their uncommitted output can expire."
          runbook: docs/operate/sql.md#when-a-query-fails
