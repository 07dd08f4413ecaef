package io.latchkey.compat.nacos;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.security.account.CredentialBindings;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.WriteStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A connected gRPC client: the keys that it listens to, and the stream on which it is notified of changes. After a
 * notification, it reports its current state and fetches the value itself. Confined to the event loop.
 */
final class NacosGrpcConnection {
    /** A client opens another connection for every 3,000 keys. */
    private static final int KEYS_MAX = 10_000;

    /** One listened key without its text, including a change notification that the client has not read. */
    private static final int KEY_BYTES = 1 << 10;

    private static final int UNSENT_SPARE = 16;

    private final ConfigContentService contents;
    private final NacosConfigService configs;
    private final CredentialBindings bindings;
    private final WriteStream<Buffer> stream;
    final Map<String, String> labels;
    private final Map<String, NamespaceSubscription> namespaces = new HashMap<>();
    private @Nullable ClientDescriptor descriptor;
    private Runnable endWait = () -> {};
    private Runnable unbind = () -> {};
    private int keys;
    private final MemoryAccount account;
    private final BufferCharge charge;
    private long keyBytes;
    private long pushes;
    private int unsent;
    /** Counts the waits, of which only the latest is valid. */
    private long waitGeneration;

    private boolean reconnectRequested;
    private boolean gone;

    /** The keys that the client listens to in one namespace. */
    private static final class NamespaceSubscription {
        private final Map<String, ListenedKey> byName = new HashMap<>();
        /** The keys for which the client was notified and has not yet reported its new state. */
        private final Set<String> notified = new HashSet<>();
        /** The last change examined. */
        private long changedAt;
        /** The zxid up to which the client has every relevant change. */
        private long holds;
    }

    /** @param labels the labels that the client reports */
    NacosGrpcConnection(
            ConfigContentService contents,
            NacosConfigService configs,
            CredentialBindings bindings,
            MemoryAccount account,
            WriteStream<Buffer> stream,
            Map<String, String> labels) {
        this.account = account;
        this.charge = new BufferCharge(account);
        this.contents = contents;
        this.configs = configs;
        this.bindings = bindings;
        this.stream = stream;
        this.labels = Map.copyOf(labels);
    }

    /** A client that announces its capabilities waits for the server's before sending its first request. */
    void confirmSetup() {
        send("SetupAckRequest", new JsonObject().put("abilityTable", new JsonObject()));
    }

    /**
     * Adds keys to listen to, with the client's current values.
     *
     * @param tree this event loop's latest tree, or a change could be missed
     * @return the keys for which the client has a different value
     */
    List<NacosKey> listen(DataTree tree, ClientDescriptor client, List<ListenedKey> listened) {
        if (gone) {
            return List.of();
        }
        long added = listened.stream().filter(each -> !isListening(each.key())).count();
        if (keys + added > KEYS_MAX) {
            throw ProblemException.badRequest(
                    "a connection must not listen to more than " + KEYS_MAX + " configurations");
        }
        long bytes = listened.stream()
                .filter(each -> !isListening(each.key()))
                .mapToLong(NacosGrpcConnection::bytes)
                .sum();
        if (bytes > 0 && !account.hasCapacity(bytes + account.limit() / 8)) {
            account.rejected();
            throw ProblemException.overloaded("the memory for subscriptions is exhausted; see 'latchkey memory'");
        }
        unbind.run();
        // The client reconnects and must authenticate again.
        unbind = bindings.bind(client.caller().authentication(), reason -> end());
        if (gone) {
            return List.of();
        }
        descriptor = client;
        List<NacosKey> changed = configs.changed(tree, client, listened);
        Set<NacosKey> outdated = new HashSet<>(changed);
        boolean more = false;
        for (ListenedKey each : listened) {
            NacosKey key = each.key();
            NamespaceSubscription followed = namespaces.get(key.namespace());
            if (followed == null) {
                followed = new NamespaceSubscription();
                followed.changedAt = contents.changedAt(tree, key.namespace());
                namespaces.put(key.namespace(), followed);
                more = true;
            }
            ListenedKey before = followed.byName.put(key.name(), each);
            keys += before == null ? 1 : 0;
            charge(bytes(each) - (before == null ? 0 : bytes(before)));
            if (outdated.contains(key)) {
                followed.notified.add(key.name());
            } else {
                followed.notified.remove(key.name());
            }
        }
        namespaces.forEach((name, followed) -> holds(client, name, followed, tree));
        if (more) {
            awaitNextChange();
        }
        return changed;
    }

    /** Returns whether the client already listens to the key. */
    boolean isListening(NacosKey key) {
        return listened(key) != null;
    }

    /** Returns what the client last reported for the key, or null if it does not listen to it. */
    @Nullable
    ListenedKey listened(NacosKey key) {
        NamespaceSubscription followed = namespaces.get(key.namespace());
        return followed == null ? null : followed.byName.get(key.name());
    }

    /** Stops listening to the keys. */
    void unlisten(List<ListenedKey> listened) {
        for (ListenedKey each : listened) {
            NamespaceSubscription followed = namespaces.get(each.key().namespace());
            ListenedKey before =
                    followed == null ? null : followed.byName.remove(each.key().name());
            if (followed != null && before != null) {
                keys--;
                charge(-bytes(before));
                followed.notified.remove(each.key().name());
                if (followed.byName.isEmpty()) {
                    namespaces.remove(each.key().namespace());
                    leave(each.key().namespace());
                }
            }
        }
    }

    private static long bytes(ListenedKey listened) {
        return KEY_BYTES + 4L * listened.toString().length();
    }

    private void charge(long bytes) {
        keyBytes += bytes;
        charge.resize(gone ? 0 : keyBytes);
    }

    private void leave(String namespace) {
        if (descriptor != null) {
            contents.polling.unregister(descriptor.asSubscriber(namespace));
        }
    }

    private void holds(ClientDescriptor descriptor, String name, NamespaceSubscription followed, DataTree tree) {
        if (followed.notified.isEmpty() && followed.changedAt == contents.changedAt(tree, name)) {
            followed.holds = tree.zxid();
            contents.polling.acknowledge(descriptor.asSubscriber(name), tree.zxid());
        }
    }

    /** Records activity from the client. */
    void onActivity() {
        ClientDescriptor client = descriptor;
        if (client != null) {
            namespaces.forEach(
                    (name, followed) -> contents.polling.touchOrRegister(client.asSubscriber(name), followed.holds));
        }
    }

    // Changes.

    /** Waits for the next change in any of the namespaces. */
    private void awaitNextChange() {
        long mine = ++waitGeneration;
        endWait.run();
        contents.awaitChange(end -> endWait = end, Set.copyOf(namespaces.keySet()), this::hasChanges)
                .onSuccess(tree -> {
                    if (mine == waitGeneration && hasChanges(tree)) {
                        notifyChange(tree);
                        if (!gone) {
                            awaitNextChange();
                        }
                    }
                });
    }

    private boolean hasChanges(DataTree tree) {
        return namespaces.entrySet().stream()
                .anyMatch(each -> contents.changedAt(tree, each.getKey()) != each.getValue().changedAt);
    }

    private void notifyChange(DataTree tree) {
        ClientDescriptor client = contents.reauthorize(Objects.requireNonNull(descriptor), tree);
        namespaces.forEach((name, followed) -> {
            long before = followed.changedAt;
            followed.changedAt = contents.changedAt(tree, name);
            if (followed.changedAt != before) {
                configs.changed(tree, client, possiblyChanged(tree, name, followed, before))
                        .forEach(key -> push(key, followed));
                holds(client, name, followed, tree);
            }
        });
    }

    /** Returns the keys that may have changed and for which the client has not been notified. */
    private List<ListenedKey> possiblyChanged(
            DataTree tree, String namespace, NamespaceSubscription followed, long since) {
        Collection<ListenedKey> some = contents.changedKeys(tree, namespace, since)
                .<Collection<ListenedKey>>map(names -> names.stream()
                        .distinct()
                        .map(followed.byName::get)
                        .filter(Objects::nonNull)
                        .toList())
                .orElseGet(followed.byName::values);
        return some.stream()
                .filter(each -> !followed.notified.contains(each.key().name()))
                .toList();
    }

    private void push(NacosKey key, NamespaceSubscription followed) {
        followed.notified.add(key.name());
        send("ConfigChangeNotifyRequest", key.json());
    }

    private void send(String type, JsonObject body) {
        if (gone) {
            return;
        } else if (unsent >= keys + UNSENT_SPARE) {
            end(); // The client is not reading its notifications. It reconnects and listens again.
            return;
        }
        unsent++;
        stream.write(GrpcPayload.of(type, body.put("requestId", String.valueOf(++pushes)))
                        .write())
                .onComplete(sent -> unsent--);
    }

    // Shutdown.

    /** Asks the client to move to another server. Until it does, it can still read and is notified of changes. */
    void requestReconnect() {
        if (gone || reconnectRequested) {
            return;
        }
        reconnectRequested = true;
        // The Nacos client marks the keys of a successful listen request as subscribed only after it has fetched
        // the changed ones. If it has switched servers by then, it never subscribes to the others on the new
        // server. A change notification for a key prevents that.
        namespaces
                .values()
                .forEach(followed -> followed.byName.forEach((name, listened) -> {
                    if (!followed.notified.contains(name)) {
                        push(listened.key(), followed);
                    }
                }));
        send("ConnectResetRequest", new JsonObject());
    }

    /** Ends the stream, which makes the client move to another server. */
    void end() {
        if (!gone) {
            onDisconnected();
            stream.end();
        }
    }

    boolean isReconnectRequested() {
        return reconnectRequested;
    }

    boolean isDisconnected() {
        return gone;
    }

    /** Called when the client disconnects. */
    void onDisconnected() {
        if (!gone) {
            gone = true;
            charge(0);
            waitGeneration++;
            endWait.run();
            unbind.run();
            namespaces.keySet().forEach(this::leave);
        }
    }
}
