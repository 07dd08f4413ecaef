package io.latchkey.server.lock.history;

/** A sequence of segments with a dedicated share of the space, so that one tier never evicts the holds of another. */
enum Tier {
    /** Every hold. */
    RECENT(24),
    /** The holds that {@link FairSampler} selects. */
    SAMPLED(32),
    /** Every hold that was lost or whose outcome is unknown. */
    LOST(8);

    /** The sum of all shares. A full segment takes one. */
    static final int SHARES = 64;

    final int shares;

    Tier(int shares) {
        this.shares = shares;
    }
}
