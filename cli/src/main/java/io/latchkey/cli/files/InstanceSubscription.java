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
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to a key prefix as an instance: receives its values, including gray values, and reports their delivery
 * status. With a server that predates subscriptions, it receives the published values. Only {@link #close} is
 * thread-safe.
 */
final class InstanceSubscription {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final KeyName source;
    private final ObjectNode identity;
    private final Consumer<String> say;
    private final AtomicLong sequence = new AtomicLong();
    private final AtomicReference<@Nullable ApiClient> registeredWith = new AtomicReference<>();
    private SortedMap<String, RemoteValues.Value> values = new TreeMap<>();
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
            KeyName source, String application, String instance, Map<String, String> labels, Consumer<String> say) {
        this.source = source;
        this.say = say;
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
        boolean missing = isNamespaceMissing();
        while (page != null) {
            if (page.path("replaced").asBoolean()) {
                say.accept("the cluster's data was replaced, for example by restoring a backup: reloading all keys");
            }
            if (page.path("reset").asBoolean()) {
                next.clear();
                missing = !page.path("namespaceExists").asBoolean(true);
            }
            for (JsonNode change : page.path("changes")) {
                next.compute(
                        change.path("key").asText(),
                        (key, was) -> change.path("value").isNull()
                                ? null
                                : new RemoteValues.Value(
                                        ValueFormatter.bytes(change),
                                        change.path("version").asInt()));
            }
            if (!page.path("more").asBoolean()) {
                values = next;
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
            say.accept("cannot report the delivery status: " + e.getMessage());
        }
    }

    /** Returns null if the server predates subscriptions. */
    private @Nullable JsonNode send(ApiClient client, String from, Duration wait, Status status)
            throws InterruptedException {
        ObjectNode body =
                request().put("cursor", from).put("waitMs", wait.toMillis()).put("pending", status.pending());
        ArrayNode rejected = body.putArray("rejected");
        for (String key : status.rejected()) {
            RemoteValues.Value value = values.get(key);
            rejected.addObject()
                    .put("key", key)
                    .put("version", value == null ? -1 : value.version())
                    .put("reason", status.reason());
        }
        try {
            JsonNode page = client.poll(source.namespaceApiPath() + "/subscriptions", body, wait);
            registeredWith.set(client);
            return page;
        } catch (CliException e) {
            if (e instanceof UnsupportedMethodException || e.exitCode() == ExitCode.NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    private ObjectNode request() {
        return identity.deepCopy().put("sequence", sequence.incrementAndGet());
    }

    private void pollLegacy(ApiClient client, Duration wait) throws InterruptedException {
        String zxid = legacyZxid;
        RemoteValues loaded = null;
        while (true) {
            Duration next = loaded == null ? wait : Duration.ZERO;
            JsonNode news = client.poll(
                    source.namespaceApiPath() + "/changes?after=" + zxid + "&waitMs=" + next.toMillis(), null, next);
            if (!zxid.isEmpty()
                    && news.path("changes").isEmpty()
                    && !news.path("restart").asBoolean()) {
                legacyZxid = news.path("zxid").asText();
                break;
            }
            // The pages of a large namespace are consistent only if nothing changed while they were read.
            loaded = RemoteValues.read(client, source);
            zxid = loaded.isAbsent() ? news.path("zxid").asText() : loaded.zxid();
        }
        if (loaded != null) {
            values = new TreeMap<>();
            loaded.byKey().forEach((suffix, value) -> values.put(source.key() + suffix, value));
            namespaceMissing = loaded.isAbsent();
            cursor = "";
        }
    }

    /** Makes {@link #close} do nothing, so that the instance is listed as offline after it has failed. */
    void abandon() {
        registeredWith.set(null);
    }

    /** Reports a clean exit. Idempotent. */
    void close() {
        // The command's thread must not end the process while the shutdown hook is still deregistering.
        synchronized (registeredWith) {
            ApiClient client = registeredWith.getAndSet(null);
            if (client != null) {
                deregister(client);
            }
        }
    }

    private void deregister(ApiClient client) {
        FutureTask<JsonNode> closing = new FutureTask<>(() -> client.poll(
                source.namespaceApiPath() + "/subscriptions", request().put("closed", true), Duration.ZERO));
        ForkJoinPool.commonPool().execute(closing);
        try {
            closing.get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            say.accept("cannot deregister this instance; the delivery status will list it as offline");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
