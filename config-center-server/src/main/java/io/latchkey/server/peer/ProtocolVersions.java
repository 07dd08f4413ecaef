package io.latchkey.server.peer;

import io.latchkey.zab.runtime.PeerTransport;

/**
 * The range of peer protocol versions that a server supports. During a rolling upgrade, each pair of servers uses the
 * newest version that both support.
 */
record ProtocolVersions(int min, int max) {
    /**
     * The versions that this server supports. Version 1 is excluded because it compared server lists, which may differ
     * during a membership change.
     * <ul>
     *   <li>3 forwards one more request type; see {@link PeerTransport#ACQUIRE_VERSION}.
     *   <li>4 adds journal repair; see {@link PeerTransport#REPAIR_VERSION}.
     *   <li>5 sends fewer frames to followers without clients; see {@link PeerTransport#IDLE_VERSION}.
     *   <li>6 lets followers commit sooner; see {@link PeerTransport#IF_DURABLE_VERSION}.
     *   <li>7 introduces the members to joining servers.
     *   <li>8 sends gossip on request; see {@link GossipBarrier}.
     *   <li>9 compares the data of the servers; see {@link PeerTransport#IDENTITY_VERSION}.
     *   <li>10 authenticates batches instead of frames; see {@link FrameEncoder}.
     * </ul>
     */
    static final ProtocolVersions SUPPORTED = new ProtocolVersions(2, 10);

    /** The first version that supports member introductions. */
    static final int INTRODUCTION_VERSION = 7;

    /** The first version that responds to a {@link GossipBarrier}. */
    static final int GOSSIP_BARRIER_VERSION = 8;

    /** The first version that authenticates batches. */
    static final int BATCH_VERSION = 10;

    ProtocolVersions {
        if (min < 1 || max < min) {
            throw new IllegalArgumentException("invalid version range " + min + " to " + max);
        }
    }

    /** Returns the newest common version, or 0 if there is none. */
    int newestInCommonWith(ProtocolVersions other) {
        int newest = Math.min(max, other.max);
        return newest >= Math.max(min, other.min) ? newest : 0;
    }

    boolean contains(int version) {
        return version >= min && version <= max;
    }

    @Override
    public String toString() {
        return min == max ? "version " + min : "versions " + min + " to " + max;
    }
}
