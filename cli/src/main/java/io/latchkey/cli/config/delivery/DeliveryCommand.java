package io.latchkey.cli.config.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delivery",
        description = "Show which instances have applied a change.",
        footer = {
            "  latchkey delivery orders",
            "  latchkey delivery orders --watch   print updates until Ctrl-C",
            "  latchkey delivery orders --zxid 4294967312   an earlier change; 'put -o json' prints the zxid",
            "  latchkey put orders/pool.max 30 --wait 10s   publish and wait for all instances",
            "",
            "ZooKeeper clients and anonymous streams cannot acknowledge changes, so they are only counted."
        })
public final class DeliveryCommand extends ApiCommand {
    private static final int POLL_MS = 1_000;

    @Parameters(paramLabel = "NAMESPACE", description = "Namespace name.")
    private String namespace = "";

    @Option(
            names = "--zxid",
            paramLabel = "ZXID",
            description = "Transaction ID of the change. Default: the latest change.")
    private long zxid;

    @Option(names = "--watch", description = "Print updates until interrupted.")
    private boolean watch;

    /** The revision already shown, so that the next report arrives only after a change. */
    private String shownRevision = "";

    @Override
    protected CommandResult execute() throws InterruptedException {
        CommandResult shown = report();
        if (!watch) {
            return shown;
        }
        print(shown);
        while (true) {
            CommandResult now = client().awaitingNewToken(ApiClient.TOKEN_WAIT, this::report);
            if (!now.equals(shown)) {
                shown = now;
                humanOutput().println();
                print(now);
                flushOrExit();
            }
        }
    }

    /** Describes the subscribers that cannot acknowledge, if there are any. */
    static Optional<String> anonymousNote(JsonNode report) {
        int count = report.path("anonymous").asInt();
        return count == 0
                ? Optional.empty()
                : Optional.of(count + (count == 1 ? " subscriber" : " subscribers")
                        + " cannot acknowledge changes (ZooKeeper clients or anonymous streams)");
    }

    /** Returns a warning for each key that connected applications have not read. */
    static List<String> unreadWarnings(JsonNode report) {
        Map<String, Integer> applications = new TreeMap<>();
        int connected = 0;
        for (JsonNode client : report.path("clients")) {
            if (!client.path("state").asText().equals("offline")) {
                connected++;
                client.path("unread")
                        .forEach(each -> applications.merge(
                                each.path("key").asText() + ": "
                                        + each.path("reason").asText(),
                                1,
                                Integer::sum));
            }
        }
        String total = " of " + connected + (connected == 1 ? " instance)" : " instances)");
        return applications.entrySet().stream()
                .map(each -> "WARNING: " + each.getKey() + " (" + each.getValue() + total)
                .toList();
    }

    /** Returns the query for the report that follows this one. */
    static String next(JsonNode report, int waitMs) {
        return "&known=" + report.path("revision").asText() + "&waitMs=" + waitMs;
    }

    private CommandResult report() throws InterruptedException {
        String path = KeyName.parsePrefix(namespace).namespaceApiPath();
        JsonNode report = client().get(path + "/delivery?" + (zxid == 0 ? "" : "zxid=" + zxid) + shownRevision);
        shownRevision = next(report, POLL_MS);
        if (asJson()) {
            return new CommandResult(report, List.of());
        }
        List<String> lines = lines(report);
        JsonNode gray = grayReleases(path);
        if (!gray.path("gray").isEmpty()) {
            lines.add("gray releases:");
            lines.addAll(ListGrayCommand.lines(gray));
        }
        return new CommandResult(null, lines);
    }

    /** After a loss of data, instances can be subscribed to a namespace that does not exist. */
    private JsonNode grayReleases(String path) throws InterruptedException {
        try {
            return client().get(path + "/gray");
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return ApiClient.object();
        }
    }

    private static List<String> lines(JsonNode report) {
        String keys = report.path("keys")
                .valueStream()
                .map(key -> key.path("key").asText() + " version "
                        + key.path("version").asText())
                .collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>();
        lines.add(
                keys.isEmpty()
                        ? "no changes yet"
                        : keys + ", " + Table.time(report.path("timeMs")) + " by "
                                + report.path("author").asText());
        lines.add(report.path("applied").asText() + " applied, "
                + report.path("pending").asText() + " pending, "
                + report.path("refused").asText() + " refused, "
                + report.path("offline").asText() + " offline"
                + some(report, "unconfirmed", " unconfirmed")
                + some(report, "gray", " with a gray value")
                + some(report, "overridden", " overridden")
                + some(report, "restart", " pending restart")
                + latency(report.path("latencyMicros")));
        anonymousNote(report).ifPresent(lines::add);
        if (!report.path("clients").isEmpty()) {
            boolean identified = report.path("clients")
                    .valueStream()
                    .anyMatch(client -> !client.path("identity").asText().isEmpty());
            lines.addAll(Table.of("APPLICATION, INSTANCE, " + (identified ? "IDENTITY, " : "")
                            + "ADDRESS, SERVER, LABELS, STATE")
                    .with("LABELS", client -> labels(client, ","))
                    .with("STATE", client -> stateWithReason(client) + gray(client))
                    .rows(report.path("clients"))
                    .lines());
            lines.addAll(unreadWarnings(report));
            addEarlierProblems(report, lines);
        }
        return lines;
    }

    /** Formats the labels of a client or of a gray release's audience. */
    static String labels(JsonNode of, String between) {
        return of.path("labels").properties().stream()
                .map(label -> label.getKey() + "=" + label.getValue().asText())
                .collect(Collectors.joining(between));
    }

    /** Adds the problems left by earlier changes, so that they are not mistaken as resolved. */
    private static void addEarlierProblems(JsonNode report, List<String> lines) {
        Map<String, List<String>> clients = new TreeMap<>();
        for (JsonNode client : report.path("clients")) {
            for (JsonNode each : client.path("others")) {
                String what =
                        each.path("key").asText() + " " + each.path("reason").asText();
                clients.computeIfAbsent(what, unknown -> new ArrayList<>())
                        .add(client.path("instance").asText());
            }
        }
        if (!clients.isEmpty()) {
            lines.add("other keys whose published value is not in effect:");
            clients.forEach((what, names) -> lines.add("  " + what + ": " + String.join(", ", names)));
        }
    }

    private static String some(JsonNode report, String state, String words) {
        int count = report.path(state).asInt();
        return count == 0 ? "" : ", " + count + words;
    }

    /** Lists the gray releases that give the client different values, for these or other keys. */
    private static String gray(JsonNode client) {
        String numbers = Table.joined(client.path("gray")).replace(", ", " and ");
        return numbers.isEmpty() || !client.path("grayValues").isEmpty() ? "" : ", gray " + numbers;
    }

    private static String latency(JsonNode micros) {
        return micros.path("max").asLong() == 0
                ? ""
                : "; 50% within " + millis(micros.path("p50")) + ", 99% within " + millis(micros.path("p99"));
    }

    private static String millis(JsonNode micros) {
        return Math.max(1, micros.asLong() / 1_000) + " ms";
    }

    /** Returns a client's display name. */
    public static String name(JsonNode client) {
        String application = client.path("application").asText();
        String instance = client.path("instance").asText();
        return application.equals(instance) ? instance : application + " (" + instance + ")";
    }

    /** Returns a client's state, with the reason if the change is not applied. */
    public static String stateWithReason(JsonNode client) {
        List<String> reasons = new ArrayList<>();
        if (client.has("staleReason")) {
            reasons.add(client.path("staleReason").asText());
        }
        if (client.path("incomplete").asBoolean() && client.path("refused").isEmpty()) {
            reasons.add("it rejects or ignores too many keys to report them all; fix those or restart it");
        }
        client.path("refused")
                .forEach(each -> reasons.add(
                        each.path("key").asText() + " " + each.path("reason").asText()));
        client.path("unconfirmed")
                .forEach(each -> reasons.add(
                        each.path("key").asText() + ": " + each.path("reason").asText()));
        client.path("grayValues")
                .forEach(each -> reasons.add(each.path("key").asText() + " has a different value from gray release "
                        + each.path("release").asText()));
        String state = client.path("state").asText();
        return reasons.isEmpty() ? state : state + ": " + String.join("; ", reasons);
    }
}
