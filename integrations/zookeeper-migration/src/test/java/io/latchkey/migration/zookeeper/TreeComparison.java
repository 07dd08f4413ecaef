package io.latchkey.migration.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;

/** Compares a ZooKeeper tree with a Latchkey tree znode by znode, as clients would see them. */
final class TreeComparison {
    private static final String CONFIG = "/zookeeper/config";

    private TreeComparison() {}

    /** Returns how many znodes were compared. */
    static int check(DataTree zooKeeperTree, io.latchkey.zab.tree.DataTree latchkeyTree) {
        int count = 0;
        Deque<String> pending = new ArrayDeque<>();
        pending.push("/");
        while (!pending.isEmpty()) {
            String path = pending.pop();
            Set<String> names = children(zooKeeperTree.getNode(path), path);
            ZNode node = latchkeyTree.node(path);
            if (node == null) {
                throw new AssertionError(path + " is missing");
            }
            if (!names.equals(new TreeSet<>(HiddenDefaultNodes.childNames(path, node)))) {
                assertThat(new TreeSet<>(HiddenDefaultNodes.childNames(path, node)))
                        .as("children of " + path)
                        .isEqualTo(names);
            }
            if (!path.equals(CONFIG)) {
                checkNode(zooKeeperTree, path, node);
            }
            names.forEach(name -> pending.push((path.equals("/") ? "" : path) + "/" + name));
            count++;
        }
        return count;
    }

    private static Set<String> children(DataNode node, String path) {
        Set<String> names = new TreeSet<>(node.getChildren());
        if (path.equals("/zookeeper")) {
            names.add("config"); // ZooKeeper before 3.5 has no such znode, but Latchkey always does
        }
        return names;
    }

    private static void checkNode(DataTree zooKeeperTree, String path, ZNode node) {
        DataNode zooKeeperNode = zooKeeperTree.getNode(path);
        Stat stat = new Stat();
        zooKeeperNode.copyStat(stat);
        stat.setEphemeralOwner(zooKeeperNode.stat.getEphemeralOwner()); // the stat for clients hides the znode's type
        String expected = text(stat) + " " + zooKeeperTree.getACL(zooKeeperNode);
        String actual = text(HiddenDefaultNodes.stat(path, node), node) + " " + acl(node);
        if (!path.equals("/zookeeper")
                && !expected.equals(actual)) { // avoids the cost of an assertion for each of a million znodes
            assertThat(actual).as(path).isEqualTo(expected);
        }
        if (!java.util.Arrays.equals(zooKeeperNode.getData(), node.data())) {
            assertThat(node.data()).as("data of " + path).isEqualTo(zooKeeperNode.getData());
        }
    }

    private static String text(Stat s) {
        return s.getCzxid() + " " + s.getMzxid() + " " + s.getPzxid() + " " + s.getCtime() + " " + s.getMtime() + " "
                + s.getVersion() + " " + s.getCversion() + " " + s.getAversion() + " "
                + Long.toHexString(s.getEphemeralOwner()) + " " + s.getNumChildren();
    }

    private static String text(io.latchkey.zab.tree.Stat s, ZNode node) {
        long ttl = TimeToLive.of(node.acl());
        long owner = ttl > 0
                ? 0xffL << 56 | ttl
                : node.kind() == io.latchkey.zab.tree.NodeKind.CONTAINER ? Long.MIN_VALUE : s.ephemeralOwner();
        return s.czxid() + " " + s.mzxid() + " " + s.pzxid() + " " + s.ctime() + " " + s.mtime() + " " + s.version()
                + " " + s.cversion() + " " + s.aversion() + " " + Long.toHexString(owner) + " " + s.numChildren();
    }

    private static String acl(ZNode node) {
        StringBuilder text = new StringBuilder("[");
        for (io.latchkey.zab.tree.Acl acl : TimeToLive.without(node.acl())) {
            text.append(text.length() > 1 ? ", " : "")
                    .append(new org.apache.zookeeper.data.ACL(
                            acl.perms(),
                            new org.apache.zookeeper.data.Id(
                                    acl.id().scheme(), acl.id().id())));
        }
        return text.append("]").toString();
    }
}
