# Sets every value of the chart of release 0.5. Texts and long numbers are unique, so that ReleasedChartTest finds them in the rendered objects.
image: registry.example.com/broker-image:1
imagePullSecrets: [pull-login]
secret: own-database-secret
tokenSecret: own-token-secret
tls: {enabled: true, secret: own-tls-secret}
zones: {enabled: true, source: node}
brokers:
  replicas: 4
  storage: {size: 101Gi, className: broker-disks}
  javaOptions: -Xmx1001m
  resources:
    requests: {cpu: 1002m, memory: 1003Mi}
    limits: {memory: 1004Mi}
  config: {log.retention.ms: 1005005}
  secretVariables: [broker-variables]
  secretFiles: [broker-files]
  serviceAccountAnnotations: {example.com/role: bucket-writer}
external:
  enabled: true
  type: LoadBalancer
  host: "kafka-{id}.outside.example.com"
  port: 19194
  annotations: {example.com/scheme: internet-facing}
  loadBalancerSourceRanges: [192.0.2.0/24]
  tlsSecret: own-external-secret
tieredStorage: {url: "s3://own-bucket/prefix", region: eu-north-1, endpoint: "https://s3.example.com", secret: own-bucket-secret}
connect:
  enabled: true
  replicas: 7
  image: registry.example.com/connect-image:1
  javaOptions: -Xmx2001m
  resources:
    requests: {cpu: 2002m, memory: 2003Mi}
    limits: {memory: 2004Mi}
  config: {milena.connect.worker.offset.flush.interval.ms: 2005005}
  secretVariables: [connect-variables]
  secretFiles: [connect-files]
sql:
  enabled: true
  storage: {size: 301Gi, className: sql-disks}
  javaOptions: -Xmx3001m
  resources:
    requests: {cpu: 3002m, memory: 3003Mi}
    limits: {memory: 3004Mi}
  config: {milena.sql.checkpoint.interval.ms: 3005005}
  secretVariables: [sql-variables]
  secretFiles: [sql-files]
monitoring:
  prometheus: true
  dashboard: true
  labels: {example.com/stack: own-monitoring}
nodeSelector: {example.com/pool: own-pool}
tolerations: [{key: example.com/own-taint, operator: Exists}]
podAnnotations: {example.com/team: own-team}
openShift: true
