package io.latchkey.server.zk;

/**
 * The ZooKeeper behavior flags that operators may change.
 *
 * @param ttlEnabled whether TTL znodes can be created ({@code extendedTypesEnabled})
 * @param skipAcl whether ACLs are ignored ({@code skipACL})
 * @param reconfig whether clients may change the cluster membership ({@code reconfigEnabled})
 * @param readOnly whether consenting clients may read while the server has no leader ({@code readonlymode.enabled})
 * @param newPerSecondMax the average number of new connections allowed per second, or 0 for no limit
 * @param schemes the authentication schemes
 */
public record ZkFeatureFlags(
        boolean ttlEnabled,
        boolean skipAcl,
        boolean reconfig,
        boolean readOnly,
        int newPerSecondMax,
        AuthSchemes schemes) {
    public static final ZkFeatureFlags DEFAULT = new ZkFeatureFlags(true, false, true, false, 0);

    public ZkFeatureFlags {
        if (newPerSecondMax < 0) {
            throw new IllegalArgumentException(
                    "the limit on new connections per second must be 0 (unlimited) or greater");
        }
    }

    /** Uses the default authentication schemes. */
    public ZkFeatureFlags(
            boolean ttlEnabled, boolean skipAcl, boolean reconfig, boolean readOnly, int newPerSecondMax) {
        this(ttlEnabled, skipAcl, reconfig, readOnly, newPerSecondMax, AuthSchemes.DEFAULT);
    }
}
