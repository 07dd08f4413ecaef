{{- /* Rejects changes that the running servers cannot follow. Rendering precedes the hook that removes members. */ -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "latchkey.name" .) }}
{{- $advice := "To keep the earlier values, add --reset-then-reuse-values" }}

{{- $claim := (first .spec.volumeClaimTemplates).spec }}
{{- $size := dig "metadata" "annotations" "latchkey.io/volume-size" $claim.resources.requests.storage . }}
{{- $class := $claim.storageClassName | default "" }}
{{- if or (ne (toString $.Values.persistence.size) $size) (ne ($.Values.persistence.storageClass | default "") $class) }}
{{- fail (printf "persistence must not change after the installation, which used size '%s' and storageClass '%s'. %s" $size $class $advice) }}
{{- end }}

{{- $secrets := dict
  "auth" (dict "name" (include "latchkey.authSecret" $) "key" "peer-secret")
  "tls" (dict "name" (include "latchkey.tlsSecret" $) "key" "ca.crt")
}}
{{- range .spec.template.spec.volumes }}
{{- $wanted := get $secrets .name | default dict }}
{{- if and $wanted (ne $wanted.name .secret.secretName) }}
{{- $current := lookup "v1" "Secret" $.Release.Namespace .secret.secretName | default dict | dig "data" $wanted.key "" }}
{{- $next := lookup "v1" "Secret" $.Release.Namespace $wanted.name | default dict | dig "data" $wanted.key "" }}
{{- if and $current (ne $current $next) }}
{{- fail (printf "Secret '%s' must have the same %s as '%s', or restarted servers could not rejoin the others. %s; to change it, uninstall the chart and install it again, which keeps the volumes" $wanted.name $wanted.key .secret.secretName $advice) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
