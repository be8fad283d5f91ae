# docs/operate/kubernetes.md explains these values. No value is a secret: the chart only names secrets that you create.

# Your copy of the image, such as registry.example.com/milena:0.6.0. Required, because no image is published.
image: ""
imagePullSecrets: []

# Has the keys database-url, database-user, database-password and admin-password.
secret: milena
# Has the API tokens "services" (an administrator's) and "viewer". Connect, SQL, Prometheus and the removal of brokers need it.
tokenSecret: milena-tokens
# Other names for the keys of any secret here, such as database-password: password.
secretKeys: {}

tls:
  # SASL_SSL, enforced ACLs and HTTPS. If it is false, anyone who reaches the Kafka port can read, write and delete everything.
  enabled: true
  # Has the keys tls.crt, tls.key and ca.crt, as cert-manager writes them.
  secret: milena-tls

zones:
  # Spreads the brokers over the zones, and sets broker.rack to the zone of a broker's node.
  enabled: false
  # "node" reads the node through the API, and needs a ClusterRole. "pod" reads the label that Kubernetes 1.35 and later copy to the pod.
  source: node

brokers:
  replicas: 3
  storage:
    size: 100Gi
    # Empty for the default storage class.
    className: ""
  javaOptions: -Xms1g -Xmx1g
  # Memory beyond the heap holds network buffers, the segment cache and the page cache.
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {memory: 4Gi}
  # Lines of milena.properties, such as num.partitions: 6.
  config: {}
  # Secrets whose keys become environment variables, such as MILENA_LOGIN_OIDC_CLIENT_SECRET.
  secretVariables: []
  # Secrets whose keys become the files /etc/milena/secrets/SECRET/KEY.
  secretFiles: []
  # As in a pod's spec. Each broker gets a node of its own in any case.
  affinity: {}
  extraVolumes: []
  extraVolumeMounts: []
  serviceAccountAnnotations: {}
  # Topics with too few replicas for a restart, whose downtime holds up no rollout or drain. "*" stands for all of them.
  acceptedDowntime: []

# A second listener, with a service for each broker. {id} stands for the broker's id in the host and the annotations.
external:
  enabled: false
  # LoadBalancer, NodePort, or ClusterIP behind a proxy that passes TLS through.
  type: LoadBalancer
  host: ""
  # With NodePort, the port of broker 0. The others follow it.
  port: 9094
  annotations: {}
  loadBalancerSourceRanges: []
  # A secret with tls.crt and tls.key for this listener. Empty for tls.secret.
  tlsSecret: ""

tieredStorage:
  # Such as s3://my-bucket/milena. Empty turns tiered storage off.
  url: ""
  region: ""
  endpoint: ""
  # Has the keys access-key-id and secret-access-key. Empty for the credentials of the service account.
  secret: ""

connect:
  enabled: false
  replicas: 2
  # An image with your plugins. Empty for the brokers' image.
  image: ""
  javaOptions: -Xms512m -Xmx1g
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  # Keys that begin with milena.connect.
  config: {}
  secretVariables: []
  secretFiles: []
  affinity: {}
  extraVolumes: []
  extraVolumeMounts: []

sql:
  enabled: false
  storage:
    size: 50Gi
    className: ""
  javaOptions: -Xms256m -Xmx512m
  # Half of the memory is for the engine, which is a second JVM.
  resources:
    requests: {cpu: "1", memory: 3Gi}
    limits: {memory: 3Gi}
  # Keys that begin with milena.sql.
  config: {}
  secretVariables: []
  secretFiles: []
  affinity: {}
  extraVolumes: []
  extraVolumeMounts: []

monitoring:
  # A PodMonitor and a PrometheusRule, for the Prometheus Operator.
  prometheus: false
  # A ConfigMap for the dashboard sidecar of Grafana.
  dashboard: false
  # Labels by which your Prometheus or Grafana selects these objects.
  labels: {}

# These apply to all pods.
nodeSelector: {}
tolerations: []
podAnnotations: {}
podLabels: {}
priorityClassName: ""

# Leaves the choice of the volumes' group to OpenShift. Helm detects OpenShift, so only "helm template" needs this.
openShift: false
