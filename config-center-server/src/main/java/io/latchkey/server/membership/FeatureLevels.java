package io.latchkey.server.membership;

import io.latchkey.zab.core.QuorumConfig;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's feature level: the lowest level that any member has last reported. A member whose level is unknown counts
 * as 0. The level is derived instead of stored, so that a server can be rolled back. Thread-safe.
 */
public final class FeatureLevels {
    private final int self;
    private final MemberReportedValues reported = new MemberReportedValues();

    public FeatureLevels(int self) {
        this.self = self;
    }

    public MemberReportedValues reported() {
        return reported;
    }

    public int levelOf(int server) {
        return server == self ? Feature.SUPPORTED_LEVEL : (int) reported.get(server, 0);
    }

    public int level(QuorumConfig members) {
        return members.ids().stream().mapToInt(this::levelOf).reduce(Feature.SUPPORTED_LEVEL, Math::min);
    }

    public boolean supports(Feature feature, QuorumConfig members) {
        return level(members) >= feature.level;
    }

    /**
     * Returns whether a member has reported a lower level than the feature's. Use it instead of {@link #supports} if no
     * error would report the feature's absence: a member that has not started, or has failed before this server joined,
     * must not silently disable a safeguard.
     */
    public boolean hasOlderMember(Feature feature, QuorumConfig members) {
        return members.ids().stream().anyMatch(id -> id != self && reported.get(id, feature.level) < feature.level);
    }

    /** Returns the error message for a feature that is not available, or null if it is available. */
    public @Nullable String unsupportedReason(Feature feature, QuorumConfig members) {
        List<Integer> lagging = members.ids().stream()
                .filter(id -> levelOf(id) < feature.level)
                .sorted()
                .toList();
        return lagging.isEmpty()
                ? null
                : feature.description + " requires feature level " + feature.level + ", but the cluster is at level "
                        + level(members) + "; start or upgrade server "
                        + lagging.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
