package io.latchkey.server.peer;

/**
 * The range of peer protocol versions that a server supports. During a rolling upgrade, each pair of servers uses the
 * newest version that both support.
 */
record ProtocolVersions(int min, int max) {
    /** The versions that this server supports. A rolling upgrade requires one that the previous release supports. */
    static final ProtocolVersions SUPPORTED = new ProtocolVersions(10, 10);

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

    /** Returns the cause and the remedy for a peer that supports only these versions, of which none is in common. */
    String describeMismatch() {
        return "the peer supports " + this + " of the peer protocol, but this server supports " + SUPPORTED
                + ". A rolling upgrade between these builds is not possible: stop all servers, upgrade them, and start"
                + " them again";
    }

    @Override
    public String toString() {
        return min == max ? "version " + min : "versions " + min + " to " + max;
    }
}
