package io.latchkey.server.settings;

import io.latchkey.server.access.AuditKind;
import io.latchkey.server.access.TokenLives;
import io.latchkey.server.http.request.OtherCenters.OtherCenter;
import io.latchkey.server.ops.ServerEntry;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.peer.PeerCredentials;
import io.latchkey.zab.runtime.PeerTransport;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The table of all settings. Files, environment, flags, the help and the output of {@code config} are all made from it,
 * in the order in which they stand here.
 */
public final class Settings {
    public static final String ENVIRONMENT_PREFIX = "LATCHKEY_";

    private static final int DAY_MS = 86_400_000;
    private static final int MIB = 1 << 20;

    /** Gets each setting when it is declared below. */
    private static final List<Setting<?>> DECLARED = new ArrayList<>();

    public static final Setting<Integer> ID =
            setting("id", Kind.small(1, 254), "1", "this server's id in peers.servers");

    public static final Setting<Path> DATA_DIR =
            setting("data.dir", Kind.path(), "data", "directory of journal and snapshots; made when it is missing");
    public static final Setting<Path> LOG_DIR =
            path("data.logDir", "directory of the journal, if on another disk than data.dir");
    public static final Setting<Long> FREE_BYTES_MIN = setting(
            "data.freeBytesMin",
            Kind.whole(0, 1L << 50),
            "with less free space on the disk clients can only read; 0 for no limit. Usually a tenth of the"
                    + " disk, at most 256 MiB");
    public static final Setting<Boolean> IGNORE_ZOOKEEPER = flag(
            "data.ignoreZooKeeper",
            false,
            "start with an empty tree although data of Apache ZooKeeper is in the same place");

    public static final Setting<String> CLIENT_ADDRESS =
            setting("client.address", Kind.host(), "127.0.0.1", "address for clients; 0.0.0.0: all of this machine");
    public static final Setting<Integer> CLIENT_PORT = setting(
            "client.port",
            Kind.port().orNone(),
            "2181",
            "port for clients without TLS; 0: any that is free; none: only client.tlsPort");
    public static final Setting<Integer> CLIENT_MAX_PER_ADDRESS = setting(
            "client.maxPerAddress", Kind.small(0, 1_000_000), "60", "connections from one address; 0: no limit");
    public static final Setting<Integer> CLIENT_FRAME_BYTES_MAX =
            setting("client.frameBytesMax", Kind.small(4_096, MIB), "1048575", "longest request of a client, in bytes");
    public static final Setting<Integer> CLIENT_TICK_TIME_MS = setting(
            "client.tickTimeMs", Kind.small(10, DAY_MS), "2000", "what bounds of session timeouts are derived from");
    public static final Setting<Integer> CLIENT_MIN_SESSION_TIMEOUT_MS =
            setting("client.minSessionTimeoutMs", Kind.small(1, DAY_MS), "shortest session timeout; else 2 tickTimeMs");
    public static final Setting<Integer> CLIENT_MAX_SESSION_TIMEOUT_MS =
            setting("client.maxSessionTimeoutMs", Kind.small(1, DAY_MS), "longest session timeout; else 20 tickTimeMs");
    public static final Setting<Set<String>> CLIENT_FOUR_LETTER_WORDS = setting(
            "client.fourLetterWords", Kind.words(), "srvr", "commands of four letters that are answered; *: all");
    public static final Setting<String> CLIENT_SUPER_DIGEST = secret(
            "client.superDigest", Kind.digest(), "user:base64(sha1(user:password)) of the user to whom no ACL applies");
    public static final Setting<Boolean> CLIENT_TIMES_TO_LIVE =
            flag("client.timesToLive", true, "whether clients may make nodes with a time to live");
    public static final Setting<Boolean> CLIENT_ENFORCE_QUOTA =
            flag("client.enforceQuota", false, "whether writes beyond a hard quota are refused");
    public static final Setting<Boolean> CLIENT_READ_ONLY_MODE = flag(
            "client.readOnlyMode", false, "whether clients that allow it may read while this server has no leader");
    public static final Setting<Boolean> CLIENT_RECONFIG =
            flag("client.reconfig", true, "whether the super user may change the members by reconfig");
    public static final Setting<Boolean> CLIENT_SKIP_ACL = flag(
            "client.skipAcl", false, "whether to ignore all ACLs, so that every client may read and change everything");
    public static final Setting<Integer> CLIENT_NEW_PER_SECOND_MAX = setting(
            "client.newPerSecondMax",
            Kind.small(0, 1_000_000),
            "0",
            "connections that may come in a second, on average; 0: no limit");
    public static final Setting<Boolean> CLIENT_SIGN_IN_REQUIRED = flag(
            "client.signInRequired",
            false,
            "whether to refuse clients that have not signed in; first check in the list of sessions which do not");
    public static final Setting<Path> CLIENT_JAAS_FILE = path(
            "client.jaasFile",
            "JAAS file of a ZooKeeper: its users (user_bob=...) sign in by SASL, for ACLs; read at the start");
    public static final Setting<String> CLIENT_JAAS_SECTION = setting(
            "client.jaasSection", Kind.text(1, 1_024), "Server", "the section of client.jaasFile that has them");
    public static final Setting<Integer> CLIENT_TLS_PORT = setting(
            "client.tlsPort",
            Kind.port(),
            "port for clients that speak TLS, beside client.port; without it there is none");
    public static final Setting<String> CLIENT_TLS_ADDRESS =
            setting("client.tlsAddress", Kind.host(), "address of client.tlsPort; else that of client.port");
    public static final Certificate CLIENT_TLS_CERTIFICATE = certificate(
            "client.tls", "PEM, PKCS#12 or JKS: certificate for client.tlsPort; else that of http.tlsCertificate");
    public static final Authority CLIENT_TLS_AUTHORITY =
            authority("client.tlsAuthority", "PEM, PKCS#12 or JKS: who must have signed the certificates of clients");
    public static final Setting<Path> CLIENT_TLS_REVOKED = revoked("client.tls");
    public static final Setting<Boolean> CLIENT_TLS_REVOKED_STRICT = flag(
            "client.tlsRevokedStrict",
            false,
            "whether client.tlsRevoked needs a current list of each authority: else its certificates are refused");
    public static final Setting<String> CLIENT_TLS_CLIENT_AUTH = setting(
            "client.tlsClientAuth",
            Kind.oneOf("none", "want", "need"),
            "none",
            "whether clients are asked for a certificate (want), and refused without (need)");
    public static final Setting<String> CLIENT_TLS_USER = setting(
            "client.tlsUser",
            Kind.oneOf("commonName", "dnsName", "email", "none"),
            "commonName",
            "which name in a client's certificate is the user who signs in by it, here and at http.port");

    public static final Setting<Boolean> HTTP_ENABLED =
            flag("http.enabled", true, "whether to serve HTTP API and admin UI");
    public static final Setting<String> HTTP_ADDRESS = setting(
            "http.address",
            Kind.host(),
            "127.0.0.1",
            "address of HTTP API and admin UI; beyond loopback with TLS and users only");
    public static final Setting<Integer> HTTP_PORT =
            setting("http.port", Kind.port(), "8080", "port of HTTP API and admin UI; 0: any that is free");
    public static final Setting<Integer> HTTP_HEALTH_PORT = setting(
            "http.healthPort",
            Kind.port(),
            "port that answers /livez and /readyz alone, to everybody and in clear text; without it there is none");
    public static final Setting<Integer> HTTP_CONNECTIONS_MAX = setting(
            "http.connectionsMax",
            Kind.small(1, 10_000_000),
            "maximum number of HTTP connections, and of requests in progress; by default derived from the heap size");
    public static final Setting<Integer> HTTP_WAITING_MAX = setting(
            "http.waitingMax",
            Kind.small(1, 10_000_000),
            "maximum number of event streams and long polls, and of lock requests; by default 15/16 of"
                    + " http.connectionsMax");
    public static final Setting<Path> HTTP_ADMIN_KEY_FILE = path(
            "http.adminKeyFile",
            "file with the key without which nobody takes locks away or changes members; without it, the server"
                    + " makes one: admin.key in data.dir");
    public static final Setting<String> HTTP_ADMIN_KEY = secret("http.adminKey", "the key");
    public static final Setting<Boolean> HTTP_ADMIN_KEY_REQUIRED = flag(
            "http.adminKeyRequired",
            true,
            "whether that takes the key; false: everybody who can log in to the machine may do it");
    public static final Certificate HTTP_TLS_CERTIFICATE = certificate(
            "http.tls", "PEM, PKCS#12 or JKS: certificate of this server; HTTP API and admin UI speak TLS then");
    public static final Setting<Boolean> HTTP_INSECURE = flag(
            "http.insecure",
            false,
            "whether passwords and values may pass the network in clear text, at other addresses than loopback");
    public static final Setting<Path> HTTP_AUDIT_FILE = path(
            "http.auditFile",
            "file that gets a line of JSON for each record of the audit trail, for those who collect logs");
    public static final Setting<Map<AuditKind, Integer>> HTTP_AUDIT_KEEP = setting(
            "http.auditKeep",
            Kind.auditLimits(),
            Kind.AUDIT_LIMITS,
            "how many older records of a kind are kept beside the newest 10000 of the audit trail; the same on"
                    + " all servers");
    public static final Setting<PeerAddress> HTTP_AUDIT_SYSLOG = setting(
            "http.auditSyslog",
            Kind.hostAndPort(),
            "collector that gets each record of the audit trail by syslog over TLS");
    public static final Setting<Path> HTTP_AUDIT_SYSLOG_AUTHORITY = path(
            "http.auditSyslogAuthority",
            "PEM, PKCS#12 or JKS: who has signed the collector's certificate; else those whom Java trusts");
    public static final Certificate HTTP_AUDIT_SYSLOG_CERTIFICATE = certificate(
            "http.auditSyslog", "PEM, PKCS#12 or JKS: certificate to show to the collector, if it asks for one");
    public static final Authority HTTP_TLS_AUTHORITY = authority(
            "http.tlsAuthority",
            "PEM, PKCS#12 or JKS: who has signed the certificates of programs that sign in by one");
    public static final Setting<Path> HTTP_TLS_REVOKED = revoked("http.tls");
    public static final Setting<Set<String>> HTTP_PROXIES = setting(
            "http.proxies",
            Kind.proxies(),
            "",
            "proxies, by address or network, whose X-Forwarded-For and X-Forwarded-Proto count");
    /** All that {@link #HTTP_CLIENTS_OF} can have. */
    public static final String ALL_CENTERS = OtherCenter.allWords();

    public static final Setting<Set<OtherCenter>> HTTP_CLIENTS_OF =
            setting("http.clientsOf", Kind.centers(), "", "other configuration centers, whose clients are served too");
    public static final Setting<Path> HTTP_APOLLO_KEY_FILE = path(
            "http.apolloKeyFile",
            "file with a secret, the same on all servers: of it the secrets of Apollo's clients are made");
    public static final Setting<String> HTTP_APOLLO_KEY = secret("http.apolloKey", "the secret");
    public static final Setting<Integer> HTTP_NACOS_GRPC_PORT = setting(
            "http.nacosGrpcPort",
            Kind.port(),
            "port of Nacos' clients from version 2 on, if http.clientsOf has them; 0: any that is free. Usually"
                    + " http.port + 1000, where they look for it");
    public static final Setting<SortedMap<String, URI>> HTTP_OTHER_CLUSTERS = setting(
            "http.otherClusters",
            Kind.addresses(),
            "clusters whose namespaces the admin UI shows beside those of this one, each with the address of its"
                    + " own UI");
    public static final Setting<Path> HTTP_OTHER_CLUSTERS_AUTHORITY = path(
            "http.otherClustersAuthority",
            "PEM or JKS: who has signed their certificates; else those whom Java trusts");
    public static final Setting<Integer> HTTP_STRICT_SECONDS = setting(
            "http.strictTransportSeconds",
            Kind.small(0, Integer.MAX_VALUE),
            "31536000",
            "HSTS max-age in seconds, which applies to every port of the host; 0 clears the policy in browsers");
    public static final Setting<Integer> HTTP_SIGN_IN_IDLE_MS = setting(
            "http.signInIdleMs",
            Kind.small(0, DAY_MS),
            "3600000",
            "after so long without use a browser has to sign in again; 0: only 12 hours after it has; the same"
                    + " on all servers");
    public static final Setting<Integer> HTTP_TOKEN_DAYS = setting(
            "http.tokenDays",
            Kind.small(1, TokenLives.DAYS_MAX),
            "365",
            "days after which a new token ends whose maker does not say when; the same on all servers");
    public static final Setting<Integer> HTTP_TOKEN_DAYS_MAX = setting(
            "http.tokenDaysMax",
            Kind.small(0, TokenLives.DAYS_MAX),
            "0",
            "days that a new token lives at most; 0: as its maker wants, also without an end; the same on all servers");
    public static final Setting<Integer> HTTP_PASSWORD_ROUNDS = setting(
            "http.passwordRounds",
            Kind.small(10_000, 100_000_000),
            "600000",
            "rounds of PBKDF2 for new passwords: what a guess costs, and a sign-in too");
    public static final Setting<String> HTTP_URL = setting(
            "http.url",
            Kind.text(8, 1_024),
            "where people reach the servers, as https://config.example:8080; a provider sends them back there");
    public static final Setting<String> HTTP_OIDC_ISSUER =
            setting("http.oidcIssuer", Kind.text(8, 1_024), "address of an OpenID Connect provider to sign in with");
    public static final Setting<String> HTTP_OIDC_TENANTS = setting(
            "http.oidcTenants", Kind.text(0, 10_000), "", "ids of those let in, if that is Entra's for all companies");
    public static final Setting<String> HTTP_OIDC_CLIENT_ID =
            setting("http.oidcClientId", Kind.text(1, 1_024), "how the provider calls these servers");
    public static final Setting<Path> HTTP_OIDC_CLIENT_SECRET_FILE =
            path("http.oidcClientSecretFile", "file with the secret that the provider has given to them");
    public static final Setting<String> HTTP_OIDC_CLIENT_SECRET = secret("http.oidcClientSecret", "the secret");
    public static final Setting<String> HTTP_OIDC_ROLES = setting(
            "http.oidcRoles",
            Kind.text(0, 100_000),
            "",
            "roles of the provider's groups, as developers=editor, \"CN=ops,DC=company\"=admin");
    public static final Setting<String> HTTP_OIDC_NAME_CLAIM = setting(
            "http.oidcNameClaim", Kind.text(1, 100), "preferred_username", "claim with the name that people have here");
    public static final Setting<String> HTTP_OIDC_GROUPS_CLAIM = setting(
            "http.oidcGroupsClaim", Kind.text(1, 300), "groups", "claim with their groups, as realm_access.roles");
    public static final Setting<String> HTTP_OIDC_SCOPES = setting(
            "http.oidcScopes",
            Kind.text(1, 1_024),
            "what to ask the provider for, as openid profile; else those of openid, profile, email, groups that"
                    + " it has");
    public static final Setting<Integer> HTTP_OIDC_TOKEN_DAYS = setting(
            "http.oidcTokenDays",
            Kind.small(0, TokenLives.DAYS_MAX),
            "7",
            "days after somebody's last sign-in with the provider when his own tokens end; 0: never; the same on"
                    + " all servers");
    public static final Authority HTTP_OIDC_AUTHORITY = authority(
            "http.oidcAuthority",
            "PEM, PKCS#12 or JKS: who signs the provider's certificate; else those whom Java trusts");

    public static final Setting<SortedMap<Integer, ServerEntry>> PEERS_SERVERS = setting(
            "peers.servers",
            Kind.servers(),
            "all servers at first: id=host:port, separated by commas; else this one alone");
    public static final Setting<String> PEERS_ADDRESS = setting(
            "peers.address", Kind.host(), "address to listen on for peers; else the host of this server's entry");
    public static final Setting<String> PEERS_CLUSTER = setting(
            "peers.cluster",
            Kind.name(PeerCredentials.CLUSTER_CHARS_MAX),
            "name of the cluster, the same on all servers");
    public static final Setting<Path> PEERS_SECRET_FILE =
            path("peers.secretFile", "file with the secret that all servers share");
    public static final Setting<String> PEERS_SECRET = secret("peers.secret", "the secret");
    public static final Certificate PEERS_TLS_CERTIFICATE =
            certificate("peers.tls", "PEM, PKCS#12 or JKS: certificate of this server; links use mutual TLS then");
    public static final Authority PEERS_TLS_AUTHORITY =
            authority("peers.tlsAuthority", "PEM, PKCS#12 or JKS: who must have signed the certificates of peers");
    public static final Setting<Path> PEERS_TLS_REVOKED = revoked("peers.tls");
    public static final Setting<Boolean> PEERS_INSECURE =
            flag("peers.insecure", false, "whether peers on other machines need not prove who they are");
    public static final Setting<Integer> PEERS_FRAME_BYTES_MAX = setting(
            "peers.frameBytesMax",
            Kind.small(PeerTransport.FRAME_BYTES_MAX, 256 * MIB),
            "16777216",
            "longest frame between servers, in bytes");
    public static final Setting<Long> PEERS_UNSENT_BYTES_MAX = setting(
            "peers.unsentBytesMax",
            Kind.whole(MIB, 64L << 30),
            "268435456",
            "what a server may leave unread before its link is broken, in bytes");

    public static final Setting<Integer> ENGINE_TICK_MS = setting(
            "engine.tickMs", Kind.small(1, 1_000), "20", "the engine's measure of time; the same on all servers");
    public static final Setting<Integer> ENGINE_INIT_LIMIT_MS = setting(
            "engine.initLimitMs", Kind.small(100, DAY_MS), "10000", "silence after which synchronizing is given up");
    public static final Setting<Integer> ENGINE_SYNC_LIMIT_MS = setting(
            "engine.syncLimitMs", Kind.small(100, DAY_MS), "1500", "silence after which servers give each other up");
    public static final Setting<Integer> ENGINE_EVENT_LOOPS = setting(
            "engine.eventLoops",
            Kind.small(1, 64),
            "threads that serve clients, HTTP and peers; else half of the processors, 8 at most");
    public static final Setting<Integer> ENGINE_PENDING_MAX =
            setting("engine.pendingMax", Kind.small(1, 10_000_000), "20000", "writes that may wait for their commit");
    public static final Setting<Long> ENGINE_PENDING_BYTES_MAX =
            setting("engine.pendingBytesMax", Kind.whole(MIB, 64L << 30), "67108864", "what they may weigh, in bytes");
    public static final Setting<Integer> ENGINE_SNAPSHOT_TXNS = setting(
            "engine.snapshotTxns", Kind.small(1, Integer.MAX_VALUE), "100000", "transactions between two snapshots");
    public static final Setting<Long> ENGINE_SNAPSHOT_BYTES =
            setting("engine.snapshotBytes", Kind.whole(1, 1L << 40), "134217728", "or so many bytes of transactions");
    public static final Setting<Integer> ENGINE_SNAPSHOTS_KEPT =
            setting("engine.snapshotsKept", Kind.small(1, 1_000), "3", "snapshots to keep");
    public static final Setting<Long> ENGINE_SNAPSHOT_WRITE_BYTES_PER_SECOND = setting(
            "engine.snapshotWriteBytesPerSecond",
            Kind.whole(MIB, 1L << 40),
            "16777216",
            "how fast snapshots are written, so that writes have the disk");
    public static final Setting<Long> ENGINE_SNAPSHOT_SEND_BYTES_PER_SECOND = setting(
            "engine.snapshotSendBytesPerSecond",
            Kind.whole(MIB, 1L << 40),
            "134217728",
            "how fast one is sent to a server that lacks much");
    public static final Setting<Integer> ENGINE_CONTAINER_CHECK_MS = setting(
            "engine.containerCheckMs",
            Kind.small(1, DAY_MS),
            "60000",
            "how often to look for empty containers, and for nodes whose time is over");
    public static final Setting<Boolean> ENGINE_SHORT_EPOCHS = flag(
            "engine.shortEpochs", false, "for tests: a new epoch every 255 transactions, at the end of its counter");
    public static final Setting<Boolean> ENGINE_IO_URING = flag(
            "engine.ioUring",
            true,
            "whether sockets, and the journal's small writes, use io_uring, where Linux allows it");

    public static final List<Setting<?>> ALL = List.copyOf(DECLARED);

    /** The settings of a certificate that this server shows, and of what opens its file. */
    public record Certificate(
            Setting<Path> file, Setting<Path> key, Setting<Path> passwordFile, Setting<String> password) {}

    /** The settings of a file with those who sign the certificates of others, and of what opens it. */
    public record Authority(Setting<Path> file, Setting<Path> passwordFile, Setting<String> password) {}

    private Settings() {}

    private static Certificate certificate(String port, String help) {
        return new Certificate(
                path(port + "Certificate", help),
                path(port + "Key", "PEM file: its private key, if that is not in the same file"),
                path(port + "PasswordFile", "file with the password of " + port + "Certificate or its key"),
                password(port + "Password"));
    }

    private static Authority authority(String name, String help) {
        return new Authority(
                path(name, help),
                path(name + "PasswordFile", "file with the password of " + name),
                password(name + "Password"));
    }

    private static Setting<Path> revoked(String port) {
        return path(
                port + "Revoked",
                "file, or folder of files, PEM or DER: lists of certificates that " + port
                        + "Authority has revoked (CRL)");
    }

    private static Setting<Path> path(String name, String help) {
        return setting(name, Kind.path(), help);
    }

    private static Setting<Boolean> flag(String name, boolean fallback, String help) {
        return setting(name, Kind.flag(), Boolean.toString(fallback), help);
    }

    /** Of a file, chosen by the person who made that file. */
    private static Setting<String> password(String name) {
        return secret(name, Kind.text(0, 1_024), "the password itself, instead of " + name + "File");
    }

    /** Long enough that nobody can find it by trying, even with data that was recorded on the network. */
    private static Setting<String> secret(String name, String what) {
        return secret(name, Kind.text(16, 1_024), what + " itself, instead of " + name + "File");
    }

    private static Setting<String> secret(String name, Kind<String> kind, String help) {
        return declare(new Setting<>(name, kind, null, help, true));
    }

    /** Without a default: {@code help} says what happens. */
    private static <T> Setting<T> setting(String name, Kind<T> kind, String help) {
        return declare(new Setting<>(name, kind, null, help, false));
    }

    private static <T> Setting<T> setting(String name, Kind<T> kind, String fallback, String help) {
        return declare(new Setting<>(name, kind, fallback, help, false));
    }

    private static <T> Setting<T> declare(Setting<T> setting) {
        DECLARED.add(setting);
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
