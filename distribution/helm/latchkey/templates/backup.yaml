{{- if and (include "latchkey.enabled" .) .Values.backup.enabled }}
{{- $name := include "latchkey.name" . }}
{{- $claim := .Values.backup.existingClaim | default (printf "%s-backups" $name) }}
{{- $job := list . "backup" }}
{{- $files := list . "backup-files" }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ trunc 45 $name }}-backup
  namespace: {{ quote .Release.Namespace }}
  {{- include "latchkey.jobMetadata" $job | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata: {{- include "latchkey.jobMetadata" $job | nindent 6 }}
    spec:
      # A stuck Job would block all later ones.
      activeDeadlineSeconds: 3600
      template:
        metadata: {{- include "latchkey.jobMetadata" $job | nindent 10 }}
        spec:
          {{- include "latchkey.pod" . | nindent 10 }}
          automountServiceAccountToken: false
          restartPolicy: Never
          # A ReadWriteOnce volume is attached to one node.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: {{- include "latchkey.componentLabels" $files | nindent 22 }}
          containers:
            - name: backup
              {{- include "latchkey.container" . | nindent 14 }}
              args:
                - backup
                - /backups
                - --keep={{ .Values.backup.keep }}
                - --api=https://{{ $name }}:8080
                - --ca=/etc/latchkey/ca.crt
                - --admin-key-file=/etc/latchkey/admin-key
              # Verifying a backup loads all data, so the limits are a server's.
              env: [{name: LATCHKEY_JAVA_OPTS, value: {{ quote .Values.javaOptions }}}]
              resources:
                requests: {cpu: 20m, memory: 128Mi}
                limits: {{ (.Values.resources).limits | default dict | toJson }}
              volumeMounts:
                - {name: credentials, mountPath: /etc/latchkey, readOnly: true}
                - {name: backups, mountPath: /backups}
          volumes:
            {{- include "latchkey.credentialsVolume" . | nindent 12 }}
            - name: backups
              persistentVolumeClaim: {claimName: {{ quote $claim }}}
---
# Gives 'kubectl exec' access to the files, also while all servers are down. It binds the claim too, which would otherwise
# stay pending until the first backup, and block every tool that waits for the release.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-backups
  namespace: {{ quote .Release.Namespace }}
  {{- include "latchkey.jobMetadata" $files | nindent 2 }}
spec:
  replicas: 1
  revisionHistoryLimit: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "latchkey.componentLabels" $files | nindent 6 }}
  template:
    metadata: {{- include "latchkey.jobMetadata" $files | nindent 6 }}
    spec:
      {{- include "latchkey.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      containers:
        - name: files
          {{- include "latchkey.container" . | nindent 10 }}
          command: [sleep, "2147483647"]
          workingDir: /backups
          resources:
            requests: {cpu: 1m, memory: 16Mi}
            limits: {memory: 64Mi}
          volumeMounts: [{name: backups, mountPath: /backups}]
      volumes:
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote $claim }}}
{{- if not .Values.backup.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backup.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: {storage: {{ .Values.backup.size }}}
{{- end }}
{{- end }}
