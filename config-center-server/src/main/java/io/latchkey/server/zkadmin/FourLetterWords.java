package io.latchkey.server.zkadmin;

import io.latchkey.server.monitoring.MinAvgMax;
import io.latchkey.server.monitoring.PacketStats;
import io.latchkey.server.monitoring.PortStats;
import io.latchkey.server.monitoring.ServerMode;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.WatchStats;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.runtime.EngineStatus.Measurements;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Session;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements ZooKeeper's four-letter words in the format that its monitoring tools parse. Words that are not on the
 * whitelist are recognized but rejected. A word carries no credentials, so it also needs the permissions of the role
 * {@code anonymous}, unless it reveals no more than a health probe.
 */
public final class FourLetterWords {
    /** The whitelist entry that matches all words. */
    public static final String ALL = "*";

    /**
     * The ZooKeeper version whose protocol is implemented. Monitoring tools parse the whole string: number, comma,
     * {@code built on} and date.
     */
    static final String VERSION = "3.9.5-latchkey, built on " + buildDate();

    /** A Latchkey extension that returns the HTTP API's location, such as {@code http:8080}. Always allowed. */
    public static final String HTTP = "http";

    static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    /** Sets the trace mask to the following eight bytes. */
    private static final String SET_TRACE_MASK = "stmk";

    private static final Set<String> PROBES = Set.of(HTTP, "ruok", "isro");
    private static final Set<String> MODIFYING = Set.of(SET_TRACE_MASK, "srst", "crst");
    /** The words whose output contains znode paths, and therefore key and lock names. */
    private static final Set<String> WITH_PATHS = Set.of("dump", "wchc", "wchp");

    private static final Set<String> KNOWN = Set.of(
            "conf",
            "cons",
            "crst",
            "dirs",
            "dump",
            "envi",
            "gtmk",
            "hash",
            HTTP,
            "isro",
            "mntr",
            "ruok",
            "srst",
            "srvr",
            "stat",
            SET_TRACE_MASK,
            "wchc",
            "wchp",
            "wchs");

    /** The maximum number of ephemeral znodes listed, which is enough for diagnosis and quick to produce. */
    private static final int EPHEMERALS_MAX = 100_000;

    private static final int SESSIONS_MAX = 100_000;

    private final Set<String> whitelist;

    /** @param whitelist the allowed words, or {@link #ALL} */
    public FourLetterWords(Set<String> whitelist) {
        this.whitelist = Set.copyOf(whitelist);
    }

    /** @return null if the first four bytes of a connection are not a known word */
    public static @Nullable String parseWord(int first) {
        byte[] bytes = {(byte) (first >> 24), (byte) (first >> 16), (byte) (first >> 8), (byte) first};
        String word = new String(bytes, StandardCharsets.ISO_8859_1);
        return KNOWN.contains(word) ? word : null;
    }

    /** Returns the length of the argument that follows an allowed word. */
    public int argumentBytes(String word) {
        return word.equals(SET_TRACE_MASK) && isAllowed(word) ? Long.BYTES : 0;
    }

    private boolean isAllowed(String word) {
        return word.equals(HTTP) || whitelist.contains(word) || whitelist.contains(ALL);
    }

    /**
     * @param word a result of {@link #parseWord}
     * @param argument the word's argument, if it takes one
     * @param granted tests a permission of clients without credentials
     * @return a future that is already complete, or completes on any thread if other servers or threads are involved
     */
    public Future<String> execute(
            String word, long argument, ServerReport report, BiPredicate<Action, Resource> granted) {
        if (!isAllowed(word)) {
            return now(word + " is not executed because it is not in the whitelist.\n");
        }
        String missing = requiredPermissions(word)
                .filter(rule -> !granted.test(rule.verb(), rule.scope()))
                .map(rule -> "'" + rule + "'")
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            return now(
                    word.equals("srvr")
                            ? modeOnly(report)
                            : word + " is not executed because the role anonymous lacks " + missing + ".\n");
        }
        return switch (word) {
            case HTTP -> now(report.settings().getOrDefault(HTTP, "none"));
            case "ruok" -> now("imok");
            case "envi" -> now(ProcessEnvironment.text(VERSION));
            case "isro" -> now(readOnly(report));
            case "gtmk" -> now(Long.toString(report.trace().get()));
            case SET_TRACE_MASK -> {
                report.trace().set(argument);
                yield now(Long.toString(argument));
            }
            default ->
                report.state().serving() || report.readOnlyMode()
                        ? executeWhileServing(word, report)
                        : now(NOT_SERVING + "\n");
        };
    }

    /** Returns whether the word needs no permission. */
    public static boolean isProbe(String word) {
        return PROBES.contains(word);
    }

    private static Stream<Permission> requiredPermissions(String word) {
        if (isProbe(word)) {
            return Stream.empty();
        } else if (WITH_PATHS.contains(word)) {
            return Stream.of("read server", "read config:", "read lock:", "read path:/")
                    .map(Permission::parse);
        }
        return Stream.of(new Permission(MODIFYING.contains(word) ? Action.ADMINISTER : Action.READ, Resource.ENSEMBLE));
    }

    /** Returns the line of {@code srvr} that {@code zkServer.sh status} and similar probes need. */
    private static String modeOnly(ServerReport report) {
        return report.state().serving() || report.readOnlyMode()
                ? "Mode: " + new ServerMode(report).mode() + "\n"
                : NOT_SERVING + "\n";
    }

    private static Future<String> executeWhileServing(String word, ServerReport report) {
        return switch (word) {
            case "srvr" -> now(server(report, false));
            case "stat" -> now(server(report, true));
            case "mntr" -> MntrReport.of(report).map(FourLetterWords::monitor);
            case "conf" -> DirectorySizes.of(report).map(sizes -> settings(report, sizes));
            case "cons" -> now(clients(report));
            case "dirs" -> DirectorySizes.of(report).map(FourLetterWords::directories);
            case "dump" -> {
                DataTree tree = report.tree();
                yield report.runInBackground(() -> sessions(tree));
            }
            case "hash" -> now(digests(report));
            case "wchs" -> now(watches(report.stats().watches()));
            case "wchc" -> watches(report, false);
            case "wchp" -> watches(report, true);
            case "srst" -> report.resetStats().map(done -> "Server stats reset.\n");
            case "crst" -> report.resetClients().map(done -> "Connection stats reset.\n");
            default -> throw new IllegalArgumentException(word);
        };
    }

    private static Future<String> watches(ServerReport report, boolean byPath) {
        return report.watches().compose(list -> report.runInBackground(() -> list.text(byPath)));
    }

    private static Future<String> now(String text) {
        return Future.succeededFuture(text);
    }

    private static String readOnly(ServerReport report) {
        if (report.readOnlyMode()) {
            return "ro";
        } else if (!report.state().serving()) {
            return "null";
        }
        return report.engine().disk().low() ? "ro" : "rw";
    }

    /** Returns the build date in ZooKeeper's format, from a resource that the build writes next to this class. */
    private static String buildDate() {
        try (InputStream file = FourLetterWords.class.getResourceAsStream("build-date.txt")) {
            if (file == null) {
                throw new IllegalStateException("build-date.txt is missing; build the project with Maven");
            }
            Instant built = Instant.parse(new String(file.readAllBytes(), StandardCharsets.US_ASCII).strip());
            return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT)
                    .format(built.atOffset(ZoneOffset.UTC));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read build-date.txt", e);
        }
    }

    private static String server(ServerReport report, boolean withClients) {
        PortStats stats = report.stats();
        PacketStats packets = stats.packets();
        MinAvgMax latency = packets.latencyMs();
        DataTree tree = report.tree();
        StringBuilder out = new StringBuilder(512);
        line(out, "Zookeeper version: ", VERSION);
        if (report.readOnlyMode()) {
            out.append("READ-ONLY mode; serving only read-only clients\n");
        }
        if (withClients) {
            out.append("Clients:\n");
            report.clients().forEach(client -> line(out, "", client.line(true)));
            out.append('\n');
        }
        line(out, "Latency min/avg/max: ", latency.min() + "/" + latency.average() + "/" + latency.max());
        line(out, "Received: ", packets.received().count());
        line(out, "Sent: ", packets.sent());
        line(out, "Connections: ", stats.connections());
        line(out, "Outstanding: ", stats.outstanding());
        line(out, "Zxid: 0x", Long.toHexString(tree.zxid()));
        String mode = new ServerMode(report).mode();
        line(out, "Mode: ", mode);
        line(out, "Node count: ", tree.nodeCount() - HiddenDefaultNodes.count(tree));
        if (mode.equals("leader")) {
            line(out, "Proposal sizes last/min/max: ", proposals(report.engine().proposalBytes()));
        }
        return out.toString();
    }

    /** As in ZooKeeper, all values are -1 before the first proposal. */
    private static String proposals(Measurements bytes) {
        return bytes.count() == 0 ? "-1/-1/-1" : bytes.last() + "/" + bytes.min() + "/" + bytes.max();
    }

    private static void line(StringBuilder out, String name, Object value) {
        out.append(name).append(value).append('\n');
    }

    private static String monitor(Map<String, Object> values) {
        StringBuilder out = new StringBuilder(2_048);
        values.forEach((name, value) -> line(out, "zk_" + name + '\t', value));
        return out.toString();
    }

    private static String settings(ServerReport report, DirectorySizes sizes) {
        StringBuilder out = new StringBuilder(512);
        report.settings().forEach((name, value) -> {
            line(out, name + '=', value);
            if (name.equals("dataDir")) {
                line(out, "dataDirSize=", sizes.data());
            } else if (name.equals("dataLogDir")) {
                line(out, "dataLogSize=", sizes.log());
            }
        });
        ServerMode standing = new ServerMode(report);
        if (!standing.isStandalone()) {
            line(out, "peerType=", standing.observing() ? 1 : 0);
            line(out, "membership: \n", report.membersText());
        }
        return out.toString();
    }

    private static String clients(ServerReport report) {
        StringBuilder out = new StringBuilder(512);
        report.clients().forEach(client -> line(out, "", client.line(false)));
        return out.append('\n').toString();
    }

    private static String directories(DirectorySizes sizes) {
        return "datadir_size: " + sizes.data() + "\nlogdir_size: " + sizes.log() + "\n";
    }

    private static String watches(WatchStats watches) {
        return watches.watchers() + " connections watching " + watches.paths() + " paths\nTotal watches:"
                + watches.ofNodes() + "\n";
    }

    private static String digests(ServerReport report) {
        StringBuilder out = new StringBuilder();
        report.digests().forEach((zxid, digest) -> line(out, Long.toHexString(zxid) + ": ", digest));
        return out.toString();
    }

    /** Only the leader's engine knows session deadlines, so all servers list sessions as ZooKeeper's followers do. */
    private static String sessions(DataTree tree) {
        List<Session> sessions = new ArrayList<>(tree.sessions());
        sessions.sort(Comparator.comparingLong(Session::id));
        StringBuilder out = new StringBuilder("SessionTracker dump:\n");
        out.append("Global Sessions(").append(sessions.size()).append("):\n");
        for (Session s : sessions.subList(0, Math.min(sessions.size(), SESSIONS_MAX))) {
            line(out, "0x" + Long.toHexString(s.id()) + '\t', s.timeoutMs() + "ms");
        }
        sessions.removeIf(s -> SessionBinding.clientEphemeralCount(tree, s.id()) == 0);
        out.append("ephemeral nodes dump:\nSessions with Ephemerals (")
                .append(sessions.size())
                .append("):\n");
        int left = EPHEMERALS_MAX;
        for (Session s : sessions) {
            if (left > 0) {
                Collection<String> paths = SessionBinding.clientEphemerals(tree, s.id());
                line(out, "0x", Long.toHexString(s.id()) + ":");
                paths.stream().limit(left).forEach(path -> line(out, "\t", path));
                left -= Math.min(left, paths.size());
            }
        }
        return out.append("Connections dump:\n").toString();
    }
}
