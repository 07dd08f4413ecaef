{{- if include "latchkey.enabled" . -}}
{{- $name := include "latchkey.name" . }}
{{- $pods := list }}
{{- range untilStep 1 8 1 }}
{{- $pods = append $pods (printf "%s-%d" $name .) }}
{{- end }}
{{- range $account := list "server" "reconcile" }}
{{- with $ }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-{{ $account }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-{{ $account }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get]}
  {{- if eq $account "reconcile" }}
  - {apiGroups: [""], resources: [pods], resourceNames: {{ toJson $pods }}, verbs: [get]}
  - {apiGroups: [""], resources: [pods/eviction], resourceNames: {{ toJson $pods }}, verbs: [create]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-{{ $account }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-{{ $account }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-{{ $account }}, namespace: {{ quote .Release.Namespace }}}
{{- end }}
{{- end }}
{{- end }}
