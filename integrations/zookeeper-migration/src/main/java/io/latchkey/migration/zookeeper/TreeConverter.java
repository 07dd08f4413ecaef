package io.latchkey.migration.zookeeper;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.backup.ProgressListener;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.NodeView;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.TreeDigest;
import io.latchkey.zab.tree.TreeLoader;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Converts a ZooKeeper tree to a Latchkey tree, consuming the source. */
final class TreeConverter {
    /** The znode that Latchkey reserves for itself. */
    private static final String RESERVED = "latchkey";

    /** An ACL with an ID that no client can authenticate as, so that only the super user has access. */
    private static final List<Acl> SUPER_USER_ONLY = List.of(new Acl(Acl.ALL, new Id("digest", "lost-acl:")));

    /** ZooKeeper derives session passwords from the session ID and this number. */
    private static final long PASSWORD_SEED = 0xb341_5c00L;

    private static final int PASSWORD_BYTES = 16;

    private final ZooKeeperTree from;
    private final ProgressListener progress;
    final CompatibilityCheck check = new CompatibilityCheck();
    private long done;
    private int closed;

    TreeConverter(ZooKeeperTree from, ProgressListener progress) {
        this.from = from;
        this.progress = progress;
    }

    /** Returns the number of znodes whose ACL was missing from all files. */
    int nodesWithMissingAcl() {
        return closed;
    }

    /**
     * @param zxid the zxid of the tree
     * @throws IOException if a znode cannot be represented in Latchkey's tree
     */
    DataTree run(long zxid) throws IOException {
        ZooKeeperNode root = from.root;
        if (root.child(RESERVED) != null) {
            throw new IOException("the ZooKeeper tree contains /" + RESERVED
                    + ", which is reserved in Latchkey. Delete or move that znode in ZooKeeper, then retry");
        }
        addBuiltInNodes(root, Objects.requireNonNull(DataTree.empty().node("/")));
        TreeLoader loader = new TreeLoader(zxid, (chunks, offset, count, each) -> {
            throw new IllegalStateException("the snapshot contains no znode");
        });
        from.sessions.forEach((id, timeoutMs) -> loader.session(new Session(id, password(id), timeoutMs, zxid)));
        try {
            load(loader, root);
            if (!check.violations().isEmpty()) {
                throw new IOException(String.join("; ", check.violations())
                        + ". Delete or move such znodes in ZooKeeper, then retry");
            }
            return loader.finish();
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the ZooKeeper tree contains a znode that is invalid in Latchkey: " + e.getMessage(), e);
        }
    }

    /** Adds any missing built-in znodes. The addresses of ZooKeeper's servers are dropped. */
    private static void addBuiltInNodes(ZooKeeperNode at, ZNode ours) {
        for (String name : ours.childNames()) {
            ZNode wanted = Objects.requireNonNull(ours.child(name));
            ZooKeeperNode there = at.child(name);
            if (there == null) {
                there = new ZooKeeperNode(wanted.data(), wanted.acl());
                at.put(name, there);
            }
            addBuiltInNodes(there, wanted);
        }
    }

    /** @param names the children that remain to be loaded */
    private record Siblings(String path, ZooKeeperNode parent, Iterator<String> names) {
        static Siblings of(String path, ZooKeeperNode parent) {
            List<String> names = parent.childNames().stream().sorted().toList();
            return new Siblings(path, parent, names.iterator());
        }
    }

    private void load(TreeLoader loader, ZooKeeperNode root) {
        Deque<Siblings> above = new ArrayDeque<>();
        loader.node("", view(root));
        above.push(Siblings.of(ZPath.ROOT, root));
        while (!above.isEmpty()) {
            Siblings siblings = above.element();
            if (!siblings.names.hasNext()) {
                above.pop();
                continue;
            }
            String name = siblings.names.next();
            // Remove it immediately, so that both trees together need little more memory than one.
            ZooKeeperNode node = Objects.requireNonNull(siblings.parent.remove(name));
            String path = ZPath.child(siblings.path, name);
            check.checkZnode(path, node.data == null ? 0 : node.data.length);
            if (ZPath.isDeeperThan(path, ZPath.DEPTH_MAX)) {
                return; // The import fails, and the loader may not accept what follows.
            }
            for (Acl entry : Objects.requireNonNullElse(node.acl, List.<Acl>of())) {
                check.checkAcl(path, entry.id().scheme(), entry.id().id());
            }
            loader.node(name, view(node));
            progress.reportCount("made", ++done);
            if (!node.childNames().isEmpty()) {
                above.push(Siblings.of(path, node));
            }
        }
    }

    private NodeView view(ZooKeeperNode node) {
        long ttl = from.timeToLiveMs(node.owner);
        List<Acl> acl = node.acl;
        if (acl == null) {
            acl = SUPER_USER_ONLY;
            closed++;
        }
        NodeKind kind = node.owner == ZooKeeperNode.CONTAINER
                ? NodeKind.CONTAINER
                : node.owner == 0 || ttl > 0 ? NodeKind.PERSISTENT : NodeKind.EPHEMERAL;
        List<Acl> own = ttl > 0 ? TimeToLive.with(acl, ttl) : acl;
        byte[] data = node.data;
        return new Taken(
                data,
                data == null ? 0 : data.length,
                own,
                kind,
                node.cversion & 0xffff_ffffL,
                node.version,
                node.aversion,
                kind == NodeKind.EPHEMERAL ? node.owner : 0,
                node.czxid,
                node.mzxid,
                node.pzxid,
                node.ctime,
                node.mtime,
                node.childNames().size(),
                data == null ? TreeDigest.content(own) : TreeDigest.content(data, 0, data.length, own));
    }

    private static byte[] password(long session) {
        byte[] password = new byte[PASSWORD_BYTES];
        new Random(session ^ PASSWORD_SEED).nextBytes(password);
        return password;
    }

    private record Taken(
            byte @Nullable [] data,
            int dataLength,
            List<Acl> acl,
            NodeKind kind,
            long createCount,
            int version,
            int aversion,
            long owner,
            long czxid,
            long mzxid,
            long pzxid,
            long ctime,
            long mtime,
            int childCount,
            long contentHash)
            implements NodeView {}
}
