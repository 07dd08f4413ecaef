package io.latchkey.cli.files;

import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.AuthenticationRequiredException;
import io.latchkey.cli.support.Background;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCredentials;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.NoContent;
import io.latchkey.client.internal.config.SharedMap;
import io.latchkey.server.api.subscription.SubscriptionRequest;
import io.latchkey.server.api.subscription.SubscriptionRequest.Rejection;
import io.latchkey.server.api.subscription.SubscriptionUpdate;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to a key prefix as an instance: receives its values, including gray values, and reports their delivery
 * status. Not thread-safe.
 *
 * <p>A reload also omits keys that are hidden from the caller, or that the cluster has lost. It is therefore repeated
 * with the names of the omitted keys, which the server rejects unless they were deleted.
 */
final class InstanceSubscription {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final int HELD_MAX = 1_000;

    private final KeyName source;
    private final String application;
    private final String instance;
    private final Map<String, String> labels;
    private final Consumer<String> output;
    private String id = UUID.randomUUID().toString();
    private long sequence;
    private @Nullable ApiClient registeredWith;
    private @Nullable ClientCredentials registeredToken;
    private List<Rejection> lastRejected = List.of();
    private SharedMap<String, RemoteValues.Value> values = SharedMap.empty();
    /** The version of each key that a gray release sets or deletes. */
    private Map<String, Integer> grayVersions = Map.of();

    /** The keys of the files that an earlier process wrote, until values have been received. */
    private List<String> inherited = List.of();
    /** Keys that a reload lacked, until a server confirms their deletion. */
    private List<String> omitted = List.of();

    private boolean namespaceMissing;
    private String cursor = "";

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
        this.application = application;
        this.instance = instance;
        this.labels = labels;
    }

    /** Returns the values as of one release, by full key. */
    SharedMap<String, RemoteValues.Value> values() {
        return values;
    }

    boolean hasGrayChanges() {
        return !grayVersions.isEmpty();
    }

    /** Returns the version of each key that a gray release sets or deletes. */
    Map<String, Integer> grayVersions() {
        return grayVersions;
    }

    boolean isGray(String key) {
        return grayVersions.containsKey(key);
    }

    /** Replaces the values with the published ones. This does not register an instance. */
    void loadPublished(ApiClient client) throws InterruptedException {
        Set<String> unconfirmed = heldKeys();
        while (true) {
            RemoteValues published = RemoteValues.readConsistently(client, source);
            omitted = published.isAbsent() ? List.of() : missing(unconfirmed, byFullKey(published));
            if (omitted.isEmpty()) {
                install(published);
                return;
            }
            confirmAbsence(client);
            omitted.forEach(unconfirmed::remove);
        }
    }

    /** Fails if the caller may not read the source, or unless the omitted keys were deleted. Registers no instance. */
    void confirmAbsence(ApiClient client) throws InterruptedException {
        post(
                client,
                request(UUID.randomUUID().toString(), "", omitted, Duration.ZERO, false, List.of(), true),
                NoContent.class);
    }

    /** Protects the files of these full keys like values that this process has received. */
    void inherit(Collection<String> keys) {
        if (cursor.isEmpty()) {
            inherited = List.copyOf(keys);
            omitted = omitted.stream().filter(heldKeys()::contains).toList();
        }
    }

    /** Returns keys that the server no longer sends, although it has not confirmed their deletion. */
    List<String> omittedKeys() {
        return omitted;
    }

    private Set<String> heldKeys() {
        Set<String> keys = new TreeSet<>(values.keySet());
        keys.addAll(inherited);
        return keys;
    }

    private static List<String> missing(Set<String> keys, Map<String, RemoteValues.Value> loaded) {
        return keys.stream()
                .filter(key -> !loaded.containsKey(key))
                .limit(HELD_MAX)
                .toList();
    }

    /** Whether the values are empty because the namespace did not exist when they were loaded. */
    boolean isNamespaceMissing() {
        return namespaceMissing && values.isEmpty();
    }

    /** Reports the status and waits for changes. After a failure, the values are unchanged. */
    void poll(ApiClient client, Duration wait, Status status) throws InterruptedException {
        SubscriptionUpdate page = send(client, omitted.isEmpty() ? cursor : "", wait, status);
        SharedMap<String, RemoteValues.Value> next = values;
        Map<String, Integer> gray = new HashMap<>(grayVersions);
        boolean missing = isNamespaceMissing();
        Set<String> unconfirmed = null;
        while (true) {
            if (page.replaced()) {
                output.accept("the cluster's data was replaced, for example by restoring a backup: reloading all keys");
            }
            if (page.reset()) {
                unconfirmed = unconfirmed == null ? heldKeys() : unconfirmed;
                next = SharedMap.empty();
                gray.clear();
                missing = Boolean.FALSE.equals(page.namespaceExists());
            }
            Map<String, RemoteValues.@Nullable Value> changes = new HashMap<>();
            for (SubscriptionUpdate.Change change : page.changes()) {
                byte[] bytes = change.content().bytes();
                gray.compute(change.key(), (_, _) -> change.version() < -1 ? change.version() : null);
                changes.put(change.key(), bytes == null ? null : new RemoteValues.Value(bytes, change.version(), 0));
            }
            next = next.with(changes);
            boolean more = page.more();
            if (!more && unconfirmed != null) {
                omitted.forEach(unconfirmed::remove);
                omitted = missing(unconfirmed, next);
            }
            if (!more && omitted.isEmpty()) {
                values = next;
                inherited = List.of();
                grayVersions = gray;
                namespaceMissing = missing;
                cursor = page.cursor();
                return;
            }
            page = send(client, more ? page.cursor() : "", Duration.ZERO, status);
        }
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

    private SubscriptionUpdate send(ApiClient client, String from, Duration wait, Status status)
            throws InterruptedException {
        client.refreshToken();
        if (previousIdentity(client) != null) {
            close(); // Otherwise a rollout would count the previous identity as a crashed instance.
            registeredWith = null;
            registeredToken = null;
            id = UUID.randomUUID().toString();
        }
        lastRejected = status.rejected().stream()
                .map(key -> new Rejection(key, versionOf(key), status.reason()))
                .toList();
        SubscriptionUpdate page = post(
                client,
                request(id, from, omitted, wait, status.pending(), lastRejected, false),
                SubscriptionUpdate.class);
        registeredWith = client;
        registeredToken = client.fileToken();
        return page;
    }

    /** Returns the token that registered this instance if the client has switched to another identity, or null. */
    private @Nullable ClientCredentials previousIdentity(ApiClient client) {
        ClientCredentials token = client.fileToken();
        return token == null || registeredToken == null || token.hasSameTokenId(registeredToken)
                ? null
                : registeredToken;
    }

    private <T extends Record> T post(ApiClient client, SubscriptionRequest request, Class<T> response)
            throws InterruptedException {
        try {
            return exchange(client, request, response);
        } catch (AuthenticationRequiredException e) {
            registeredToken = null; // A rejected token cannot close its registration.
            throw e;
        }
    }

    private <T extends Record> T exchange(ApiClient client, SubscriptionRequest request, Class<T> response)
            throws InterruptedException {
        return client.poll(
                source.namespaceApiPath() + "/subscriptions", request, Duration.ofMillis(request.waitMs()), response);
    }

    private int versionOf(String key) {
        RemoteValues.Value value = values.get(key);
        return value == null ? grayVersions.getOrDefault(key, -1) : value.version();
    }

    private SubscriptionRequest request(
            String subscription,
            String from,
            List<String> held,
            Duration wait,
            boolean pending,
            List<Rejection> rejected,
            boolean closed) {
        return new SubscriptionRequest(
                subscription,
                ++sequence,
                instance,
                application,
                labels,
                source.key(),
                from,
                held,
                (int) wait.toMillis(),
                pending,
                rejected,
                closed);
    }

    private SortedMap<String, RemoteValues.Value> byFullKey(RemoteValues published) {
        SortedMap<String, RemoteValues.Value> all = new TreeMap<>();
        published.byKey().forEach((suffix, value) -> all.put(source.key() + suffix, value));
        return all;
    }

    private void install(RemoteValues published) {
        values = SharedMap.<String, RemoteValues.Value>empty().with(byFullKey(published));
        inherited = List.of();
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
        if (registeredWith == null) {
            return;
        }
        ClientCredentials previous = previousIdentity(registeredWith);
        ApiClient client = previous == null ? registeredWith : registeredWith.withCredentials(previous);
        SubscriptionRequest request = request(id, "", List.of(), Duration.ZERO, true, lastRejected, closed);
        Future<NoContent> closing = Background.start("deregister", () -> exchange(client, request, NoContent.class));
        try {
            closing.get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            registeredWith = null;
            output.accept("cannot deregister this instance; the delivery status will list it as offline");
        }
    }
}
