package io.latchkey.server.settings;

import io.latchkey.server.audit.AuditRetentionClass;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.peer.PeerCredentials;
import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.zab.runtime.PeerTransport;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The table of all settings. File keys, environment variables, flags, the help and the output of {@code config} are all
 * derived from it, in declaration order.
 */
public final class Settings {
    public static final String ENVIRONMENT_PREFIX = "LATCHKEY_";

    private static final int DAY_MS = 86_400_000;
    private static final int MIB = 1 << 20;

    static final List<String> DIGEST_ALGORITHMS = List.of(
            "SHA-1", "SHA-224", "SHA-256", "SHA-384", "SHA-512", "SHA3-224", "SHA3-256", "SHA3-384", "SHA3-512");

    /** Collects the settings as they are declared below. */
    private static final List<Setting<?>> DECLARED = new ArrayList<>();

    public static final Setting<Integer> ID =
            setting("id", SettingType.intRange(1, 254), "1", "ID of this server in peers.servers");

    public static final Setting<Path> DATA_DIR = setting(
            "data.dir", SettingType.path(), "data", "directory for the journal and snapshots; created if missing");
    public static final Setting<Path> LOG_DIR =
            path("data.logDir", "separate directory for the journal, for example on a dedicated disk");
    public static final Setting<Long> FREE_BYTES_MIN = setting(
            "data.freeBytesMin",
            SettingType.longRange(0, 1L << 50),
            "minimum free disk space in bytes, below which the server is read-only unless another voter has space; 0 disables the check."
                    + " Defaults to a tenth of the disk, at most 256 MiB");
    public static final Setting<Boolean> IGNORE_ZOOKEEPER = flag(
            "data.ignoreZooKeeper",
            false,
            "start with empty data even if the directory contains Apache ZooKeeper data");

    public static final Setting<String> CLIENT_ADDRESS = setting(
            "client.address",
            SettingType.host(),
            "127.0.0.1",
            "bind address of the client port; 0.0.0.0 for all interfaces");
    public static final Setting<Integer> CLIENT_PORT = setting(
            "client.port",
            SettingType.port().orNone(),
            "2181",
            "plaintext client port; 0 picks a free port, none disables it");
    public static final Setting<Integer> CLIENT_MAX_PER_ADDRESS = setting(
            "client.maxPerAddress",
            SettingType.intRange(0, 1_000_000),
            "60",
            "maximum connections per IP address; 0 for unlimited");
    public static final Setting<Integer> CLIENT_FRAME_BYTES_MAX = setting(
            "client.frameBytesMax",
            SettingType.intRange(4_096, 16 * MIB),
            "1048575",
            "maximum size of a client request, in bytes; must be the same on all servers. 16 MiB requires a heap of 512 MB");
    public static final Setting<Integer> CLIENT_TICK_TIME_MS = setting(
            "client.tickTimeMs",
            SettingType.intRange(10, DAY_MS),
            "2000",
            "base unit for the default session timeout range, in milliseconds");
    public static final Setting<Integer> CLIENT_MIN_SESSION_TIMEOUT_MS = setting(
            "client.minSessionTimeoutMs",
            SettingType.intRange(1, DAY_MS),
            "minimum session timeout, in milliseconds; defaults to 2 x tickTimeMs");
    public static final Setting<Integer> CLIENT_MAX_SESSION_TIMEOUT_MS = setting(
            "client.maxSessionTimeoutMs",
            SettingType.intRange(1, DAY_MS),
            "maximum session timeout, in milliseconds; defaults to 20 x tickTimeMs");
    public static final Setting<Integer> CLIENT_ROLLOUT_GRACE_MS = setting(
            "client.rolloutGraceMs",
            SettingType.intRange(100, 300_000),
            "10000",
            "time that a disconnected instance has to return before a rollout counts it as crashed, in milliseconds");
    public static final Setting<Set<String>> CLIENT_FOUR_LETTER_WORDS = setting(
            "client.fourLetterWords", SettingType.words(), "srvr", "enabled four-letter commands; * enables all");
    public static final Setting<String> CLIENT_SUPER_DIGEST = secret(
            "client.superDigest",
            SettingType.digest(),
            "user:base64(hash(user:password)) of the super user, who bypasses ACLs; see client.digestAlgorithm");
    public static final Setting<String> CLIENT_DIGEST_ALGORITHM = setting(
            "client.digestAlgorithm",
            SettingType.oneOf(DIGEST_ALGORITHMS.toArray(String[]::new)),
            "SHA-1",
            "hash algorithm of digest ACLs and client.superDigest; must be the same on all servers");
    public static final Setting<Boolean> CLIENT_DIGEST_ENABLED =
            flag("client.digestEnabled", true, "allow the digest scheme, for authentication and in new ACLs");
    public static final Setting<String> CLIENT_ENSEMBLE_NAMES = setting(
            "client.ensembleNames",
            SettingType.text(1, 1_024),
            "comma-separated cluster names that the ensemble authentication scheme accepts; any name if unset");
    public static final Setting<Boolean> CLIENT_TIMES_TO_LIVE =
            flag("client.ttlEnabled", true, "allow clients to create znodes with a time to live (TTL)");
    public static final Setting<Boolean> CLIENT_ENFORCE_QUOTA =
            flag("client.enforceQuota", false, "reject writes that exceed a hard quota");
    public static final Setting<Set<String>> CLIENT_MIXED_LOCK_PATHS = setting(
            "client.mixedLockPaths",
            SettingType.znodePaths(),
            "paths at and under which kazoo may share locks with other clients, which is safe only with its extra_lock_patterns; must be the same on all servers");
    public static final Setting<Boolean> CLIENT_READ_ONLY_MODE = flag(
            "client.readOnlyMode",
            false,
            "serve reads to clients that allow read-only mode while this server has no leader");
    public static final Setting<Boolean> CLIENT_RECONFIG =
            flag("client.reconfig", true, "allow the super user to change the membership with reconfig");
    public static final Setting<Boolean> CLIENT_SKIP_ACL =
            flag("client.skipAcl", false, "skip all ACL checks; once a user exists, roles still apply");
    public static final Setting<Integer> CLIENT_NEW_PER_SECOND_MAX = setting(
            "client.newPerSecondMax",
            SettingType.intRange(0, 1_000_000),
            "0",
            "maximum average rate of new connections per second; 0 for unlimited");
    public static final Setting<Boolean> CLIENT_SIGN_IN_REQUIRED = setting(
            "client.signInRequired",
            SettingType.flag(),
            "for a cluster without users: false serves every client, and true only SASL accounts and the super user;"
                    + " if unset, the client ports must be on loopback. Once a user exists, the role anonymous decides,"
                    + " but true still rejects unauthenticated clients");
    public static final Setting<Path> CLIENT_JAAS_FILE = path(
            "client.jaasFile",
            "ZooKeeper JAAS file whose users (user_bob=...) authenticate with SASL for ACLs; read at startup");
    public static final Setting<String> CLIENT_JAAS_SECTION = setting(
            "client.jaasSection",
            SettingType.text(1, 1_024),
            "Server",
            "section of client.jaasFile that defines the users");
    public static final Setting<Integer> CLIENT_TLS_PORT = setting(
            "client.tlsPort", SettingType.port(), "TLS client port, in addition to client.port; disabled if unset");
    public static final Setting<String> CLIENT_TLS_ADDRESS = setting(
            "client.tlsAddress", SettingType.host(), "bind address of client.tlsPort; defaults to client.address");
    public static final Certificate CLIENT_TLS_CERTIFICATE = certificate(
            "client.tls",
            "server certificate for client.tlsPort (PEM, PKCS#12 or JKS); defaults to http.tlsCertificate");
    public static final Authority CLIENT_TLS_AUTHORITY =
            authority("client.tls", "CA certificates for verifying client certificates (PEM, PKCS#12 or JKS)");
    public static final Setting<Path> CLIENT_TLS_REVOKED = revoked("client.tls");
    public static final Setting<Boolean> CLIENT_TLS_REVOKED_STRICT = flag(
            "client.tlsCrlStrict", false, "reject certificates of any CA that has no current CRL in client.tlsCrl");
    public static final Setting<String> CLIENT_TLS_CLIENT_AUTH = setting(
            "client.tlsClientAuth",
            SettingType.oneOf("none", "want", "need"),
            "none",
            "client certificate mode: want requests a certificate, need requires one");
    public static final Setting<String> CLIENT_TLS_USER = setting(
            "client.tlsUser",
            SettingType.oneOf("commonName", "dnsName", "email", "none"),
            "commonName",
            "certificate field that holds the user name, on the client port and the HTTP port");

    public static final Setting<Boolean> HTTP_ENABLED =
            flag("http.enabled", true, "serve the HTTP API and the admin UI");
    public static final Setting<String> HTTP_ADDRESS = setting(
            "http.address",
            SettingType.host(),
            "127.0.0.1",
            "bind address of the HTTP API and admin UI; a non-loopback address requires TLS and users");
    public static final Setting<Integer> HTTP_PORT =
            setting("http.port", SettingType.port(), "8080", "port of the HTTP API and admin UI; 0 picks a free port");
    public static final Setting<Integer> HTTP_HEALTH_PORT = setting(
            "http.healthPort",
            SettingType.port(),
            "unauthenticated plaintext port that serves only /livez and /readyz; disabled if unset");
    public static final Setting<Integer> HTTP_CONNECTIONS_MAX = setting(
            "http.connectionsMax",
            SettingType.intRange(1, 10_000_000),
            "maximum number of HTTP connections, and of requests in progress; by default derived from the heap size");
    public static final Setting<Integer> HTTP_WAITING_MAX = setting(
            "http.waitingMax",
            SettingType.intRange(1, 10_000_000),
            "maximum number of event streams and long polls, and of lock requests; by default 15/16 of"
                    + " http.connectionsMax");
    public static final Setting<Path> HTTP_ADMIN_KEY_FILE = path(
            "http.adminKeyFile",
            "file containing the admin key, which is required for operations such as force-release and"
                    + " membership changes; by default the server generates admin.key in data.dir");
    public static final Setting<String> HTTP_ADMIN_KEY = secret("http.adminKey", "the admin key");
    public static final Setting<Boolean> HTTP_ADMIN_KEY_REQUIRED = flag(
            "http.adminKeyRequired",
            true,
            "require the admin key; if false, any local user can perform those operations");
    public static final Certificate HTTP_TLS_CERTIFICATE = certificate(
            "http.tls", "server certificate (PEM, PKCS#12 or JKS); enables TLS for the HTTP API and admin UI");
    public static final Setting<Boolean> HTTP_INSECURE = flag(
            "http.insecure",
            false,
            "allow plaintext HTTP on non-loopback addresses, which exposes passwords and values");
    public static final Setting<Path> HTTP_AUDIT_FILE =
            path("http.auditFile", "file to which audit records are appended as JSON lines");
    public static final Setting<Map<AuditRetentionClass, Integer>> HTTP_AUDIT_KEEP = setting(
            "http.auditKeep",
            SettingType.auditLimits(),
            SettingType.AUDIT_LIMITS,
            "number of audit records to retain per kind, in addition to the newest 10000; must be the same on"
                    + " all servers");
    public static final Setting<PeerAddress> HTTP_AUDIT_SYSLOG = setting(
            "http.auditSyslog", SettingType.hostAndPort(), "syslog collector that receives the audit log over TLS");
    public static final Setting<Path> HTTP_AUDIT_SYSLOG_AUTHORITY = ca(
            "http.auditSyslog",
            "CA certificates for verifying the collector (PEM, PKCS#12 or JKS); defaults to the JVM truststore");
    public static final Certificate HTTP_AUDIT_SYSLOG_CERTIFICATE =
            certificate("http.auditSyslog", "client certificate to present to the collector (PEM, PKCS#12 or JKS)");
    public static final Authority HTTP_TLS_AUTHORITY = authority(
            "http.tls", "CA certificates for verifying client certificates on the HTTP port (PEM, PKCS#12 or JKS)");
    public static final Setting<Path> HTTP_TLS_REVOKED = revoked("http.tls");
    public static final Setting<Set<String>> HTTP_PROXIES = setting(
            "http.proxies",
            SettingType.proxies(),
            "",
            "IP addresses or CIDR ranges of proxies whose X-Forwarded-For and X-Forwarded-Proto headers are"
                    + " trusted");
    public static final Setting<SortedMap<String, URI>> HTTP_OTHER_CLUSTERS = setting(
            "http.otherClusters",
            SettingType.addresses(),
            "other clusters whose namespaces the admin UI also shows, as NAME=URL");
    public static final Setting<Path> HTTP_OTHER_CLUSTERS_AUTHORITY = ca(
            "http.otherClusters",
            "CA certificates for verifying the other clusters (PEM or JKS); defaults to the JVM truststore");
    public static final Authority HTTP_WEBHOOK_AUTHORITY = authority(
            "http.webhook",
            "CA certificates for verifying webhook receivers (PEM, PKCS#12 or JKS), in addition to the JVM truststore;"
                    + " read at startup");
    public static final Setting<PeerAddress> HTTP_WEBHOOK_PROXY =
            setting("http.webhookProxy", SettingType.httpProxy(), "HTTP proxy for webhook requests");
    public static final Setting<Set<String>> HTTP_WEBHOOK_NO_PROXY = setting(
            "http.webhookNoProxy",
            SettingType.domains(),
            "",
            "webhook receivers to connect to without the proxy; a domain includes its subdomains");
    public static final Setting<Boolean> HTTP_WEBHOOK_PROXY_RESOLVES = flag(
            "http.webhookProxyResolves",
            false,
            "send host names to the proxy instead of checked IP addresses; the proxy must then block link-local"
                    + " addresses");
    public static final Setting<String> HTTP_WEBHOOK_PROXY_USER = setting(
            "http.webhookProxyUser", SettingType.text(1, 1_024), "user name for Basic authentication at the proxy");
    public static final Setting<Path> HTTP_WEBHOOK_PROXY_PASSWORD_FILE =
            path("http.webhookProxyPasswordFile", "file containing the password for http.webhookProxyUser");
    public static final Setting<String> HTTP_WEBHOOK_PROXY_PASSWORD = password("http.webhookProxyPassword");
    public static final Setting<Integer> HTTP_STRICT_SECONDS = setting(
            "http.strictTransportSeconds",
            SettingType.intRange(0, Integer.MAX_VALUE),
            "31536000",
            "HSTS max-age in seconds, which applies to every port of the host; 0 clears the policy in browsers");
    public static final Setting<Integer> HTTP_SIGN_IN_IDLE_MS = setting(
            "http.signInIdleMs",
            SettingType.intRange(0, DAY_MS),
            "3600000",
            "idle timeout of a browser login, in milliseconds; 0 applies only the 12-hour maximum lifetime; must"
                    + " be the same on all servers");
    public static final Setting<Integer> HTTP_TOKEN_DAYS = setting(
            "http.tokenDays",
            SettingType.intRange(1, TokenLifetimePolicy.DAYS_MAX),
            "365",
            "default lifetime of new access tokens, in days; must be the same on all servers");
    public static final Setting<Integer> HTTP_TOKEN_DAYS_MAX = setting(
            "http.tokenDaysMax",
            SettingType.intRange(0, TokenLifetimePolicy.DAYS_MAX),
            "0",
            "maximum lifetime of new access tokens, in days; 0 allows non-expiring tokens; must be the same on"
                    + " all servers");
    public static final Setting<Integer> HTTP_PASSWORD_ROUNDS = setting(
            "http.passwordRounds",
            SettingType.intRange(10_000, 100_000_000),
            "600000",
            "PBKDF2 iterations for new passwords; higher values slow down both guessing and sign-in");
    public static final Setting<String> HTTP_URL = setting(
            "http.url",
            SettingType.text(8, 1_024),
            "public URL of the admin UI, such as https://config.example:8080; used for the OpenID Connect"
                    + " redirect");
    public static final Setting<String> HTTP_OIDC_ISSUER = setting(
            "http.oidcIssuer",
            SettingType.text(8, 1_024),
            "issuer URL of the OpenID Connect provider for single sign-on");
    public static final Setting<String> HTTP_OIDC_TENANTS = setting(
            "http.oidcTenants",
            SettingType.text(0, 10_000),
            "",
            "allowed tenant IDs, for a multi-tenant Microsoft Entra issuer");
    public static final Setting<String> HTTP_OIDC_CLIENT_ID =
            setting("http.oidcClientId", SettingType.text(1, 1_024), "OpenID Connect client ID");
    public static final Setting<Path> HTTP_OIDC_CLIENT_SECRET_FILE =
            path("http.oidcClientSecretFile", "file containing the OpenID Connect client secret");
    public static final Setting<String> HTTP_OIDC_CLIENT_SECRET = secret("http.oidcClientSecret", "the client secret");
    public static final Setting<String> HTTP_OIDC_ROLES = setting(
            "http.oidcRoles",
            SettingType.text(0, 100_000),
            "",
            "mapping from provider groups to roles, such as developers=editor, \"CN=ops,DC=company\"=admin");
    public static final Setting<String> HTTP_OIDC_NAME_CLAIM = setting(
            "http.oidcNameClaim", SettingType.text(1, 100), "preferred_username", "claim that holds the user name");
    public static final Setting<String> HTTP_OIDC_GROUPS_CLAIM = setting(
            "http.oidcGroupsClaim",
            SettingType.text(1, 300),
            "groups",
            "claim that holds the groups, such as realm_access.roles");
    public static final Setting<String> HTTP_OIDC_SCOPES = setting(
            "http.oidcScopes",
            SettingType.text(1, 1_024),
            "scopes to request, such as openid profile; defaults to those of openid, profile, email and groups"
                    + " that the provider supports");
    public static final Setting<Integer> HTTP_OIDC_TOKEN_DAYS = setting(
            "http.oidcTokenDays",
            SettingType.intRange(0, TokenLifetimePolicy.DAYS_MAX),
            "7",
            "days after a user's last single sign-on until their personal tokens expire; 0 for never; must be"
                    + " the same on all servers");
    public static final Authority HTTP_OIDC_AUTHORITY = authority(
            "http.oidc",
            "CA certificates for verifying the identity provider (PEM, PKCS#12 or JKS); defaults to the JVM"
                    + " truststore");

    public static final Setting<Path> BOOTSTRAP_ADMIN_PASSWORD_FILE = path(
            "bootstrap.adminPasswordFile",
            "file containing the first administrator's password; if no user exists, the server creates this user"
                    + " before it accepts clients");
    public static final Setting<String> BOOTSTRAP_ADMIN_USER =
            setting("bootstrap.adminUser", SettingType.text(1, 100), "admin", "name of the first administrator");
    public static final Setting<Path> BOOTSTRAP_BACKUP_FILE = path(
            "bootstrap.backupFile",
            "backup that a new cluster starts from, or a directory whose newest backup is used; applies only if all"
                    + " servers are empty and have the same backup");

    public static final Setting<String> LOG_LEVEL = setting(
            "log.level",
            SettingType.oneOf("error", "warn", "info", "debug"),
            "info",
            "minimum level of log events: error, warn, info or debug");
    public static final Setting<String> LOG_FORMAT = setting(
            "log.format",
            SettingType.oneOf("text", "json"),
            "text",
            "log format: text, or json for one object per line");

    public static final Setting<SortedMap<Integer, MemberSpec>> PEERS_SERVERS = setting(
            "peers.servers",
            SettingType.servers(),
            "initial members as comma-separated id=host:port; defaults to a single server");
    public static final Setting<String> PEERS_ADDRESS = setting(
            "peers.address",
            SettingType.host(),
            "bind address of the peer port; defaults to the host in this server's entry");
    public static final Setting<String> PEERS_CLUSTER = setting(
            "peers.cluster",
            SettingType.name(PeerCredentials.CLUSTER_CHARS_MAX),
            "cluster name; must be the same on all servers");
    public static final Setting<Path> PEERS_SECRET_FILE =
            path("peers.secretFile", "file containing the shared secret that authenticates peers");
    public static final Setting<String> PEERS_SECRET = secret("peers.secret", "the shared secret");
    public static final Certificate PEERS_TLS_CERTIFICATE = certificate(
            "peers.tls", "this server's certificate (PEM, PKCS#12 or JKS); enables mutual TLS between peers");
    public static final Authority PEERS_TLS_AUTHORITY =
            authority("peers.tls", "CA certificates for verifying peers (PEM, PKCS#12 or JKS)");
    public static final Setting<Path> PEERS_TLS_REVOKED = revoked("peers.tls");
    public static final Setting<Boolean> PEERS_INSECURE =
            flag("peers.insecure", false, "allow unauthenticated peers on other machines");
    public static final Setting<Integer> PEERS_FRAME_BYTES_MAX = setting(
            "peers.frameBytesMax",
            SettingType.intRange(PeerTransport.FRAME_BYTES_MAX, 256 * MIB),
            "16777216",
            "maximum size of a peer frame, in bytes; raised if necessary to fit the largest possible transaction");
    public static final Setting<Long> PEERS_UNSENT_BYTES_MAX = setting(
            "peers.unsentBytesMax",
            SettingType.longRange(MIB, 64L << 30),
            "268435456",
            "maximum unsent bytes per peer before the link is reset");

    public static final Setting<Integer> ENGINE_TICK_MS = setting(
            "engine.tickMs",
            SettingType.intRange(1, 1_000),
            "20",
            "engine tick interval, in milliseconds; must be the same on all servers");
    public static final Setting<Integer> ENGINE_INIT_LIMIT_MS = setting(
            "engine.initLimitMs",
            SettingType.intRange(100, DAY_MS),
            "10000",
            "inactivity timeout while a follower synchronizes, in milliseconds");
    public static final Setting<Integer> ENGINE_SYNC_LIMIT_MS = setting(
            "engine.syncLimitMs", SettingType.intRange(100, DAY_MS), "1500", "peer heartbeat timeout, in milliseconds");
    public static final Setting<Integer> ENGINE_EVENT_LOOPS = setting(
            "engine.eventLoops",
            SettingType.intRange(1, 64),
            "number of event loop threads for clients, HTTP and peers; defaults to half the processors, at most 8");
    public static final Setting<Integer> ENGINE_PENDING_MAX = setting(
            "engine.pendingMax", SettingType.intRange(1, 10_000_000), "20000", "maximum number of uncommitted writes");
    public static final Setting<Long> ENGINE_PENDING_BYTES_MAX = setting(
            "engine.pendingBytesMax",
            SettingType.longRange(MIB, 64L << 30),
            "67108864",
            "maximum total size of uncommitted writes, in bytes");
    public static final Setting<Integer> ENGINE_SNAPSHOT_TXNS = setting(
            "engine.snapshotTxns",
            SettingType.intRange(1, Integer.MAX_VALUE),
            "100000",
            "take a snapshot after this many transactions");
    public static final Setting<Long> ENGINE_SNAPSHOT_BYTES = setting(
            "engine.snapshotBytes",
            SettingType.longRange(1, 1L << 40),
            "134217728",
            "take a snapshot after this many bytes of transactions");
    public static final Setting<Integer> ENGINE_SNAPSHOTS_KEPT =
            setting("engine.snapshotsKept", SettingType.intRange(1, 1_000), "3", "number of snapshots to retain");
    public static final Setting<Long> ENGINE_SNAPSHOT_WRITE_BYTES_PER_SECOND = setting(
            "engine.snapshotWriteBytesPerSecond",
            SettingType.longRange(MIB, 1L << 40),
            "16777216",
            "rate limit for writing snapshots, in bytes per second, which leaves disk bandwidth for the journal");
    public static final Setting<Long> ENGINE_SNAPSHOT_SEND_BYTES_PER_SECOND = setting(
            "engine.snapshotSendBytesPerSecond",
            SettingType.longRange(MIB, 1L << 40),
            "134217728",
            "rate limit for sending a snapshot to a lagging server, in bytes per second");
    public static final Setting<Integer> ENGINE_CONTAINER_CHECK_MS = setting(
            "engine.containerCheckMs",
            SettingType.intRange(1, DAY_MS),
            "60000",
            "interval between scans for empty containers and expired TTL znodes, in milliseconds");
    public static final Setting<Boolean> ENGINE_SHORT_EPOCHS = flag(
            "engine.shortEpochs",
            false,
            "for testing: start a new epoch every 255 transactions, at the end of the counter range");
    public static final Setting<Boolean> ENGINE_IO_URING =
            flag("engine.ioUring", true, "use io_uring for sockets and small journal writes where Linux permits it");
    public static final Setting<String> ENGINE_NATIVE_TLS = setting(
            "engine.nativeTls",
            SettingType.oneOf("auto", "true", "false"),
            "auto",
            "use BoringSSL for TLS: auto uses the JDK on ports that request certificates, and false on all ports");

    public static final List<Setting<?>> ALL = withProvided();

    /** The settings for one of this server's certificates and its password. */
    public record Certificate(
            Setting<Path> file, Setting<Path> key, Setting<Path> passwordFile, Setting<String> password) {}

    /** The settings for a CA file and its password. */
    public record Authority(Setting<Path> file, Setting<Path> passwordFile, Setting<String> password) {}

    private Settings() {}

    /** Adds the settings of other modules, each at the end of its section. */
    private static List<Setting<?>> withProvided() {
        List<Setting<?>> all = new ArrayList<>(DECLARED);
        for (SettingsProvider provider : ServiceLoader.load(SettingsProvider.class, Settings.class.getClassLoader())) {
            for (Setting<?> setting : provider.settings()) {
                int position = all.size();
                while (position > 0 && !all.get(position - 1).section().equals(setting.section())) {
                    position--;
                }
                all.add(position == 0 ? all.size() : position, setting);
            }
        }
        return List.copyOf(all);
    }

    private static Certificate certificate(String port, String help) {
        return new Certificate(
                path(port + "Certificate", help),
                path(port + "Key", "private key (PEM), if it is not in the certificate file"),
                path(port + "PasswordFile", "file containing the password for " + port + "Certificate or its key"),
                password(port + "Password"));
    }

    private static Authority authority(String prefix, String help) {
        String name = prefix + "Ca";
        return new Authority(
                ca(prefix, help),
                path(name + "PasswordFile", "file containing the password for " + name),
                password(name + "Password"));
    }

    private static Setting<Path> ca(String prefix, String help) {
        return path(prefix + "Ca", help);
    }

    private static Setting<Path> revoked(String port) {
        return path(
                port + "Crl",
                "CRL file, or directory of CRL files (PEM or DER), with the revoked certificates of the CAs in " + port
                        + "Ca");
    }

    private static Setting<Path> path(String name, String help) {
        return setting(name, SettingType.path(), help);
    }

    private static Setting<Boolean> flag(String name, boolean fallback, String help) {
        return setting(name, SettingType.flag(), Boolean.toString(fallback), help);
    }

    /** Declares a file password, which is chosen by the file's creator. */
    private static Setting<String> password(String name) {
        return secret(name, SettingType.text(0, 1_024), "the password as a literal value, instead of " + name + "File");
    }

    private static Setting<String> secret(String name, String what) {
        return declare(Setting.literalSecret(name, what));
    }

    private static Setting<String> secret(String name, SettingType<String> kind, String help) {
        return declare(new Setting<>(name, kind, null, help, true));
    }

    /** Declares a setting without a default, whose {@code help} describes the behavior when unset. */
    private static <T> Setting<T> setting(String name, SettingType<T> kind, String help) {
        return declare(new Setting<>(name, kind, null, help, false));
    }

    private static <T> Setting<T> setting(String name, SettingType<T> kind, String fallback, String help) {
        return declare(new Setting<>(name, kind, fallback, help, false));
    }

    private static <T> Setting<T> declare(Setting<T> setting) {
        DECLARED.add(setting);
        return setting;
    }

    /** @throws IllegalArgumentException if there is no such setting */
    public static Setting<?> require(String name) {
        Setting<?> setting = byName(name);
        if (setting == null) {
            throw new IllegalArgumentException("unknown setting " + name);
        }
        return setting;
    }

    static @Nullable Setting<?> byName(String name) {
        for (Setting<?> setting : ALL) {
            if (setting.name().equals(name)) {
                return setting;
            }
        }
        return null;
    }
}
