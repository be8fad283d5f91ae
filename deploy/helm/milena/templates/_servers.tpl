{{/* What the application servers have in common: brokers, Connect and SQL. */}}

{{/*
(list $ COMPONENT CONFIG): the metadata of a server's pod. milena.properties is an annotation, and not a ConfigMap, so that a change is a new
revision, and a broker that restarts during a rollout keeps its config. Unlike a variable, an unknown key in the file stops the start.
*/}}
{{- define "milena.serverMetadata" -}}
{{- $ := first . -}}
labels:
  {{- include "milena.podLabels" (list $ (index . 1)) | nindent 2 }}
  milena.org/server: "true"
annotations:
  {{- range $key, $value := $.Values.podAnnotations }}
  {{ toJson $key }}: {{ toJson $value }}
  {{- end }}
  milena.org/web-scheme: {{ include "milena.webScheme" $ }}
  milena.org/web-port: {{ include "milena.webPort" $ | quote }}
  milena.org/properties: {{ include "milena.properties" (last .) | toJson }}
{{- end }}

{{/* A map as a properties file. Helm would print a large number with an exponent, which toJson does not. */}}
{{- define "milena.properties" }}
{{- range $key, $value := . }}
{{- $text := ternary $value (toJson $value) (kindIs "string" $value) }}
{{- $key }}={{ $text | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}{{ "\n" }}
{{- end }}
{{- end }}

{{/* (list $ VALUES), where VALUES is brokers, connect or sql. */}}
{{- define "milena.serverMounts" -}}
- {name: data, mountPath: /var/lib/milena}
- {name: properties, mountPath: /var/lib/milena/milena.properties, subPath: milena.properties, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- if (first .).Values.tls.enabled }}
- {name: tls, mountPath: /etc/milena/tls, readOnly: true}
{{- end }}
{{- range $index, $secret := (last .).secretFiles }}
- {name: secret-{{ $index }}, mountPath: /etc/milena/secrets/{{ $secret }}, readOnly: true}
{{- end }}
{{- range (last .).extraVolumeMounts }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* (list $ VALUES) */}}
{{- define "milena.serverVolumes" -}}
- name: properties
  downwardAPI:
    items:
      - path: milena.properties
        fieldRef: {fieldPath: "metadata.annotations['milena.org/properties']"}
- name: tmp
  emptyDir: {}
{{- if (first .).Values.tls.enabled }}
{{ include "milena.secretVolume" (list (first .) "tls" (first .).Values.tls.secret "tls.crt" "tls.key" "ca.crt") }}
{{- end }}
{{- range $index, $secret := (last .).secretFiles }}
{{ include "milena.secretVolume" (list (first $) (print "secret-" $index) $secret) }}
{{- end }}
{{- range (last .).extraVolumes }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* (list $ NAME SECRET KEY...): readable by the pod's fsGroup. The pod does not start if a key is missing. */}}
{{- define "milena.secretVolume" -}}
- name: {{ index . 1 }}
  secret:
    secretName: {{ index . 2 | quote }}
    defaultMode: 288 # 0440
    {{- with slice . 3 }}
    items:
      {{- range . }}
      - {key: {{ include "milena.key" (list (first $) .) | quote }}, path: {{ . }}}
      {{- end }}
    {{- end }}
{{- end }}

{{/* (list $ VALUES): the resources and the variables of a server's container. It ends with the list env, which the caller continues. */}}
{{- define "milena.serverEnvironment" -}}
{{- $values := last . -}}
resources: {{ toJson $values.resources }}
{{- with $values.secretVariables }}
envFrom:
  {{- range . }}
  - secretRef: {name: {{ quote . }}}
  {{- end }}
{{- end }}
env:
  {{- include "milena.fieldVariable" (list "POD_NAME" "metadata.name") | nindent 2 }}
  - name: JAVA_OPTS
    value: {{ include "milena.literal" $values.javaOptions }}
  {{- if (first .).Values.tls.enabled }}
  - name: MILENA_WEB_TLS_DIR
    value: /etc/milena/tls
  {{- end }}
{{- end }}

{{/* (list $ PATH) */}}
{{- define "milena.httpGet" -}}
httpGet: {path: {{ last . }}, port: web, scheme: {{ include "milena.webScheme" (first .) | upper }}}
{{- end }}

{{/* Takes the values of a storage. A StatefulSet's claims are immutable, so they have no label with a version. */}}
{{- define "milena.volumeClaim" -}}
volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .className }}
      storageClassName: {{ quote . }}
      {{- end }}
      resources:
        requests: {storage: {{ quote .size }}}
{{- end }}
