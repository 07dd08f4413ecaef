{{- if and (include "latchkey.enabled" .) .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "latchkey.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "latchkey.serverLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: peers}]
      from:
        - podSelector:
            matchLabels: {{- include "latchkey.serverLabels" . | nindent 14 }}
    - ports:
        {{- range $port, $_ := include "latchkey.ports" . | fromJson }}
        - port: {{ $port }}
        {{- end }}
      from:
        # Includes the reconciler and the backups, and keeps the list from being empty, which would allow every source.
        - podSelector:
            matchLabels: {{- include "latchkey.releaseLabels" . | nindent 14 }}
        {{- range .Values.networkPolicy.clients }}
        - {{ toJson . }}
        {{- end }}
    - ports: [{port: health}]
{{- end }}
