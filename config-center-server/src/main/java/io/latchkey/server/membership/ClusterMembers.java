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
 * Who belongs to the ensemble, according to a tree. Before the first change the tree has no members, and those count
 * that this server was started with.
 *
 * @param initial what this server was started with
 */
public record ClusterMembers(QuorumConfig initial) {
    private static final byte[] NOTHING = {};

    /**
     * The members that are committed in this tree. While a change is under way, these are the members after the change.
     */
    public QuorumConfig of(DataTree tree) {
        return Objects.requireNonNullElse(QuorumNode.of(tree), initial);
    }

    /** Whether no change is under way. Then servers that a change has removed may be switched off. */
    public boolean settled(DataTree tree) {
        return !of(tree).isJoint();
    }

    /** The transaction of the last change; 0 if there was none. */
    public long zxid(DataTree tree) {
        ZNode node = tree.node(Request.StoreMembers.PATH);
        return node == null ? 0 : node.stat().mzxid();
    }

    /** Rises with each change; 0 if there was none. */
    public int version(DataTree tree) {
        ZNode node = tree.node(Request.StoreMembers.PATH);
        return node == null ? 0 : node.stat().version() + 1;
    }

    /**
     * What ZooKeeper's clients read as configuration. It is empty for a server that has been alone from the beginning,
     * as with ZooKeeper.
     */
    public byte[] zooKeeperText(DataTree tree) {
        byte[] stored = stored(tree);
        if (stored != null) {
            return AddressesForClients.orNone(stored);
        }
        return initial.members().size() == 1
                ? NOTHING
                : AddressesForClients.orNone(QuorumNode.zooKeeperText(initial, 0));
    }

    private static byte @Nullable [] stored(DataTree tree) {
        ZNode node = tree.node(Request.StoreMembers.ZOOKEEPER_PATH);
        byte[] data = node == null ? null : node.data();
        return data == null || data.length == 0 ? null : data;
    }

    /**
     * The addresses for clients in the text that ZooKeeper's clients read as configuration. Curator takes its servers
     * from there, and forgets those that it was given. So the text has to name the address of every server as people
     * wrote it; if it can't, it names no addresses at all.
     */
    static final class AddressesForClients {
        private static final String SERVER = "server.";
        /** Where nobody listens: stands for a server that was started alone, whose address nobody has written. */
        static final PeerAddress NOWHERE = new PeerAddress("localhost", 1);

        private AddressesForClients() {}

        /** The same text, but without the addresses for clients if one is not known. */
        static byte[] orNone(byte[] zooKeeperText) {
            String text = new String(zooKeeperText, StandardCharsets.UTF_8);
            boolean good = text.lines()
                    .filter(line -> line.startsWith(SERVER))
                    .map(line -> MemberSpec.ofZooKeeper(line.substring(line.indexOf('=') + 1)))
                    .allMatch(server -> !server.address().clients().isEmpty()
                            && !server.peers().equals(NOWHERE));
            return good ? zooKeeperText : text.replaceAll("(?m);.*$", "").getBytes(StandardCharsets.UTF_8);
        }
    }
}
