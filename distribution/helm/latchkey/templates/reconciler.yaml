{{- if include "latchkey.enabled" . -}}
{{- /*
Changes the membership and replaces outdated pods. It is not a hook, because kubectl and Kustomize have none, and Argo CD
runs a PostSync hook only once all pods are healthy. Every tool can wait for a Deployment.
*/}}
{{- $name := include "latchkey.name" . }}
{{- $component := list . "reconciler" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-reconciler
  namespace: {{ quote .Release.Namespace }}
  {{- include "latchkey.jobMetadata" $component | nindent 2 }}
spec:
  replicas: 1
  revisionHistoryLimit: 1
  progressDeadlineSeconds: 1800
  # The previous pod is idle, because its revision no longer matches. 'Recreate' would wait for a pod on a failed node.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{- include "latchkey.componentLabels" $component | nindent 6 }}
  template:
    metadata: {{- include "latchkey.jobMetadata" $component | nindent 6 }}
    spec:
      {{- include "latchkey.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}-reconcile
      terminationGracePeriodSeconds: 1
      containers:
        - name: reconcile
          {{- include "latchkey.container" . | nindent 10 }}
          args:
            - reconcile
            - {{ $name }}
            - --watch=/tmp/ready
            - --revision={{ include "latchkey.revision" . }}
            # The Service has no endpoints while the cluster has no quorum.
            - --api=https://{{ $name }}:8080,https://{{ $name }}-1.{{ $name }}-servers:8080
            - --ca=/etc/latchkey/ca.crt
            - --admin-key-file=/etc/latchkey/admin-key
          readinessProbe:
            exec: {command: [test, -f, /tmp/ready]}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 1
          resources:
            requests: {cpu: 20m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: credentials, mountPath: /etc/latchkey, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        {{- include "latchkey.credentialsVolume" . | nindent 8 }}
        - {name: tmp, emptyDir: {}}
{{- end }}
