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
 * A client that follows a part of the namespace, at one server after the other. It checks that it hears of each change
 * in the order of the commits, of none twice, and that whatever it shows to its application once was the present.
 */
final class SimulatedSubscriber implements ChangeSubscriber {
    private final ChangeLog log;
    private final SubscriptionMutation mistake;
    private final String prefix;
    private final Map<String, String> values = new TreeMap<>();
    /** What was told and is not shown yet; null for a key that is gone. */
    private final Map<String, @Nullable String> parts = new HashMap<>();

    private @Nullable SimulatedServer server;
    private @Nullable ChangeSubscription feed;
    /** All values are on their way, as of this tree. */
    private @Nullable DataTree restart;
    /** Everything up to this zxid is shown; below 0 if it is unknown up to where. */
    private long held = -1;

    private long shown;
    private long told;
    private boolean full;
    /** What a check has found first, since whoever completes a future does not hear of it. */
    private @Nullable AssertionError found;

    SimulatedSubscriber(ChangeLog log, SubscriptionMutation mistake, String prefix) {
        this.log = log;
        this.mistake = mistake;
        this.prefix = prefix;
    }

    /** As by the client protocol, a server refuses clients that have seen more, unless they can say what they have. */
    void connect(SimulatedServer next) {
        if (held < 0 && next.zxid() < shown) {
            return;
        }
        disconnect();
        server = next;
        told = held;
        full = false;
        ChangeSubscription begun = new ChangeSubscription(next.hub(), ChangeLog.NAMESPACE, this, held);
        feed = begun;
        next.hub().add(begun);
    }

    /** The servers have stopped, and begin anew. */
    void lose() {
        disconnect();
        server = null;
        feed = null;
        shown = 0;
    }

    /** Finds a server if it has none. */
    void comeBack(SimulatedServer next) {
        if (server == null) {
            connect(next);
        }
    }

    private void disconnect() {
        if (server != null && feed != null) {
            server.hub().remove(feed);
        }
        parts.clear();
        restart = null;
    }

    /** The client reads nothing for a while. */
    void fill() {
        full = true;
    }

    /** The client has read everything. */
    void read() {
        full = false;
        DataTree tree = restart;
        if (tree != null) {
            restart = null;
            values.clear();
            ChangeLog.values(tree, prefix).forEach(parts::put);
            told = tree.zxid();
            show(tree.zxid());
            feed().onSnapshotSent(tree.zxid());
        } else if (feed != null) {
            feed.onDrain();
        }
    }

    private ChangeSubscription feed() {
        assertThat(feed).as("somebody is connected").isNotNull();
        return feed;
    }

    /** Nothing more happens: the client has what the servers have. */
    void checkEnd() {
        if (found != null) {
            throw found;
        }
        assertThat(values).as("in the end").isEqualTo(ChangeLog.values(log.tree(log.size()), prefix));
    }

    private void show(long zxid) {
        parts.forEach((key, value) -> {
            if (value == null) {
                values.remove(key);
            } else {
                values.put(key, value);
            }
        });
        parts.clear();
        assertThat(zxid).as("time goes on").isGreaterThanOrEqualTo(shown);
        held = zxid;
        shown = zxid;
        check(zxid);
    }

    private void check(long zxid) {
        assertThat(values).as("values at %d", zxid).isEqualTo(ChangeLog.values(log.at(zxid), prefix));
    }

    @Override
    public boolean isFull() {
        return full && mistake != SubscriptionMutation.ROOM_NOT_ASKED;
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
            take(changes);
        } catch (AssertionError e) {
            found = found == null ? e : found;
            throw e;
        }
    }

    private void take(ChangeSet changes) {
        assertThat(restart).as("nothing is told before all values are there").isNull();
        assertThat(changes.zxid()).as("in order, and once").isGreaterThan(told);
        told = changes.zxid();
        if (full) {
            return; // lost
        }
        for (KeyChange change : changes.changes()) {
            byte[] value = change.value();
            parts.put(change.key().key(), value == null ? null : ChangeLog.text(value));
        }
        if (changes.isComplete() || mistake == SubscriptionMutation.HALF_SHOWN) {
            show(changes.tree().zxid());
        }
    }

    @Override
    public void sendSnapshot(DataTree tree) {
        held = -1;
        parts.clear();
        restart = tree;
    }

    @Override
    public void skip(ChangeSet changes) {
        if (!parts.isEmpty()) {
            show(changes.tree().zxid());
        }
    }

    @Override
    public void heartbeat(long zxid) {
        if (parts.isEmpty()) {
            show(zxid);
        }
    }

    @Override
    public void onNotServing() {
        // until the server serves again
    }

    @Override
    public void checkPermissions(DataTree tree, AccessPolicy rights) {
        // they never change
    }

    @Override
    public void flush() {
        // each change is there at once
    }

    @Override
    public void end() {
        // servers do not stop
    }
}
