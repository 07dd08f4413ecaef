package io.latchkey.migration.zookeeper.live;

import io.latchkey.client.internal.session.TreeCopyRequest.AclEntry;
import io.latchkey.protocol.ZPath;
import java.util.List;

/** Identifies the znodes that need special treatment. */
final class SpecialNodes {
    private static final long CONTAINER = Long.MIN_VALUE;
    private static final long TTL_KIND = 0xffL << 56;

    private SpecialNodes() {}

    /** Returns whether each cluster maintains this znode itself, so that it is not copied. */
    static boolean isExcluded(String path) {
        return ZPath.isAtOrBelow(path, "/latchkey") || path.equals("/zookeeper/config");
    }

    /** Returns whether every tree has this znode from the start. */
    static boolean isBuiltIn(String path) {
        return path.equals("/") || path.equals("/zookeeper") || path.equals("/zookeeper/quota");
    }

    /** Returns whether the servers compute this znode's data themselves. */
    static boolean isServerComputed(String path) {
        return path.startsWith("/zookeeper/") && path.endsWith("/zookeeper_stats");
    }

    /**
     * Returns whether the owner is a session, which makes the znode ephemeral. In some versions, the owner instead
     * marks a container or a TTL.
     */
    static boolean isSession(long ephemeralOwner) {
        return ephemeralOwner != 0 && ephemeralOwner != CONTAINER && (ephemeralOwner & TTL_KIND) != TTL_KIND;
    }

    /**
     * Returns whether the server masked the password hashes, as it does for clients that may not change the ACL.
     */
    static boolean isMasked(List<AclEntry> acl) {
        return acl.stream()
                .anyMatch(grant -> grant.scheme().equals("digest") && grant.id().endsWith(":x"));
    }
}
