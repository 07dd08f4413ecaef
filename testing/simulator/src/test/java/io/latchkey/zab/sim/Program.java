package io.latchkey.zab.sim;

/** A server version: the peer protocol versions that it supports, and the disk formats that it writes and reads. */
enum Program {
    /** Writes the first formats wherever they can express the data, and reads the current ones. */
    BEFORE(1, 2, 2, 2),
    PRESENT(2, 2, 2, 2),
    /** Still compatible with the current version. */
    NEXT(3, 3, 2, 3),
    /** No longer compatible with the current version. */
    AFTER_NEXT(3, 3, 3, 3);

    private final int writes;
    private final int reads;
    private final int peerMin;
    private final int peerMax;

    Program(int writes, int reads, int peerMin, int peerMax) {
        this.writes = writes;
        this.reads = reads;
        this.peerMin = peerMin;
        this.peerMax = peerMax;
    }

    /** Returns the journal and snapshot format that it writes. */
    int writes() {
        return writes;
    }

    /** Returns the newest format that it reads. */
    int reads() {
        return reads;
    }

    int peerMax() {
        return peerMax;
    }

    boolean isCompatibleWith(Program other) {
        return peerMin <= other.peerMax && other.peerMin <= peerMax;
    }

    /** Returns the protocol version that two compatible servers negotiate. */
    int versionWith(Program other) {
        return Math.min(peerMax, other.peerMax);
    }

    Program plus(int steps) {
        return values()[Math.clamp(ordinal() + steps, 0, values().length - 1)];
    }
}
