{{- if include "latchkey.enabled" . -}}
{{- $name := include "latchkey.name" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with .Values.service.type }}
  type: {{ . }}
  {{- end }}
  selector: {{- include "latchkey.serverLabels" . | nindent 4 }}
  ports:
    {{- range $port, $number := include "latchkey.ports" . | fromJson }}
    - {name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }}{{ if eq $port "http" }}, appProtocol: https{{ end }}}
    {{- end }}
---
# The peers' DNS names must resolve before a pod is ready, because readiness requires a quorum.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-servers
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "latchkey.serverLabels" . | nindent 4 }}
  ports:
    - {name: peers, port: 2888, targetPort: peers}
{{- end }}
