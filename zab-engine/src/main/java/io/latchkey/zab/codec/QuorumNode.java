package io.latchkey.zab.codec;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Stores the configuration in the tree: in full at {@link Request.StoreMembers#PATH}, and in ZooKeeper's dynamic
 * configuration format at {@link Request.StoreMembers#ZOOKEEPER_PATH}.
 */
public final class QuorumNode {
    private QuorumNode() {}

    /** Returns the configuration stored in the tree, or null if it never changed. */
    public static @Nullable QuorumConfig of(DataTree tree) {
        ZNode node = tree.node(Request.StoreMembers.PATH);
        byte[] data = node == null ? null : node.data();
        return data == null ? null : QuorumFormat.decode(data);
    }

    /**
     * Returns the request that stores a configuration.
     *
     * @param zxid the zxid of the resulting transaction
     */
    public static Request.StoreMembers store(QuorumConfig config, long zxid) {
        boolean begins = config.isJoint(); // The members do not change when a joint configuration is finalized.
        return new Request.StoreMembers(QuorumFormat.encode(config), begins ? zooKeeperText(config, zxid) : null);
    }

    /** Returns the configuration in ZooKeeper's dynamic configuration format, with {@code zxid} as its version. */
    public static byte[] zooKeeperText(QuorumConfig config, long zxid) {
        StringBuilder text = new StringBuilder();
        for (Member m : config.members()) {
            text.append("server.")
                    .append(m.id())
                    .append('=')
                    .append(withRole(m))
                    .append('\n');
        }
        return text.append("version=").append(Long.toHexString(zxid)).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Inserts the role between the peer addresses and the client address, as ZooKeeper's format requires. */
    private static String withRole(Member m) {
        String role = m.isVoter() ? ":participant" : ":observer";
        int clients = m.address().indexOf(';');
        return clients < 0
                ? m.address() + role
                : m.address().substring(0, clients) + role + m.address().substring(clients);
    }
}
