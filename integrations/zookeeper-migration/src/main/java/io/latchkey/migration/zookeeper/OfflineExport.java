package io.latchkey.migration.zookeeper;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.backup.DirectoryOwner;
import io.latchkey.server.backup.OfflineServerData;
import io.latchkey.server.backup.ProgressListener;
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
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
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
            JuteFileWriter out = new JuteFileWriter(to);
            out.int32(ZooKeeperSnapshot.MAGIC);
            out.int32(ZooKeeperSnapshot.VERSION);
            out.int64(DATABASE);
            out.int32(tree.sessions().size());
            for (Session session : tree.sessions()) {
                out.int64(session.id());
                out.int32(session.timeoutMs());
            }
            acls.put(Acl.OPEN, ZooKeeperSnapshot.OPEN_ACL);
            walk((path, node) -> acls.putIfAbsent(MinHold.without(TimeToLive.without(node.acl())), (long) acls.size()));
            out.int32(acls.size() - 1);
            for (Map.Entry<List<Acl>, Long> acl : acls.entrySet()) {
                if (acl.getValue() != ZooKeeperSnapshot.OPEN_ACL) {
                    out.int64(acl.getValue());
                    out.acl(acl.getKey());
                }
            }
            walk((path, node) -> {
                write(out, path, node);
                progress.reportCount("wrote", ++nodes);
            });
            out.string(ZooKeeperSnapshot.END);
            out.int64(out.checksum());
            out.string(ZooKeeperSnapshot.END);
            out.flush();
        }

        private void write(JuteFileWriter out, String path, ZNode node) throws IOException {
            long ttl = TimeToLive.of(node.acl());
            ttlNodes += ttl > 0 ? 1 : 0;
            out.string(path.equals(ZPath.ROOT) ? "" : path);
            out.buffer(path.equals(MEMBERS) ? NO_BYTES : node.data());
            out.int64(Objects.requireNonNull(acls.get(MinHold.without(TimeToLive.without(node.acl())))));
            out.int64(node.czxid());
            out.int64(node.mzxid());
            out.int64(node.ctime());
            out.int64(node.mtime());
            out.int32(node.version());
            out.int32((int) node.createCount());
            out.int32(node.aversion());
            out.int64(
                    ttl > 0
                            ? TTL_KIND | ttl
                            : node.kind() == NodeKind.CONTAINER ? ZooKeeperNode.CONTAINER : node.owner());
            out.int64(node.pzxid());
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

        /** Writes fields in ZooKeeper's file format and checksums everything written. */
        private static final class JuteFileWriter {
            private static final int BUFFER_BYTES = 1 << 16;

            private final CheckedOutputStream summed;
            private final DataOutputStream out;

            JuteFileWriter(OutputStream out) {
                this.summed = new CheckedOutputStream(out, new Adler32());
                this.out = new DataOutputStream(new BufferedOutputStream(summed, BUFFER_BYTES));
            }

            void int32(int value) throws IOException {
                out.writeInt(value);
            }

            void int64(long value) throws IOException {
                out.writeLong(value);
            }

            void buffer(byte @Nullable [] bytes) throws IOException {
                if (bytes == null) {
                    out.writeInt(-1);
                } else {
                    out.writeInt(bytes.length);
                    out.write(bytes);
                }
            }

            void string(String text) throws IOException {
                buffer(text.getBytes(StandardCharsets.UTF_8));
            }

            void acl(List<Acl> acl) throws IOException {
                out.writeInt(acl.size());
                for (Acl entry : acl) {
                    out.writeInt(entry.perms());
                    string(entry.id().scheme());
                    string(entry.id().id());
                }
            }

            /** Returns the Adler-32 of everything written. */
            long checksum() throws IOException {
                out.flush();
                return summed.getChecksum().getValue();
            }

            void flush() throws IOException {
                out.flush();
            }
        }
    }
}
