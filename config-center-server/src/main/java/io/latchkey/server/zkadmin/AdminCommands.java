package io.latchkey.server.zkadmin;

import io.latchkey.server.monitoring.MinAvgMax;
import io.latchkey.server.monitoring.PortStats;
import io.latchkey.server.monitoring.ServerMode;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.WatchList;
import io.latchkey.server.monitoring.WatchStats;
import io.latchkey.server.peer.MemberAddress;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Session;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements the commands of ZooKeeper's AdminServer with JSON responses. As in ZooKeeper, a failed command responds
 * with an {@code error} field.
 */
public final class AdminCommands {
    /** The parameter of {@code set_trace_mask}. */
    public static final String TRACE_MASK = "traceMask";

    private static final String ERROR = "error";
    private static final int EPHEMERALS_MAX = 100_000;

    /** The settings that are strings. ZooKeeper returns all others as numbers. */
    private static final Set<String> DIRECTORIES = Set.of("dataDir", "dataLogDir");

    private static final List<String> SETTINGS = List.of(
            "clientPort",
            "dataDir",
            "dataLogDir",
            "tickTime",
            "maxClientCnxns",
            "minSessionTimeout",
            "maxSessionTimeout",
            "serverId",
            "clientPortListenBacklog");

    /** @param always whether the command also works while the server is not serving */
    private record Command(
            String name,
            boolean always,
            BiFunction<ServerReport, @Nullable String, Future<JsonObject>> action,
            List<String> shortNames) {
        boolean hasName(String requested) {
            return name.equals(requested) || shortNames.contains(requested);
        }
    }

    private static final List<Command> COMMANDS = List.of(
            of("configuration", report -> now(settings(report)), "conf", "config"),
            of("connection_stat_reset", report -> report.resetClients().map(done -> new JsonObject()), "crst"),
            of("connections", report -> now(connections(report, false)), "cons"),
            of("dirs", report -> DirectorySizes.of(report).map(AdminCommands::directories)),
            of("dump", AdminCommands::dump),
            always(
                    "environment",
                    report -> now(new JsonObject(ProcessEnvironment.values(FourLetterWords.VERSION))),
                    "env",
                    "envi"),
            always("get_trace_mask", report -> now(traceMask(report)), "gtmk"),
            of("hash", report -> now(digests(report))),
            of("is_read_only", report -> now(new JsonObject().put("read_only", isReadOnly(report))), "isro"),
            of("last_snapshot", report -> now(lastSnapshot(report)), "lsnp"),
            of("leader", report -> now(leader(report)), "lead"),
            always("monitor", report -> MntrReport.of(report).map(JsonObject::new), "mntr"),
            of("observers", report -> now(observers(report)), "obsr"),
            of("ruok", report -> now(new JsonObject())),
            of("server_stats", report -> DirectorySizes.of(report).map(sizes -> server(report, sizes)), "srvr"),
            new Command("set_trace_mask", true, AdminCommands::setTraceMask, List.of("stmk")),
            of("stat_reset", report -> report.resetStats().map(done -> new JsonObject()), "srst"),
            of("stats", AdminCommands::stats, "stat"),
            of("voting_view", report -> now(voters(report))),
            of("watch_summary", report -> now(watches(report)), "wchs"),
            of("watches", report -> watches(report, AdminCommands::watchesBySession), "wchc"),
            of("watches_by_path", report -> watches(report, AdminCommands::watchesByPath), "wchp"),
            always("zabstate", report -> now(zabState(report))));

    private AdminCommands() {}

    private static Command of(String name, Function<ServerReport, Future<JsonObject>> action, String... shortNames) {
        return new Command(name, false, (report, unused) -> action.apply(report), List.of(shortNames));
    }

    private static Command always(
            String name, Function<ServerReport, Future<JsonObject>> action, String... shortNames) {
        return new Command(name, true, (report, unused) -> action.apply(report), List.of(shortNames));
    }

    /** Returns the sorted names of all commands, as used in URLs. */
    public static List<String> names() {
        return COMMANDS.stream().map(Command::name).toList();
    }

    /**
     * Runs the named command.
     *
     * @param traceMask the {@link #TRACE_MASK} parameter
     * @return a future completed on any thread
     */
    public static Future<JsonObject> run(String name, @Nullable String traceMask, ServerReport report) {
        for (Command command : COMMANDS) {
            if (command.hasName(name)) {
                return command.always() || report.state().serving() || report.readOnlyMode()
                        ? command.action().apply(report, traceMask).map(values -> response(command.name(), values))
                        : now(response(name, error(FourLetterWords.NOT_SERVING)));
            }
        }
        return now(response(name, error("Unknown command: " + name)));
    }

    private static JsonObject response(String name, JsonObject values) {
        values.put("command", name);
        return values.containsKey(ERROR) ? values : values.putNull(ERROR);
    }

    private static JsonObject error(String what) {
        return new JsonObject().put(ERROR, what);
    }

    private static Future<JsonObject> now(JsonObject values) {
        return Future.succeededFuture(values);
    }

    private static JsonObject traceMask(ServerReport report) {
        return new JsonObject().put("tracemask", report.trace().get());
    }

    private static Future<JsonObject> setTraceMask(ServerReport report, @Nullable String text) {
        String needed = "setTraceMask requires long traceMask argument";
        if (text == null) {
            return now(error(needed));
        }
        try {
            report.trace().set(Long.parseLong(text));
            return now(traceMask(report));
        } catch (NumberFormatException e) {
            return now(error(needed + ", got " + text));
        }
    }

    private static JsonObject leader(ServerReport report) {
        if (new ServerMode(report).isStandalone()) {
            return error("server is not initialized");
        }
        int leader = report.state().leader();
        return new JsonObject()
                .put("is_leader", report.state().leading())
                .put("leader_id", leader)
                .put("leader_ip", host(report.members().member(leader)));
    }

    private static String host(@Nullable Member member) {
        return member == null || member.address().isEmpty()
                ? ""
                : MemberAddress.parse(member.address()).peers().host();
    }

    private static JsonObject observers(ServerReport report) {
        ServerMode standing = new ServerMode(report);
        List<JsonObject> observers = report.engine().learners().stream()
                .filter(learner -> learner.upToDate() && standing.isObserver(learner.serverId()))
                .map(learner -> new JsonObject().put("sid", learner.serverId()).put("last_zxid", learner.ackedZxid()))
                .toList();
        return new JsonObject().put("synced_observers", observers.size()).put("observers", observers);
    }

    private static JsonObject voters(ServerReport report) {
        JsonObject voters = new JsonObject();
        if (!new ServerMode(report).isStandalone()) {
            report.members().members().stream()
                    .filter(Member::isVoter)
                    .forEach(m -> voters.put(Integer.toString(m.id()), voter(MemberAddress.parse(m.address()))));
        }
        return new JsonObject().put("current_config", voters);
    }

    private static JsonObject voter(MemberAddress address) {
        return new JsonObject()
                .put("server_addresses", List.of(address.peers().toString()))
                .put("election_addresses", List.of(election(address)))
                .put("client_address", address.clients())
                .put("learner_type", "participant");
    }

    private static String election(MemberAddress address) {
        String peers = address.peers().toString();
        return peers.substring(0, peers.lastIndexOf(':') + 1) + address.electionPort();
    }

    private static JsonObject zabState(ServerReport report) {
        if (new ServerMode(report).isStandalone()) {
            return new JsonObject().put("voting", false).put("zabstate", "");
        }
        ServerState state = report.engine().state();
        Member self = report.members().member(state.serverId());
        long zxid = report.tree().zxid();
        JsonObject json = new JsonObject().put("myid", state.serverId()).put("is_leader", state.leading());
        if (self != null) {
            MemberAddress address = MemberAddress.parse(self.address());
            json.put("quorum_address", address.peers().toString())
                    .put("election_address", election(address))
                    .put("client_address", address.clients());
        }
        return json.put("voting", report.members().isVoter(state.serverId()))
                .put("last_zxid", "0x" + Long.toHexString(zxid))
                .put("zab_epoch", Zxid.epoch(zxid))
                .put("zab_counter", Zxid.counter(zxid))
                .put("zabstate", state.phase().name().toLowerCase(Locale.ROOT));
    }

    private static JsonObject settings(ServerReport report) {
        JsonObject json = new JsonObject();
        for (String name : SETTINGS) {
            String value = report.settings().get(name);
            if (value != null) {
                String key = name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
                json.put(key, DIRECTORIES.contains(name) ? value : Integer.valueOf(value));
            }
        }
        return json;
    }

    private static boolean isReadOnly(ServerReport report) {
        return report.readOnlyMode() || report.engine().disk().low();
    }

    /** Omits the snapshot's timestamp, which only its file records. */
    private static JsonObject lastSnapshot(ServerReport report) {
        return new JsonObject().put("zxid", Long.toHexString(report.engine().lastSnapshotZxid()));
    }

    private static JsonObject connections(ServerReport report, boolean brief) {
        return new JsonObject()
                .put(
                        "connections",
                        report.clients().stream().map(c -> c.json(brief)).toList())
                .put("secure_connections", List.of());
    }

    private static JsonObject directories(DirectorySizes sizes) {
        return new JsonObject().put("datadir_size", sizes.data()).put("logdir_size", sizes.log());
    }

    private static Future<JsonObject> dump(ServerReport report) {
        DataTree tree = report.tree();
        return report.runInBackground(() -> ephemerals(tree));
    }

    /** Truncates the list for a session with very many ephemeral znodes. */
    private static JsonObject ephemerals(DataTree tree) {
        SortedMap<String, Object> paths = new TreeMap<>();
        int left = EPHEMERALS_MAX;
        for (Session session : tree.sessions()) {
            if (left > 0 && SessionBinding.clientEphemeralCount(tree, session.id()) > 0) {
                Collection<String> all = SessionBinding.clientEphemerals(tree, session.id());
                paths.put(Long.toString(session.id()), all.stream().limit(left).toList());
                left -= Math.min(left, all.size());
            }
        }
        return new JsonObject().put("session_id_to_ephemeral_paths", paths);
    }

    private static JsonObject digests(ServerReport report) {
        JsonArray digests = new JsonArray();
        report.digests()
                .forEach((zxid, digest) ->
                        digests.add(new JsonObject().put("zxid", zxid).put("digest", digest)));
        return new JsonObject().put("digests", digests);
    }

    private static Future<JsonObject> stats(ServerReport report) {
        return DirectorySizes.of(report).map(sizes -> server(report, sizes).mergeIn(connections(report, true)));
    }

    private static JsonObject server(ServerReport report, DirectorySizes sizes) {
        PortStats portStats = report.stats();
        MinAvgMax latency = portStats.packets().latencyMs();
        JsonObject stats = new JsonObject()
                .put("packets_sent", portStats.packets().sent())
                .put("packets_received", portStats.packets().received().count())
                .put("client_response_stats", responses(portStats.packets().responses()))
                .put("server_state", new ServerMode(report).mode())
                .put("min_latency", latency.min())
                .put("avg_latency", latency.average())
                .put("max_latency", latency.max())
                .put("outstanding_requests", portStats.outstanding())
                .put("last_processed_zxid", report.tree().zxid())
                .put("data_dir_size", sizes.data())
                .put("log_dir_size", sizes.log())
                .put("num_alive_client_connections", portStats.connections())
                .put("uptime", portStats.uptimeMs());
        return new JsonObject()
                .put("version", FourLetterWords.VERSION)
                .put("read_only", isReadOnly(report))
                .put("server_stats", stats)
                .put("client_response", responses(portStats.packets().responses()))
                .put("node_count", report.tree().nodeCount() - HiddenDefaultNodes.count(report.tree()));
    }

    /** As in ZooKeeper, all values are -1 before the first response. */
    private static JsonObject responses(MinAvgMax bytes) {
        boolean none = bytes.count() == 0;
        return new JsonObject()
                .put("min_buffer_size", none ? -1 : bytes.min())
                .put("max_buffer_size", none ? -1 : bytes.max());
    }

    private static JsonObject watches(ServerReport report) {
        WatchStats watches = report.stats().watches();
        return new JsonObject()
                .put("num_connections", watches.watchers())
                .put("num_paths", watches.paths())
                .put("num_total_watches", watches.ofNodes());
    }

    private static Future<JsonObject> watches(ServerReport report, Function<WatchList, JsonObject> form) {
        return report.watches().compose(list -> report.runInBackground(() -> form.apply(list)));
    }

    private static JsonObject watchesBySession(WatchList list) {
        JsonObject json = new JsonObject();
        list.bySession().forEach((id, paths) -> json.put(Long.toString(id), List.copyOf(paths)));
        return new JsonObject().put("session_id_to_watched_paths", json);
    }

    private static JsonObject watchesByPath(WatchList list) {
        JsonObject json = new JsonObject();
        list.byPath().forEach((path, sessions) -> json.put(path, List.copyOf(sessions)));
        return new JsonObject().put("path_to_session_ids", json);
    }
}
