{{- /*
The Jobs that change the membership and replace outdated pods. They share one name, so that starting either deletes an
earlier Job that is still waiting for another replica count.
*/ -}}
{{- $name := include "latchkey.name" . -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-reconcile
  labels: {{- include "latchkey.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-reconcile
  labels: {{- include "latchkey.labels" . | nindent 4 }}
{{- $pods := list }}
{{- range $index := until (int .Values.replicas) }}
{{- $pods = append $pods (printf "%s-%d" $name (add1 $index)) }}
{{- end }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get]}
  - {apiGroups: [""], resources: [pods], resourceNames: {{ toJson $pods }}, verbs: [get]}
  - {apiGroups: [""], resources: [pods/eviction], resourceNames: {{ toJson $pods }}, verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-reconcile
  labels: {{- include "latchkey.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-reconcile}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-reconcile, namespace: {{ quote .Release.Namespace }}}
{{- range $prepare := list true false }}
{{- with $ }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-reconcile
  labels: {{- include "latchkey.labels" . | nindent 4 }}
  annotations:
    {{- /* Argo CD would also run a pre-upgrade hook before the installation, when its service account does not exist. */}}
    {{- $before := ternary "pre-upgrade,pre-rollback" "pre-rollback" .Release.IsUpgrade }}
    helm.sh/hook: {{ ternary $before "post-install,post-upgrade,post-rollback" $prepare }}
    helm.sh/hook-delete-policy: before-hook-creation
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: {{ ternary 0 3 $prepare }}
  {{- if $prepare }}
  # A pod that starts after Helm has timed out must not remove members.
  activeDeadlineSeconds: 240
  {{- end }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "latchkey.releaseLabels" . | nindent 8 }}
        app.kubernetes.io/component: reconcile
    spec:
      {{- include "latchkey.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}-reconcile
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: reconcile
          {{- include "latchkey.container" . | nindent 10 }}
          args:
            - reconcile
            - {{ $name }}
            - --replicas={{ .Values.replicas }}
            {{- if $prepare }}
            - --prepare
            {{- end }}
            # The Service has no endpoints while the cluster has no quorum.
            - --api=https://{{ $name }}:8080,https://{{ $name }}-1.{{ $name }}-servers:8080
            - --ca=/etc/latchkey/tls/ca.crt
            - --admin-key-file=/etc/latchkey/auth/admin-key
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: auth, mountPath: /etc/latchkey/auth, readOnly: true}
            - {name: tls, mountPath: /etc/latchkey/tls, readOnly: true}
      # Before an upgrade, a Secret that the upgrade creates does not exist yet.
      volumes:
        - name: auth
          secret:
            secretName: {{ include "latchkey.authSecret" . | quote }}
            optional: {{ $prepare }}
            defaultMode: 0440
            items: [{key: admin-key, path: admin-key}]
        - name: tls
          secret:
            secretName: {{ include "latchkey.tlsSecret" . | quote }}
            optional: {{ $prepare }}
            items: [{key: ca.crt, path: ca.crt}]
{{- end }}
{{- end }}
