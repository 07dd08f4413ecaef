# Set to false to omit a subchart.
enabled: true

# Number of servers: 1, 3, 5 or 7. The membership changes accordingly.
replicas: 3

image:
  repository: latchkey
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # For example: [{name: registry-credentials}]
  pullSecrets: []

# 'helm template' and Argo CD cannot reuse generated Secrets, so they require existing ones for auth and tls.
auth:
  # Name of the first administrator. It has no effect once a user exists.
  adminUser: admin
  # Secret with the keys admin-password, admin-key and peer-secret. By default, the chart generates NAME-auth.
  existingSecret: ""

# Choose the source of the certificate before you install. By default, the chart generates NAME-tls, valid for ten years.
tls:
  # Secret with the keys tls.crt, tls.key and ca.crt.
  existingSecret: ""
  certManager:
    # Issuer that provides ca.crt, for example: {name: company-ca, kind: ClusterIssuer}
    issuerRef: {}

# DNS domain of the Kubernetes cluster, for the names in the certificate.
clusterDomain: cluster.local

# Also accept clients without TLS, on port 2181. They must still authenticate, and their credentials are not encrypted.
plaintextClients: false

# Server settings in the format of latchkey.yaml, for example: {log: {format: json}}
settings: {}

# The heap is 60% of the memory limit.
javaOptions: -XX:MaxRAMPercentage=60
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}

# To change the size later, follow 'Enlarging volumes' in the Kubernetes guide.
persistence:
  size: 10Gi
  # Choose a class with low fsync latency. Defaults to the cluster's default class.
  storageClass: ""

backup:
  enabled: false
  # Cron schedule. The alert LatchkeyNoBackup expects at least one backup per day.
  schedule: "15 2 * * *"
  # Number of backups to retain.
  keep: 14
  # Claim for the files. By default, the chart creates NAME-backups with this size and class, and keeps it on uninstall.
  existingClaim: ""
  size: 10Gi
  storageClass: ""

restore:
  # If all volumes are empty, wait for a backup at /tmp/restore.backup in every pod instead of starting an empty cluster.
  # It has no effect on a cluster with data.
  enabled: false

# The Service for applications. The certificate must cover any external name.
service:
  type: ClusterIP
  annotations: {}

# How long a server keeps running after its pod leaves the Service.
stopDelaySeconds: 3

# With 'required', each server needs its own node. With 'preferred', servers share a node if necessary.
antiAffinity: preferred
nodeSelector: {}
tolerations: []
priorityClassName: ""
# For the servers' pods.
podLabels: {}
podAnnotations: {}
# For the reconciler, the backup workloads, and their pods.
jobLabels: {}
jobAnnotations: {}
# On OpenShift, set the three IDs to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

# Environment variables of the servers, for example: [{name: TZ, value: Asia/Shanghai}]
extraEnv: []
# For files that the settings refer to, such as an OIDC client secret.
extraVolumes: []
extraVolumeMounts: []

# Exposes the admin UI and the HTTP API. The controller must connect to the pods over TLS.
ingress:
  enabled: false
  host: ""
  className: ""
  # Secret with the certificate for the host. Defaults to the controller's certificate.
  tlsSecret: ""
  # Add your controller's annotation for TLS to the backend. Other controllers ignore the defaults.
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    nginx.ingress.kubernetes.io/proxy-body-size: 4m

# Restricts the peer port to the servers, and the client and HTTP ports to the listed clients.
networkPolicy:
  enabled: false
  # NetworkPolicy peers. Include the Ingress controller and Prometheus. The default allows the release's namespace.
  clients:
    - podSelector: {}

# The following resources require the Prometheus Operator.
podMonitor:
  enabled: false
  # Secret with a Latchkey access token under the key 'token'. Give it the role 'monitoring', which reads no values.
  tokenSecret: ""
  labels: {}

# The rules cover every Latchkey cluster that Prometheus scrapes, so enable them in only one release.
alerts:
  enabled: false
  labels: {}
