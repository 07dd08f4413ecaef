# Number of servers: 1, 3, 5 or 7. 'helm upgrade' changes the membership accordingly. Do not use 'kubectl scale'.
replicas: 3

image:
  repository: latchkey
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # For example: [{name: registry-credentials}]
  pullSecrets: []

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

# These values cannot change after the installation.
persistence:
  size: 10Gi
  # Choose a class with low fsync latency. Defaults to the cluster's default class.
  storageClass: ""

# With 'required', each server needs its own node. With 'preferred', servers share a node if necessary.
antiAffinity: preferred
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
# On OpenShift, set the three IDs to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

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
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS

# Restricts the peer port to the servers, and the client and HTTP ports to the listed clients.
networkPolicy:
  enabled: false
  # NetworkPolicy peers. Include the Ingress controller and Prometheus. The default allows the release's namespace.
  clients:
    - podSelector: {}

# The following resources require the Prometheus Operator.
podMonitor:
  enabled: false
  # Secret with a Latchkey access token under the key 'token'. The role 'viewer' is sufficient.
  tokenSecret: ""
  labels: {}

# The rules cover every Latchkey cluster that Prometheus scrapes, so enable them in only one release.
alerts:
  enabled: false
  labels: {}
