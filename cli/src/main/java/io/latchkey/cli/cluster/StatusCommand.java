package io.latchkey.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.Table;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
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
    @Override
    protected CommandResult execute() throws InterruptedException {
        ArrayNode responses = Json.array();
        boolean allServe = true;
        for (URI node : api().nodes()) {
            ObjectNode answer = query(node);
            responses.add(answer);
            allServe &= answer.path("serving").asBoolean();
        }
        return new CommandResult(responses, lines(responses)).with(allServe ? ExitCode.OK : ExitCode.UNAVAILABLE);
    }

    private ObjectNode query(URI node) throws InterruptedException {
        ObjectNode answer = ApiClient.object();
        answer.put("api", node.toString());
        ApiClient client = client().only(node); // An unusable credential file is not an outage.
        try {
            if (client.get("/cluster") instanceof ObjectNode status) {
                answer.setAll(status);
            }
        } catch (CliException e) {
            String error = e.exitCode() == ExitCode.NOT_FOUND // Every server has a status, so 404 is unexpected.
                    ? "no Latchkey API found at " + node + "; use --api http://HOST:PORT without a path"
                    : String.valueOf(e.getMessage());
            printNote(error);
            answer.put("error", error).put("reached", e.exitCode() != ExitCode.UNAVAILABLE);
        }
        return answer;
    }

    private static List<String> lines(ArrayNode responses) {
        List<String> lines = new ArrayList<>(Table.of(
                        "NODE=serverId, API, ROLE, SERVING, EPOCH, COMMITTED=committedZxid, SESSIONS, ZNODES=nodes, PENDING")
                .with("ROLE", a -> nodeRole(a, authoritativeResponse(responses)))
                .with("SERVING", StatusCommand::serving)
                .rows(responses)
                .lines());
        JsonNode servers = authoritativeResponse(responses).path("servers");
        if (!servers.isEmpty()) {
            lines.add("");
            lines.addAll(Table.of("SERVER=serverId, ROLE, STATE, ACKNOWLEDGED=ackedZxid, BEHIND")
                    .with("ROLE", server -> isQuorumLost(authoritativeResponse(responses)) ? "none" : role(server))
                    .with("STATE", server -> state(server, isQuorumLost(authoritativeResponse(responses))))
                    .with("BEHIND", StatusCommand::lag)
                    .rows(servers)
                    .lines());
        }
        JsonNode reporter = authoritativeResponse(responses);
        if (reporter.path("featureLevel").asInt()
                < reporter.path("supportedFeatureLevel").asInt()) {
            lines.add("");
            lines.add("feature level " + reporter.path("featureLevel") + " of " + reporter.path("supportedFeatureLevel")
                    + ": some features are disabled until every member is running the new version");
        }
        addCapacity(responses, lines);
        for (JsonNode server : servers) {
            if (server.path("kind").asText().equals("NONE")) {
                lines.add("");
                lines.add("WARNING: server " + server.path("serverId").asText()
                        + " is not a member, so it adds no fault tolerance; see 'latchkey members'");
            }
        }
        for (JsonNode a : responses) {
            for (JsonNode error : a.path("attention")) {
                lines.add("");
                lines.add("WARNING: server " + a.path("serverId").asText() + ": " + error.asText());
            }
        }
        return lines;
    }

    /** The servers respond one at a time, so an election can fall between two responses. */
    private static String nodeRole(JsonNode answer, JsonNode authoritative) {
        if (answer.has("error") && !answer.path("reached").asBoolean()) {
            return "unreachable";
        }
        int leader = authoritative.path("leader").asInt();
        return isLeading(answer)
                        && leader > 0
                        && leader != answer.path("serverId").asInt()
                ? "former leader"
                : role(answer);
    }

    private static boolean isLeading(JsonNode answer) {
        return answer.path("role").asText().equals("LEADING");
    }

    /** Adds the remaining capacity of each queried server, with the tightest limit first. */
    private static void addCapacity(ArrayNode responses, List<String> lines) {
        if (responses.findValue("room") == null) {
            return; // No server has reported it.
        }
        Table capacities = new Table("NODE", "RESOURCE", "IN USE", "OF", "PERCENT");
        List<String> heaps = new ArrayList<>();
        for (JsonNode answer : responses) {
            String node = answer.path("serverId").asText();
            JsonNode capacity = answer.path("room");
            Stream.of(
                            new Capacity("data", capacity.path("dataBytes"), capacity.path("dataBytesMax"), true),
                            new Capacity("clients", capacity.path("clients"), capacity.path("clientsMax"), false),
                            new Capacity("watches", capacity.path("watchBytes"), capacity.path("watchBytesMax"), true),
                            new Capacity(
                                    "HTTP connections",
                                    capacity.path("httpConnections"),
                                    capacity.path("httpConnectionsMax"),
                                    false),
                            new Capacity(
                                    "HTTP waiting",
                                    capacity.path("httpWaiting"),
                                    capacity.path("httpWaitingMax"),
                                    false))
                    .filter(each -> each.max.asLong() > 0)
                    .sorted(Comparator.comparingLong(Capacity::percent).reversed())
                    .forEach(each -> capacities.row(
                            node,
                            each.what,
                            each.text(each.used),
                            each.text(each.max),
                            String.valueOf(each.percent())));
            if (capacity.has("heapBytes")) {
                heaps.add("server " + node + " heap: "
                        + capacity.path("heapBytes").asLong() / Capacity.MB + " MB");
            }
        }
        lines.add("");
        lines.addAll(capacities.lines());
        lines.addAll(heaps);
    }

    private record Capacity(String what, JsonNode used, JsonNode max, boolean bytes) {
        private static final long MB = 1_000_000;

        long percent() {
            return used.asLong() * 100 / max.asLong();
        }

        String text(JsonNode amount) {
            return bytes ? amount.asLong() / MB + " MB" : amount.asText();
        }
    }

    private static String serving(JsonNode node) {
        if (!node.path("serving").asBoolean()) {
            return node.path("reached").asBoolean() ? "unknown" : "NO"; // The server did not report it.
        }
        return node.path("readOnly").asBoolean() ? "READ-ONLY, disk nearly full" : "yes";
    }

    /**
     * Selects the response that describes the cluster: one from the latest epoch, and preferably the leader's, because
     * only the leader knows about all servers.
     */
    private static JsonNode authoritativeResponse(ArrayNode responses) {
        return responses
                .valueStream()
                .filter(answer -> !answer.has("error"))
                .max(Comparator.comparingLong(
                                (JsonNode answer) -> answer.path("epoch").asLong())
                        .thenComparing(StatusCommand::isLeading))
                .orElse(responses.path(0));
    }

    private static boolean isQuorumLost(JsonNode response) {
        return response.path("warnings").findValuesAsText("kind").contains("quorum-lost");
    }

    private static String state(JsonNode server, boolean quorumLost) {
        String state = server.path("state").asText();
        return (quorumLost && state.equals("synchronizing") ? "not serving" : state)
                + (server.path("diskHangs").asBoolean() ? ", DISK STALLED" : "");
    }

    private static String lag(JsonNode server) {
        long seconds = server.path("behindSeconds").asLong();
        return seconds == 0 ? "" : server.path("behindTransactions").asText() + " changes, " + seconds + " s";
    }

    static String role(JsonNode server) {
        return switch (server.path("role").asText()) {
            case "LEADING" -> "leader";
            case "FOLLOWING" -> server.path("kind").asText().equals("OBSERVER") ? "observer" : "follower";
            case "LOOKING" -> isQuorumLost(server) ? "quorum lost" : "electing a leader";
            default -> "unknown";
        };
    }
}
