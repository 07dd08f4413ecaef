package io.latchkey.cli.cluster;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.cluster.ClusterInfo;
import io.latchkey.server.api.cluster.ServerInfo;
import io.latchkey.server.api.cluster.ServerRole;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description = "Show the leader and the health of each server.",
        footer = {
            "  latchkey status",
            "  latchkey status --api localhost:8080,localhost:8081,localhost:8082  query each server",
            "",
            "Without TLS, a server's HTTP API listens only on loopback; run this command on that machine or over"
                    + " SSH.",
            "",
            "Exit codes: 0 all queried servers are serving, 2 usage error, 5 at least one is not."
        })
public final class StatusCommand extends ApiCommand {
    private static final long MB = 1_000_000;
    private static final int NEARLY_FULL_PERCENT = 70;

    /** One server's response, or the reason why there is none. */
    private record Answer(
            String api,
            @JsonField(inline = true) @Nullable ClusterInfo cluster,
            @Nullable String error,
            @Nullable Boolean reached) {}

    @Override
    protected CommandResult execute() throws InterruptedException {
        List<Answer> answers = new ArrayList<>();
        for (URI node : api().nodes()) {
            answers.add(query(node));
        }
        boolean allServe = answers.stream()
                .allMatch(each -> each.cluster() != null && each.cluster().serving());
        return new CommandResult(answers, lines(answers)).with(allServe ? ExitCode.OK : ExitCode.UNAVAILABLE);
    }

    private Answer query(URI node) throws InterruptedException {
        ApiClient client = client().only(node); // An unusable credential file is not an outage.
        try {
            return new Answer(node.toString(), client.get("/cluster", ClusterInfo.class), null, null);
        } catch (CliException e) {
            String error = e.exitCode() == ExitCode.NOT_FOUND // Every server has a status, so 404 is unexpected.
                    ? "no Latchkey API found at " + node + "; use --api http://HOST:PORT without a path"
                    : String.valueOf(e.getMessage());
            printNote(error);
            return new Answer(node.toString(), null, error, e.exitCode() != ExitCode.UNAVAILABLE);
        }
    }

    private static List<String> lines(List<Answer> answers) {
        List<ClusterInfo> responses = answers.stream()
                .flatMap(each -> Stream.ofNullable(each.cluster()))
                .toList();
        // Only the leader of the latest epoch knows about all servers.
        ClusterInfo best = responses.stream()
                .max(Comparator.comparingLong(ClusterInfo::epoch)
                        .thenComparing(each -> each.role() == ServerRole.LEADING))
                .orElse(null);
        List<String> lines = new ArrayList<>(
                nodes(answers, best == null ? -1 : best.leader()).lines());
        if (best == null) {
            return lines;
        }
        lines.add("");
        lines.addAll(servers(best).lines());
        List<String> notes = new ArrayList<>();
        if (best.featureLevel() < best.supportedFeatureLevel()) {
            notes.add("feature level " + best.featureLevel() + " of " + best.supportedFeatureLevel()
                    + ": some features are disabled until every member is running the new version");
        }
        for (ServerInfo server : best.servers()) {
            if (!server.isMember()) {
                notes.add("WARNING: server " + server.serverId()
                        + " is not a member, so it adds no fault tolerance; see 'latchkey members'");
            }
        }
        for (ClusterInfo response : responses) {
            warnings(response).forEach(warning -> notes.add("WARNING: server " + response.serverId() + ": " + warning));
        }
        notes.forEach(note -> lines.addAll(List.of("", note)));
        return lines;
    }

    private static Table nodes(List<Answer> answers, int leader) {
        Table table = new Table(
                "NODE", "API", "ROLE", "SERVING", "EPOCH", "COMMITTED", "SESSIONS", "ZNODES", "PENDING", "HEAP");
        for (Answer answer : answers) {
            ClusterInfo node = answer.cluster();
            if (node == null) {
                boolean reached = Boolean.TRUE.equals(answer.reached());
                table.row(
                        "",
                        answer.api(),
                        reached ? "unknown" : "unreachable",
                        reached ? "unknown" : "NO",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "");
            } else {
                table.row(
                        String.valueOf(node.serverId()),
                        answer.api(),
                        role(node, leader),
                        !node.serving() ? "NO" : node.readOnly() ? "READ-ONLY, disk nearly full" : "yes",
                        String.valueOf(node.epoch()),
                        Table.zxid(node.committedZxid()),
                        String.valueOf(node.sessions()),
                        String.valueOf(node.nodes()),
                        String.valueOf(node.pending()),
                        node.room().heapBytes() / MB + " MB");
            }
        }
        return table;
    }

    private static Table servers(ClusterInfo cluster) {
        Table table = new Table("SERVER", "ROLE", "STATE", "ACKNOWLEDGED", "BEHIND");
        boolean lost = cluster.isQuorumLost();
        for (ServerInfo server : cluster.servers()) {
            ServerInfo.Lag lag = server.lag();
            table.row(
                    String.valueOf(server.serverId()),
                    lost ? "none" : role(server),
                    (lost && server.state() == ServerInfo.State.SYNCHRONIZING ? "not serving" : server.state())
                            + (server.isDiskStalled() ? ", DISK STALLED" : ""),
                    Table.zxid(server.ackedZxid()),
                    lag == null || lag.behindSeconds() == 0
                            ? ""
                            : lag.behindTransactions() + " changes, " + lag.behindSeconds() + " s");
        }
        return table;
    }

    /** Adds the nearly reached connection limits to the server's own warnings, which cover its memory. */
    private static List<String> warnings(ClusterInfo node) {
        ClusterInfo.Capacity room = node.room();
        List<String> warnings = new ArrayList<>(node.attention());
        addIfNearlyFull(warnings, room.clients(), room.clientsMax(), "client port connections");
        addIfNearlyFull(
                warnings, room.httpConnections(), room.httpConnectionsMax(), "HTTP connections (http.connectionsMax)");
        addIfNearlyFull(
                warnings, room.httpWaiting(), room.httpWaitingMax(), "event streams and long polls (http.waitingMax)");
        return warnings;
    }

    private static void addIfNearlyFull(List<String> warnings, long used, long max, String what) {
        if (max > 0 && used * 100 >= max * NEARLY_FULL_PERCENT) {
            warnings.add(used + " of " + max + " " + what + " are in use; new ones are rejected at the limit");
        }
    }

    /** The servers respond one at a time, so an election can fall between two responses. */
    private static String role(ClusterInfo node, int leader) {
        if (node.role() == ServerRole.LEADING && leader > 0 && leader != node.serverId()) {
            return "former leader";
        }
        return node.role() == ServerRole.LOOKING && node.isQuorumLost() ? "quorum lost" : role(node.role());
    }

    static String role(ServerInfo server) {
        return server.role() == ServerRole.FOLLOWING && server.kind() == ServerInfo.Kind.OBSERVER
                ? "observer"
                : role(server.role());
    }

    private static String role(ServerRole role) {
        return switch (role) {
            case LEADING -> "leader";
            case FOLLOWING -> "follower";
            case LOOKING -> "electing a leader";
            case UNKNOWN -> "unknown";
        };
    }
}
