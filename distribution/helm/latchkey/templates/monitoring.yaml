{{- $name := include "latchkey.name" . -}}
{{- if .Values.podMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ merge (include "latchkey.labels" . | fromYaml) (.Values.podMonitor.labels | default dict) | toJson }}
spec:
  selector:
    matchLabels: {{- include "latchkey.serverLabels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      scheme: https
      tlsConfig:
        serverName: {{ $name }}
        ca:
          secret: {name: {{ include "latchkey.tlsSecret" . | quote }}, key: ca.crt}
      authorization:
        credentials:
          name: {{ required "podMonitor.tokenSecret must be set if podMonitor.enabled is true" .Values.podMonitor.tokenSecret | quote }}
          key: token
{{- end }}
{{- if .Values.alerts.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ merge (include "latchkey.labels" . | fromYaml) (.Values.alerts.labels | default dict) | toJson }}
spec: {{- .Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
