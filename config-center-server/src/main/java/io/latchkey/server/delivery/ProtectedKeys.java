package io.latchkey.server.delivery;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;

/** The effects of a key's ACL beyond its own znode. */
public final class ProtectedKeys {
    private ProtectedKeys() {}

    /**
     * Returns whether the znode may hold a version, draft, gray or scheduled value of a key that the caller may not read. Its
     * own ACL does not suffice, because it may predate that of the key.
     */
    public static boolean hidesCopyAt(String path, KeyAcls acls) {
        Resource target = Resource.path(path);
        if (target.isNamespaceRecord()) {
            // These hold values, but their paths do not name the keys.
            return (ZPath.isAtOrBelow(path, ReservedPath.GRAY_RELEASES)
                            || ZPath.isAtOrBelow(path, ReservedPath.ROLLOUTS))
                    && acls.restricts(target.name().substring(0, target.name().indexOf('/')));
        }
        ConfigKey key = target.kind() == Resource.ResourceType.CONFIG
                ? ConfigKey.fromPath(ConfigKey.ROOT + "/" + target.name())
                : null;
        return key != null && !key.path().equals(path) && !acls.mayRead(key);
    }

    /**
     * Returns a text that changes with the protected keys and their ACLs, or is empty if there are none. Such a change is not
     * in the history, so a cursor cannot replay it.
     */
    public static String fingerprint(DataTree tree, String namespace) {
        long digest = tree.namespaceUse(namespace).hiddenDigest();
        return digest == 0 ? "" : Long.toHexString(digest);
    }
}
