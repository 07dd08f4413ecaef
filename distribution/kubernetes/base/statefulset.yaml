apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: latchkey
  labels: {app: latchkey}
spec:
  serviceName: latchkey-servers
  replicas: 1
  # Pods are numbered as servers are: latchkey-1 is server 1.
  ordinals: {start: 1}
  # Start pods in parallel, because none is ready without a quorum. Updates still proceed one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: latchkey}
  template:
    metadata:
      labels: {app: latchkey}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: latchkey}
      containers:
        - name: latchkey
          image: latchkey
          imagePullPolicy: IfNotPresent
          args: [server, --config, /etc/latchkey/latchkey.yaml]
          env:
            - name: LATCHKEY_ID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: FIRST_SERVERS
              value: 1=latchkey-1.latchkey-servers:2888
            # The initial members and this server, which may have been added later.
            - name: LATCHKEY_PEERS_SERVERS
              value: $(FIRST_SERVERS),$(LATCHKEY_ID)=latchkey-$(LATCHKEY_ID).latchkey-servers:2888
            - name: LATCHKEY_JAVA_OPTS
              value: -XX:MaxRAMPercentage=60
          ports:
            - {name: client, containerPort: 2181}
            - {name: peers, containerPort: 2888}
            - {name: health, containerPort: 8081}
          livenessProbe:
            httpGet: {path: /livez, port: health}
            initialDelaySeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: health}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/latchkey}
            - {name: settings, mountPath: /etc/latchkey/latchkey.yaml, subPath: latchkey.yaml}
            - {name: peers, mountPath: /etc/latchkey/peers, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          configMap: {name: latchkey}
        - name: peers
          secret: {secretName: latchkey-peers, defaultMode: 0440}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
