package io.latchkey.server.settings;

import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.membership.ZooCfgServerParser;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.settings.SourcedValue.Source;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads an unmodified ZooKeeper configuration. Limits given in ticks are converted to milliseconds. Keys that do not
 * apply are collected for a single log line. Unsupported keys that affect voting are errors, because ignoring them
 * would form a different cluster from the one described.
 */
final class ZooCfg {
    private static final Map<String, Setting<?>> SAME = Map.ofEntries(
            Map.entry("tickTime", Settings.CLIENT_TICK_TIME_MS),
            Map.entry("dataDir", Settings.DATA_DIR),
            Map.entry("dataLogDir", Settings.LOG_DIR),
            Map.entry("clientPort", Settings.CLIENT_PORT),
            Map.entry("clientPortAddress", Settings.CLIENT_ADDRESS),
            Map.entry("maxClientCnxns", Settings.CLIENT_MAX_PER_ADDRESS),
            Map.entry("secureClientPort", Settings.CLIENT_TLS_PORT),
            Map.entry("secureClientPortAddress", Settings.CLIENT_TLS_ADDRESS),
            Map.entry("ssl.keyStore.location", Settings.CLIENT_TLS_CERTIFICATE.file()),
            Map.entry("ssl.keyStore.password", Settings.CLIENT_TLS_CERTIFICATE.password()),
            Map.entry("ssl.keyStore.passwordPath", Settings.CLIENT_TLS_CERTIFICATE.passwordFile()),
            Map.entry("DigestAuthenticationProvider.superDigest", Settings.CLIENT_SUPER_DIGEST),
            Map.entry("snapCount", Settings.ENGINE_SNAPSHOT_TXNS),
            Map.entry("globalOutstandingLimit", Settings.ENGINE_PENDING_MAX),
            Map.entry("znode.container.checkIntervalMs", Settings.ENGINE_CONTAINER_CHECK_MS),
            Map.entry("admin.serverPort", Settings.HTTP_PORT));

    /** For these settings, -1 keeps the default. */
    private static final Map<String, Setting<?>> SAME_UNLESS_NEGATIVE = Map.of(
            "minSessionTimeout", Settings.CLIENT_MIN_SESSION_TIMEOUT_MS,
            "maxSessionTimeout", Settings.CLIENT_MAX_SESSION_TIMEOUT_MS);

    /** ZooKeeper's flags, which only the word {@code true} enables. */
    private static final Map<String, Setting<?>> FLAGS = Map.of(
            "extendedTypesEnabled", Settings.CLIENT_TIMES_TO_LIVE,
            "enforceQuota", Settings.CLIENT_ENFORCE_QUOTA,
            "readonlymode.enabled", Settings.CLIENT_READ_ONLY_MODE,
            "reconfigEnabled", Settings.CLIENT_RECONFIG,
            "admin.enableServer", Settings.HTTP_ENABLED);

    private static final Map<String, Setting<?>> IN_TICKS = Map.of(
            "initLimit", Settings.ENGINE_INIT_LIMIT_MS,
            "syncLimit", Settings.ENGINE_SYNC_LIMIT_MS);

    /** Ports, which must not be clamped to a nearby value. */
    private static final Set<Setting<?>> PORTS =
            Set.of(Settings.CLIENT_PORT, Settings.CLIENT_TLS_PORT, Settings.HTTP_PORT);

    private static final String THROTTLE = "connection_throttle_";
    private static final String LOOPBACK = "127.0.0.1";

    /** ZooKeeper's default. */
    private static final int TICK_TIME_MS = 3_000;

    /** This word is allowed even if it is not whitelisted, because {@code zkServer.sh status} needs it. */
    private static final String ALWAYS_ALLOWED = "srvr";

    private final String file;
    private final ValidationErrors problems;
    final Map<Setting<?>, SourcedValue> found = new LinkedHashMap<>();
    final SortedMap<Integer, MemberSpec> servers = new TreeMap<>();
    /** The ignored keys. */
    final SortedSet<String> ignoredKeys = new TreeSet<>();
    /** Notices about other deviations from the file. */
    final List<String> notices = new ArrayList<>();

    private final ZooCfgServerParser lines = new ZooCfgServerParser();
    /**
     * The TLS ports in the server lines. Each server takes its own from its settings, and does not need the others'.
     */
    private final Map<String, String> securePorts = new HashMap<>();

    private ZooCfg(String file, ValidationErrors problems) {
        this.file = file;
        this.problems = problems;
    }

    /**
     * @param file the file name, for messages
     * @param flags ZooKeeper's JVM flags
     * @param overridden the settings that come from flags or the environment
     */
    static ZooCfg parse(
            String file, String text, ZooKeeperFlags flags, Set<Setting<?>> overridden, ValidationErrors problems) {
        ZooCfg cfg = new ZooCfg(file, problems);
        Properties properties = cfg.properties(text);
        cfg.read(properties);
        String dynamic = properties.getProperty("dynamicConfigFile");
        if (dynamic != null) {
            cfg.readDynamic(Path.of(dynamic.strip()));
        }
        cfg.applyDefaultBindAddress(properties);
        new ZooCfgAccess(properties, cfg).read(flags);
        cfg.readMaxBuffer(properties, flags);
        cfg.clampToRanges();
        cfg.gatherServers();
        new ZooCfgRestrictions(cfg, properties, overridden, problems).check(flags);
        return cfg;
    }

    private Properties properties(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            problems.add(file + ": invalid ZooKeeper configuration: " + e.getMessage());
        }
        return properties;
    }

    private void read(Properties properties) {
        String given = properties.getProperty("tickTime", "").strip();
        // The value is validated later, with all other settings.
        int tickTime = given.matches("\\d{1,8}") ? Integer.parseInt(given) : TICK_TIME_MS;
        put(Settings.CLIENT_TICK_TIME_MS, Integer.toString(tickTime), "tickTime (not set)");
        readConnectionRate(properties);
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            String value = properties.getProperty(key).strip();
            if (SAME.containsKey(key)) {
                put(SAME.get(key), value, key);
            } else if (SAME_UNLESS_NEGATIVE.containsKey(key)) {
                if (!value.equals("-1")) {
                    put(SAME_UNLESS_NEGATIVE.get(key), value, key);
                }
            } else if (FLAGS.containsKey(key)) {
                put(FLAGS.get(key), Boolean.toString(Boolean.parseBoolean(value)), key);
            } else if (IN_TICKS.containsKey(key)) {
                long ms = (long) tickTime * number(properties, key, 5);
                put(IN_TICKS.get(key), Long.toString(ms), key + " times tickTime");
            } else if (!ZooCfgAccess.isAccessKey(key)) {
                readOther(key, value);
            }
        }
    }

    /** ZooKeeper reads {@code jute.maxbuffer} from a JVM flag, so the flag takes precedence over the file. */
    private void readMaxBuffer(Properties properties, ZooKeeperFlags flags) {
        SourcedValue value = flags.maxBuffer(notices);
        String inFile = properties.getProperty(ZooKeeperFlags.MAX_BUFFER);
        if (value == null && inFile != null) {
            value = ZooKeeperFlags.maxBuffer(inFile.strip(), location(ZooKeeperFlags.MAX_BUFFER), notices);
        }
        if (value != null) {
            found.put(Settings.CLIENT_FRAME_BYTES_MAX, value);
        }
    }

    /** Converts ZooKeeper's token bucket, in which each new connection takes one token, to a rate. */
    private void readConnectionRate(Properties properties) {
        if (number(properties, THROTTLE + "tokens", 0) > 0) {
            long each = Math.max(1, number(properties, THROTTLE + "fill_time", 1));
            long perSecond = number(properties, THROTTLE + "fill_count", 1) * 1_000L / each;
            put(Settings.CLIENT_NEW_PER_SECOND_MAX, Long.toString(Math.max(1, perSecond)), THROTTLE + "fill_count");
        }
    }

    private void readOther(String key, String value) {
        if (ZooCfgServerParser.isServerKey(key)) {
            readServer(key, value);
        } else if (key.equals("4lw.commands.whitelist")) {
            put(Settings.CLIENT_FOUR_LETTER_WORDS, whitelist(value), key);
        } else if (key.equals("admin.serverAddress")) {
            readHttpAddress(key, value);
        } else if (key.equals("peerType") && !value.matches("(?i)participant|observer")) {
            problems.add(location(key) + ": must be participant or observer, but is \"" + value + "\"");
        } else if (key.equals("quorumListenOnAllIPs") && Boolean.parseBoolean(value)) {
            put(Settings.PEERS_ADDRESS, "0.0.0.0", key);
        } else if (!key.startsWith(THROTTLE)
                && !key.equals(ZooKeeperFlags.MAX_BUFFER)
                && !key.equals("dynamicConfigFile")
                && !key.equals("peerType")
                && !key.equals("version")) {
            ignoredKeys.add(key);
        }
    }

    /** Parses the list leniently, because many lists contain unknown words. */
    private static String whitelist(String value) {
        Set<String> words = new LinkedHashSet<>(Set.of(ALWAYS_ALLOWED));
        for (String each : value.split(",", -1)) {
            String word =
                    each.replace('\u00A0', ' ').strip(); // Lists copied from web pages may contain non-breaking spaces.
            if (word.matches("[a-z]{4}|\\*")) {
                words.add(word);
            }
        }
        return String.join(", ", words);
    }

    /**
     * ZooKeeper binds all addresses by default. That default must not prevent a server without users or TLS from
     * starting.
     */
    private void readHttpAddress(String key, String value) {
        boolean served = PeerAddress.isLoopback(PeerAddress.withoutBrackets(value));
        put(Settings.HTTP_ADDRESS, served ? value : LOOPBACK, key);
        if (!served) {
            notices.add(location(key) + ": the HTTP API and admin UI listen on " + LOOPBACK + " instead of " + value
                    + "; to allow remote access, create a user, enable TLS and set LATCHKEY_HTTP_ADDRESS=" + value);
        }
    }

    /** ZooKeeper 3.10 and later write {@code server.N=...;[clientHost:]clientPort;[host:]portForTls}. */
    private void readServer(String key, String value) {
        String[] parts = value.split(";", -1);
        boolean secure = parts.length == 3;
        if (secure) {
            securePorts.put(key, parts[2].strip());
        }
        try {
            lines.read(key, secure ? parts[0] + (parts[1].isBlank() ? "" : ";" + parts[1]) : value);
        } catch (IllegalArgumentException e) {
            problems.add(location(key) + ": \"" + value + "\": " + e.getMessage());
        }
    }

    private void readDynamic(Path dynamic) {
        try {
            ZooCfg other = new ZooCfg(dynamic.toString(), problems);
            Properties properties = other.properties(SettingsLoader.read(dynamic));
            for (String key : new TreeSet<>(properties.stringPropertyNames())) {
                other.readOther(key, properties.getProperty(key).strip());
            }
            lines.add(other.lines);
            securePorts.putAll(other.securePorts);
            ignoredKeys.addAll(other.ignoredKeys);
        } catch (ConfigException e) {
            problems.add(location("dynamicConfigFile") + ": " + e.getMessage());
        }
    }

    /** Binds all addresses if none is configured, as ZooKeeper does. */
    private void applyDefaultBindAddress(Properties properties) {
        if (!properties.containsKey("clientPortAddress")) {
            found.put(
                    Settings.CLIENT_ADDRESS,
                    new SourcedValue("0.0.0.0", Source.FILE, location("clientPortAddress") + " (not set)"));
        }
    }

    /** Clamps limits and intervals. ZooKeeper accepts any number, and such values must not prevent startup. */
    private void clampToRanges() {
        found.replaceAll((setting, given) -> {
            SettingType.Range range = setting.kind().range();
            if (range == null || PORTS.contains(setting)) {
                return given;
            }
            String nearest = range.nearest(given.text());
            if (nearest == null) {
                return given;
            }
            notices.add(given.location() + ": " + given.text() + " is outside the range of " + setting + ", "
                    + range.min() + " to " + range.max() + "; using " + nearest);
            return new SourcedValue(nearest, given.source(), given.location());
        });
    }

    private void gatherServers() {
        try {
            servers.putAll(lines.servers());
        } catch (IllegalArgumentException e) {
            problems.add(file + ": " + e.getMessage());
        }
        StringBuilder list = new StringBuilder();
        servers.forEach((id, server) ->
                list.append(list.isEmpty() ? "" : ", ").append(id).append('=').append(server));
        if (!servers.isEmpty()) {
            put(Settings.PEERS_SERVERS, list.toString(), "server.N");
        }
    }

    /** Takes the client addresses from the line of server {@code id}, unless the file sets them elsewhere. */
    void addPortsOf(int id) {
        String line = "server." + id;
        MemberSpec self = servers.get(id);
        if (self != null && !self.address().clients().isEmpty() && !hasClientPort()) {
            put(Settings.CLIENT_PORT, self.address().clientPort(), line);
            if (!self.address().clientHost().isEmpty()) {
                put(Settings.CLIENT_ADDRESS, self.address().clientHost(), line);
            }
        }
        String secure = securePorts.getOrDefault(line, "");
        if (!secure.isEmpty() && !found.containsKey(Settings.CLIENT_TLS_PORT)) {
            int colon = secure.lastIndexOf(':');
            put(Settings.CLIENT_TLS_PORT, secure.substring(colon + 1), line);
            if (colon > 0) {
                put(Settings.CLIENT_TLS_ADDRESS, secure.substring(0, colon), line);
            }
            found.putIfAbsent(Settings.CLIENT_TLS_CLIENT_AUTH, new SourcedValue("need", Source.FILE, location(line)));
        }
    }

    /** As in ZooKeeper, configuring only a TLS port disables the plaintext port. */
    void disablePlaintextIfTlsOnly() {
        if (found.containsKey(Settings.CLIENT_TLS_PORT) && !hasClientPort()) {
            put(Settings.CLIENT_PORT, SettingType.NONE, "clientPort (not set)");
        }
    }

    /** ZooKeeper treats port 0 as unset. */
    private boolean hasClientPort() {
        SourcedValue port = found.get(Settings.CLIENT_PORT);
        return port != null && !port.text().equals("0");
    }

    void put(@Nullable Setting<?> setting, String value, String key) {
        if (setting != null) {
            found.put(setting, new SourcedValue(value, Source.FILE, location(key)));
        }
    }

    private int number(Properties properties, String key, int fallback) {
        String text = properties.getProperty(key);
        if (text == null) {
            return fallback;
        }
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            problems.add(location(key) + ": \"" + text + "\" must be a whole number");
            return fallback;
        }
    }

    String location(String key) {
        return key + " in " + file;
    }
}
