{{- if include "latchkey.enabled" . -}}
{{- /* A generated Secret belongs to the data: an upgrade reuses it, and an uninstallation keeps it with the volumes. */ -}}
{{- $name := include "latchkey.name" . -}}
{{- $generated := not (and .Values.auth.existingSecret (or .Values.tls.existingSecret .Values.tls.certManager.issuerRef)) }}
{{- /* With access to a cluster, even an empty list is an object. */}}
{{- if and $generated (not (lookup "apps/v1" "StatefulSet" .Release.Namespace "")) }}
{{- fail "auth.existingSecret and tls.existingSecret must be set when the chart is rendered without access to the cluster, because each rendering would replace the generated Secrets. Create the Secrets as in docs/run/kubernetes.md#creating-the-secrets; to preview a Helm release, add --dry-run=server" }}
{{- end }}
{{- if not .Values.auth.existingSecret }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "latchkey.authSecret" . }}
  namespace: {{ quote .Release.Namespace }}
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
  namespace: {{ quote .Release.Namespace }}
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
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- with (lookup "v1" "Secret" .Release.Namespace (include "latchkey.tlsSecret" .)).data }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  {{- $ca := genCAWithKey (printf "%s CA" $name) 3650 (genPrivateKey "ecdsa") }}
  {{- $certificate := genSignedCertWithKey $name nil $dnsNames 3650 $ca (genPrivateKey "ecdsa") }}
  ca.crt: {{ b64enc $ca.Cert }}
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
  {{- end }}
{{- end }}
{{- end }}
