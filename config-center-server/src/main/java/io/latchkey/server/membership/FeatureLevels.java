package io.latchkey.server.membership;

import io.latchkey.zab.core.QuorumConfig;

/**
 * The cluster's feature level: the lowest level that any member has last reported. The level is derived instead of
 * stored, so that a server can be rolled back. Thread-safe.
 *
 * <p>A feature that changes stored data or its rules raises {@link #SUPPORTED}, and stays disabled until {@link #level}
 * has reached that number. Released levels never change.
 */
public final class FeatureLevels {
    /** The level that this release supports. */
    public static final int SUPPORTED = 6;

    /** The level of the oldest release that can join a cluster, which is assumed until a member reports a higher one. */
    private static final int OLDEST = 6;

    private final int self;
    private final int supported;
    private final MemberReportedValues reported = new MemberReportedValues();

    public FeatureLevels(int self) {
        this(self, SUPPORTED);
    }

    FeatureLevels(int self, int supported) {
        this.self = self;
        this.supported = supported;
    }

    /** Returns the level that this server reports. */
    public int supported() {
        return supported;
    }

    public MemberReportedValues reported() {
        return reported;
    }

    public int level(QuorumConfig members) {
        return members.ids().stream()
                .filter(id -> id != self)
                .mapToInt(id -> Math.clamp(reported.get(id, OLDEST), OLDEST, supported))
                .min()
                .orElse(supported);
    }
}
