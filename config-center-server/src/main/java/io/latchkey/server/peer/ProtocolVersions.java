package io.latchkey.server.peer;

import io.latchkey.zab.runtime.PeerTransport;

/**
 * The versions of the peer protocol that a server speaks. While an ensemble is upgraded, server by server, each pair of
 * servers speaks the newest version that both know.
 */
record ProtocolVersions(int min, int max) {
    /**
     * The versions that this server speaks. Version 1 is not among them: it compared the lists of servers, which may
     * differ while members change. Version 3 has one more request that is forwarded, see
     * {@link PeerTransport#ACQUIRE_VERSION}; 4 helps others to repair their journals, see
     * {@link PeerTransport#REPAIR_VERSION}; 5 sends fewer frames to followers without clients, see
     * {@link PeerTransport#IDLE_VERSION}; 6 lets followers commit sooner, see
     * {@link PeerTransport#IF_DURABLE_VERSION}; 7 tells servers that join where the members are.
     */
    static final ProtocolVersions SPOKEN = new ProtocolVersions(2, 7);

    /** The first version in which a server understands who is introduced to it. */
    static final int INTRODUCTION_VERSION = 7;

    ProtocolVersions {
        if (min < 1 || max < min) {
            throw new IllegalArgumentException("invalid version range " + min + " to " + max);
        }
    }

    /** The newest that both speak; 0 if there is none. */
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
