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
 * Makes offers of snapshots. When a link breaks, it remembers the tree that was on its way, so that the next transfer
 * can go on with it. Engine's turn.
 */
public final class SnapshotOffers {
    private final History history;
    private final Inbox inbox;
    private final PeerTransport transport;
    private final long bytesPerSecond;
    private final LongSupplier nanoClock;
    private final @Nullable DataTree[] broken = new DataTree[256]; // by server id

    /** @param bytesPerSecond to each peer */
    public SnapshotOffers(
            History history, Inbox inbox, PeerTransport transport, long bytesPerSecond, LongSupplier nanoClock) {
        this.history = history;
        this.inbox = inbox;
        this.transport = transport;
        this.bytesPerSecond = bytesPerSecond;
        this.nanoClock = nanoClock;
    }

    /** @param tree the committed one, which the peer is to get */
    SnapshotOffer offer(int peer, long bond, DataTree tree) {
        expire();
        DataTree base = broken[peer];
        if (base == null || base.zxid() >= tree.zxid()) {
            return new SnapshotOffer(bond, tree.zxid(), tree, List.of());
        }
        return new SnapshotOffer(
                bond,
                tree.zxid(),
                base,
                history.between(base.zxid(), tree.zxid()).toList());
    }

    /** Who sends an offer by that link, once it is started. */
    SnapshotSender sender(int peer, long link, SnapshotOffer offer) {
        return new SnapshotSender(transport, inbox, peer, link, offer, new RateLimit(bytesPerSecond, nanoClock));
    }

    void broke(int peer, SnapshotOffer offer) {
        broken[peer] = offer.base();
    }

    void sent(int peer) {
        broken[peer] = null;
    }

    /** Forgets trees from which the history does not lead on: they would hold memory, and be of no use. */
    void expire() {
        for (int peer = 0; peer < broken.length; peer++) {
            DataTree base = broken[peer];
            if (base != null && base.zxid() < history.floor()) {
                broken[peer] = null;
            }
        }
    }
}
