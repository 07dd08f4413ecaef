package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.History;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.snapshots.RateLimit;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates snapshot offers. When a link fails, it retains the tree that was in transit so that the next transfer can
 * resume. Confined to the engine's turn.
 */
public final class SnapshotOffers {
    private final History history;
    private final Inbox inbox;
    private final PeerTransport transport;
    private final long bytesPerSecond;
    private final LongSupplier nanoClock;
    private final @Nullable DataTree[] interruptedTrees = new DataTree[256]; // By server id.

    /** @param bytesPerSecond the rate limit per peer */
    public SnapshotOffers(
            History history, Inbox inbox, PeerTransport transport, long bytesPerSecond, LongSupplier nanoClock) {
        this.history = history;
        this.inbox = inbox;
        this.transport = transport;
        this.bytesPerSecond = bytesPerSecond;
        this.nanoClock = nanoClock;
    }

    /** @param tree the committed tree that the peer is to receive */
    SnapshotOffer offer(int peer, long followerSession, DataTree tree) {
        expire();
        DataTree base = interruptedTrees[peer];
        if (base == null || base.zxid() >= tree.zxid()) {
            return new SnapshotOffer(followerSession, tree.zxid(), tree, List.of());
        }
        return new SnapshotOffer(
                followerSession,
                tree.zxid(),
                base,
                history.between(base.zxid(), tree.zxid()).toList());
    }

    /** Creates an unstarted sender for the offer on the given link. */
    SnapshotSender sender(int peer, long link, SnapshotOffer offer) {
        return new SnapshotSender(transport, inbox, peer, link, offer, new RateLimit(bytesPerSecond, nanoClock));
    }

    void onInterrupted(int peer, SnapshotOffer offer) {
        interruptedTrees[peer] = offer.base();
    }

    void onSent(int peer) {
        interruptedTrees[peer] = null;
    }

    /** Releases retained trees that the history no longer connects to, since they cannot be resumed. */
    void expire() {
        for (int peer = 0; peer < interruptedTrees.length; peer++) {
            DataTree base = interruptedTrees[peer];
            if (base != null && base.zxid() < history.floor()) {
                interruptedTrees[peer] = null;
            }
        }
    }
}
