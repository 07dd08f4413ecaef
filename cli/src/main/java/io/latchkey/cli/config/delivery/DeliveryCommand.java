package io.latchkey.cli.config.delivery;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.delivery.Delivery;
import io.latchkey.server.api.delivery.DeliveryClient;
import io.latchkey.server.api.delivery.DeliveryCounts;
import io.latchkey.server.api.gray.GrayList;
import io.latchkey.server.api.gray.GrayStatus;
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
    static Optional<String> anonymousNote(Delivery report) {
        int count = report.anonymous();
        return count == 0
                ? Optional.empty()
                : Optional.of(count + (count == 1 ? " subscriber" : " subscribers")
                        + " cannot acknowledge changes (ZooKeeper clients or anonymous streams)");
    }

    /** Returns a warning for each key that connected applications have not read. */
    static List<String> unreadWarnings(Delivery report) {
        Map<String, Integer> applications = new TreeMap<>();
        int connected = 0;
        for (DeliveryClient client : report.clients()) {
            if (!client.state().equals("offline")) {
                connected++;
                client.unread().forEach(each -> applications.merge(each.key() + ": " + each.reason(), 1, Integer::sum));
            }
        }
        String total = " of " + connected + (connected == 1 ? " instance)" : " instances)");
        return applications.entrySet().stream()
                .map(each -> "WARNING: " + each.getKey() + " (" + each.getValue() + total)
                .toList();
    }

    /** Returns the query for the report that follows this one. */
    static String next(Delivery report, int waitMs) {
        return "&known=" + report.revision() + "&waitMs=" + waitMs;
    }

    private CommandResult report() throws InterruptedException {
        String path = KeyName.parsePrefix(namespace).namespaceApiPath();
        Delivery report =
                client().get(path + "/delivery?" + (zxid == 0 ? "" : "zxid=" + zxid) + shownRevision, Delivery.class);
        shownRevision = next(report, POLL_MS);
        if (asJson()) {
            return new CommandResult(report, List.of());
        }
        List<String> lines = lines(report);
        List<GrayStatus> gray = grayReleases(path);
        if (!gray.isEmpty()) {
            lines.add("gray releases:");
            lines.addAll(ListGrayCommand.lines(gray));
        }
        return new CommandResult(null, lines);
    }

    /** After a loss of data, instances can be subscribed to a namespace that does not exist. */
    private List<GrayStatus> grayReleases(String path) throws InterruptedException {
        try {
            return client().get(path + "/gray", GrayList.class).gray();
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return List.of();
        }
    }

    private static List<String> lines(Delivery report) {
        String keys = report.keys().stream()
                .map(key -> key.key() + " version " + key.version())
                .collect(Collectors.joining(", "));
        Delivery.Origin last = report.last();
        DeliveryCounts counts = report.counts();
        List<String> lines = new ArrayList<>();
        lines.add(
                last == null
                        ? "no changes yet"
                        : keys + ", " + Table.optionalTime(last.timeMs()) + " by " + last.author());
        lines.add(counts.applied() + " applied, " + counts.pending() + " pending, " + counts.refused() + " refused, "
                + counts.offline() + " offline"
                + some(counts.unconfirmed(), " unconfirmed")
                + some(counts.gray(), " with a gray value")
                + some(counts.overridden(), " overridden")
                + some(counts.restart(), " pending restart")
                + latency(report.latencyMicros()));
        anonymousNote(report).ifPresent(lines::add);
        if (!report.clients().isEmpty()) {
            lines.addAll(table(report.clients()).lines());
            lines.addAll(unreadWarnings(report));
            addEarlierProblems(report, lines);
        }
        return lines;
    }

    private static Table table(List<DeliveryClient> clients) {
        boolean identified =
                clients.stream().anyMatch(client -> !client.identity().isEmpty());
        Table table = new Table(
                ("APPLICATION INSTANCE " + (identified ? "IDENTITY " : "") + "ADDRESS SERVER LABELS STATE").split(" "));
        for (DeliveryClient client : clients) {
            String labels =
                    client.labels().entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
            List<String> cells = new ArrayList<>(List.of(client.application(), client.instance()));
            if (identified) {
                cells.add(client.identity());
            }
            cells.addAll(List.of(
                    client.address(), String.valueOf(client.server()), labels, stateWithReason(client) + gray(client)));
            table.row(cells.toArray(String[]::new));
        }
        return table;
    }

    /** Adds the problems left by earlier changes, so that they are not mistaken as resolved. */
    private static void addEarlierProblems(Delivery report, List<String> lines) {
        Map<String, List<String>> clients = new TreeMap<>();
        for (DeliveryClient client : report.clients()) {
            for (DeliveryClient.Remark each : client.others()) {
                String what = each.key() + " " + each.reason();
                clients.computeIfAbsent(what, unknown -> new ArrayList<>()).add(client.instance());
            }
        }
        if (!clients.isEmpty()) {
            lines.add("other keys whose published value is not in effect:");
            clients.forEach((what, names) -> lines.add("  " + what + ": " + String.join(", ", names)));
        }
    }

    private static String some(int count, String words) {
        return count == 0 ? "" : ", " + count + words;
    }

    /** Lists the gray releases that give the client different values, for these or other keys. */
    private static String gray(DeliveryClient client) {
        String numbers = client.gray().stream().map(String::valueOf).collect(Collectors.joining(" and "));
        return numbers.isEmpty() || !client.grayValues().isEmpty() ? "" : ", gray " + numbers;
    }

    private static String latency(Delivery.Latency micros) {
        return micros.max() == 0 ? "" : "; 50% within " + millis(micros.p50()) + ", 99% within " + millis(micros.p99());
    }

    private static String millis(long micros) {
        return Math.max(1, micros / 1_000) + " ms";
    }

    /** Returns a client's display name. */
    public static String name(DeliveryClient client) {
        String application = client.application();
        String instance = client.instance();
        return application.equals(instance) ? instance : application + " (" + instance + ")";
    }

    /** Returns a client's state, with the reason if the change is not applied. */
    public static String stateWithReason(DeliveryClient client) {
        List<String> reasons = new ArrayList<>();
        if (!client.staleReason().isEmpty()) {
            reasons.add(client.staleReason());
        }
        if (client.incomplete() && client.refused().isEmpty()) {
            reasons.add("it rejects or ignores too many keys to report them all; fix those or restart it");
        }
        client.refused().forEach(each -> reasons.add(each.key() + " " + each.reason()));
        client.unconfirmed().forEach(each -> reasons.add(each.key() + ": " + each.reason()));
        client.grayValues()
                .forEach(
                        each -> reasons.add(each.key() + " has a different value from gray release " + each.release()));
        String state = client.state();
        return reasons.isEmpty() ? state : state + ": " + String.join("; ", reasons);
    }
}
