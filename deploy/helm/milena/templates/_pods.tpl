{{/* What the pods have in common. */}}

{{/* The fields of every pod's spec. The image names its user, so that OpenShift is free to choose another. */}}
{{- define "milena.pod" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- if not (or .Values.openShift (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
  fsGroup: 185
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}

{{/* (list $ COMPONENT) */}}
{{- define "milena.podLabels" -}}
{{ include "milena.selector" . }}
{{- range $key, $value := (first .).Values.podLabels }}
{{ toJson $key }}: {{ toJson $value }}
{{- end }}
{{- end }}

{{/* The user's affinity, and besides it a node for each broker. Prints JSON. */}}
{{- define "milena.brokerAffinity" }}
{{- $affinity := deepCopy (.Values.brokers.affinity | default dict) }}
{{- $apart := $affinity.podAntiAffinity | default dict }}
{{- $selector := dict "matchLabels" (include "milena.selector" (list . "broker") | fromYaml) }}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $ownNode := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $selector }}
{{- $_ := set $apart $required (append (get $apart $required | default list) $ownNode) }}
{{- toJson (set $affinity "podAntiAffinity" $apart) }}
{{- end }}

{{/* (list $ ... KEY): the name that the user's secret has for one of the chart's keys. */}}
{{- define "milena.key" }}{{ get ((first .).Values.secretKeys | default dict) (last .) | default (last .) }}{{ end }}

{{/* The fields of every container. Takes the image. */}}
{{- define "milena.container" -}}
image: {{ toJson . }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* (list $ FILE...): a command that runs these scripts. They are part of the pod, so a pod never runs those of another revision. */}}
{{- define "milena.command" -}}
command:
  - /bin/sh
  - -c
  - |
    {{- range rest . }}
    {{- (first $).Files.Get (print "files/" .) | replace "$" "$$" | trim | nindent 4 }}
    {{- end }}
{{- end }}

{{- define "milena.scriptResources" -}}
resources:
  requests: {cpu: 20m, memory: 64Mi}
  limits: {memory: 64Mi}
{{- end }}

{{/* (list NAME PATH): a variable from the downward API. */}}
{{- define "milena.fieldVariable" -}}
- name: {{ first . }}
  valueFrom:
    fieldRef: {fieldPath: {{ last . | quote }}}
{{- end }}

{{/* (list $ NAME SECRET KEY) */}}
{{- define "milena.secretVariable" -}}
- name: {{ index . 1 }}
  valueFrom:
    secretKeyRef: {name: {{ index . 2 | quote }}, key: {{ include "milena.key" . | quote }}}
{{- end }}
