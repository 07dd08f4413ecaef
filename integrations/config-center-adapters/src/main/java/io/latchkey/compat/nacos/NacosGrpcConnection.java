package io.latchkey.compat.nacos;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.compat.nacos.NacosKey.Listened;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.http.support.ProblemException;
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
    private final WriteStream<Buffer> stream;
    final Map<String, String> labels;
    private final Map<String, Followed> namespaces = new HashMap<>();
    private @Nullable ClientDescriptor asker;
    private Runnable endWait = () -> {};
    private int keys;
    private final MemoryAccount account;
    private final BufferCharge charge;
    private long keyBytes;
    private long pushes;
    private int unsent;
    /** Counts the waits, of which only the latest is valid. */
    private long waits;

    private boolean sentAway;
    private boolean gone;

    /** The keys that the client listens to in one namespace. */
    private static final class Followed {
        private final Map<String, Listened> byName = new HashMap<>();
        /** The keys for which the client was notified and has not yet reported its new state. */
        private final Set<String> told = new HashSet<>();
        /** The last change examined. */
        private long changedAt;
        /** The zxid up to which the client has every relevant change. */
        private long holds;
    }

    /** @param labels the labels that the client reports */
    NacosGrpcConnection(
            ConfigContentService contents,
            NacosConfigService configs,
            MemoryAccount account,
            WriteStream<Buffer> stream,
            Map<String, String> labels) {
        this.account = account;
        this.charge = new BufferCharge(account);
        this.contents = contents;
        this.configs = configs;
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
    List<NacosKey> listen(DataTree tree, ClientDescriptor who, List<Listened> listened) {
        if (gone) {
            return List.of();
        }
        long added = listened.stream().filter(each -> !follows(each.key())).count();
        if (keys + added > KEYS_MAX) {
            throw ProblemException.badRequest(
                    "a connection must not listen to more than " + KEYS_MAX + " configurations");
        }
        long bytes = listened.stream()
                .filter(each -> !follows(each.key()))
                .mapToLong(NacosGrpcConnection::bytes)
                .sum();
        if (bytes > 0 && !account.hasRoom(bytes + account.limit() / 8)) {
            account.rejected();
            throw ProblemException.overloaded("the memory for subscriptions is exhausted; see 'latchkey memory'");
        }
        asker = who;
        List<NacosKey> changed = configs.changed(tree, who, listened);
        Set<NacosKey> outdated = new HashSet<>(changed);
        boolean more = false;
        for (Listened each : listened) {
            NacosKey key = each.key();
            Followed followed = namespaces.get(key.namespace());
            if (followed == null) {
                followed = new Followed();
                followed.changedAt = contents.changedAt(tree, key.namespace());
                namespaces.put(key.namespace(), followed);
                more = true;
            }
            Listened before = followed.byName.put(key.name(), each);
            keys += before == null ? 1 : 0;
            charge(bytes(each) - (before == null ? 0 : bytes(before)));
            if (outdated.contains(key)) {
                followed.told.add(key.name());
            } else {
                followed.told.remove(key.name());
            }
        }
        namespaces.forEach((name, followed) -> holds(who, name, followed, tree));
        if (more) {
            follow();
        }
        return changed;
    }

    /** Returns whether the client already listens to the key. */
    boolean follows(NacosKey key) {
        Followed followed = namespaces.get(key.namespace());
        return followed != null && followed.byName.containsKey(key.name());
    }

    /** Stops listening to the keys. */
    void forget(List<Listened> listened) {
        for (Listened each : listened) {
            Followed followed = namespaces.get(each.key().namespace());
            Listened before =
                    followed == null ? null : followed.byName.remove(each.key().name());
            if (followed != null && before != null) {
                keys--;
                charge(-bytes(before));
                followed.told.remove(each.key().name());
                if (followed.byName.isEmpty()) {
                    namespaces.remove(each.key().namespace());
                    leave(each.key().namespace());
                }
            }
        }
    }

    private static long bytes(Listened listened) {
        return KEY_BYTES + 4L * listened.toString().length();
    }

    private void charge(long bytes) {
        keyBytes += bytes;
        charge.resize(gone ? 0 : keyBytes);
    }

    private void leave(String namespace) {
        if (asker != null) {
            contents.polling.gone(asker.following(namespace));
        }
    }

    private void holds(ClientDescriptor who, String name, Followed followed, DataTree tree) {
        if (followed.told.isEmpty() && followed.changedAt == contents.changedAt(tree, name)) {
            followed.holds = tree.zxid();
            contents.polling.holds(who.following(name), tree.zxid());
        }
    }

    /** Records activity from the client. */
    void lives() {
        ClientDescriptor who = asker;
        if (who != null) {
            namespaces.forEach((name, followed) -> contents.polling.stays(who.following(name), followed.holds));
        }
    }

    // Changes.

    /** Waits for the next change in any of the namespaces. */
    private void follow() {
        long mine = ++waits;
        endWait.run();
        contents.until(end -> endWait = end, Set.copyOf(namespaces.keySet()), this::hasNews)
                .onSuccess(tree -> {
                    if (mine == waits && hasNews(tree)) {
                        tell(tree);
                        if (!gone) {
                            follow();
                        }
                    }
                });
    }

    private boolean hasNews(DataTree tree) {
        return namespaces.entrySet().stream()
                .anyMatch(each -> contents.changedAt(tree, each.getKey()) != each.getValue().changedAt);
    }

    private void tell(DataTree tree) {
        ClientDescriptor who;
        try {
            who = contents.renewed(Objects.requireNonNull(asker), tree);
        } catch (ProblemException ended) {
            end(); // The client reconnects and must authenticate again.
            return;
        }
        namespaces.forEach((name, followed) -> {
            long before = followed.changedAt;
            followed.changedAt = contents.changedAt(tree, name);
            if (followed.changedAt != before) {
                configs.changed(tree, who, concerned(tree, name, followed, before))
                        .forEach(key -> push(key, followed));
                holds(who, name, followed, tree);
            }
        });
    }

    /** Returns the keys that may have changed and for which the client has not been notified. */
    private List<Listened> concerned(DataTree tree, String namespace, Followed followed, long since) {
        Collection<Listened> some = contents.changedKeys(tree, namespace, since)
                .<Collection<Listened>>map(names -> names.stream()
                        .distinct()
                        .map(followed.byName::get)
                        .filter(Objects::nonNull)
                        .toList())
                .orElseGet(followed.byName::values);
        return some.stream()
                .filter(each -> !followed.told.contains(each.key().name()))
                .toList();
    }

    private void push(NacosKey key, Followed followed) {
        followed.told.add(key.name());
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
    void sendAway() {
        if (gone || sentAway) {
            return;
        }
        sentAway = true;
        // The Nacos client marks the keys of a successful listen request as subscribed only after it has fetched
        // the changed ones. If it has switched servers by then, it never subscribes to the others on the new
        // server. A change notification for a key prevents that.
        namespaces
                .values()
                .forEach(followed -> followed.byName.forEach((name, listened) -> {
                    if (!followed.told.contains(name)) {
                        push(listened.key(), followed);
                    }
                }));
        send("ConnectResetRequest", new JsonObject());
    }

    /** Ends the stream, which makes the client move to another server. */
    void end() {
        if (!gone) {
            left();
            stream.end();
        }
    }

    boolean isSentAway() {
        return sentAway;
    }

    boolean hasLeft() {
        return gone;
    }

    /** Called when the client disconnects. */
    void left() {
        if (!gone) {
            gone = true;
            charge(0);
            waits++;
            endWait.run();
            namespaces.keySet().forEach(this::leave);
        }
    }
}
