package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.zab.tree.DataTree;
import java.util.List;

/** The subscriber of a {@link ChangeSubscription}. Called only on the event loop. */
public interface ChangeSubscriber {
    /**
     * Returns whether the client's buffer is full. After returning true, the reader calls {@link
     * ChangeSubscription#onDrain} when it drains.
     */
    boolean isFull();

    /**
     * Returns the changes that the client should receive, in transaction order.
     *
     * @return the same list if it should receive all of them
     */
    List<KeyChange> filterVisible(List<KeyChange> changes, DataTree tree);

    /**
     * Returns whether a client that is current up to this zxid needs a full snapshot, because its values cannot be
     * derived from the changes.
     */
    default boolean needsSnapshot(long zxid, DataTree tree) {
        return false;
    }

    /** Returns whether the client needs a {@link #send} at this tree even if no published change is visible to it. */
    default boolean needsUpdate(DataTree tree) {
        return false;
    }

    /** Sends changes, which must follow the previous ones without a gap. */
    void send(ChangeSet changes);

    /**
     * Sends a full snapshot, because the client has missed too much or is subscribing without a zxid; see also
     * {@link ChangeSubscription#isReplaced}. The reader then calls {@link ChangeSubscription#onSnapshotSent},
     * immediately or later, or {@link ChangeSubscription#withhold}.
     */
    void sendSnapshot(DataTree tree);

    /** Called for changes that the client may not see or has not subscribed to. */
    default void skip(ChangeSet changes) {
        // Most readers ignore these.
    }

    /** Signals that the client is current up to this zxid, although no change affected it. */
    void heartbeat(long zxid);

    /** Signals that the client has caught up to this zxid. */
    default void caughtUp(long zxid) {
        // Most readers wait for the next change.
    }

    /** Signals that the server is not serving, or withholds the values. */
    void onNotServing();

    /** Called when users or roles have changed. A revoked credential ends the subscriber's request or connection instead. */
    void checkPermissions(DataTree tree, AccessPolicy policy);

    /** Returns whether a key's new ACL requires a full snapshot. */
    default boolean onAclChanged(ConfigKey key, DataTree before, DataTree after) {
        return false;
    }

    /** Flushes output that was written outside a turn of the event loop's view. */
    default void flush() {
        // Most readers write immediately.
    }

    /** Called when the server stops, or fails to deliver a change. */
    void end();
}
