{{- $server := list . .Values.brokers -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "milena.metadata" (list . "" "broker") | nindent 2 }}
  {{- with .Values.brokers.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
---
# Limits drains of nodes and the rollout together. The rollout's pod uses up the budget, by being unready, while a broker must not stop.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "milena.metadata" (list . "" "broker") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "milena.selector" (list . "") | nindent 6 }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [broker, rollout]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "milena.metadata" (list . "" "broker") | nindent 2 }}
spec:
  serviceName: {{ .Release.Name }}-pods
  replicas: {{ .Values.brokers.replicas }}
  # After an outage, a partition may need all its brokers to get a leader.
  podManagementPolicy: Parallel
  # A rolling update would stop a broker while another is down. The pod of rollout.yaml replaces the brokers instead.
  updateStrategy: {type: OnDelete}
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "milena.selector" (list . "broker") | nindent 6 }}
  template:
    metadata:
      {{- include "milena.serverMetadata" (list . "broker" (include "milena.brokerConfig" . | fromJson)) | nindent 6 }}
    spec:
      {{- include "milena.pod" . | nindent 6 }}
      serviceAccountName: {{ quote .Release.Name }}
      automountServiceAccountToken: false
      # Moving leadership takes 10 s at most; the rest is for flushing the logs.
      terminationGracePeriodSeconds: 120
      affinity: {{ include "milena.brokerAffinity" . }}
      {{- if .Values.zones.enabled }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              {{- include "milena.selector" (list . "broker") | nindent 14 }}
      initContainers:
        - name: zone
          {{- include "milena.container" .Values.image | nindent 10 }}
          {{- include "milena.scriptResources" . | nindent 10 }}
          {{- include "milena.command" (list . "kubernetes-api.sh" "find-zone.sh") | nindent 10 }}
          env:
            - name: ZONE_SOURCE
              value: {{ .Values.zones.source }}
            {{- include "milena.fieldVariable" (list "NODE_NAME" "spec.nodeName") | nindent 12 }}
            {{- include "milena.fieldVariable" (list "POD_ZONE" "metadata.labels['topology.kubernetes.io/zone']") | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if eq .Values.zones.source "node" }}
            - {name: kubernetes-api, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
            {{- end }}
      {{- end }}
      containers:
        - name: milena
          {{- include "milena.container" .Values.image | nindent 10 }}
          {{- include "milena.command" (list . "start-broker.sh") | nindent 10 }}
          {{- include "milena.serverEnvironment" $server | nindent 10 }}
            - name: MILENA_SERVICES
              value: none
            {{- include "milena.fieldVariable" (list "MILENA_NODE_ID" "metadata.labels['apps.kubernetes.io/pod-index']") | nindent 12 }}
            - name: MILENA_ADVERTISED_LISTENERS
              value: INTERNAL://$(POD_NAME).{{ include "milena.host" (list . "-pods") }}:9092
            {{- include "milena.secretVariable" (list $ "MILENA_DATASOURCE_URL" .Values.secret "database-url") | nindent 12 }}
            {{- include "milena.secretVariable" (list $ "MILENA_DATASOURCE_USER" .Values.secret "database-user") | nindent 12 }}
            {{- include "milena.secretVariable" (list $ "MILENA_DATASOURCE_PASSWORD" .Values.secret "database-password") | nindent 12 }}
            {{- include "milena.secretVariable" (list $ "MILENA_ADMIN_PASSWORD" .Values.secret "admin-password") | nindent 12 }}
            {{- with .Values.tieredStorage.secret }}
            {{- include "milena.secretVariable" (list $ "MILENA_REMOTE_S3_ACCESS_KEY_ID" . "access-key-id") | nindent 12 }}
            {{- include "milena.secretVariable" (list $ "MILENA_REMOTE_S3_SECRET_ACCESS_KEY" . "secret-access-key") | nindent 12 }}
            {{- end }}
            {{- if .Values.zones.enabled }}
            - name: ZONE_SOURCE
              value: {{ .Values.zones.source }}
            {{- end }}
            {{- if .Values.external.enabled }}
            - name: EXTERNAL_TYPE
              value: {{ .Values.external.type }}
            - name: EXTERNAL_ADDRESS
              value: {{ printf "%s:%d" .Values.external.host (int .Values.external.port) | quote }}
            {{- end }}
          ports:
            - {name: kafka, containerPort: 9092}
            - {name: web, containerPort: {{ include "milena.webPort" . }}}
            {{- if .Values.external.enabled }}
            - {name: external, containerPort: 9094}
            {{- end }}
          # Never fails a long log recovery: the container ends a start without progress. The other probes begin once this one has passed.
          startupProbe:
            {{- include "milena.httpGet" (list . "/milena/health/started") | nindent 12 }}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 200000
          readinessProbe:
            {{- include "milena.httpGet" (list . "/milena/health/ready") | nindent 12 }}
            periodSeconds: 5
            timeoutSeconds: 5
          # Fails only if threads of the broker hang, and never because of the database or other brokers.
          livenessProbe:
            {{- include "milena.httpGet" (list . "/milena/health/live") | nindent 12 }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          volumeMounts:
            {{- include "milena.serverMounts" $server | nindent 12 }}
            {{- if and .Values.external.enabled .Values.external.tlsSecret }}
            - {name: external-tls, mountPath: /etc/milena/external-tls, readOnly: true}
            {{- end }}
      volumes:
        {{- include "milena.serverVolumes" $server | nindent 8 }}
        {{- if and .Values.external.enabled .Values.external.tlsSecret }}
        {{- include "milena.secretVolume" (list . "external-tls" .Values.external.tlsSecret "tls.crt" "tls.key") | nindent 8 }}
        {{- end }}
        {{- if and .Values.zones.enabled (eq .Values.zones.source "node") }}
        # Only the init container gets the service account's token.
        - name: kubernetes-api
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt}
        {{- end }}
  {{- include "milena.volumeClaim" .Values.brokers.storage | nindent 2 }}
