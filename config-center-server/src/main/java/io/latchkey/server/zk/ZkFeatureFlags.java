package io.latchkey.server.zk;

/**
 * Rules that operators of ZooKeeper may change.
 *
 * @param timesToLive whether nodes with a time to live can be made ({@code extendedTypesEnabled})
 * @param skipAcl whether no ACL applies to anybody ({@code skipACL})
 * @param reconfig whether clients may change the members of the ensemble ({@code reconfigEnabled})
 * @param readOnly whether clients that allow it may read while the server has no leader ({@code readonlymode.enabled})
 * @param newPerSecondMax connections that may come in a second, on average; 0 for no limit
 */
public record ZkFeatureFlags(
        boolean timesToLive, boolean skipAcl, boolean reconfig, boolean readOnly, int newPerSecondMax) {
    public static final ZkFeatureFlags DEFAULT = new ZkFeatureFlags(true, false, true, false, 0);

    public ZkFeatureFlags {
        if (newPerSecondMax < 0) {
            throw new IllegalArgumentException(
                    "the limit on new connections per second must be 0 (unlimited) or greater");
        }
    }
}
