package io.latchkey.server.delivery;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.protocol.Sha256;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.HexFormat;

/** The effects of a key's ACL beyond its own znode. */
public final class ProtectedKeys {
    /** Shared, so that a namespace is scanned once per change, however many subscribers it has. */
    private static final Cache<ZNode, String> FINGERPRINTS = Caffeine.newBuilder()
            .weakKeys()
            .maximumSize(1_000)
            .executor(Runnable::run)
            .build();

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
        ConfigTree config = new ConfigTree(tree);
        ZNode root = tree.namespaceUse(namespace).restrictedNodes() == 0 ? null : config.namespaceNode(namespace);
        return root == null ? "" : FINGERPRINTS.get(root, _ -> scan(config, namespace));
    }

    private static String scan(ConfigTree config, String namespace) {
        StringBuilder text = new StringBuilder();
        for (String key : KeyIndex.all(config, namespace)) {
            ZNode node = config.tree().node(new ConfigKey(namespace, key).path());
            if (node != null && !AccessRules.isWorldReadable(node.acl())) {
                text.append(node.czxid())
                        .append(' ')
                        .append(node.aversion())
                        .append(' ')
                        .append(key)
                        .append('\n');
            }
        }
        return text.isEmpty() ? "" : HexFormat.of().formatHex(Sha256.of(text.toString()));
    }
}
