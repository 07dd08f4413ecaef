# Configuration of one Latchkey node. Every line that is commented out shows the default.
# A flag (--client-port) wins over the environment (LATCHKEY_CLIENT_PORT), which wins over this file.
# 'latchkey config --config latchkey.yaml --effective' shows what comes of all of them.

# This server's id in peers.servers, 1 to 254. No two servers of an ensemble may have the same.
#id: 1

data:
  # Journal and snapshots. Relative paths start where the program is started; the service is started in /var/lib/latchkey,
  # so its data is in /var/lib/latchkey/data.
  dir: data
  # The journal, if it is to be on a disk of its own.
  #logDir: data
  # With less free space on the disk, in bytes, clients can only read; 0 for no limit. Usually a tenth of the disk, at most
  # 256 MiB.
  #freeBytesMin: 268435456
  # Start with an empty tree although data of Apache ZooKeeper is in the same place.
  #ignoreZooKeeper: false

client:
  # Who may connect: 127.0.0.1 is this machine only, 0.0.0.0 everybody who reaches it.
  #address: 127.0.0.1
  # none: clients connect by TLS alone, to tlsPort.
  #port: 2181
  # Connections from one address; 0 for no limit.
  #maxPerAddress: 60
  # The longest request, in bytes.
  #frameBytesMax: 1048575
  # Session timeouts are kept within bounds, which are 2 and 20 of these unless they are set.
  #tickTimeMs: 2000
  #minSessionTimeoutMs: 4000
  #maxSessionTimeoutMs: 40000
  # Those of ZooKeeper's four-letter words that are answered; "*" for all.
  #fourLetterWords: [srvr]
  # The user to whom no ACL applies: user:base64(sha1(user:password)). Better in LATCHKEY_CLIENT_SUPER_DIGEST.
  #superDigest: root:<28 characters>
  # Whether clients may make nodes with a time to live.
  #timesToLive: true
  # Whether writes beyond a hard quota are refused. Beyond a soft one they are named in the log.
  #enforceQuota: false
  # Whether clients that allow it may read while this server has no leader.
  #readOnlyMode: false
  # Whether the super user may change the members by ZooKeeper's reconfig.
  #reconfig: true
  # true: no ACL applies to anybody.
  #skipAcl: false
  # Connections that may come in a second, on average; 0 for no limit.
  #newPerSecondMax: 0
  # The JAAS file of a ZooKeeper, whose users sign in by SASL, and the section that has them.
  #jaasFile: /etc/zookeeper/jaas.conf
  #jaasSection: Server
  # A port for clients that speak TLS, beside the other one, at the same address unless one is named.
  #tlsPort: 2281
  #tlsAddress: 0.0.0.0
  # Its certificate, in PEM, PKCS#12 or JKS; unless set, that of http.tlsCertificate. A password is better in a file.
  #tlsCertificate: /etc/latchkey/server.crt
  #tlsKey: /etc/latchkey/server.key
  #tlsPasswordFile: /etc/latchkey/server.password
  # Certificates of clients: none, want or need; who must have signed them, and whom these authorities have revoked (CRL).
  #tlsClientAuth: none
  #tlsAuthority: /etc/latchkey/clients.crt
  #tlsAuthorityPasswordFile: /etc/latchkey/clients.password
  #tlsRevoked: /etc/latchkey/clients.crl
  # true: refuses also whom no list judges, because his authority has none there or it is out of date.
  #tlsRevokedStrict: false
  # Where a certificate has the name of its user: commonName, dnsName or email; none: certificates sign nobody in.
  #tlsUser: commonName
  # true: who has not signed in is refused.
  #signInRequired: false

http:
  # HTTP API and admin UI. Another address than loopback takes a first user (latchkey users add) and a certificate.
  #enabled: true
  #address: 127.0.0.1
  #port: 8080
  # A port that answers /livez and /readyz alone, at all addresses, to everybody: for those who start and stop servers.
  #healthPort: 8081
  # Maximum number of connections, and of those that wait in an event stream or long poll. By default both are derived from
  # the heap size; 'latchkey status' shows them. Probes, metrics and lease renewals are served above the limit.
  #connectionsMax: 4000
  #waitingMax: 3750
  # Only who has the administrator's key takes locks away, changes members or moves leadership. The server's user and root
  # have it: it is made at the first start, admin.key in the data directory. To choose one for others, of at least 16
  # characters, put it into a file that only the server and administrators can read.
  #adminKeyFile: /etc/latchkey/admin.key
  # false: everybody on this machine may do these things.
  #adminKeyRequired: true
  # Certificate of this server, in PEM, PKCS#12 or JKS; HTTP speaks TLS then. A password is better in a file.
  #tlsCertificate: /etc/latchkey/server.crt
  #tlsKey: /etc/latchkey/server.key
  #tlsPasswordFile: /etc/latchkey/server.password
  # Who has signed the certificates of programs that sign in by one, and whom these authorities have revoked (CRL).
  #tlsAuthority: /etc/latchkey/clients.crt
  #tlsAuthorityPasswordFile: /etc/latchkey/clients.password
  #tlsRevoked: /etc/latchkey/clients.crl
  # true: passwords and values may pass the network in clear text.
  #insecure: false
  # HSTS max-age in seconds, which applies to every port of the host. 0 clears the policy in browsers.
  #strictTransportSeconds: 31536000
  # Proxies, by address or network, that are believed about whom they pass on (X-Forwarded-For, X-Forwarded-Proto).
  #proxies: [10.0.0.5, 192.168.0.0/16]
  # Clusters whose namespaces the admin UI shows beside those of this one, and who has signed their certificates.
  #otherClusters: {staging: "https://latchkey.staging.example:8080"}
  #otherClustersAuthority: /etc/latchkey/ca.crt
  # Other configuration centers whose clients are served too. Those of Nacos from version 2 on look for gRPC 1,000 above port.
  #clientsOf: [nacos, apollo, spring-cloud-config]
  #nacosGrpcPort: 9080
  # Of this secret, the same on all servers, those of Apollo's clients are made.
  #apolloKeyFile: /etc/latchkey/apollo.key
  # What a guess of a password costs, and a sign-in too; and when a browser that nobody uses has to sign in again.
  #passwordRounds: 600000
  #signInIdleMs: 3600000
  # After how many days new tokens end whose makers say nothing else, and how long any may live at most (0: for ever).
  #tokenDays: 365
  #tokenDaysMax: 0
  # Gets a line of JSON for each record of who did what.
  #auditFile: /var/log/latchkey/audit.json
  # Gets the same by syslog over TLS.
  #auditSyslog: siem.example:6514
  #auditSyslogAuthority: /etc/latchkey/ca.crt
  # What to show to the collector, if it asks for a certificate.
  #auditSyslogCertificate: /etc/latchkey/server.crt
  #auditSyslogKey: /etc/latchkey/server.key
  #auditSyslogPasswordFile: /etc/latchkey/server.password
  # How many older records of a kind are kept beside the newest 10,000.
  #auditKeep: {administration: 10000, namespaces: 5000, changes: 5000, sign-ins: 2000, reads: 5000}
  # People may sign in with an OpenID Connect provider, which sends them back to this address.
  #url: https://config.example:8080
  #oidcIssuer: https://login.example/realms/company
  # Who is let in if that is Entra's address for all companies, https://login.microsoftonline.com/common/v2.0.
  #oidcTenants: 11111111-2222-3333-4444-555555555555
  #oidcClientId: latchkey
  #oidcClientSecretFile: /etc/latchkey/provider.secret
  # Its groups and their roles. A group whose name has commas stands in quotes: '"CN=ops,OU=groups,DC=company"=admin'.
  #oidcRoles: developers=editor, operators=admin
  #oidcNameClaim: preferred_username
  #oidcGroupsClaim: groups
  # What it is asked for; unless set, those of openid, profile, email and groups that it has.
  #oidcScopes: openid profile email
  # After how many days without a sign-in there somebody's own tokens end.
  #oidcTokenDays: 7
  # Who has signed its certificate, if Java does not trust them.
  #oidcAuthority: /etc/latchkey/company-ca.crt
  #oidcAuthorityPasswordFile: /etc/latchkey/company-ca.password

# Leave this out for a server that is alone.
#peers:
#  # All servers of the ensemble, this one included. Once members were added or removed (latchkey members), the ensemble
#  # itself knows them; the list then only tells a server where to look for the others.
#  servers:
#    1: node1.example.com:2888
#    2: node2.example.com:2888
#    3: node3.example.com:2888
#    # after a space: observer, weight=2, clients=[host:]port
#    #4: node4.example.com:2888 observer
#  # Where to listen for them; else at the host of this server's own entry.
#  address: 0.0.0.0
#  # Who belongs together. Servers on several machines need a name of the cluster, and a secret or TLS, the same on all;
#  # without them a server does not start. On one machine (localhost) all of it may be left out.
#  cluster: orders-production
#  # At least 16 characters: keeps strangers out and frames from being changed on the way. Nothing is encrypted. Better
#  # in a file of its own that only the server can read, or in LATCHKEY_PEERS_SECRET.
#  secretFile: /etc/latchkey/peers.secret
#  # Mutual TLS instead of the secret, or beside it: PEM, PKCS#12 or JKS. The certificate must name the
#  # host of this server's entry.
#  tlsCertificate: /etc/latchkey/server.crt
#  tlsKey: /etc/latchkey/server.key
#  tlsPasswordFile: /etc/latchkey/server.password
#  tlsAuthority: /etc/latchkey/cluster-ca.crt
#  tlsAuthorityPasswordFile: /etc/latchkey/cluster-ca.password
#  # What that authority has revoked (CRL), in PEM or DER.
#  tlsRevoked: /etc/latchkey/cluster-ca.crl
#  # The longest frame between servers, and what one may leave unread before its link is broken, in bytes.
#  frameBytesMax: 16777216
#  unsentBytesMax: 268435456
#  # true: servers on other machines need not prove anything. Whoever reaches the peer port can then change every value.
#  insecure: false

#engine:
#  # The engine's measure of time, in milliseconds. The limits below are counted in it, rounded up.
#  tickMs: 20
#  # Silence after which synchronizing with a leader is given up.
#  initLimitMs: 10000
#  # Silence after which servers give each other up. A server that is killed is missed at once.
#  syncLimitMs: 1500
#  # How often to look for empty containers, and for nodes whose time to live is over.
#  containerCheckMs: 60000
#  # Threads that serve clients, HTTP and peers. Unless set, half as many as there are processors, 8 at most.
#  eventLoops: 4
#  # Writes that may wait for their commit, and what they may weigh, in bytes.
#  pendingMax: 20000
#  pendingBytesMax: 67108864
#  # A snapshot is taken after so many transactions, or so many bytes of them.
#  snapshotTxns: 100000
#  snapshotBytes: 134217728
#  snapshotsKept: 3
#  # How fast snapshots go to the disk, and to a server that lacks much, in bytes a second.
#  snapshotWriteBytesPerSecond: 16777216
#  snapshotSendBytesPerSecond: 134217728
#  # Whether sockets, and the journal's small writes, use io_uring, where Linux allows it: a client that waits for one write
#  # then waits less, and many watchers hear of a change sooner. Containers forbid it, as a rule; then epoll is used.
#  ioUring: true
#  # For tests: true makes the leader begin a new epoch every 255 transactions, at the end of the 32-bit counter, to show
#  # that nobody notices. It may differ between servers, and change at any restart. It costs some throughput.
#  shortEpochs: false
