package io.latchkey.migration.zookeeper;

import io.latchkey.server.backup.ProgressListener;
import io.latchkey.server.zk.codec.AclCodec;
import io.latchkey.zab.tree.Acl;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.compression.Snappy;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Reads a snapshot file: a header, the sessions, the numbered ACLs, the znodes with their paths, and a checksum. Newer
 * versions append a digest, which is ignored.
 */
final class ZooKeeperSnapshot {
    static final int MAGIC = 0x5a4b_534e; // "ZKSN"
    static final int VERSION = 2;

    /** The ACL number that denotes an open ACL. */
    static final long OPEN_ACL = -1;

    /** The path that marks the end of the znodes. */
    static final String END = "/";

    private final StreamFieldReader in;
    private final ProgressListener progress;
    private final Map<Long, List<Acl>> acls = new HashMap<>();

    private ZooKeeperSnapshot(StreamFieldReader in, ProgressListener progress) {
        this.in = in;
        this.progress = progress;
        acls.put(OPEN_ACL, Acl.OPEN);
    }

    /** @throws CorruptFileException if the file is truncated or corrupt */
    static ZooKeeperTree read(ZooKeeperFiles.ZxidFile snapshot, ProgressListener progress) throws IOException {
        try (InputStream stream = open(snapshot.file())) {
            return new ZooKeeperSnapshot(new StreamFieldReader(stream), progress).read(snapshot.zxid());
        } catch (UncheckedIOException e) {
            throw explain(Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw explain(e);
        }
    }

    private static IOException explain(IOException failure) {
        return switch (failure) {
            case EOFException _ ->
                new CorruptFileException(
                        "the file is truncated; ZooKeeper stopped while writing it, or the copy is incomplete");
            case ZipException e -> new CorruptFileException("cannot decompress the file: " + e.getMessage());
            case IOException e -> e;
        };
    }

    private static InputStream open(Path file) throws IOException {
        InputStream plain = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
        try {
            String name = file.getFileName().toString();
            return name.endsWith(".gz")
                    ? new GZIPInputStream(plain, 1 << 16)
                    : name.endsWith(".snappy") ? new SnappyInput(plain) : plain;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    private ZooKeeperTree read(long zxid) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new CorruptFileException("the file is not a ZooKeeper snapshot");
        }
        int version = in.readInt();
        if (version != VERSION) {
            throw new CorruptFileException(
                    "unsupported snapshot format " + version + "; only format " + VERSION + " is supported");
        }
        in.readLong(); // The database ID, which is constant.
        Map<Long, Integer> sessions = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            sessions.put(in.readLong(), in.readInt());
        }
        for (int left = in.readInt(); left > 0; left--) {
            acls.put(in.readLong(), AclCodec.read(in));
        }
        ZooKeeperTree tree = readNodes(zxid);
        sessions.forEach(tree::openSession);
        long sum = in.checksum();
        if (in.readLong() != sum) {
            throw new CorruptFileException("checksum mismatch");
        }
        return tree;
    }

    private ZooKeeperTree readNodes(long zxid) throws IOException {
        String path = in.readString();
        if (!path.isEmpty()) {
            throw new CorruptFileException("the first znode must be the root, but is " + path);
        }
        ZooKeeperTree tree = new ZooKeeperTree(readNode(), zxid);
        for (path = in.readString(); !path.equals(END); path = in.readString()) {
            if (path.isEmpty() || !tree.restore(path, readNode())) {
                throw new CorruptFileException("the parent of znode " + path + " is missing");
            }
            progress.reportCount("read", tree.nodeCount());
        }
        return tree;
    }

    private ZooKeeperNode readNode() {
        byte[] data = in.readBuffer();
        ZooKeeperNode node = new ZooKeeperNode(data, acls.get(in.readLong()));
        node.czxid = in.readLong();
        node.mzxid = in.readLong();
        node.ctime = in.readLong();
        node.mtime = in.readLong();
        node.version = in.readInt();
        node.cversion = in.readInt();
        node.aversion = in.readInt();
        node.owner = in.readLong();
        node.pzxid = in.readLong();
        return node;
    }

    /**
     * Decompresses the stream format of snappy-java, which ZooKeeper uses: a header followed by length-prefixed blocks.
     * This is not Snappy's own framing format.
     */
    private static final class SnappyInput extends InputStream {
        private static final byte[] MAGIC = {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0};
        private static final int VERSIONS_BYTES = 8;

        /**
         * The library writes 32 KiB blocks, which grow only slightly when compressed. A much larger block is corrupt.
         */
        private static final int BLOCK_BYTES_MAX = 64 << 20;

        private final DataInputStream in;
        private final Snappy snappy = new Snappy();
        private final ByteBuf block = Unpooled.buffer();

        /** @throws CorruptFileException if the header is invalid */
        SnappyInput(InputStream in) throws IOException {
            this.in = new DataInputStream(in);
            byte[] head = in.readNBytes(MAGIC.length + VERSIONS_BYTES);
            if (head.length < MAGIC.length + VERSIONS_BYTES
                    || !Arrays.equals(head, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
                throw new CorruptFileException(
                        "the file name indicates Snappy compression, but the content is not Snappy");
            }
        }

        @Override
        public int read() throws IOException {
            return fill() ? block.readUnsignedByte() : -1;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, block.readableBytes());
            block.readBytes(to, offset, count);
            return count;
        }

        /** Reads the next block. Returns false at the end. */
        private boolean fill() throws IOException {
            while (!block.isReadable()) {
                int first = in.read();
                if (first < 0) {
                    return false;
                }
                int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
                if (length < 0 || length > BLOCK_BYTES_MAX) {
                    throw new CorruptFileException("invalid compressed block length " + length);
                }
                byte[] packed = new byte[length];
                in.readFully(packed);
                block.clear();
                snappy.reset();
                try {
                    snappy.decode(Unpooled.wrappedBuffer(packed), block);
                } catch (DecompressionException | IndexOutOfBoundsException e) {
                    throw new CorruptFileException("cannot decompress a block: " + e.getMessage());
                }
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
