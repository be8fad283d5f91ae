{{/* The configs of milena.properties. Each template prints a map as JSON. */}}

{{- define "milena.brokerConfig" }}
{{- $protocol := ternary "SASL_SSL" "PLAINTEXT" .Values.tls.enabled }}
{{- $own := dict "listeners" "INTERNAL://:9092" "listener.security.protocol.map" (print "INTERNAL:" $protocol) }}
{{- $defaults := dict "default.replication.factor" 3 "min.insync.replicas" 2 }}
{{- if .Values.tls.enabled }}
  {{- $_ := set $own "ssl.keystore.location" "/etc/milena/tls/tls.crt" }}
  {{- $_ = set $own "ssl.key.location" "/etc/milena/tls/tls.key" }}
  {{- $_ = set $own "ssl.truststore.location" "/etc/milena/tls/ca.crt" }}
  {{- $_ = set $defaults "milena.acl.mode" "enforce" }}
  {{- $_ = set $defaults "milena.metrics.login" true }}
{{- end }}
{{- if .Values.external.enabled }}
  {{- $_ := set $own "listeners" "INTERNAL://:9092,EXTERNAL://:9094" }}
  {{- $_ = set $own "listener.security.protocol.map" "INTERNAL:SASL_SSL,EXTERNAL:SASL_SSL" }}
  {{- if .Values.external.tlsSecret }}
    {{- $_ = set $own "listener.name.external.ssl.keystore.location" "/etc/milena/external-tls/tls.crt" }}
    {{- $_ = set $own "listener.name.external.ssl.key.location" "/etc/milena/external-tls/tls.key" }}
  {{- end }}
{{- end }}
{{- if .Values.tieredStorage.url }}
  {{- $_ := set $own "remote.log.storage.system.enable" true }}
  {{- $_ = set $own "milena.remote.url" .Values.tieredStorage.url }}
  {{- range $key, $value := pick .Values.tieredStorage "region" "endpoint" }}
    {{- if $value }}{{ $_ = set $own (print "milena.remote.s3." $key) $value }}{{ end }}
  {{- end }}
{{- end }}
{{- range $service := list "connect" "sql" }}
  {{- if (get $.Values $service).enabled }}
    {{- $_ := set $own (printf "milena.%s.url" $service) (include "milena.url" (list $ (print "-" $service))) }}
  {{- end }}
{{- end }}
{{- $reserved := list "node.id" "broker.id" "broker.rack" "advertised.listeners" "log.dir" "log.dirs" "data.dir" }}
{{- $reserved = concat $reserved (list "datasource.url" "datasource.user" "datasource.jndi") }}
{{- include "milena.mergeConfig" (list "brokers" .Values.brokers.config $defaults $own $reserved) }}
{{- end }}

{{/* (list $ SERVICE) */}}
{{- define "milena.serviceConfig" }}
{{- $ := first . }}
{{- $service := last . }}
{{- $own := dict (printf "milena.%s.milena.url" $service) (include "milena.url" (list $ "")) (printf "milena.%s.listener" $service) "INTERNAL" }}
{{- include "milena.mergeConfig" (list $service (get $.Values $service).config dict $own (list (print $service ".advertised.url"))) }}
{{- end }}

{{/*
(list SECTION CONFIG DEFAULTS OWN RESERVED): the user's config overrides the defaults. It may contain neither a secret, nor one of the chart's own
keys, nor a reserved one, which the pod has as a variable or a volume. A key is the same with and without the prefix "milena.".
*/}}
{{- define "milena.mergeConfig" }}
{{- $section := first . }}
{{- $merged := merge dict (index . 3) (index . 2) }}
{{- $reserved := last . }}
{{- range keys (index . 3) }}{{ $reserved = append $reserved (trimPrefix "milena." .) }}{{ end }}
{{- range $key, $value := index . 1 }}
  {{- if regexMatch `(password|secret|\.token|access\.key(\.id)?|keystore\.key|jaas\.config|user\.info)$` $key }}
    {{- $variable := print "MILENA_" (regexReplaceAll "[.-]" (trimPrefix "milena." $key) "_" | upper) }}
    {{- fail (printf "%s.config: %s is a secret. Put it as %s into a secret of %s.secretVariables." $section $key $variable $section) }}
  {{- end }}
  {{- if has (trimPrefix "milena." $key) $reserved }}
    {{- fail (printf "%s.config: the chart sets %s from its other values. Remove the key." $section $key) }}
  {{- end }}
  {{- $_ := set $merged $key $value }}
{{- end }}
{{- toJson $merged }}
{{- end }}
