package io.latchkey.zab.codec;

import io.latchkey.zab.testing.FuzzTarget;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.Txn;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jpountz.lz4.LZ4Factory;

/** Fuzz targets for trees, transactions and submissions. */
public final class CodecFuzzTargets {
    /** A session in {@link #TREE}. */
    public static final long SESSION = 9;

    /** Has each kind of znode and an entry in each index. */
    public static final DataTree TREE = sampleTree();

    private static final Pattern COMPUTED_DIGEST = Pattern.compile("^invalid tree: the digest is (\\p{XDigit}+),");
    private static final int CHUNKS_MAX = 8;

    private CodecFuzzTargets() {}

    private static DataTree sampleTree() {
        Leader leader = new Leader().open(SESSION).as(Caller.SERVER);
        leader.create("/a");
        leader.create("/a/e", CreateMode.EPHEMERAL);
        leader.submit(new Request.Create("/a/t", null, TimeToLive.with(Acl.OPEN, 60_000), CreateMode.PERSISTENT));
        leader.create("/config/shop");
        leader.create("/config/shop/owner", CreateMode.EPHEMERAL);
        leader.create("/locks/a", CreateMode.CONTAINER);
        leader.create("/locks/a/_c_1-lock-", CreateMode.EPHEMERAL_SEQUENTIAL);
        leader.create("/locks/a/_c_1-lease-", CreateMode.EPHEMERAL_SEQUENTIAL);
        leader.create("/zookeeper/quota/a");
        leader.create("/zookeeper/quota/a/zookeeper_limits");
        return leader.tree();
    }

    /** Decodes a transaction and applies it, as recovery and followers do. */
    public static FuzzTarget transactions() {
        return new FuzzTarget(
                TxnFormatTest.txns()
                        .map(txn -> TxnFormat.encode(new Txn.TxnRecord(1, 2, SESSION, 3, 4, txn)))
                        .toList(),
                input -> {
                    try {
                        TxnFormat.estimateChanges(input, 0);
                        TREE.apply(TREE.zxid() + 1, TxnFormat.decode(input));
                        return true;
                    } catch (InconsistentStateException e) {
                        return true; // Well-formed, but for another tree.
                    } catch (FormatException e) {
                        return false;
                    }
                });
    }

    /** Decodes a request that a follower forwards. */
    public static FuzzTarget submissions() {
        return new FuzzTarget(
                SubmissionFormatTest.requests()
                        .map(request -> SubmissionFormat.encode(SubmissionFormatTest.submission(request)))
                        .toList(),
                input -> {
                    try {
                        SubmissionFormat.decode(input);
                        return true;
                    } catch (FormatException e) {
                        return false;
                    }
                });
    }

    /**
     * Generates encoded trees in three ways, to reach the chunk headers, the decompression and the znodes.
     *
     * @param reader receives a tree in the format of {@link TreeFormat}
     */
    public static FuzzTarget trees(FuzzTarget.Parser reader) throws IOException {
        byte[] encoded = encode(TREE);
        byte[] items = new ChunkReader(new ByteArrayInputStream(encoded)).next();
        byte[] compressed = LZ4Factory.safeInstance().fastCompressor().compress(items);
        byte[] lengthAndCompressed = ByteBuffer.allocate(Integer.BYTES + compressed.length)
                .putInt(items.length)
                .put(compressed)
                .array();
        return FuzzTarget.anyOf(
                new FuzzTarget(List.of(encoded, TreeVersions.write(TREE, 1)), reader),
                new FuzzTarget(
                        List.of(lengthAndCompressed),
                        input -> input.length > Integer.BYTES
                                && reader.accepts(stream(List.of(chunk(
                                        ByteBuffer.wrap(input).getInt(),
                                        Arrays.copyOfRange(input, Integer.BYTES, input.length)))))),
                new FuzzTarget(
                        List.of(
                                items,
                                FuzzTarget.join(List.of(
                                        Arrays.copyOf(items, 17), Arrays.copyOfRange(items, 17, items.length)))),
                        input -> reader.accepts(withValidDigest(FuzzTarget.split(input, CHUNKS_MAX)))));
    }

    private static byte[] withValidDigest(List<byte[]> chunks) {
        try {
            TreeAssembler assembler = new TreeAssembler();
            chunks.forEach(assembler::add);
            assembler.finish();
        } catch (FormatException e) {
            Matcher digest = COMPUTED_DIGEST.matcher(e.getMessage());
            if (digest.find()) {
                ByteBuffer.wrap(chunks.get(0)).putLong(Long.BYTES, Long.parseUnsignedLong(digest.group(1), 16));
            }
        }
        return stream(chunks.stream().map(items -> chunk(items.length, items)).toList());
    }

    private static byte[] chunk(int plainLength, byte[] stored) {
        return ByteBuffer.allocate(ChunkWriter.HEADER_BYTES + stored.length)
                .putInt(stored.length)
                .putInt(plainLength)
                .putInt(ChunkWriter.checksum(plainLength, stored, stored.length))
                .put(stored)
                .array();
    }

    private static byte[] stream(List<byte[]> chunks) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ChunkWriter.MAGIC);
        out.write(ChunkWriter.VERSION);
        chunks.forEach(out::writeBytes);
        out.writeBytes(new byte[ChunkWriter.HEADER_BYTES]);
        return out.toByteArray();
    }

    /** Reads every znode, which decodes the leaves that loading has skipped. */
    public static byte[] encode(DataTree tree) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TreeFormat.write(tree, out);
        return out.toByteArray();
    }
}
