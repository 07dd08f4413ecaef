package io.latchkey.migration.zookeeper;

import io.latchkey.protocol.ArrayFieldWriter;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.backup.DirectoryOwner;
import io.latchkey.server.backup.OfflineServerData;
import io.latchkey.server.backup.ProgressListener;
import io.latchkey.server.zk.codec.AclCodec;
import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.FilePermissions;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.ZNode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.Adler32;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates a ZooKeeper dataDir from the data of a stopped Latchkey server.
 *
 * @param progress receives progress reports
 */
public record OfflineExport(ProgressListener progress) {
    private static final String FOLDER = "version-2";

    /**
     * The result of an export.
     *
     * @param ttlNodes the number of TTL znodes
     */
    public record ExportResult(Path file, long zxid, int znodes, int sessions, int ttlNodes) {}

    /**
     * Reads Latchkey's data and writes ZooKeeper's.
     *
     * @param logDir the server's journal directory, or null if it is in {@code dataDir}
     * @param to ZooKeeper's dataDir, which is created if it is missing
     * @throws IOException with the reason and the fix
     */
    public ExportResult run(Path dataDir, @Nullable Path logDir, Path to) throws IOException {
        Path folder = to.resolve(FOLDER);
        requireEmpty(folder);
        DataTree tree = OfflineServerData.read(dataDir, logDir).latestTree(progress);
        Path file = folder.resolve("snapshot." + Long.toHexString(tree.zxid()));
        progress.report("writing " + file);
        DirectoryOwner owner = DirectoryOwner.of(folder);
        Files.createDirectories(folder);
        Path unfinished = folder.resolve("unfinished");
        ZooKeeperSnapshotWriter writer = new ZooKeeperSnapshotWriter(tree, progress);
        Files.deleteIfExists(unfinished);
        try (FileChannel channel = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                FilePermissions.of(unfinished, "rw-------"))) {
            writer.write(Channels.newOutputStream(channel));
            channel.force(true);
        }
        owner.transferOwnership(List.of(unfinished));
        DirectorySync.moveDurably(unfinished, file);
        return new ExportResult(
                file, tree.zxid(), writer.nodeCount(), tree.sessions().size(), writer.ttlNodeCount());
    }

    private static void requireEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "{snapshot,log}.*")) {
            for (Path file : files) {
                throw new IOException(file
                        + " already exists, and ZooKeeper would mix it with the exported files. Specify another directory, or"
                        + " move the existing one");
            }
        }
    }

    /** Writes a tree as a ZooKeeper snapshot, in the format used since version 3.0. Each writer handles one tree. */
    private static final class ZooKeeperSnapshotWriter {
        private static final long DATABASE = -1;

        private static final int BUFFER_BYTES = 1 << 16;
        private static final long TTL_KIND = 0xffL << 56;

        /** Latchkey's internal znodes, which ZooKeeper does not need. */
        private static final String INTERNAL_ROOT = "/latchkey";

        /** Omitted, because ZooKeeper writes its own servers' addresses there. */
        private static final String MEMBERS = "/zookeeper/config";

        private static final byte[] NO_BYTES = {};

        private final DataTree tree;
        private final ProgressListener progress;
        private final Map<List<Acl>, Long> acls = new LinkedHashMap<>();
        private int nodes;
        private int ttlNodes;

        ZooKeeperSnapshotWriter(DataTree tree, ProgressListener progress) {
            this.tree = tree;
            this.progress = progress;
        }

        /** Returns the number of znodes written. */
        int nodeCount() {
            return nodes;
        }

        /** Returns the number of TTL znodes written. */
        int ttlNodeCount() {
            return ttlNodes;
        }

        void write(OutputStream to) throws IOException {
            CheckedOutputStream file =
                    new CheckedOutputStream(new BufferedOutputStream(to, BUFFER_BYTES), new Adler32());
            ArrayFieldWriter out = new ArrayFieldWriter();
            out.writeInt(ZooKeeperSnapshot.MAGIC);
            out.writeInt(ZooKeeperSnapshot.VERSION);
            out.writeLong(DATABASE);
            out.writeInt(tree.sessions().size());
            for (Session session : tree.sessions()) {
                out.writeLong(session.id());
                out.writeInt(session.timeoutMs());
            }
            acls.put(Acl.OPEN, ZooKeeperSnapshot.OPEN_ACL);
            walk((path, node) -> acls.putIfAbsent(MinHold.without(TimeToLive.without(node.acl())), (long) acls.size()));
            out.writeInt(acls.size() - 1);
            for (Map.Entry<List<Acl>, Long> acl : acls.entrySet()) {
                if (acl.getValue() != ZooKeeperSnapshot.OPEN_ACL) {
                    out.writeLong(acl.getValue());
                    AclCodec.write(out, acl.getKey());
                }
            }
            walk((path, node) -> {
                write(out, path, node);
                file.write(out.take());
                progress.reportCount("wrote", ++nodes);
            });
            out.writeString(ZooKeeperSnapshot.END);
            file.write(out.take());
            out.writeLong(file.getChecksum().getValue());
            out.writeString(ZooKeeperSnapshot.END);
            file.write(out.take());
            file.flush();
        }

        private void write(FieldWriter out, String path, ZNode node) {
            long ttl = TimeToLive.of(node.acl());
            ttlNodes += ttl > 0 ? 1 : 0;
            out.writeString(path.equals(ZPath.ROOT) ? "" : path);
            out.writeBuffer(path.equals(MEMBERS) ? NO_BYTES : node.data());
            out.writeLong(Objects.requireNonNull(acls.get(MinHold.without(TimeToLive.without(node.acl())))));
            out.writeLong(node.czxid());
            out.writeLong(node.mzxid());
            out.writeLong(node.ctime());
            out.writeLong(node.mtime());
            out.writeInt(node.version());
            out.writeInt((int) node.createCount());
            out.writeInt(node.aversion());
            out.writeLong(
                    ttl > 0
                            ? TTL_KIND | ttl
                            : node.kind() == NodeKind.CONTAINER ? ZooKeeperNode.CONTAINER : node.owner());
            out.writeLong(node.pzxid());
        }

        private interface Visitor {
            void visit(String path, ZNode node) throws IOException;
        }

        private record PathAndNode(String path, ZNode node) {}

        /** Visits parents before their children. */
        private void walk(Visitor visitor) throws IOException {
            Deque<PathAndNode> left = new ArrayDeque<>();
            left.push(new PathAndNode(ZPath.ROOT, Objects.requireNonNull(tree.node(ZPath.ROOT))));
            while (!left.isEmpty()) {
                PathAndNode at = left.pop();
                visitor.visit(at.path, at.node);
                if (at.node.childCount() > 0) {
                    ZNode once = at.node.passing();
                    for (String name : new ArrayList<>(HiddenDefaultNodes.childNames(at.path, once))) {
                        ZNode child = Objects.requireNonNull(once.child(name));
                        String path = ZPath.child(at.path, name);
                        if (!path.equals(INTERNAL_ROOT) && child.kind() != NodeKind.TOMBSTONE) {
                            left.push(new PathAndNode(path, child));
                        }
                    }
                }
            }
        }
    }
}
