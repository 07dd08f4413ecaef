package io.latchkey.client.internal.config;

import io.latchkey.client.internal.session.PushedKeys;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.SubscribeRequest;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ProtocolExtension;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the copy from server pushes: first all values, then each change. After a reconnect it sends its cursor and
 * receives only what it missed, even in the middle of a transfer. A full set that omits held keys is discarded and
 * requested again with their names, so that the server sends it only if they were deleted. Confined to the event loop.
 */
final class PushBasedKeyCache {
    private static final Logger LOG = LoggerFactory.getLogger(PushBasedKeyCache.class);
    private static final int NAMED_CHARACTERS_MAX = 64_000;

    private final ZkSession session;
    private final LocalKeyTable store;
    private final KeyPath prefix;
    private final Staleness staleness;
    private final DeletionProbe probe;
    private final SharedClientState core;
    /** The key prefix on the servers, such as {@code db/}. */
    private final String keyPrefix;

    private final Supplier<List<DeliveryRemark>> rejected;
    private final Runnable onPushUnsupported;
    private final Runnable reportComplete;
    /** The latest update of each key since the copy was last complete. */
    private Map<String, LocalKeyTable.Update> parts = new LinkedHashMap<>();
    /** The server's description of the copy together with {@link #parts}, or empty. */
    private String cursor = "";

    private boolean restarting;
    private long heldZxid = -1;
    /** The session that received {@link #heldZxid}. Another one may belong to a cluster that reuses the zxids. */
    private @Nullable ServerSession heldIn;
    /** Whether the server has checked {@link #named} for the current full set. */
    private boolean checked;
    /** The held keys that the subscription names. */
    private List<String> named = List.of();
    /** The held keys that a full set may omit. */
    private final Set<String> confirmed = new HashSet<>();
    /** Increases with each request and full set, which cancels earlier probes and retries. */
    private long attempt;
    /** A position is a zxid plus this offset, so that it also increases after the cluster has lost data. */
    private long positionOffset;

    private long position;
    /** The subscription id, which is the same on all connections. */
    private int id;

    private long client;
    private @Nullable ServerSession subscribed;
    private long taken = -1;
    private boolean ackInFlight;
    private boolean ackPending;

    /**
     * @param rejected supplies the rejected values, with keys relative to the view
     * @param onPushUnsupported called if the server does not support push, or not for this path
     * @param onComplete called with the position up to which the copy is complete; followed by {@link #taken}
     */
    PushBasedKeyCache(
            SharedClientState core,
            KeyPath prefix,
            LocalKeyTable store,
            Staleness staleness,
            Supplier<List<DeliveryRemark>> rejected,
            Runnable onPushUnsupported,
            LongConsumer onComplete) {
        this.core = core;
        this.session = core.session();
        this.prefix = prefix;
        this.staleness = staleness;
        this.probe = new DeletionProbe(session, prefix);
        this.store = store;
        this.rejected = rejected;
        this.onPushUnsupported = onPushUnsupported;
        this.reportComplete = () -> onComplete.accept(position);
        this.keyPrefix =
                prefix.key().contains("/") ? prefix.key().substring(prefix.key().indexOf('/') + 1) + "/" : "";
    }

    /** Subscribes on a new connection. */
    void subscribe(ServerSession current) {
        if (id == 0) {
            id = session.pushes().add(this::onPush);
            client = current.id();
        }
        ackInFlight = false;
        subscribed = current;
        confirmed.clear();
        request(current, restarting ? named : List.of());
    }

    /** Starts or replaces the subscription. */
    private void request(ServerSession current, List<String> held) {
        attempt++;
        if (cursor.isEmpty()) {
            discardParts();
        }
        named = restarting ? held : List.of();
        SubscribeRequest.SubscriberIdentity identity =
                new SubscribeRequest.SubscriberIdentity(client, core.application(), core.instance(), core.labels());
        List<String> keys = held.stream().map(this::fullName).toList();
        ZkRequest<Boolean> request =
                SubscribeRequest.subscribe(id, prefix.path(), heldZxid, identity, heldIn != current, keys, cursor);
        session.submit(request, current, outcome -> {
            if (subscribed != current || isLost(outcome.code())) {
                return;
            }
            if (outcome.ok()) {
                named = held;
                sendAck(); // The server may not know this client's status yet.
            } else if (outcome.code() == ResultCode.NO_AUTH) {
                discard();
                staleness.denied();
                retryLater(current);
            } else if (!held.isEmpty()) {
                store.markStale();
                retryLater(current);
            } else {
                LOG.debug("the server does not push {}: {}", prefix.key(), outcome.code());
                subscribed = null;
                onPushUnsupported.run();
            }
        });
    }

    private void retryLater(ServerSession current) {
        long mine = attempt;
        var unused = core.loop().after(DeletionProbe.RETRY_MILLIS, () -> {
            if (subscribed == current && attempt == mine) {
                request(current, List.of());
            }
        });
    }

    /** Ignores all pushes until the next full set. */
    private void discard() {
        heldZxid = -1;
        discardParts();
        confirmed.clear();
    }

    private void discardParts() {
        cursor = "";
        restarting = false;
        parts.clear();
    }

    private static boolean isLost(ResultCode code) {
        return code == ResultCode.CONNECTION_LOST || code == ResultCode.SESSION_EXPIRED || code == ResultCode.CLOSED;
    }

    /** Discards the position, because another source now fills the copy. */
    void resetPosition() {
        discard();
    }

    /** Handles a lost connection. */
    void stop() {
        subscribed = null;
    }

    /**
     * Sends any unsent report and stops. Completes when the server has been notified.
     *
     * @param clean whether to unsubscribe; otherwise the server later sees a lost connection
     */
    CompletableFuture<?> leave(boolean clean) {
        ServerSession last = subscribed;
        subscribed = null;
        if (id != 0) {
            session.pushes().remove(id);
        }
        CompletableFuture<Boolean> notified = new CompletableFuture<>();
        if (last == null) {
            notified.complete(false);
        } else if (clean) {
            if (ackPending) {
                session.submit(acknowledgment(), last, outcome -> {});
            }
            session.submit(SubscribeRequest.unsubscribe(id), last, outcome -> notified.complete(outcome.ok()));
        } else {
            session.submit(acknowledgment(), last, outcome -> notified.complete(outcome.ok()));
        }
        return notified;
    }

    /** Acknowledges that the application has applied everything up to a position, except the rejected values. */
    void acknowledge(long applied) {
        taken = Math.max(taken, applied);
        sendAck();
    }

    /** Sends an acknowledgment. Only one is in flight, and more may be applied in the meantime. */
    void sendAck() {
        ServerSession current = subscribed;
        if (current == null || (taken < 0 && rejected.get().isEmpty())) {
            return;
        }
        if (ackInFlight) {
            ackPending = true;
            return;
        }
        ackInFlight = true;
        ackPending = false;
        session.submit(acknowledgment(), current, outcome -> {
            if (subscribed == current) {
                ackInFlight = false;
                if (ackPending) {
                    sendAck();
                }
            }
        });
    }

    /** Before the application has applied anything, zxid 0 carries its rejections without acknowledging a value. */
    private ZkRequest<?> acknowledgment() {
        return SubscribeRequest.acknowledge(
                id,
                heldZxid < 0 ? 0 : Math.max(0, taken - positionOffset),
                rejected.get().stream().map(this::inNamespace).toList());
    }

    private DeliveryRemark inNamespace(DeliveryRemark each) {
        return new DeliveryRemark(fullName(each.key()), each.version(), each.kind(), each.reason());
    }

    private String fullName(String key) {
        return key.isEmpty() ? trimmed() : keyPrefix + key;
    }

    private void onPush(PushedKeys pushed) {
        ServerSession current = subscribed;
        if (current == null) {
            return;
        }
        if (pushed.has(ProtocolExtension.DENIED)) {
            discard();
            staleness.denied();
        } else if (pushed.has(ProtocolExtension.DATA_LOST)) {
            discard();
            staleness.dataLost(
                    pushed.keys().stream().map(key -> name(key.name())).toList());
        } else if (heldZxid >= 0 || restarting || pushed.has(ProtocolExtension.FIRST)) {
            receive(current, pushed);
        }
    }

    private void receive(ServerSession current, PushedKeys pushed) {
        if (pushed.has(ProtocolExtension.REPLACED)) {
            LOG.warn(
                    "{}: the cluster's data has been replaced, for example by a restored backup; reloading all keys",
                    prefix.key());
        }
        if (pushed.has(ProtocolExtension.FIRST)) {
            attempt++;
            checked = pushed.has(ProtocolExtension.CHECKED);
            restarting = true;
            heldZxid = -1;
            parts.clear();
        }
        for (PushedKeys.PushedKey key : pushed.keys()) {
            byte[] value = key.value();
            String name = name(key.name());
            parts.remove(name); // Listeners receive the changes in commit order.
            parts.put(
                    name,
                    new LocalKeyTable.Update(
                            name,
                            value == null ? null : StoredValue.of(value, key.version(), key.zxid()),
                            key.zxid(),
                            key.version()));
        }
        cursor = pushed.cursor();
        if (pushed.has(ProtocolExtension.LAST)) {
            complete(current, pushed.zxid());
        }
    }

    private void complete(ServerSession current, long zxid) {
        List<LocalKeyTable.Update> all = new ArrayList<>(parts.values());
        parts = new LinkedHashMap<>(); // Clearing would take time in proportion to the first load.
        if (restarting) {
            restarting = false;
            Set<String> met = new HashSet<>();
            all.forEach(update -> met.add(update.key()));
            String received = cursor;
            cursor = ""; // It is valid only if the set is applied.
            if (!confirmOmissions(current, met)) {
                return;
            }
            cursor = received;
            for (String key : store.knownKeys()) {
                if (!met.contains(key)) {
                    all.add(new LocalKeyTable.Update(key, null, -1));
                }
            }
        }
        heldZxid = zxid;
        heldIn = current;
        store.apply(all);
        staleness.end();
        if (zxid + positionOffset < position) {
            positionOffset = position;
        }
        position = zxid + positionOffset;
        store.whenChecked(reportComplete);
    }

    /** Returns whether a full set omits only keys that are known to be deleted. Otherwise starts to find out. */
    private boolean confirmOmissions(ServerSession current, Set<String> received) {
        if (checked) {
            confirmed.addAll(named);
        }
        named = List.of();
        Map<String, Long> omitted = store.heldExcept(received);
        confirmed.forEach(omitted::remove);
        // A watch reads the data of the namespace's own znode, which is not a key.
        omitted.keySet().removeIf(key -> fullName(key).isEmpty());
        if (omitted.isEmpty()) {
            confirmed.clear();
            probe.reset();
        } else if (checked) {
            request(current, firstBatch(omitted.keySet()));
        } else {
            probe(current, omitted);
        }
        return omitted.isEmpty();
    }

    private List<String> firstBatch(Set<String> keys) {
        List<String> batch = new ArrayList<>();
        int characters = 0;
        for (String key : keys) {
            batch.add(key);
            characters += keyPrefix.length() + key.length();
            if (batch.size() == ProtocolExtension.HELD_KEYS_MAX || characters >= NAMED_CHARACTERS_MAX) {
                break;
            }
        }
        return batch;
    }

    private void probe(ServerSession current, Map<String, Long> omitted) {
        long mine = attempt;
        probe.check(omitted, current, result -> {
            if (subscribed != current || attempt != mine) {
                return;
            }
            if (result == DeletionProbe.Result.DELETED) {
                confirmed.addAll(omitted.keySet());
                request(current, List.of());
            } else {
                staleness.probed(result, omitted.keySet());
                retryLater(current);
            }
        });
    }

    private String trimmed() {
        return keyPrefix.isEmpty() ? "" : keyPrefix.substring(0, keyPrefix.length() - 1);
    }

    private String name(String key) {
        return key.length() <= keyPrefix.length() ? "" : key.substring(keyPrefix.length());
    }
}
