{{/* Empty if the chart is disabled. 'helm upgrade --reuse-values' omits values that the installed chart lacked. */}}
{{- define "latchkey.enabled" -}}
{{- if ne (toString .Values.enabled) "false" }}true{{ end -}}
{{- end }}

{{/* Pairs the StatefulSet with the reconciler of the same rendering, whichever is applied first. */}}
{{- define "latchkey.revision" -}}
{{ list .Chart.Version .Chart.AppVersion .Values | toJson | sha256sum | trunc 12 }}
{{- end }}

{{/* Name of the StatefulSet and the client Service, and prefix of all other names. */}}
{{- define "latchkey.name" -}}
{{- $name := ternary .Release.Name (printf "%s-latchkey" .Release.Name) (contains "latchkey" .Release.Name) -}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,51}$" $name) -}}
{{- fail (printf "the release name results in the Service name '%s', which must start with a letter and have at most 52 letters, digits and hyphens; choose another release name" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "latchkey.releaseLabels" -}}
app.kubernetes.io/name: latchkey
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The argument is a list of the context and the component's name. */}}
{{- define "latchkey.componentLabels" -}}
{{ include "latchkey.releaseLabels" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "latchkey.serverLabels" -}}
{{ include "latchkey.componentLabels" (list . "server") }}
{{- end }}

{{- define "latchkey.labels" -}}
{{ include "latchkey.releaseLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Labels and annotations of every workload except the servers. The argument is as for componentLabels. */}}
{{- define "latchkey.jobMetadata" -}}
{{- $labels := merge (include "latchkey.componentLabels" . | fromYaml) (include "latchkey.labels" (first .) | fromYaml) -}}
labels: {{ merge $labels ((first .).Values.jobLabels | default dict) | toJson }}
{{- with (first .).Values.jobAnnotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* The files that an administrative command needs. */}}
{{- define "latchkey.credentialsVolume" -}}
- name: credentials
  projected:
    defaultMode: 0440
    sources:
      - secret: {name: {{ include "latchkey.authSecret" . | quote }}, items: [{key: admin-key, path: admin-key}]}
      - secret: {name: {{ include "latchkey.tlsSecret" . | quote }}, items: [{key: ca.crt, path: ca.crt}]}
{{- end }}

{{- define "latchkey.authSecret" -}}
{{ .Values.auth.existingSecret | default (printf "%s-auth" (include "latchkey.name" .)) }}
{{- end }}

{{- define "latchkey.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "latchkey.name" .)) }}
{{- end }}

{{/* The names that the certificate must cover, as a JSON array. */}}
{{- define "latchkey.dnsNames" -}}
{{- $name := include "latchkey.name" . -}}
{{- $namespace := .Release.Namespace -}}
{{- $names := list -}}
{{- range list $name (printf "*.%s-servers" $name) -}}
{{- $qualified := printf "%s.%s" . $namespace -}}
{{- $names = concat $names (list . $qualified (printf "%s.svc" $qualified) (printf "%s.svc.%s" $qualified $.Values.clusterDomain)) -}}
{{- end -}}
{{- append $names "localhost" | toJson -}}
{{- end }}

{{/*
The hosts for clients in any namespace, as a JSON array. The argument is a list of the context and the certificate in
PEM, which is empty if it is yet to be issued. The servers are omitted if it does not cover them. The Service is always
included, because DNS caches can return the former addresses of all pods during an update.
*/}}
{{- define "latchkey.clientHosts" -}}
{{- $root := first . -}}
{{- $name := include "latchkey.name" $root -}}
{{- $domain := printf "%s-servers.%s.svc" $name $root.Release.Namespace -}}
{{- $der := regexReplaceAll `(?s)^.*?BEGIN CERTIFICATE-+|-+END.*|\s` (last .) "" | b64dec -}}
{{- $hosts := list -}}
{{- if or (not $der) (regexMatch (printf "%s[^.]" (regexQuoteMeta $domain)) $der) -}}
{{- range until (int $root.Values.replicas) -}}
{{- $hosts = append $hosts (printf "%s-%d.%s" $name (add1 .) $domain) -}}
{{- end -}}
{{- end -}}
{{- append $hosts (printf "%s.%s" $name $root.Release.Namespace) | toJson -}}
{{- end }}

{{/* The ports for applications, as a JSON object of numbers by name. */}}
{{- define "latchkey.ports" -}}
{{- $ports := dict "client-tls" 2281 "http" 8080 -}}
{{- if .Values.plaintextClients -}}
{{- $_ := set $ports "client" 2181 -}}
{{- end -}}
{{- if get (.Values.settings.http | default dict) "adapters" | toString | contains "nacos" -}}
{{- $_ := set $ports "nacos" (.Values.settings | dig "http" "nacosGrpcPort" 9080) -}}
{{- end -}}
{{- toJson $ports -}}
{{- end }}

{{/* The fields that all pods share. */}}
{{- define "latchkey.pod" -}}
enableServiceLinks: false
securityContext: {{ toJson .Values.podSecurityContext }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}

{{- define "latchkey.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* latchkey.yaml. The 'settings' value can override the defaults, but not the settings that the manifests depend on. */}}
{{- define "latchkey.settings" -}}
{{- $tls := dict "tlsCertificate" "/etc/latchkey/tls/tls.crt" "tlsKey" "/etc/latchkey/tls/tls.key" -}}
{{- $fixed := dict
  "bootstrap" (dict "adminUser" .Values.auth.adminUser "adminPasswordFile" "/etc/latchkey/auth/admin-password")
  "data" (dict "dir" "/var/lib/latchkey/data")
  "client" (dict "address" "0.0.0.0" "port" (ternary 2181 "none" .Values.plaintextClients) "tlsPort" 2281)
  "http" (merge (dict "enabled" true "address" "0.0.0.0" "port" 8080 "healthPort" 8081 "adminKeyFile" "/etc/latchkey/auth/admin-key") $tls)
  "peers" (merge (dict "address" "0.0.0.0" "cluster" (include "latchkey.name" .) "secretFile" "/etc/latchkey/auth/peer-secret" "tlsCa" "/etc/latchkey/tls/ca.crt") $tls)
-}}
{{- if .Values.restore.enabled -}}
{{- /* The file is deleted with its pod, so that a later loss of the volumes cannot restore an outdated backup. */ -}}
{{- $_ := set $fixed.bootstrap "backupFile" "/tmp/restore.backup" -}}
{{- end -}}
{{- range $section, $settings := $fixed -}}
{{- range $key, $_ := $settings -}}
{{- range $.Values.extraEnv -}}
{{- if eq .name (printf "LATCHKEY_%s_%s" $section (snakecase $key) | upper) -}}
{{- fail (printf "extraEnv must not set %s, because the chart manages it" .name) -}}
{{- end -}}
{{- end -}}
{{- if hasKey (get $.Values.settings $section | default dict) $key -}}
{{- fail (printf "settings.%s.%s must not be set, because the chart manages it" $section $key) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- /* Many clients may come from one node's address. */ -}}
{{- $defaults := dict "client" (dict "maxPerAddress" 0 "signInRequired" true) -}}
{{- mergeOverwrite $defaults (deepCopy .Values.settings) $fixed | toYaml -}}
{{- end }}
