{{- if include "latchkey.enabled" . -}}
{{- $name := include "latchkey.name" . -}}
# Not part of the pod template, so that scaling restarts no server. The cluster stores its own members after the
# installation, and then uses this list only for discovery.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-peers
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
data:
  servers: {{ range $id := untilStep 1 (int (add1 .Values.replicas)) 1 }}{{ if gt $id 1 }},{{ end }}{{ $id }}={{ $name }}-{{ $id }}.{{ $name }}-servers:2888{{ end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "latchkey.labels" . | nindent 4 }}
  annotations:
    latchkey.io/revision: {{ include "latchkey.revision" . | quote }}
    # For upgrade-checks.yaml, because Kubernetes normalizes the size in the claim template.
    latchkey.io/volume-size: {{ quote .Values.persistence.size }}
spec:
  serviceName: {{ $name }}-servers
  replicas: {{ .Values.replicas }}
  # A pod's ordinal is its server ID.
  ordinals: {start: 1}
  # No pod is ready without a quorum, so the pods must start in parallel.
  podManagementPolicy: Parallel
  # A RollingUpdate of parallel pods restarts the highest pod even while another is down. See reconciler.yaml.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {{- include "latchkey.serverLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{ merge (include "latchkey.serverLabels" . | fromYaml) (.Values.podLabels | default dict) | toJson }}
      annotations:
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        # With a ConfigMap, an invalid setting would also reach servers that are not updated yet.
        latchkey.io/settings: | {{- include "latchkey.settings" . | nindent 10 }}
    spec:
      {{- include "latchkey.pod" . | nindent 6 }}
      # Both are for the preStop hook.
      serviceAccountName: {{ $name }}-server
      terminationGracePeriodSeconds: 300
      # Kubernetes would fill in this alias, and retain it after a rollback to a chart that has no such account.
      serviceAccount: {{ $name }}-server
      {{- $servers := dict "matchLabels" (include "latchkey.serverLabels" . | fromYaml) }}
      {{- $sameNode := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $servers }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {{ toJson $sameNode }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: {{ toJson $sameNode }}
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {{ toJson $servers }}
      containers:
        - name: latchkey
          {{- include "latchkey.container" . | nindent 10 }}
          args: [server, --config, /etc/latchkey/settings/latchkey.yaml]
          env:
            - name: LATCHKEY_ID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: LATCHKEY_PEERS_SERVERS
              valueFrom:
                configMapKeyRef: {name: {{ $name }}-peers, key: servers}
            - {name: LATCHKEY_JAVA_OPTS, value: {{ quote .Values.javaOptions }}}
            # For commands under 'kubectl exec'.
            - {name: LATCHKEY_API, value: "https://localhost:8080"}
            - {name: LATCHKEY_CA, value: /etc/latchkey/tls/ca.crt}
            - {name: LATCHKEY_TOKEN_FILE, value: /etc/latchkey/auth/admin-key}
            {{- range .Values.extraEnv }}
            {{- if has .name (list "LATCHKEY_ID" "LATCHKEY_PEERS_SERVERS" "LATCHKEY_JAVA_OPTS" "LATCHKEY_API" "LATCHKEY_CA" "LATCHKEY_TOKEN_FILE") }}
            {{- fail (printf "extraEnv must not set %s, because the chart manages it; use javaOptions for JVM options" .name) }}
            {{- end }}
            - {{ toJson . }}
            {{- end }}
          ports:
            {{- range $port, $number := include "latchkey.ports" . | fromJson }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
            - {name: peers, containerPort: 2888}
            - {name: health, containerPort: 8081}
          # Allows ten minutes for loading the data.
          startupProbe:
            httpGet: {path: /livez, port: health}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /livez, port: health}
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet: {path: /readyz, port: health}
            periodSeconds: 5
            timeoutSeconds: 5
          # A server that is scaled away keeps voting until it is no longer a member.
          # The delay lets kube-proxy remove the pod from the Service before the server closes its ports.
          lifecycle:
            preStop:
              exec:
                command: [sh, -c, 'latchkey reconcile {{ $name }} --leave "$LATCHKEY_ID" & sleep {{ .Values.stopDelaySeconds }}; wait $!']
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/latchkey}
            - {name: settings, mountPath: /etc/latchkey/settings, readOnly: true}
            - {name: auth, mountPath: /etc/latchkey/auth, readOnly: true}
            - {name: tls, mountPath: /etc/latchkey/tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - name: settings
          downwardAPI:
            items:
              - path: latchkey.yaml
                fieldRef: {fieldPath: "metadata.annotations['latchkey.io/settings']"}
        # Listing the keys makes Kubernetes report a missing one.
        - name: auth
          secret:
            secretName: {{ include "latchkey.authSecret" . | quote }}
            defaultMode: 0440
            items: [{key: admin-password, path: admin-password}, {key: admin-key, path: admin-key}, {key: peer-secret, path: peer-secret}]
        - name: tls
          secret:
            secretName: {{ include "latchkey.tlsSecret" . | quote }}
            defaultMode: 0440
            items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}, {key: ca.crt, path: ca.crt}]
        - name: tmp
          emptyDir: {}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size }}}
{{- end }}
