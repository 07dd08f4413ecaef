package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a whole {@link DataTree}, as the body of a snapshot file or snapshot transfer.
 *
 * <p>The compressed, checksummed chunks ({@link ChunkWriter}) contain a header (zxid, digest, session count), the
 * sessions by id, and the nodes, each followed by its children by name. An ACL is written on first use and referenced
 * by index afterwards.
 */
public final class TreeFormat {
    private TreeFormat() {}

    /**
     * Writes the tree iteratively, parents first and siblings sorted by name, so that equal trees produce equal bytes.
     */
    public static void write(DataTree tree, OutputStream out) throws IOException {
        new TreeWriter(new ChunkWriter(out)).write(tree);
    }

    /**
     * Reads exactly the bytes that {@link #write} produced.
     *
     * @throws FormatException if the bytes are malformed (bad magic, version, count or order, or a duplicate or orphan)
     * @throws IOException if {@code in} fails or ends early
     */
    public static DataTree read(InputStream in) throws IOException {
        ChunkReader chunks = new ChunkReader(in);
        TreeAssembler assembly = new TreeAssembler();
        for (byte[] chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
            assembly.add(chunk);
        }
        return assembly.finish();
    }

    /** Writes one tree for {@link TreeFormat}. */
    private static final class TreeWriter {
        private static final String[] NO_NAMES = {};

        private final ChunkWriter chunks;
        private final BinaryWriter out;
        private final Map<List<Acl>, Integer> aclNumbers = new HashMap<>();
        private @Nullable List<Acl> lastAcl;
        private int lastAclNumber;

        TreeWriter(ChunkWriter chunks) {
            this.chunks = chunks;
            this.out = chunks.items;
        }

        void write(DataTree tree) throws IOException {
            List<Session> sessions = new ArrayList<>(tree.sessions());
            sessions.sort(Comparator.comparingLong(Session::id));
            out.fixed64(tree.zxid());
            out.fixed64(tree.digest());
            out.varint(sessions.size());
            chunks.endItem();
            for (Session s : sessions) {
                out.fixed64(s.id());
                out.nullableBytes(s.password());
                out.signed(s.timeoutMs());
                out.signed(s.attachment());
                chunks.endItem();
            }
            writeNodes(Objects.requireNonNull(tree.node("/")));
            chunks.finish();
        }

        private void writeNodes(ZNode root) throws IOException {
            Deque<Siblings> above = new ArrayDeque<>();
            writeNode("", root);
            above.push(new Siblings(root));
            while (!above.isEmpty()) {
                Siblings siblings = above.element();
                if (siblings.next == siblings.names.length) {
                    above.pop();
                    continue;
                }
                String name = siblings.names[siblings.next++];
                ZNode node = Objects.requireNonNull(siblings.parent.child(name));
                writeNode(name, node);
                if (node.childCount() > 0) {
                    above.push(new Siblings(node));
                }
            }
        }

        /**
         * Writes a node with almost no allocation, because a large snapshot would otherwise cause GC pauses that delay
         * writes.
         */
        private void writeNode(String name, ZNode node) throws IOException {
            out.string(name);
            out.nullableBytes(node.data());
            writeAcl(node.acl());
            out.u8(node.kind().code());
            out.varint(node.createCount());
            out.fixed64(node.owner());
            out.signed(node.czxid());
            out.signed(node.mzxid());
            out.signed(node.pzxid());
            out.signed(node.ctime());
            out.signed(node.mtime());
            out.signed(node.version());
            out.signed(node.aversion());
            out.varint(node.childCount());
            chunks.endItem();
        }

        @SuppressWarnings("ReferenceEquality") // Equal but distinct lists are found in the map.
        private void writeAcl(List<Acl> acl) {
            if (acl == lastAcl) { // Most nodes share one list.
                out.varint(lastAclNumber);
                return;
            }
            Integer number = aclNumbers.putIfAbsent(acl, aclNumbers.size());
            lastAcl = acl;
            lastAclNumber = number == null ? aclNumbers.size() - 1 : number;
            out.varint(lastAclNumber);
            if (number == null) {
                out.acl(acl);
            }
        }

        /** A cursor over a node's children. Those before {@code next} have been written. */
        private static final class Siblings {
            private final ZNode parent;
            private final String[] names;
            private int next;

            Siblings(ZNode parent) {
                this.parent = parent.passing();
                this.names = this.parent.childNames().toArray(NO_NAMES);
                Arrays.sort(names);
            }
        }
    }
}
