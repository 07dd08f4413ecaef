{{- /* A generated Secret belongs to the data: an upgrade reuses it, and an uninstallation keeps it with the volumes. */ -}}
{{- $name := include "latchkey.name" . -}}
{{- if not .Values.auth.existingSecret }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "latchkey.authSecret" . }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- $stored := (lookup "v1" "Secret" .Release.Namespace (include "latchkey.authSecret" .)).data | default dict }}
  {{- range list "admin-password" "admin-key" "peer-secret" }}
  {{ . }}: {{ get $stored . | default (randAlphaNum 32 | b64enc) | quote }}
  {{- end }}
{{- end }}
{{- $dnsNames := include "latchkey.dnsNames" . | fromJsonArray }}
{{- $issuer := .Values.tls.certManager.issuerRef }}
{{- if and $issuer .Values.tls.existingSecret }}
{{- fail "tls.existingSecret and tls.certManager.issuerRef must not both be set" }}
{{- else if $issuer }}
{{- $_ := required "tls.certManager.issuerRef.name must be set" $issuer.name }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
spec:
  secretName: {{ include "latchkey.tlsSecret" . }}
  issuerRef: {{ toJson $issuer }}
  commonName: {{ $name }}
  dnsNames: {{ toJson $dnsNames }}
  # Servers also present the certificate when they connect to their peers.
  usages: [digital signature, key encipherment, server auth, client auth]
{{- else if not .Values.tls.existingSecret }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: {{ include "latchkey.tlsSecret" . }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- with (lookup "v1" "Secret" .Release.Namespace (include "latchkey.tlsSecret" .)).data }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  {{- $ca := genCA (printf "%s CA" $name) 3650 }}
  {{- $certificate := genSignedCert $name nil $dnsNames 3650 $ca }}
  ca.crt: {{ b64enc $ca.Cert }}
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
  {{- end }}
{{- end }}
