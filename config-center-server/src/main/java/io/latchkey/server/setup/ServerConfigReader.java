package io.latchkey.server.setup;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.http.support.AdminKey;
import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpLimits;
import io.latchkey.server.http.support.RemoteClusters;
import io.latchkey.server.http.support.TrustedProxies;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.peer.PeerConfig;
import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.zk.AuthSchemes;
import io.latchkey.server.zk.ZkConfig;
import io.latchkey.server.zk.ZkFeatureFlags;
import io.latchkey.server.zk.ZkLimits;
import io.latchkey.server.zkadmin.FourLetterWords;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a {@link ServerConfig} from settings and validates the rules that span several settings. */
record ServerConfigReader(SettingsValidator settings, MemoryBudget memory) {
    /** Additional event loops would only wait for the engine. */
    private static final int DEFAULT_EVENT_LOOPS_MAX = 8;

    /** By default, one in this many HTTP connections stays available for requests that do not wait. */
    private static final int RESERVED_CONNECTIONS_DIVISOR = 16;

    ServerConfig read() throws ConfigException {
        int id = settings.get(Settings.ID);
        checkSessionTimeouts();
        checkHttpAddress();
        AdminKey adminKey = adminKey();
        CompatConfig adapters = adapters();
        RemoteClusters clusters = otherClusters();
        PeerConfig peers = new PeerConfigReader(settings).read(id);
        ServerConfig.SecurityConfig protection = new TlsConfigReader(settings).read();
        checkPorts(adapters, peers, protection.clients());
        if (!settings.problems().isEmpty()) {
            throw new ConfigException(settings.problems());
        }
        ResolvedSettings given = settings.settings();
        return new ServerConfig(
                given,
                servers(id),
                clients(id),
                http(adminKey, adapters, clusters),
                given.zooKeeperFile() && given.isDefault(Settings.HTTP_PORT),
                peers,
                protection);
    }

    /** Returns the initial members. A standalone server lists only itself, at an address that is never dialed. */
    private SortedMap<Integer, MemberSpec> servers(int id) {
        SortedMap<Integer, MemberSpec> servers = settings.find(Settings.PEERS_SERVERS);
        if (servers != null) {
            return servers;
        }
        Integer clientPort = settings.find(Settings.CLIENT_PORT);
        boolean known = clientPort != null && clientPort != 0;
        MemberSpec alone = MemberSpec.parse("localhost:1" + (known ? " clients=" + clientPort : ""));
        return new TreeMap<>(Map.of(id, alone));
    }

    private int minSessionTimeoutMs() {
        Integer min = settings.find(Settings.CLIENT_MIN_SESSION_TIMEOUT_MS);
        return min == null ? 2 * settings.get(Settings.CLIENT_TICK_TIME_MS) : min;
    }

    private int maxSessionTimeoutMs() {
        Integer max = settings.find(Settings.CLIENT_MAX_SESSION_TIMEOUT_MS);
        return max == null ? 20 * settings.get(Settings.CLIENT_TICK_TIME_MS) : max;
    }

    private void checkSessionTimeouts() {
        if (minSessionTimeoutMs() > maxSessionTimeoutMs()) {
            settings.addProblem(
                    Settings.CLIENT_MIN_SESSION_TIMEOUT_MS,
                    "the minimum session timeout, " + minSessionTimeoutMs() + " ms, must not exceed the maximum, "
                            + maxSessionTimeoutMs() + " ms");
        }
    }

    private ZkConfig clients(int id) {
        ZkFeatureFlags rules = new ZkFeatureFlags(
                settings.get(Settings.CLIENT_TIMES_TO_LIVE),
                settings.get(Settings.CLIENT_SKIP_ACL),
                settings.get(Settings.CLIENT_RECONFIG),
                settings.get(Settings.CLIENT_READ_ONLY_MODE),
                settings.get(Settings.CLIENT_NEW_PER_SECOND_MAX),
                authSchemes());
        return new ZkConfig(
                settings.get(Settings.CLIENT_ADDRESS),
                settings.find(Settings.CLIENT_PORT),
                id,
                settings.get(Settings.CLIENT_TICK_TIME_MS),
                minSessionTimeoutMs(),
                maxSessionTimeoutMs(),
                settings.get(Settings.CLIENT_MAX_PER_ADDRESS),
                (int) Math.min(
                        settings.get(Settings.CLIENT_FRAME_BYTES_MAX), MemoryBudget.requestBytesMax(memory.data())),
                settings.find(Settings.CLIENT_SUPER_DIGEST),
                settings.get(Settings.CLIENT_FOUR_LETTER_WORDS),
                eventLoops(),
                ZkLimits.DEFAULT.withClientsMax(memory.clients()),
                rules,
                extraConfEntries());
    }

    private AuthSchemes authSchemes() {
        String names = Objects.requireNonNullElse(settings.find(Settings.CLIENT_ENSEMBLE_NAMES), "");
        return new AuthSchemes(
                settings.get(Settings.CLIENT_DIGEST_ENABLED),
                settings.get(Settings.CLIENT_DIGEST_ALGORITHM),
                Stream.of(names.split(",", -1))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.toSet()));
    }

    /** Returns the settings of other components that the client port reports. */
    private Map<String, String> extraConfEntries() {
        Path dataDir = settings.get(Settings.DATA_DIR);
        Path logDir = settings.find(Settings.LOG_DIR);
        String scheme = settings.find(Settings.HTTP_TLS_CERTIFICATE.file()) == null ? "http:" : "https:";
        return Map.of(
                "dataDir",
                dataDir.toString(),
                "dataLogDir",
                (logDir == null ? dataDir : logDir).toString(),
                FourLetterWords.HTTP,
                settings.get(Settings.HTTP_ENABLED) ? scheme + settings.get(Settings.HTTP_PORT) : "none");
    }

    private HttpConfig http(@Nullable AdminKey adminKey, CompatConfig adapters, RemoteClusters clusters) {
        HttpConfig.Lifetimes lasting = new HttpConfig.Lifetimes(
                settings.get(Settings.HTTP_STRICT_SECONDS),
                settings.get(Settings.HTTP_SIGN_IN_IDLE_MS),
                new TokenLifetimePolicy(
                        settings.get(Settings.HTTP_TOKEN_DAYS),
                        settings.get(Settings.HTTP_TOKEN_DAYS_MAX),
                        settings.get(Settings.HTTP_OIDC_TOKEN_DAYS)));
        boolean tls = settings.find(Settings.HTTP_TLS_CERTIFICATE.file()) != null;
        int connections =
                Objects.requireNonNullElse(settings.find(Settings.HTTP_CONNECTIONS_MAX), memory.httpClients(tls));
        int waiting = Objects.requireNonNullElse(
                settings.find(Settings.HTTP_WAITING_MAX), connections - connections / RESERVED_CONNECTIONS_DIVISOR);
        HttpLimits limits = HttpLimits.DEFAULT.withMemory(memory.buffer()).withConnections(connections, waiting);
        return new HttpConfig(
                settings.get(Settings.HTTP_ADDRESS),
                settings.get(Settings.HTTP_PORT),
                eventLoops(),
                limits,
                adminKey,
                null,
                lasting,
                TrustedProxies.of(settings.get(Settings.HTTP_PROXIES)),
                adapters,
                clusters,
                settings.get(Settings.CLIENT_SKIP_ACL));
    }

    /**
     * Validates the HTTP bind address. Until a user exists, any client that reaches HTTP can read and write
     * everything.
     */
    private void checkHttpAddress() {
        String address = settings.get(Settings.HTTP_ADDRESS);
        if (settings.get(Settings.HTTP_ENABLED)
                && !PeerAddress.isLoopback(address)
                && settings.find(Settings.HTTP_TLS_CERTIFICATE.file()) == null
                && !settings.get(Settings.HTTP_INSECURE)) {
            settings.addProblem(
                    Settings.HTTP_ADDRESS,
                    "\"" + address
                            + "\" is reachable from other hosts, which requires TLS and a user: set http.tlsCertificate and"
                            + " http.tlsKey. For the first user, set bootstrap.adminPasswordFile, or start once with 127.0.0.1"
                            + " and run: latchkey users add NAME --role admin. To run without TLS, set http.insecure: true");
        }
    }

    /** Reads the remote clusters. User passwords are forwarded to them. */
    private RemoteClusters otherClusters() {
        SortedMap<String, URI> addresses = settings.find(Settings.HTTP_OTHER_CLUSTERS);
        Path authority = settings.find(Settings.HTTP_OTHER_CLUSTERS_AUTHORITY);
        if (addresses == null) {
            return RemoteClusters.NONE;
        }
        addresses.forEach((name, address) -> {
            boolean clear = "http".equals(address.getScheme()) && !PeerAddress.isLoopback(address.getHost());
            if (clear && !settings.get(Settings.HTTP_INSECURE)) {
                settings.addProblem(
                        Settings.HTTP_OTHER_CLUSTERS,
                        "passwords would be sent to " + name
                                + " in plaintext; use https://, or set http.insecure: true");
            }
        });
        return new RemoteClusters(addresses, authority == null ? null : new KeyStoreSource(authority));
    }

    private @Nullable AdminKey adminKey() {
        String key = settings.secret(Settings.HTTP_ADMIN_KEY, Settings.HTTP_ADMIN_KEY_FILE);
        if (key == null) {
            return null;
        }
        if (!AdminKey.isValid(key)) {
            settings.addProblem(
                    settings.find(Settings.HTTP_ADMIN_KEY) == null
                            ? Settings.HTTP_ADMIN_KEY_FILE
                            : Settings.HTTP_ADMIN_KEY,
                    AdminKey.EXPECTED);
        }
        if (!settings.get(Settings.HTTP_ADMIN_KEY_REQUIRED)) {
            settings.addProblem(
                    Settings.HTTP_ADMIN_KEY_REQUIRED,
                    "must not be false while an admin key is configured; remove one of the two settings");
        }
        return new AdminKey(key);
    }

    private CompatConfig adapters() {
        return ServiceLoader.load(CompatAdapterProvider.class, ServerConfig.class.getClassLoader())
                .findFirst()
                .map(provider -> provider.configure(settings))
                .orElse(CompatConfig.NONE);
    }

    /**
     * @param peers null if the server has no peer port
     * @param tls the TLS client port, or null
     */
    private void checkPorts(CompatConfig adapters, @Nullable PeerConfig peers, ServerConfig.@Nullable ClientPort tls) {
        if (settings.find(Settings.CLIENT_PORT) == null && settings.find(Settings.CLIENT_TLS_PORT) == null) {
            settings.addProblem(
                    Settings.CLIENT_PORT, "the plaintext client port is disabled, so client.tlsPort must be set");
        }
        Map<Setting<?>, PeerAddress> open = new LinkedHashMap<>();
        add(open, Settings.CLIENT_PORT, settings.get(Settings.CLIENT_ADDRESS), settings.find(Settings.CLIENT_PORT));
        if (settings.get(Settings.HTTP_ENABLED)) {
            String address = settings.get(Settings.HTTP_ADDRESS);
            add(open, Settings.HTTP_PORT, address, settings.get(Settings.HTTP_PORT));
            CompatConfig.Port port = adapters.port();
            if (port != null) {
                add(open, Settings.require(port.setting()), address, port.number());
            }
        }
        add(open, Settings.HTTP_HEALTH_PORT, "0.0.0.0", settings.find(Settings.HTTP_HEALTH_PORT));
        if (peers != null) {
            PeerAddress self = Objects.requireNonNull(peers.ensemble().addressOf(peers.self()));
            add(open, Settings.PEERS_SERVERS, peers.bindAddress(), self.port());
        }
        Map<Integer, Setting<?>> taken = new HashMap<>();
        open.forEach((setting, address) -> {
            Setting<?> other = taken.putIfAbsent(address.port(), setting);
            if (other != null) {
                same(other, setting, address.port());
            }
            if (tls != null && tls.port() == address.port() && overlap(tls.address(), address)) {
                same(setting, Settings.CLIENT_TLS_PORT, tls.port());
            }
        });
    }

    /** @param port null for none, or 0 for any free port */
    private static void add(Map<Setting<?>, PeerAddress> open, Setting<?> named, String host, @Nullable Integer port) {
        if (port != null && port != 0) {
            open.put(named, new PeerAddress(host, port));
        }
    }

    /** Returns whether the addresses conflict. Distinct addresses of one host may use the same port. */
    private static boolean overlap(String host, PeerAddress other) {
        return other.host().equals(host) || other.isWildcard() || new PeerAddress(host, 1).isWildcard();
    }

    private void same(Setting<?> one, Setting<?> other, int port) {
        settings.problems()
                .add(settings.sourceOf(one) + " and " + settings.sourceOf(other) + " both use port " + port
                        + "; they must differ");
    }

    /**
     * Returns fewer event loops than CPUs. The log thread and the OS also need CPU time, and a handoff between
     * loops requires a wakeup, which costs more than most of a loop's work.
     */
    private int eventLoops() {
        Integer requested = settings.find(Settings.ENGINE_EVENT_LOOPS);
        return requested != null
                ? requested
                : Math.max(1, Math.min(Runtime.getRuntime().availableProcessors() / 2, DEFAULT_EVENT_LOOPS_MAX));
    }
}
