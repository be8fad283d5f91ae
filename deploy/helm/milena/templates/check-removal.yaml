{{- /* A hook, because a template cannot see the brokers' replicas, and a rollback renders none. Its account is a hook too, for Argo CD. */}}
{{- define "milena.checkMetadata" -}}
{{ include "milena.metadata" (list (first .) "-check" "check") }}
annotations:
  helm.sh/hook: pre-upgrade,pre-rollback
  helm.sh/hook-weight: {{ last . | quote }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
  helm.sh/hook-output-log-policy: hook-failed
{{- end }}
{{- $name := print .Release.Name "-check" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "milena.checkMetadata" (list . 0) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "milena.checkMetadata" (list . 0) | nindent 2 }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ quote .Release.Name }}], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "milena.checkMetadata" (list . 1) | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
---
# Refuses to remove a broker that has replicas. It runs the new image, so it also fails an upgrade to one that cannot be pulled.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "milena.checkMetadata" (list . 2) | nindent 2 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 280
  template:
    metadata:
      labels:
        {{- include "milena.podLabels" (list . "check") | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "milena.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      restartPolicy: Never
      containers:
        - name: check
          {{- include "milena.container" .Values.image | nindent 10 }}
          {{- include "milena.scriptResources" . | nindent 10 }}
          {{- include "milena.command" (list . "kubernetes-api.sh" "check-removal.sh") | nindent 10 }}
          env:
            - name: STATEFUL_SET
              value: {{ quote .Release.Name }}
            - name: REPLICAS
              value: {{ quote .Values.brokers.replicas }}
            - name: MILENA
              value: {{ include "milena.url" (list . "") }}
            - name: TOKEN_SECRET
              value: {{ quote .Values.tokenSecret }}
            - name: TOKEN
              valueFrom:
                secretKeyRef: {name: {{ quote .Values.tokenSecret }}, key: {{ include "milena.key" (list . "viewer") | quote }}, optional: true}
            {{- include "milena.fieldVariable" (list "POD_NAMESPACE" "metadata.namespace") | nindent 12 }}
      {{- if .Values.tls.enabled }}
            - name: CURL_CA_BUNDLE
              value: /etc/milena/tls/ca.crt
          volumeMounts:
            - {name: tls, mountPath: /etc/milena/tls, readOnly: true}
      volumes:
        {{- include "milena.secretVolume" (list . "tls" .Values.tls.secret "ca.crt") | nindent 8 }}
      {{- end }}
