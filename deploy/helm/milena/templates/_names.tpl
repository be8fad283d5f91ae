{{/* Names, labels and addresses. A template that takes a list gets the root context first. */}}

{{/* (list $ COMPONENT) */}}
{{- define "milena.selector" -}}
app.kubernetes.io/name: milena
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- with index . 1 }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{/* (list $ SUFFIX COMPONENT): the name, the namespace and, last, the labels of an object. */}}
{{- define "milena.metadata" -}}
{{- $ := first . -}}
name: {{ print $.Release.Name (index . 1) | quote }}
namespace: {{ $.Release.Namespace | quote }}
labels:
  {{- include "milena.selector" (list $ (index . 2)) | nindent 2 }}
  app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ $.Release.Service }}
{{- end }}

{{- define "milena.webScheme" }}{{ ternary "https" "http" .Values.tls.enabled }}{{ end }}

{{- define "milena.webPort" }}{{ ternary 8443 8080 .Values.tls.enabled }}{{ end }}

{{/* (list $ SUFFIX): the DNS name of a service. */}}
{{- define "milena.host" }}{{ (first .).Release.Name }}{{ index . 1 }}.{{ (first .).Release.Namespace }}.svc{{ end }}

{{/* (list $ SUFFIX): the URL of the console (""), Connect ("-connect") or SQL ("-sql"). */}}
{{- define "milena.url" -}}
{{ include "milena.webScheme" (first .) }}://{{ include "milena.host" . }}:{{ include "milena.webPort" (first .) }}/milena{{ index . 1 }}
{{- end }}

{{/* A YAML string for a container's variable or command, in which the kubelet expands no $(NAME). */}}
{{- define "milena.literal" }}{{ replace "$" "$$" . | toJson }}{{ end }}
