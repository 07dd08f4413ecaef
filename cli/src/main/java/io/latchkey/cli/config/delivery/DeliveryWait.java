package io.latchkey.cli.config.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --wait} and {@code --strict} options: waits until applications have applied a published change. */
public final class DeliveryWait {
    /** Long-poll timeout, short enough that the command does not overrun {@code --wait}. */
    private static final int POLL_MS = 200;

    private static final int LISTED_MAX = 10;
    private static final String APPLIED = "applied";
    private static final String UNCONFIRMED = "unconfirmed";
    private static final String OFFLINE = "offline";

    /** A client that disconnected this recently may be reconnecting to another server. */
    private static final long RECONNECT_MS = 30_000;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Wait up to TIME, for example 10s, until every connected instance has applied the change. Otherwise"
                            + " list the instances and exit with " + ExitCode.FAILED
                            + ". An unconfirmed change succeeds with a warning.")
    private @Nullable Duration timeout;

    @Option(
            names = "--strict",
            description = "With --wait: also exit with " + ExitCode.FAILED
                    + " if the change is still unconfirmed after TIME, or if no instance has confirmed it.")
    private boolean strict;

    public boolean isRequested() {
        return timeout != null;
    }

    public boolean isStrictWithoutWait() {
        return strict && timeout == null;
    }

    /**
     * Waits for the current value of each key, even if an earlier command published it. Returns immediately if {@code
     * --wait} was not given.
     *
     * @param published the response to the write: a key or a release
     * @throws CliException listing the applications that have not applied the change
     */
    public void await(
            ApiClient client,
            KeyName name,
            List<String> keys,
            JsonNode published,
            Consumer<String> print,
            Consumer<String> warn)
            throws InterruptedException {
        if (timeout == null) {
            return;
        }
        List<AwaitedChange> changes = AwaitedChange.of(client, name, keys, published);
        long start = System.nanoTime();
        for (AwaitedChange change : changes) {
            try {
                await(client, change, start, timeout, print, warn);
            } catch (CliException e) {
                if (strict || !change.earlier() || e.exitCode() != ExitCode.NOT_FOUND) {
                    throw e;
                }
                // Imported keys have no history, and therefore no delivery status.
                warn.accept("WARNING: cannot verify " + change.what() + ": " + e.getMessage());
            }
        }
    }

    /** @param start shared by all changes, so that the command waits only once for an offline instance */
    private void await(
            ApiClient client,
            AwaitedChange change,
            long start,
            Duration atMost,
            Consumer<String> print,
            Consumer<String> warn)
            throws InterruptedException {
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        KeyName name = change.target();
        JsonNode report = change.fetch(client, "");
        // The change may be old, so the latest time in the report is the best estimate of the servers' clock.
        long startMs = report.path("clients")
                .valueStream()
                .mapToLong(instance -> instance.path("sinceMs").asLong())
                .reduce(report.path("timeMs").asLong(), Math::max);
        while (isInProgress(report, startMs + waitedMs) && waitedMs < atMost.toMillis()) {
            String next = DeliveryCommand.next(report, POLL_MS);
            report = client.awaitingNewToken(atMost.minusMillis(waitedMs), () -> change.fetch(client, next));
            waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        }
        DeliveryCommand.unreadWarnings(report).forEach(warn);
        DeliveryCommand.anonymousNote(report).ifPresent(note -> warn.accept("WARNING: " + note));
        int offline = report.path(OFFLINE).asInt();
        int connected = report.path("clients").size() - offline;
        int all = connected == 0 ? offline : connected;
        int unconfirmed = strict ? 0 : report.path(UNCONFIRMED).asInt();
        int done = report.path(APPLIED).asInt() + unconfirmed;
        String result = all == 0
                ? "no instance is subscribed to " + name
                : done + " of " + all + (all == 1 ? " instance has " : " instances have ") + change.what()
                        + (unconfirmed == 0 ? "" : " (" + unconfirmed + " unconfirmed)");
        if (all == 0) {
            warnAboutStaleInstances(client, name, warn);
        }
        if (done < all) {
            throw new CliException(result + ": " + String.join("; ", clients(report, state -> !state.equals(APPLIED))));
        }
        if (strict && done == 0 && change.latest()) {
            throw new CliException("the change was published, but no instance has confirmed it: " + result);
        }
        clients(report, UNCONFIRMED::equals).forEach(line -> warn.accept("WARNING: " + line));
        print.accept(
                offline == 0
                        ? result
                        : result + "; not connected: " + String.join("; ", clients(report, OFFLINE::equals)));
    }

    /** The report of a change omits the instances that may not read it. */
    private static void warnAboutStaleInstances(ApiClient client, KeyName name, Consumer<String> warn)
            throws InterruptedException {
        List<String> stale = clients(client.get(name.namespaceApiPath() + "/clients"), "pending"::equals);
        if (!stale.isEmpty()) {
            warn.accept("WARNING: these instances of '" + name.namespace()
                    + "' are not up to date and may lack read permission: " + String.join("; ", stale));
        }
    }

    /** An application may confirm a change asynchronously, so {@code --strict} keeps waiting for that. */
    private boolean isInProgress(JsonNode report, long nowMs) {
        if (report.path("pending").asInt() > 0
                || (strict && report.path(UNCONFIRMED).asInt() > 0)) {
            return true;
        }
        return report.path("clients")
                .valueStream()
                .anyMatch(client -> client.path("state").asText().equals(OFFLINE)
                        && client.path("sinceMs").asLong() + RECONNECT_MS > nowMs);
    }

    private static List<String> clients(JsonNode report, Predicate<String> ofState) {
        List<String> lines = new ArrayList<>();
        for (JsonNode client : report.path("clients")) {
            if (ofState.test(client.path("state").asText())) {
                lines.add(DeliveryCommand.name(client) + ": " + DeliveryCommand.stateWithReason(client));
            }
        }
        if (lines.size() > LISTED_MAX) {
            int more = lines.size() - LISTED_MAX;
            lines.subList(LISTED_MAX, lines.size()).clear();
            lines.add("and " + more + " more; see 'latchkey delivery'");
        }
        return lines;
    }
}
