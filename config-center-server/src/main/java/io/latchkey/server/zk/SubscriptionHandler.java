package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.RejectedValue;
import io.latchkey.server.delivery.SubscriberIdentity;
import io.latchkey.server.delivery.SubscriptionCharge;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.zab.tree.Caller;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Handles the configuration subscriptions of one connection. Confined to its event loop. */
final class SubscriptionHandler {
    /** The maximum number of subscriptions per connection. */
    static final int FEEDS_MAX = 1_000;

    /** A connection with this many subscriptions cannot add one that waits for its permission. */
    private static final int DENIED_FEEDS_MAX = 32;

    private static final int EVENT_BYTES = 64;

    final RequestProcessor processor;
    private final ReplyStream replies;
    final ZkLoop loop;
    private final Map<Integer, KeySubscriber> subscribers = new HashMap<>();

    SubscriptionHandler(RequestProcessor processor, ReplyStream replies, ZkLoop loop) {
        this.processor = processor;
        this.replies = replies;
        this.loop = loop;
    }

    void subscribe(int xid, ClientRequest.Subscribe r) {
        ConfigSubscriber subscriber = subscriber(r);
        boolean seen = processor.readFilter().scope().of(r.path()) != Visibility.NOTHING;
        loop.readAuditCache.audit(loop.view().tree(), r.path(), seen, processor.caller());
        if (subscriber == null || subscriber.validationError() != null) {
            respond(xid, ErrorCode.BAD_ARGUMENTS);
        } else if (!seen && !mayAwaitPermission(subscriber, r)) {
            respond(xid, ErrorCode.NO_AUTH);
        } else if (subscribers.size() >= FEEDS_MAX && !subscribers.containsKey(r.id())) {
            respond(xid, ErrorCode.THROTTLED);
        } else {
            SubscriptionCharge charge = new SubscriptionCharge(
                    loop.memory.ledger.watches, subscriber, Objects.requireNonNullElse(r.heldKeys(), List.of()));
            if (!charge.tryCharge(List.of())) {
                respond(xid, ErrorCode.THROTTLED);
                return;
            }
            KeySubscriber follower = new KeySubscriber(this, subscriber, r, r.held(), charge);
            KeySubscriber before = subscribers.put(r.id(), follower);
            if (before != null) {
                before.leave(false);
            }
            follower.join();
            respond(xid, ErrorCode.OK);
            follower.begin();
        }
    }

    /** Clients of earlier releases respond to an error by dropping their values, but keep them while they wait. */
    private boolean mayAwaitPermission(ConfigSubscriber subscriber, ClientRequest.Subscribe r) {
        return (r.held() >= 0 || !subscriber.identity().name().isEmpty()) && subscribers.size() < DENIED_FEEDS_MAX;
    }

    void unsubscribe(int xid, ClientRequest.Unsubscribe r) {
        KeySubscriber left = subscribers.remove(r.id());
        if (left != null) {
            left.leave(true);
        }
        respond(xid, ErrorCode.OK);
    }

    /** Returns null if the path cannot contain keys. */
    private @Nullable ConfigSubscriber subscriber(ClientRequest.Subscribe r) {
        if (!r.path().startsWith(ConfigKey.ROOT + "/")) {
            return null;
        }
        ConfigKey key = ConfigKey.fromPath(r.path());
        return new ConfigSubscriber(
                        r.client(),
                        r.id(),
                        key == null ? r.path().substring(ConfigKey.ROOT.length() + 1) : key.namespace(),
                        key == null ? "" : key.key(),
                        r.application(),
                        r.instance(),
                        processor.connection.address,
                        r.labels())
                .authenticatedAs(SubscriberIdentity.onClientPort(processor.caller()));
    }

    void acknowledge(int xid, ClientRequest.AckDelivery r) {
        KeySubscriber follower = subscribers.get(r.id());
        if (follower != null && !follower.charge.tryCharge(r.refused())) {
            respond(xid, ErrorCode.THROTTLED);
            return;
        }
        if (follower != null) {
            follower.acknowledge(r);
        }
        respond(xid, ErrorCode.OK);
    }

    private void respond(int xid, ErrorCode err) {
        replies.respond(xid, loop.view().tree().zxid(), err);
    }

    /** Called when the connection becomes writable again. */
    void onDrain() {
        if (!subscribers.isEmpty()) {
            List.copyOf(subscribers.values()).forEach(KeySubscriber::onDrain);
        }
    }

    /** @param byItself whether the client closed its session, so that delivery need not wait for it */
    void end(boolean byItself) {
        subscribers.values().forEach(follower -> follower.leave(byItself));
        subscribers.clear();
    }

    void acknowledge(
            ConfigSubscriber subscriber, long zxid, long tookMicros, List<RejectedValue> refused, boolean late) {
        loop.server.deliveries.acknowledge(subscriber, zxid, tookMicros, refused, late);
    }

    void markPending(ConfigSubscriber subscriber) {
        loop.server.deliveries.markPending(subscriber);
    }

    void left(ConfigSubscriber subscriber, boolean byItself) {
        loop.server.deliveries.unregister(subscriber, byItself);
    }

    // Services for the subscribers.

    SubscriptionDispatcher hub() {
        return loop.feeds();
    }

    GrayReleaseStore grayReleases() {
        return loop.grayReleases;
    }

    boolean isFull() {
        if (!replies.isWritable()) {
            return true;
        }
        boolean full = loop.memory.ledger.responses.isFull() && loop.memory.ledger.sendBuffers.isFull();
        if (full) {
            loop.memory.await(processor.connection);
        }
        return full;
    }

    Caller caller() {
        return processor.caller();
    }

    void push(int id, int flags, long zxid, byte[] keys) {
        replies.event(zxid, EVENT_BYTES + keys.length, keys, out -> out.push(zxid, id, flags, keys));
        loop.scheduleTurnEnd(processor.connection);
    }

    void flush() {
        processor.connection.endTurn();
    }
}
