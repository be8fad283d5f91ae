{{/* Refuses the values that the schema cannot, or not with a remedy. */}}
{{- if not .Values.image }}
  {{- fail "Set image to your copy of Milena's image, such as registry.example.com/milena:0.6.0." }}
{{- end }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$" .Release.Name) }}
  {{- fail "The release's name is part of DNS names. Begin it with a letter, and use at most 40 letters, digits and dashes." }}
{{- end }}
{{- with .Values.external }}
  {{- if and .enabled (not $.Values.tls.enabled) }}
    {{- fail "external.enabled needs tls.enabled. Otherwise anyone outside could read, write and delete everything." }}
  {{- end }}
  {{- if and .enabled (not .host) }}
    {{- fail "Set external.host to the name at which clients reach a broker, such as kafka-{id}.example.com." }}
  {{- end }}
  {{- if and .enabled (ne .type "NodePort") (not (contains "{id}" .host)) }}
    {{- fail "external.host needs {id}, as in kafka-{id}.example.com. Otherwise all brokers would advertise the same address." }}
  {{- end }}
  {{- if hasSuffix "." .host }}
    {{- fail "Remove the dot at the end of external.host. No certificate matches a name with it." }}
  {{- end }}
  {{- if and .enabled (eq .type "NodePort") (eq (int .port) 9094) }}
    {{- fail "With external.type=NodePort, set external.port to a port in the range of node ports, such as 30090." }}
  {{- end }}
  {{- if and .loadBalancerSourceRanges (ne .type "LoadBalancer") }}
    {{- fail "external.loadBalancerSourceRanges restricts only external.type=LoadBalancer. Remove it." }}
  {{- end }}
{{- end }}
{{- range $key, $value := pick .Values.brokers.config "default.replication.factor" "min.insync.replicas" }}
  {{- if gt (int $value) (int $.Values.brokers.replicas) }}
    {{- fail (printf "brokers.config: %s is larger than brokers.replicas. Lower it, or add brokers." $key) }}
  {{- end }}
{{- end }}
{{- with .Values.tieredStorage }}
  {{- if and (not .url) (or .region .endpoint .secret) }}
    {{- fail "Set tieredStorage.url, such as s3://my-bucket/milena. Without it, the other values of tieredStorage have no effect." }}
  {{- end }}
{{- end }}
{{- range $section := list "brokers" "connect" "sql" }}
  {{- $values := get $.Values $section }}
  {{- $limit := dig "limits" "memory" 0 $values.resources }}
  {{- $limitBytes := include "milena.quantityBytes" $limit | int64 }}
  {{- $runs := or (eq $section "brokers") $values.enabled }}
  {{- $takesAll := regexMatch `-XX:MaxRAMPercentage=100` $values.javaOptions }}
  {{- if and $runs $limitBytes (or $takesAll (ge (include "milena.heapBytes" $values.javaOptions | int64) $limitBytes)) }}
    {{- fail (printf "%s.javaOptions: the heap does not fit into the memory limit of %v. Lower it, or raise the limit." $section $limit) }}
  {{- end }}
  {{- range $values.extraVolumes }}
    {{- if regexMatch `^(data|properties|tmp|tls|external-tls|kubernetes-api|secret-[0-9]+)$` .name }}
      {{- fail (printf "%s.extraVolumes: the chart has a volume named %s. Choose another name." $section .name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range $key, $value := .Values.podLabels }}
  {{- if has $key (list "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" "milena.org/server") }}
    {{- fail (printf "podLabels: the chart selects its pods by %s. Remove the label." $key) }}
  {{- end }}
{{- end }}
