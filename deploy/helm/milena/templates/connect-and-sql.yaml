{{- /* Each has pods of its own, so that a connector or query that exhausts the memory stops no broker. */}}
{{- range $service := list "connect" "sql" }}
{{- $values := get $.Values $service }}
{{- if $values.enabled }}
{{- $suffix := print "-" $service }}
{{- $server := list $ $values }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "milena.metadata" (list $ $suffix $service) | nindent 2 }}
spec:
  selector:
    {{- include "milena.selector" (list $ $service) | nindent 4 }}
  ports:
    - {name: web, port: {{ include "milena.webPort" $ }}, targetPort: web}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "milena.metadata" (list $ $suffix $service) | nindent 2 }}
spec:
  serviceName: {{ $.Release.Name }}-pods
  # Only one SQL server runs persistent queries, and another could not read their checkpoints.
  replicas: {{ $values.replicas | default 1 }}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "milena.selector" (list $ $service) | nindent 6 }}
  template:
    metadata:
      {{- include "milena.serverMetadata" (list $ $service (include "milena.serviceConfig" (list $ $service) | fromJson)) | nindent 6 }}
    spec:
      {{- include "milena.pod" $ | nindent 6 }}
      automountServiceAccountToken: false
      # Connectors and queries commit before they stop.
      terminationGracePeriodSeconds: 120
      {{- with $values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        {{- if or $.Values.zones.enabled (eq . "kubernetes.io/hostname") }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "milena.selector" (list $ $service) | nindent 14 }}
        {{- end }}
        {{- end }}
      containers:
        - name: milena
          {{- include "milena.container" ($values.image | default $.Values.image) | nindent 10 }}
          # Under a broker's name, the recovery of an XA data source in the image would roll back that broker's branches.
          args: ["-Djboss.tx.node.id=milena-{{ $service }}-$(POD_INDEX)"]
          {{- include "milena.serverEnvironment" $server | nindent 10 }}
            {{- include "milena.fieldVariable" (list "POD_INDEX" "metadata.labels['apps.kubernetes.io/pod-index']") | nindent 12 }}
            - name: MILENA_APPLICATIONS
              value: "false"
            - name: MILENA_BROKER
              value: "false"
            - name: MILENA_SERVICES
              value: {{ $service }}
            - name: MILENA_{{ upper $service }}_ADVERTISED_URL
              {{- $address := printf "$(POD_NAME).%s:%s" (include "milena.host" (list $ "-pods")) (include "milena.webPort" $) }}
              value: {{ include "milena.webScheme" $ }}://{{ $address }}/milena-{{ $service }}
            {{- $token := printf "MILENA_%s_MILENA_TOKEN" (upper $service) }}
            {{- include "milena.secretVariable" (list $ $token $.Values.tokenSecret "services") | nindent 12 }}
          ports:
            - {name: web, containerPort: {{ include "milena.webPort" $ }}}
          # There is no liveness probe: a service restarts its own worker or engine, and waits for the brokers.
          readinessProbe:
            {{- include "milena.httpGet" (list $ (printf "/milena-%s/health" $service)) | nindent 12 }}
            periodSeconds: 10
            timeoutSeconds: 10
          volumeMounts:
            {{- include "milena.serverMounts" $server | nindent 12 }}
      volumes:
        {{- include "milena.serverVolumes" $server | nindent 8 }}
  {{- if $values.storage }}
  {{- include "milena.volumeClaim" $values.storage | nindent 2 }}
  {{- else }}
        - name: data
          emptyDir: {}
  {{- end }}
{{- end }}
{{- end }}
