{{- if include "latchkey.enabled" . -}}
{{- $name := include "latchkey.name" . -}}
{{- if .Values.podMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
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
  namespace: {{ quote .Release.Namespace }}
  labels: {{ merge (include "latchkey.labels" . | fromYaml) (.Values.alerts.labels | default dict) | toJson }}
{{- $rules := .Files.Get "files/alerts.yaml" }}
{{- if .Values.podMonitor.enabled }}
{{- /* Otherwise, the metrics of another release would hide that this one is not scraped. */}}
{{- $rules = replace "absent(latchkey_serving)" (printf "absent(latchkey_serving{job=\"%s/%s\"})" .Release.Namespace $name) $rules }}
{{- end }}
spec: {{- $rules | nindent 2 }}
{{- end }}
{{- end }}
