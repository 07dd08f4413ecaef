# Configuration of one Latchkey server. Commented-out settings show their default or an example.
# Flags (--client-port) override environment variables (LATCHKEY_CLIENT_PORT), which override this file.
# 'latchkey config --config latchkey.yaml --effective' prints the resulting settings.

# ID of this server in peers.servers, from 1 to 254. Must be unique in the cluster.
#id: 1

data:
  # Directory for the journal and snapshots. Relative paths are resolved against the working directory. The systemd
  # service runs in /var/lib/latchkey, so its data is in /var/lib/latchkey/data.
  dir: data
  # Separate directory for the journal, for example on a dedicated disk.
  #logDir: data
  # With fewer free bytes on disk, the server is read-only unless another voter has space; 0 disables the check. Defaults to a
  # tenth of the disk, at most 256 MiB.
  #freeBytesMin: 268435456
  # Start with empty data even if the directory contains Apache ZooKeeper data.
  #ignoreZooKeeper: false

client:
  # Bind address: 127.0.0.1 accepts only local clients, 0.0.0.0 listens on all interfaces and requires a user.
  #address: 127.0.0.1
  # Plaintext client port. Set it to none to accept only TLS clients on tlsPort.
  #port: 2181
  # Maximum number of connections per IP address; 0 means unlimited.
  #maxPerAddress: 60
  # Maximum request size, in bytes (jute.maxbuffer in ZooKeeper), up to 16777216. Use the same value on all servers.
  #frameBytesMax: 1048575
  # Session timeouts are clamped to a range, by default 2 to 20 times tickTimeMs.
  #tickTimeMs: 2000
  #minSessionTimeoutMs: 4000
  #maxSessionTimeoutMs: 40000
  # Paths under which kazoo may share locks with other clients. This is safe only with its extra_lock_patterns.
  #mixedLockPaths: [/locks/orders]
  # Time that a disconnected instance has to return before a rollout counts it as crashed, in milliseconds.
  #rolloutGraceMs: 10000
  # Enabled ZooKeeper four-letter commands; "*" enables all.
  #fourLetterWords: [srvr]
  # Super user that bypasses ACLs, as user:base64(hash(user:password)). Prefer LATCHKEY_CLIENT_SUPER_DIGEST.
  #superDigest: root:<28 characters>
  # Hash algorithm of digest ACLs and superDigest, such as SHA-256 or SHA3-256.
  #digestAlgorithm: SHA-1
  # Allow the digest scheme, for authentication and in new ACLs.
  #digestEnabled: true
  # Cluster names that ZooKeeper's ensemble authentication scheme accepts, separated by commas.
  #ensembleNames: production
  # Allow clients to create TTL znodes.
  #ttlEnabled: true
  # Reject writes that exceed a hard quota. Exceeding a soft quota is only logged.
  #enforceQuota: false
  # Serve reads to read-only clients while this server has no leader.
  #readOnlyMode: false
  # Allow the super user to change the membership with ZooKeeper's reconfig command.
  #reconfig: true
  # Disable all ACL checks. Once a user exists, roles still apply.
  #skipAcl: false
  # Average number of new connections accepted per second; 0 means unlimited.
  #newPerSecondMax: 0
  # ZooKeeper JAAS file and section that list the users for SASL authentication.
  #jaasFile: /etc/zookeeper/jaas.conf
  #jaasSection: Server
  # Additional TLS client port. It binds to the same address unless tlsAddress is set.
  #tlsPort: 2281
  #tlsAddress: 0.0.0.0
  # Certificate of the TLS port (PEM, PKCS#12 or JKS). Defaults to http.tlsCertificate. Store any password in a file.
  #tlsCertificate: /etc/latchkey/server.crt
  #tlsKey: /etc/latchkey/server.key
  #tlsPasswordFile: /etc/latchkey/server.password
  # Client certificate authentication (none, want or need), with the trusted CA certificates and their CRLs.
  #tlsClientAuth: none
  #tlsCa: /etc/latchkey/clients.crt
  #tlsCaPasswordFile: /etc/latchkey/clients.password
  #tlsCrl: /etc/latchkey/clients.crl
  # Also reject a certificate if its CA has no CRL or the CRL is out of date.
  #tlsCrlStrict: false
  # Certificate field that contains the user name: commonName, dnsName or email. With none, certificates do not
  # authenticate users.
  #tlsUser: commonName
  # With false, a cluster without users serves every client, also beyond loopback. With true, unauthenticated clients
  # are always rejected. Leave it unset if the cluster has users.
  #signInRequired: false

http:
  # HTTP API and admin UI. A non-loopback address requires a user (latchkey users add) and a TLS certificate.
  #enabled: true
  #address: 127.0.0.1
  #port: 8080
  # Unauthenticated port on all interfaces that serves only /livez and /readyz, for orchestrators.
  #healthPort: 8081
  # Maximum number of connections, and of those that wait in an event stream or long poll. By default both are derived from
  # the heap size; 'latchkey status -o json' shows them. Probes, metrics and lease renewals are served above the limit.
  #connectionsMax: 4000
  #waitingMax: 3750
  # Until a user exists, forced releases, membership changes and leadership transfers require the admin key. The server
  # generates it at the first start as admin.key in the data directory, readable by the server's user and root. To use
  # your own key of at least 16 characters, store it in a file that only the server and administrators can read.
  #adminKeyFile: /etc/latchkey/admin.key
  # If false, any local user can perform these operations.
  #adminKeyRequired: true
  # Server certificate (PEM, PKCS#12 or JKS), which enables HTTPS. Store any password in a file.
  #tlsCertificate: /etc/latchkey/server.crt
  #tlsKey: /etc/latchkey/server.key
  #tlsPasswordFile: /etc/latchkey/server.password
  # CA certificates and CRLs for authenticating clients by certificate.
  #tlsCa: /etc/latchkey/clients.crt
  #tlsCaPasswordFile: /etc/latchkey/clients.password
  #tlsCrl: /etc/latchkey/clients.crl
  # Allow plaintext HTTP on a non-loopback address, which exposes passwords and values on the network.
  #insecure: false
  # HSTS max-age in seconds, which applies to every port of the host. 0 clears the policy in browsers.
  #strictTransportSeconds: 31536000
  # IP addresses or CIDR blocks of trusted proxies, whose X-Forwarded-For and X-Forwarded-Proto headers are honored.
  #proxies: [10.0.0.5, 192.168.0.0/16]
  # Other clusters that the admin UI can compare with, and the CA certificate for verifying them.
  #otherClusters: {staging: "https://latchkey.staging.example:8080"}
  #otherClustersCa: /etc/latchkey/ca.crt
  # CA certificates for verifying webhook receivers, in addition to the JVM truststore.
  #webhookCa: /etc/latchkey/company-ca.crt
  #webhookCaPasswordFile: /etc/latchkey/company-ca.password
  # HTTP proxy for webhook requests, its credentials, and the domains to connect to directly.
  #webhookProxy: proxy.example:3128
  #webhookProxyUser: latchkey
  #webhookProxyPasswordFile: /etc/latchkey/proxy.password
  #webhookNoProxy: [corp.example]
  # Send host names to the proxy instead of checked IP addresses. The proxy must then block link-local addresses.
  #webhookProxyResolves: false
  # Other configuration centers whose clients are also served. Nacos 2 and later clients use gRPC on port + 1000.
  #adapters: [nacos, apollo, spring-cloud-config]
  #nacosGrpcPort: 9080
  # Master key from which Apollo access key secrets are derived. Must be the same on all servers.
  #apolloKeyFile: /etc/latchkey/apollo.key
  # Number of password hashing iterations, and the idle timeout of browser sessions in milliseconds.
  #passwordRounds: 600000
  #signInIdleMs: 3600000
  # Default and maximum lifetime of new access tokens, in days. A maximum of 0 means unlimited.
  #tokenDays: 365
  #tokenDaysMax: 0
  # File that receives the audit log, one JSON object per line.
  #auditFile: /var/log/latchkey/audit.json
  # Syslog collector that receives the audit log over TLS.
  #auditSyslog: siem.example:6514
  #auditSyslogCa: /etc/latchkey/ca.crt
  # Client certificate, if the collector requires one.
  #auditSyslogCertificate: /etc/latchkey/server.crt
  #auditSyslogKey: /etc/latchkey/server.key
  #auditSyslogPasswordFile: /etc/latchkey/server.password
  # Number of older audit records to retain per category, in addition to the latest 10,000.
  #auditKeep: {administration: 10000, namespaces: 5000, changes: 5000, sign-ins: 2000, reads: 5000, denials: 2000}
  # Single sign-on with OpenID Connect. The identity provider redirects users back to this URL.
  #url: https://config.example:8080
  #oidcIssuer: https://login.example/realms/company
  # Allowed tenant IDs if the issuer is the multi-tenant Entra endpoint, https://login.microsoftonline.com/common/v2.0.
  #oidcTenants: 11111111-2222-3333-4444-555555555555
  #oidcClientId: latchkey
  #oidcClientSecretFile: /etc/latchkey/provider.secret
  # Mapping from groups to roles. Quote a group name that contains commas: '"CN=ops,OU=groups,DC=company"=admin'.
  #oidcRoles: developers=editor, operators=admin
  #oidcNameClaim: preferred_username
  #oidcGroupsClaim: groups
  # Scopes to request. Defaults to those of openid, profile, email and groups that the provider supports.
  #oidcScopes: openid profile email
  # Personal tokens of an SSO user expire after this many days without an SSO sign-in.
  #oidcTokenDays: 7
  # CA certificate of the identity provider, if it is not in the JVM truststore.
  #oidcCa: /etc/latchkey/company-ca.crt
  #oidcCaPasswordFile: /etc/latchkey/company-ca.password

#bootstrap:
#  # If no user exists, the server creates this administrator before it accepts clients.
#  # Existing users are never changed. Store the password in a file that only the server can read.
#  adminUser: admin
#  adminPasswordFile: /etc/latchkey/admin.password
#  # A new cluster starts from this backup. It applies only if all servers are empty and have the same backup.
#  backupFile: /var/backups/latchkey/latchkey.backup

#log:
#  # Minimum level of log events: error, warn, info or debug.
#  level: info
#  # Format of the log on standard error: text, or json for one object per line.
#  format: text

# Omit this section for a single server.
#peers:
#  # All servers of the cluster, including this one. After the first membership change (latchkey members), the cluster
#  # stores its own member list, and this list is used only for discovery.
#  servers:
#    1: node1.example.com:2888
#    2: node2.example.com:2888
#    3: node3.example.com:2888
#    # optional, after a space: observer, weight=2, clients=[host:]port
#    #4: node4.example.com:2888 observer
#  # Bind address of the peer port. Defaults to the host in this server's entry.
#  address: 0.0.0.0
#  # Cluster name. Servers on different hosts must have the same cluster name and either a shared secret or TLS;
#  # otherwise they do not start. These settings are optional if all servers run on localhost.
#  cluster: orders-production
#  # Shared secret of at least 16 characters. It authenticates peers and protects frames from tampering, but does not
#  # encrypt them. Store it in a file that only the server can read, or in LATCHKEY_PEERS_SECRET.
#  secretFile: /etc/latchkey/peers.secret
#  # Mutual TLS, instead of or in addition to the secret (PEM, PKCS#12 or JKS). The certificate must be valid for the
#  # host in this server's entry.
#  tlsCertificate: /etc/latchkey/server.crt
#  tlsKey: /etc/latchkey/server.key
#  tlsPasswordFile: /etc/latchkey/server.password
#  tlsCa: /etc/latchkey/cluster-ca.crt
#  tlsCaPasswordFile: /etc/latchkey/cluster-ca.password
#  # CRL of that CA, in PEM or DER format.
#  tlsCrl: /etc/latchkey/cluster-ca.crl
#  # Maximum size of a peer frame, and maximum unsent data before a peer is disconnected, in bytes.
#  frameBytesMax: 16777216
#  unsentBytesMax: 268435456
#  # Disable peer authentication. Any host that can reach the peer port can then modify all data.
#  insecure: false

#engine:
#  # Engine tick, in milliseconds. The timeouts below are rounded up to whole ticks.
#  tickMs: 20
#  # Timeout without progress while synchronizing with the leader, in milliseconds.
#  initLimitMs: 10000
#  # Peer heartbeat timeout, in milliseconds. A killed server is detected immediately.
#  syncLimitMs: 1500
#  # Interval between scans for empty containers and expired TTL znodes, in milliseconds.
#  containerCheckMs: 60000
#  # Number of threads that serve clients, HTTP and peers. Defaults to half the number of CPUs, at most 8.
#  eventLoops: 4
#  # Maximum number and total size in bytes of uncommitted writes.
#  pendingMax: 20000
#  pendingBytesMax: 67108864
#  # Take a snapshot after this many transactions or bytes of transactions.
#  snapshotTxns: 100000
#  snapshotBytes: 134217728
#  snapshotsKept: 3
#  # Rate limits for writing snapshots to disk and for sending them to a lagging server, in bytes per second.
#  snapshotWriteBytesPerSecond: 16777216
#  snapshotSendBytesPerSecond: 134217728
#  # Use io_uring for sockets and small journal writes where Linux allows it, which lowers write and notification
#  # latency. Containers usually block io_uring; the server then uses epoll.
#  ioUring: true
#  # Use BoringSSL for TLS, which makes handshakes several times cheaper. auto excludes the ports that request
#  # certificates. true includes them, and requires clients and peers to have RSA, ECDSA P-256 or ECDSA P-384 keys.
#  nativeTls: auto
#  # For testing: start a new epoch every 255 transactions, at the end of the 32-bit counter, to exercise zxid rollover.
#  # The setting may differ between servers and restarts. It reduces throughput.
#  shortEpochs: false
