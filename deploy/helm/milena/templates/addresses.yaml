# Gives each broker, Connect worker and SQL server its DNS name.
apiVersion: v1
kind: Service
metadata:
  {{- include "milena.metadata" (list . "-pods" "") | nindent 2 }}
spec:
  clusterIP: None
  # A broker becomes ready only after it has reached the others and caught up.
  publishNotReadyAddresses: true
  selector:
    {{- include "milena.selector" (list . "") | nindent 4 }}
    milena.org/server: "true"
  ports:
    - {name: kafka, port: 9092, targetPort: kafka}
    - {name: web, port: {{ include "milena.webPort" . }}, targetPort: web}
---
# The bootstrap address of clients, and the console.
apiVersion: v1
kind: Service
metadata:
  {{- include "milena.metadata" (list . "" "broker") | nindent 2 }}
spec:
  # A console session exists on one broker only.
  sessionAffinity: ClientIP
  selector:
    {{- include "milena.selector" (list . "broker") | nindent 4 }}
  ports:
    - {name: kafka, port: 9092, targetPort: kafka}
    - {name: web, port: {{ include "milena.webPort" . }}, targetPort: web}
{{- if .Values.external.enabled }}
{{- $external := .Values.external }}
{{- range $id := until (int .Values.brokers.replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "milena.metadata" (list $ (print "-external-" $id) "broker") | nindent 2 }}
  {{- with $external.annotations }}
  annotations: {{ toJson . | replace "{id}" (toString $id) }}
  {{- end }}
spec:
  type: {{ $external.type }}
  # A broker that is not ready may still lead partitions.
  publishNotReadyAddresses: true
  {{- if eq $external.type "LoadBalancer" }}
  # Keeps the client's address, for ACLs, connection limits and the pauses after wrong passwords.
  externalTrafficPolicy: Local
  {{- end }}
  {{- with $external.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector:
    statefulset.kubernetes.io/pod-name: {{ $.Release.Name }}-{{ $id }}
  ports:
    - name: kafka
      port: {{ $external.port }}
      targetPort: external
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.port $id }}
      {{- end }}
{{- end }}
{{- end }}
