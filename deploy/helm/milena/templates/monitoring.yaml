{{- /* The files are links to deploy/monitoring. They are read as text, so Helm leaves the templates of Prometheus and Grafana in them alone. */}}
{{- define "milena.monitoringMetadata" -}}
{{- $metadata := include "milena.metadata" (list (first .) (index . 1) "monitoring") | fromYaml }}
{{- $_ := set $metadata "labels" (merge dict (first .).Values.monitoring.labels (last .) $metadata.labels) }}
{{- toYaml $metadata }}
{{- end }}
{{- if .Values.monitoring.prometheus }}
{{- $job := printf "milena/%s/%s" .Release.Namespace .Release.Name }}
{{- $paths := dict "broker" "/milena/metrics" }}
{{- $ruleFiles := list "alerts.yaml" }}
{{- range $service := list "connect" "sql" }}
  {{- if (get $.Values $service).enabled }}
    {{- $_ := set $paths $service (printf "/milena-%s/service/metrics" $service) }}
    {{- $ruleFiles = append $ruleFiles (print $service "-alerts.yaml") }}
  {{- end }}
{{- end }}
{{- range $component, $path := $paths }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "milena.monitoringMetadata" (list $ (print "-" $component) dict) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "milena.selector" (list $ $component) | nindent 6 }}
  podMetricsEndpoints:
    - port: web
      path: {{ $path }}
      scheme: {{ include "milena.webScheme" $ }}
      interval: 15s
      {{- if or $.Values.tls.enabled (ne $component "broker") }}
      authorization:
        credentials: {name: {{ quote $.Values.tokenSecret }}, key: {{ include "milena.key" (list $ "viewer") | quote }}}
      {{- end }}
      {{- if $.Values.tls.enabled }}
      tlsConfig:
        serverName: {{ include "milena.host" (list $ "") }}
        ca:
          secret: {name: {{ quote $.Values.tls.secret }}, key: {{ include "milena.key" (list $ "ca.crt") | quote }}}
      {{- end }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ $job }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- $groups := list }}
{{- range $ruleFiles }}
  {{- /* Each release has its own rules, so they must not fire for the others. */}}
  {{- $rules := $.Files.Get (print "files/monitoring/" .) | replace `job=~"milena.*"` (printf `job="%s"` $job) | fromYaml }}
  {{- $groups = concat $groups (required (printf "files/monitoring/%s has no rules. Check out the chart with symbolic links." .) $rules.groups) }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "milena.monitoringMetadata" (list . "" dict) | nindent 2 }}
spec:
  groups:
    {{- toYaml $groups | nindent 4 }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "milena.monitoringMetadata" (list . "-dashboard" (dict "grafana_dashboard" "1")) | nindent 2 }}
data:
  milena.json: {{ .Files.Get "files/monitoring/grafana-dashboard.json" | mustFromJson | toJson | toJson }}
{{- end }}
