package io.latchkey.server.zk.subscription;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.SubscriberIdentity;
import io.latchkey.server.delivery.SubscriptionCharge;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.server.zk.codec.ClientRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles the configuration subscriptions of one connection. Confined to its event loop. */
public final class SubscriptionHandler {
    /** The maximum number of subscriptions per connection. */
    static final int FEEDS_MAX = 1_000;

    /** A connection with more leaves a sixteenth of the memory to the others, as with watches. */
    private static final int FEW_FEEDS = 64;

    /** A connection with this many subscriptions cannot add one that waits for its permission. */
    private static final int DENIED_FEEDS_MAX = 32;

    private final SubscribingConnection connection;
    private final LoopSubscriptions loop;
    private final Map<Integer, KeySubscriber> subscribers = new HashMap<>();

    public SubscriptionHandler(SubscribingConnection connection, LoopSubscriptions loop) {
        this.connection = connection;
        this.loop = loop;
    }

    public void subscribe(int xid, ClientRequest.Subscribe r) {
        String cursor = r.cursor();
        if (cursor == null) {
            connection.warn("its request format is no longer supported; upgrade the client");
            connection.respond(xid, ErrorCode.UNIMPLEMENTED);
            return;
        }
        ConfigSubscriber subscriber = subscriber(r);
        boolean seen = connection.readFilter().scope().of(r.path()) != Visibility.NOTHING;
        loop.readAuditCache.audit(loop.view.tree(), r.path(), seen, connection.caller());
        if (subscriber == null || subscriber.validationError() != null) {
            connection.respond(xid, ErrorCode.BAD_ARGUMENTS);
        } else if (!seen && !mayAwaitPermission(subscriber, r)) {
            connection.respond(xid, ErrorCode.NO_AUTH);
        } else if (!hasCapacity() && !subscribers.containsKey(r.id())) {
            connection.respond(xid, ErrorCode.THROTTLED);
        } else {
            SubscriptionCharge charge = new SubscriptionCharge(loop.memory, subscriber, r.heldKeys());
            if (!charge.tryCharge(List.of())) {
                connection.respond(xid, ErrorCode.THROTTLED);
                return;
            }
            KeySubscriber follower = new KeySubscriber(connection, loop, subscriber, r, cursor, charge);
            KeySubscriber before = subscribers.put(r.id(), follower);
            if (before != null) {
                before.leave(false);
            }
            follower.join();
            connection.respond(xid, ErrorCode.OK);
            follower.begin();
        }
    }

    /** A denied subscription stays open, so that it receives its values as soon as it is permitted. */
    private boolean mayAwaitPermission(ConfigSubscriber subscriber, ClientRequest.Subscribe r) {
        return (r.held() >= 0 || !subscriber.identity().name().isEmpty()) && subscribers.size() < DENIED_FEEDS_MAX;
    }

    public void unsubscribe(int xid, ClientRequest.Unsubscribe r) {
        KeySubscriber left = subscribers.remove(r.id());
        if (left != null) {
            left.leave(true);
        }
        connection.respond(xid, ErrorCode.OK);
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
                        connection.address(),
                        r.labels())
                .authenticatedAs(SubscriberIdentity.onClientPort(connection.caller()));
    }

    private boolean hasCapacity() {
        return subscribers.size() < FEEDS_MAX
                && (subscribers.size() < FEW_FEEDS || loop.memory.hasCapacity(loop.memory.limit() / 16));
    }

    public void acknowledge(int xid, ClientRequest.AckDelivery r) {
        KeySubscriber follower = subscribers.get(r.id());
        if (follower != null && !follower.charge.tryCharge(r.refused())) {
            connection.respond(xid, ErrorCode.THROTTLED);
            return;
        }
        if (follower != null) {
            follower.acknowledge(r);
        }
        connection.respond(xid, ErrorCode.OK);
    }

    /** Called when the connection becomes writable again. */
    public void onDrain() {
        if (!subscribers.isEmpty()) {
            List.copyOf(subscribers.values()).forEach(KeySubscriber::onDrain);
        }
    }

    /** @param byItself whether the client closed its session, so that delivery need not wait for it */
    public void end(boolean byItself) {
        subscribers.values().forEach(follower -> follower.leave(byItself));
        subscribers.clear();
    }
}
