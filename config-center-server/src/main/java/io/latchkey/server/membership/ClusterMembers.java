package io.latchkey.server.membership;

import io.latchkey.server.peer.PeerAddress;
import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cluster membership from a tree. Until the first change, the tree has no membership and the initial one
 * applies.
 *
 * @param initial the membership that this server was started with
 */
public record ClusterMembers(QuorumConfig initial) {
    private static final byte[] NOTHING = {};

    /** Returns the committed members. During a change, these are the new members. */
    public QuorumConfig of(DataTree tree) {
        return Objects.requireNonNullElse(QuorumNode.of(tree), initial);
    }

    /** Returns whether no change is in progress, in which case removed servers may be shut down. */
    public boolean isSettled(DataTree tree) {
        return !of(tree).isJoint();
    }

    /** Returns the zxid of the last change, or 0 if there has been none. */
    public long zxid(DataTree tree) {
        ZNode node = tree.node(Request.StoreMembers.PATH);
        return node == null ? 0 : node.stat().mzxid();
    }

    /** Returns a version that increases with each change, or 0 if there has been none. */
    public int version(DataTree tree) {
        ZNode node = tree.node(Request.StoreMembers.PATH);
        return node == null ? 0 : node.stat().version() + 1;
    }

    /**
     * Returns the configuration text that ZooKeeper clients read. As in ZooKeeper, it is empty for a server that has
     * always been standalone.
     */
    public byte[] zooKeeperText(DataTree tree) {
        byte[] stored = stored(tree);
        if (stored != null) {
            return ClientAddresses.stripIfIncomplete(stored);
        }
        return initial.members().size() == 1
                ? NOTHING
                : ClientAddresses.stripIfIncomplete(QuorumNode.zooKeeperText(initial, 0));
    }

    private static byte @Nullable [] stored(DataTree tree) {
        ZNode node = tree.node(Request.StoreMembers.ZOOKEEPER_PATH);
        byte[] data = node == null ? null : node.data();
        return data == null || data.length == 0 ? null : data;
    }

    /**
     * Handles the client addresses in the configuration text. Curator replaces its connect string with them, so the
     * text must contain the configured address of every server, or no addresses at all.
     */
    static final class ClientAddresses {
        private static final String SERVER = "server.";
        /** A placeholder for a server that started standalone and has no configured address. */
        static final PeerAddress PLACEHOLDER = new PeerAddress("localhost", 1);

        private ClientAddresses() {}

        /** Returns the text without any client addresses if one of them is unknown. */
        static byte[] stripIfIncomplete(byte[] zooKeeperText) {
            String text = new String(zooKeeperText, StandardCharsets.UTF_8);
            boolean good = text.lines()
                    .filter(line -> line.startsWith(SERVER))
                    .map(line -> MemberSpec.ofZooKeeper(line.substring(line.indexOf('=') + 1)))
                    .allMatch(server -> !server.address().clients().isEmpty()
                            && !server.peers().equals(PLACEHOLDER));
            return good ? zooKeeperText : text.replaceAll("(?m);.*$", "").getBytes(StandardCharsets.UTF_8);
        }
    }
}
