package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.config.KeyChange;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.zab.tree.DataTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A client that subscribes to a key prefix and moves between servers. It checks that it receives each change once and
 * in commit order, and that every state that it exposes to its application existed at some zxid.
 */
final class SimulatedSubscriber implements ChangeSubscriber {
    private final ChangeLog log;
    private final SubscriptionMutation mutation;
    private final String prefix;
    private final Map<String, String> values = new TreeMap<>();
    /** Changes that were received but are not exposed yet. A null value is a deleted key. */
    private final Map<String, @Nullable String> parts = new HashMap<>();

    private @Nullable SimulatedServer server;
    private @Nullable ChangeSubscription feed;
    /** The tree whose snapshot is in flight. */
    private @Nullable DataTree pendingSnapshot;
    /** The zxid up to which all changes are exposed, or negative if it is unknown. */
    private long held = -1;

    private long exposedZxid;
    private long receivedZxid;
    private boolean full;
    /** The first failed check. It is stored because a future's callback does not propagate exceptions. */
    private @Nullable AssertionError failure;

    SimulatedSubscriber(ChangeLog log, SubscriptionMutation mutation, String prefix) {
        this.log = log;
        this.mutation = mutation;
        this.prefix = prefix;
    }

    /**
     * As in the client protocol, a server rejects a client that is ahead of it, unless the client can state its zxid.
     */
    void connect(SimulatedServer next) {
        if (held < 0 && next.zxid() < exposedZxid) {
            return;
        }
        disconnect();
        server = next;
        receivedZxid = held;
        full = false;
        ChangeSubscription subscription = new ChangeSubscription(next.hub(), ChangeLog.NAMESPACE, this, held);
        feed = subscription;
        next.hub().add(subscription);
    }

    /** Resets the client after all servers have restarted. */
    void reset() {
        disconnect();
        server = null;
        feed = null;
        exposedZxid = 0;
    }

    /** Connects to the server unless the client is already connected. */
    void reconnect(SimulatedServer next) {
        if (server == null) {
            connect(next);
        }
    }

    private void disconnect() {
        if (server != null && feed != null) {
            server.hub().remove(feed);
        }
        parts.clear();
        pendingSnapshot = null;
    }

    /** Stops reading. */
    void fill() {
        full = true;
    }

    /** Reads all pending data. */
    void read() {
        full = false;
        DataTree tree = pendingSnapshot;
        if (tree != null) {
            pendingSnapshot = null;
            values.clear();
            ChangeLog.values(tree, prefix).forEach(parts::put);
            receivedZxid = tree.zxid();
            expose(tree.zxid());
            feed().onSnapshotSent(tree.zxid());
        } else if (feed != null) {
            feed.onDrain();
        }
    }

    private ChangeSubscription feed() {
        assertThat(feed).as("the subscriber is connected").isNotNull();
        return feed;
    }

    /** Checks that the client has converged on the servers' final values. */
    void checkEnd() {
        if (failure != null) {
            throw failure;
        }
        assertThat(values).as("final values").isEqualTo(ChangeLog.values(log.tree(log.size()), prefix));
    }

    private void expose(long zxid) {
        parts.forEach((key, value) -> {
            if (value == null) {
                values.remove(key);
            } else {
                values.put(key, value);
            }
        });
        parts.clear();
        assertThat(zxid).as("the zxid never decreases").isGreaterThanOrEqualTo(exposedZxid);
        held = zxid;
        exposedZxid = zxid;
        check(zxid);
    }

    private void check(long zxid) {
        assertThat(values).as("values at %d", zxid).isEqualTo(ChangeLog.values(log.at(zxid), prefix));
    }

    @Override
    public boolean isFull() {
        return full && mutation != SubscriptionMutation.BACKPRESSURE_IGNORED;
    }

    @Override
    public List<KeyChange> filterVisible(List<KeyChange> changes, DataTree tree) {
        List<KeyChange> seen = changes.stream()
                .filter(change -> change.key().key().startsWith(prefix))
                .toList();
        return seen.size() == changes.size() ? changes : seen;
    }

    @Override
    public void send(ChangeSet changes) {
        try {
            receive(changes);
        } catch (AssertionError e) {
            failure = failure == null ? e : failure;
            throw e;
        }
    }

    private void receive(ChangeSet changes) {
        assertThat(pendingSnapshot)
                .as("no change is delivered before the snapshot is complete")
                .isNull();
        assertThat(changes.zxid())
                .as("changes are delivered in order, exactly once")
                .isGreaterThan(receivedZxid);
        receivedZxid = changes.zxid();
        if (full) {
            return; // dropped
        }
        for (KeyChange change : changes.changes()) {
            byte[] value = change.value();
            parts.put(change.key().key(), value == null ? null : ChangeLog.text(value));
        }
        if (changes.isComplete() || mutation == SubscriptionMutation.PARTIAL_STATE_EXPOSED) {
            expose(changes.tree().zxid());
        }
    }

    @Override
    public void sendSnapshot(DataTree tree) {
        held = -1;
        parts.clear();
        pendingSnapshot = tree;
    }

    @Override
    public void skip(ChangeSet changes) {
        if (!parts.isEmpty()) {
            expose(changes.tree().zxid());
        }
    }

    @Override
    public void heartbeat(long zxid) {
        if (parts.isEmpty()) {
            expose(zxid);
        }
    }

    @Override
    public void onNotServing() {
        // until the server serves again
    }

    @Override
    public void checkPermissions(DataTree tree, AccessPolicy policy) {
        // permissions never change
    }

    @Override
    public void flush() {
        // changes are delivered immediately
    }

    @Override
    public void end() {
        // servers do not stop
    }
}
