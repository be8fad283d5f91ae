{{- $name := print .Release.Name "-rollout" }}
{{- $pods := list }}
{{- range until (int .Values.brokers.replicas) }}{{ $pods = append $pods (print $.Release.Name "-" .) }}{{ end -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "milena.metadata" (list . "-rollout" "rollout") | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "milena.metadata" (list . "-rollout" "rollout") | nindent 2 }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ quote .Release.Name }}], verbs: [get]}
  - {apiGroups: [""], resources: [pods], resourceNames: {{ toJson $pods }}, verbs: [get, delete]}
  - {apiGroups: [""], resources: [pods/eviction], resourceNames: {{ toJson $pods }}, verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "milena.metadata" (list . "-rollout" "rollout") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
---
# Replaces the brokers' pods after a change of their StatefulSet, and holds up drains of nodes while a broker must not stop.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "milena.metadata" (list . "-rollout" "rollout") | nindent 2 }}
spec:
  replicas: 1
  # A new pod may not become ready for long, and the old one must not stay meanwhile.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels:
      {{- include "milena.selector" (list . "rollout") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "milena.podLabels" (list . "rollout") | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "milena.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      containers:
        - name: rollout
          {{- include "milena.container" .Values.image | nindent 10 }}
          {{- include "milena.scriptResources" . | nindent 10 }}
          {{- include "milena.command" (list . "kubernetes-api.sh" "rollout.sh") | nindent 10 }}
          env:
            - name: STATEFUL_SET
              value: {{ quote .Release.Name }}
            {{- include "milena.fieldVariable" (list "POD_NAMESPACE" "metadata.namespace") | nindent 12 }}
            - name: ACCEPTED_TOPICS
              value: {{ join "," .Values.brokers.acceptedDowntime | quote }}
          readinessProbe:
            exec:
              command: [test, -e, /tmp/brokers-can-stop]
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 1
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
