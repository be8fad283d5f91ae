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
{{- end }}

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

{{/* (list NAME SECRET KEY) */}}
{{- define "milena.secretVariable" -}}
- name: {{ first . }}
  valueFrom:
    secretKeyRef: {name: {{ index . 1 | quote }}, key: {{ last . }}}
{{- end }}
