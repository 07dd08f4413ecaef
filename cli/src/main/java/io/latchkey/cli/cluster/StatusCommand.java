package io.latchkey.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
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
    protected Answer answer() throws InterruptedException {
        ArrayNode answers = ApiClient.JSON.createArrayNode();
        boolean allServe = true;
        for (URI node : api().nodes()) {
            ObjectNode answer = ask(node);
            answers.add(answer);
            allServe &= answer.path("serving").asBoolean();
        }
        return new Answer(answers, lines(answers)).with(allServe ? ExitCode.OK : ExitCode.UNAVAILABLE);
    }

    private ObjectNode ask(URI node) throws InterruptedException {
        ObjectNode answer = ApiClient.object();
        answer.put("api", node.toString());
        try {
            if (api().client(List.of(node)).get("/cluster") instanceof ObjectNode status) {
                answer.setAll(status);
            }
        } catch (CliException e) {
            String trouble = e.exitCode() == ExitCode.NOT_FOUND // Every server has a status, so 404 is unexpected.
                    ? "no Latchkey API found at " + node + "; use --api http://HOST:PORT without a path"
                    : String.valueOf(e.getMessage());
            say(trouble);
            answer.put("error", trouble).put("reached", e.exitCode() != ExitCode.UNAVAILABLE);
        }
        return answer;
    }

    private static List<String> lines(ArrayNode answers) {
        List<String> lines = new ArrayList<>(Table.of(
                        "NODE=serverId, API, ROLE, SERVING, EPOCH, COMMITTED=committedZxid, SESSIONS, ZNODES=nodes, PENDING")
                .with("ROLE", a -> a.has("error") && !a.path("reached").asBoolean() ? "unreachable" : role(a))
                .with("SERVING", StatusCommand::serving)
                .rows(answers)
                .lines());
        JsonNode servers = teller(answers).path("servers");
        if (!servers.isEmpty()) {
            lines.add("");
            lines.addAll(Table.of("SERVER=serverId, ROLE, STATE, ACKNOWLEDGED=ackedZxid, BEHIND")
                    .with("ROLE", StatusCommand::role)
                    .with("STATE", StatusCommand::state)
                    .with("BEHIND", StatusCommand::behind)
                    .rows(servers)
                    .lines());
        }
        JsonNode reporter = teller(answers);
        if (reporter.path("featureLevel").asInt()
                < reporter.path("supportedFeatureLevel").asInt()) {
            lines.add("");
            lines.add("feature level " + reporter.path("featureLevel") + " of " + reporter.path("supportedFeatureLevel")
                    + ": some features are disabled until every member is running the new version");
        }
        addRoom(answers, lines);
        for (JsonNode a : answers) {
            for (JsonNode trouble : a.path("attention")) {
                lines.add("");
                lines.add(
                        Table.printable("WARNING: server " + a.path("serverId").asText() + ": " + trouble.asText()));
            }
        }
        return lines;
    }

    /** Adds the remaining capacity of each queried server, with the tightest limit first. */
    private static void addRoom(ArrayNode answers, List<String> lines) {
        if (answers.findValue("room") == null) {
            return; // An earlier release.
        }
        Table rooms = new Table("NODE", "RESOURCE", "IN USE", "OF", "PERCENT");
        List<String> heaps = new ArrayList<>();
        for (JsonNode answer : answers) {
            String node = answer.path("serverId").asText();
            JsonNode room = answer.path("room");
            Stream.of(
                            new Room("data", room.path("dataBytes"), room.path("dataBytesMax"), true),
                            new Room("clients", room.path("clients"), room.path("clientsMax"), false),
                            new Room("watches", room.path("watchBytes"), room.path("watchBytesMax"), true),
                            new Room(
                                    "HTTP connections",
                                    room.path("httpConnections"),
                                    room.path("httpConnectionsMax"),
                                    false),
                            new Room("HTTP waiting", room.path("httpWaiting"), room.path("httpWaitingMax"), false))
                    .filter(each -> each.max.asLong() > 0)
                    .sorted(Comparator.comparing(Room::percent).reversed())
                    .forEach(each -> rooms.row(
                            node,
                            each.what,
                            each.text(each.used),
                            each.text(each.max),
                            String.valueOf(each.percent())));
            String shares = room.path("shares").properties().stream()
                    .map(share -> share.getKey() + " " + share.getValue().asLong() / Room.MB)
                    .collect(Collectors.joining(", "));
            if (!shares.isEmpty()) {
                heaps.add("server " + node + " heap: " + room.path("heapBytes").asLong() / Room.MB
                        + " MB; budgets in MB: " + shares);
            }
        }
        lines.add("");
        lines.addAll(rooms.lines());
        lines.addAll(heaps);
    }

    private record Room(String what, JsonNode used, JsonNode max, boolean bytes) {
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
     * Selects the response that describes the cluster: the leader's, because only the leader knows about all servers,
     * or else the first that lists any.
     */
    private static JsonNode teller(ArrayNode answers) {
        JsonNode teller = answers.path(0);
        for (JsonNode answer : answers) {
            if (answer.path("role").asText().equals("LEADING")) {
                return answer;
            }
            if (teller.path("servers").isEmpty()) {
                teller = answer;
            }
        }
        return teller;
    }

    private static String state(JsonNode server) {
        return server.path("state").asText() + (server.path("diskHangs").asBoolean() ? ", DISK STALLED" : "");
    }

    private static String behind(JsonNode server) {
        long seconds = server.path("behindSeconds").asLong();
        return seconds == 0 ? "" : server.path("behindTransactions").asText() + " changes, " + seconds + " s";
    }

    static String role(JsonNode server) {
        return switch (server.path("role").asText()) {
            case "LEADING" -> "leader";
            case "FOLLOWING" -> server.path("kind").asText().equals("OBSERVER") ? "observer" : "follower";
            case "LOOKING" -> "electing a leader";
            default -> "unknown";
        };
    }
}
