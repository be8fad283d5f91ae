{{/* Refuses the values that the schema cannot, or not with a remedy. */}}
{{- if not .Values.image }}
  {{- fail "Set image to your copy of Milena's image, such as registry.example.com/milena:0.5.0." }}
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
  {{- if and .loadBalancerSourceRanges (ne .type "LoadBalancer") }}
    {{- fail "external.loadBalancerSourceRanges restricts only external.type=LoadBalancer. Remove it." }}
  {{- end }}
{{- end }}
{{- with .Values.tieredStorage }}
  {{- if and (not .url) (or .region .endpoint .secret) }}
    {{- fail "Set tieredStorage.url, such as s3://my-bucket/milena. Without it, the other values of tieredStorage have no effect." }}
  {{- end }}
{{- end }}
