{{- if include "latchkey.enabled" . -}}
{{- /* Rejects changes that the running servers cannot follow. Requires access to the cluster. */ -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "latchkey.name" .) }}
{{- $advice := "To keep the earlier values, add --reset-then-reuse-values" }}

{{- $claim := (first .spec.volumeClaimTemplates).spec }}
{{- $size := get .metadata.annotations "latchkey.io/volume-size" }}
{{- $class := $claim.storageClassName | default "" }}
{{- if or (ne (toString $.Values.persistence.size) $size) (ne ($.Values.persistence.storageClass | default "") $class) }}
{{- fail (printf "persistence must not change while the StatefulSet exists, which has size '%s' and storageClass '%s'. %s; for a larger size, see docs/run/kubernetes.md#enlarging-volumes" $size $class $advice) }}
{{- end }}

{{- $replicas := int $.Values.replicas }}
{{- if lt $replicas (int .spec.replicas) }}
{{- range $id := untilStep 1 (int (add1 $replicas)) 1 }}
{{- $pod := lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" (include "latchkey.name" $) $id) }}
{{- $ready := false }}
{{- range dig "status" "conditions" list $pod }}
{{- $ready = or $ready (and (eq .type "Ready") (eq .status "True")) }}
{{- end }}
{{- if not $ready }}
{{- fail (printf "cannot change the number of servers to %d: server %d is down. Repair the cluster with the current number, and retry. If it was installed with the wrong number, uninstall it, which keeps the data, and install it again" $replicas $id) }}
{{- end }}
{{- end }}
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
{{- fail (printf "Secret '%s' must have the same %s as '%s', or restarted servers could not rejoin the others. %s; to change the CA, see docs/run/kubernetes.md#rotating-the-ca; to change the peer secret, uninstall the chart and install it again, which keeps the volumes" $wanted.name $wanted.key .secret.secretName $advice) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
