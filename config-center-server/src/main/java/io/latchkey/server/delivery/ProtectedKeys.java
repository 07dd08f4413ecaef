package io.latchkey.server.delivery;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.protocol.Sha256;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.HexFormat;

/** Detects changes to the keys that ACLs hide. Such a change is not in the history, so a cursor cannot replay it. */
public final class ProtectedKeys {
    /** Shared, so that a namespace is scanned once per change, however many subscribers it has. */
    private static final Cache<ZNode, String> FINGERPRINTS = Caffeine.newBuilder()
            .weakKeys()
            .maximumSize(1_000)
            .executor(Runnable::run)
            .build();

    private ProtectedKeys() {}

    /** Returns a text that changes with the protected keys and their ACLs. It is empty if there are none. */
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
