{{- if include "latchkey.enabled" . -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "latchkey.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  # Otherwise, an update could not repair a cluster that has no quorum.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "latchkey.serverLabels" . | nindent 6 }}
{{- end }}
