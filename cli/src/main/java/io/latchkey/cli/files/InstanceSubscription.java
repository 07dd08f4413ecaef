package io.latchkey.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.RemoteValues;
import io.latchkey.cli.config.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.UnsupportedMethodException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to a key prefix as an instance: receives its values, including gray values, and reports their delivery
 * status. With a server that predates subscriptions, it receives the published values. Not thread-safe.
 */
final class InstanceSubscription {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final KeyName source;
    private final ObjectNode identity;
    private final Consumer<String> output;
    private long sequence;
    private @Nullable ApiClient registeredWith;
    private JsonNode lastRejected = ApiClient.object().arrayNode();
    private SortedMap<String, RemoteValues.Value> values = new TreeMap<>();
    /** The version of each key that a gray release sets or deletes. */
    private Map<String, Integer> grayVersions = Map.of();

    private boolean namespaceMissing;
    private String cursor = "";
    private String legacyZxid = "";

    /**
     * What the instance reports about the values that it has received.
     *
     * @param rejected the keys that it has not applied, oldest first
     */
    record Status(boolean pending, List<String> rejected, String reason) {
        static final Status APPLIED = new Status(false, List.of(), "");
        static final Status PENDING = new Status(true, List.of(), "");
    }

    InstanceSubscription(
            KeyName source, String application, String instance, Map<String, String> labels, Consumer<String> output) {
        this.source = source;
        this.output = output;
        this.identity = ApiClient.object()
                .put("id", UUID.randomUUID().toString())
                .put("prefix", source.key())
                .put("application", application)
                .put("instance", instance);
        labels.forEach(identity.putObject("labels")::put);
    }

    /** Returns the values as of one release, by full key. */
    SortedMap<String, RemoteValues.Value> values() {
        return Collections.unmodifiableSortedMap(values);
    }

    boolean hasGrayChanges() {
        return !grayVersions.isEmpty();
    }

    /** Replaces the values with the published ones. This does not register an instance. */
    void loadPublished(ApiClient client) throws InterruptedException {
        install(RemoteValues.readConsistently(client, source));
    }

    /** Whether the values are empty because the namespace did not exist when they were loaded. */
    boolean isNamespaceMissing() {
        return namespaceMissing && values.isEmpty();
    }

    /** Reports the status and waits for changes. After a failure, the values are unchanged. */
    void poll(ApiClient client, Duration wait, Status status) throws InterruptedException {
        JsonNode page = send(client, cursor, wait, status);
        if (page == null) {
            pollLegacy(client, wait);
            return;
        }
        SortedMap<String, RemoteValues.Value> next = new TreeMap<>(values);
        Map<String, Integer> gray = new HashMap<>(grayVersions);
        boolean missing = isNamespaceMissing();
        while (page != null) {
            if (page.path("replaced").asBoolean()) {
                output.accept("the cluster's data was replaced, for example by restoring a backup: reloading all keys");
            }
            if (page.path("reset").asBoolean()) {
                next.clear();
                gray.clear();
                missing = !page.path("namespaceExists").asBoolean(true);
            }
            for (JsonNode change : page.path("changes")) {
                int version = change.path("version").asInt();
                gray.compute(change.path("key").asText(), (key, was) -> version < -1 ? version : null);
                next.compute(
                        change.path("key").asText(),
                        (key, was) -> change.path("value").isNull()
                                ? null
                                : new RemoteValues.Value(ValueFormatter.bytes(change), version));
            }
            if (!page.path("more").asBoolean()) {
                values = next;
                grayVersions = gray;
                namespaceMissing = missing;
                cursor = page.path("cursor").asText();
                legacyZxid = "";
                return;
            }
            page = send(client, page.path("cursor").asText(), Duration.ZERO, status);
        }
        pollLegacy(client, Duration.ZERO);
    }

    /** Reports the status without accepting new values. If no server is reachable, the next poll reports it. */
    void report(ApiClient client, Status status) throws InterruptedException {
        try {
            if (!cursor.isEmpty()) {
                send(client, cursor, Duration.ZERO, status);
            }
        } catch (CliException e) {
            output.accept("cannot report the delivery status: " + e.getMessage());
        }
    }

    /** Returns null if the server predates subscriptions. */
    private @Nullable JsonNode send(ApiClient client, String from, Duration wait, Status status)
            throws InterruptedException {
        ObjectNode body = request(status).put("cursor", from).put("waitMs", wait.toMillis());
        lastRejected = body.path("rejected");
        try {
            JsonNode page = client.poll(source.namespaceApiPath() + "/subscriptions", body, wait);
            registeredWith = client;
            return page;
        } catch (CliException e) {
            if (e instanceof UnsupportedMethodException || e.exitCode() == ExitCode.NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    private ObjectNode request(Status status) {
        ObjectNode body = request().put("pending", status.pending());
        ArrayNode rejected = body.putArray("rejected");
        for (String key : status.rejected()) {
            RemoteValues.Value value = values.get(key);
            rejected.addObject()
                    .put("key", key)
                    .put("version", value == null ? grayVersions.getOrDefault(key, -1) : value.version())
                    .put("reason", status.reason());
        }
        return body;
    }

    private ObjectNode request() {
        return identity.deepCopy().put("sequence", ++sequence);
    }

    private void pollLegacy(ApiClient client, Duration wait) throws InterruptedException {
        String zxid = legacyZxid;
        RemoteValues loaded = null;
        while (true) {
            Duration next = loaded == null ? wait : Duration.ZERO;
            JsonNode response = client.poll(
                    source.namespaceApiPath() + "/changes?after=" + zxid + "&waitMs=" + next.toMillis(), null, next);
            if (!zxid.isEmpty()
                    && response.path("changes").isEmpty()
                    && !response.path("restart").asBoolean()) {
                legacyZxid = response.path("zxid").asText();
                break;
            }
            // The pages of a large namespace are consistent only if nothing changed while they were read.
            loaded = RemoteValues.read(client, source);
            zxid = loaded.isAbsent() ? response.path("zxid").asText() : loaded.zxid();
        }
        if (loaded != null) {
            install(loaded);
        }
    }

    private void install(RemoteValues published) {
        values = new TreeMap<>();
        published.byKey().forEach((suffix, value) -> values.put(source.key() + suffix, value));
        grayVersions = Map.of();
        namespaceMissing = published.isAbsent();
        cursor = "";
    }

    /** Keeps a stopping instance connected, with its last rejections. */
    void reportStopping() throws InterruptedException {
        sendLast(false);
    }

    /** Reports a clean exit. Without it, the instance is listed as offline. */
    void close() throws InterruptedException {
        sendLast(true);
    }

    private void sendLast(boolean closed) throws InterruptedException {
        ApiClient client = registeredWith;
        if (client == null) {
            return;
        }
        ObjectNode body = request().put("pending", true).put("closed", closed).set("rejected", lastRejected);
        FutureTask<JsonNode> closing =
                new FutureTask<>(() -> client.poll(source.namespaceApiPath() + "/subscriptions", body, Duration.ZERO));
        ForkJoinPool.commonPool().execute(closing);
        try {
            closing.get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            registeredWith = null;
            output.accept("cannot deregister this instance; the delivery status will list it as offline");
        }
    }
}
