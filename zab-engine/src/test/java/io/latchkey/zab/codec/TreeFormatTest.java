package io.latchkey.zab.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.ZPath;
import io.latchkey.zab.testing.NewSeeds;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.NamespaceUse;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.TestNodeSpec;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.TreeLoader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TreeFormatTest {
    /** Offset of the first chunk's payload, after its header. */
    private static final int FIRST_CHUNK = 7 + ChunkWriter.HEADER_BYTES;

    private static byte[] write(DataTree tree) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TreeFormat.write(tree, out);
        return out.toByteArray();
    }

    private static DataTree read(byte[] bytes) throws IOException {
        return TreeFormat.read(new ByteArrayInputStream(bytes));
    }

    private static Leader sample() {
        Leader leader = new Leader().open(9);
        leader.create("/a");
        leader.create("/a/e-", CreateMode.EPHEMERAL_SEQUENTIAL);
        leader.create("/a/n");
        leader.submit(new Request.SetData("/a/n", null, -1));
        leader.submit(new Request.SetAcl("/a/n", List.of(new Acl(1, new Id("ip", "10.0.0.0/8"))), -1));
        leader.create("/c", CreateMode.CONTAINER);
        leader.create("/c/x");
        leader.delete("/c/x");
        leader.submit(new Request.Create(
                "/t", Leader.bytes("ttl"), TimeToLive.with(Acl.OPEN, 60_000), CreateMode.PERSISTENT));
        leader.create("/zookeeper/quota/a");
        leader.create("/zookeeper/quota/a/zookeeper_limits");
        leader.open(3);
        return leader;
    }

    private static void assertSame(DataTree decoded, DataTree tree) {
        assertThat(decoded.zxid()).isEqualTo(tree.zxid());
        assertThat(decoded.digest()).isEqualTo(tree.digest());
        assertThat(decoded.nodeCount()).isEqualTo(tree.nodeCount());
        assertThat(decoded.dataBytes()).isEqualTo(tree.dataBytes());
        assertThat(decoded.ephemeralCount()).isEqualTo(tree.ephemeralCount());
        assertThat(decoded.reapableContainers(99)).isEqualTo(tree.reapableContainers(99));
        assertThat(decoded.timeToLivePaths()).containsExactlyInAnyOrderElementsOf(tree.timeToLivePaths());
        assertThat(decoded.quotaUse("/a")).isEqualTo(tree.quotaUse("/a"));
        assertThat(decoded.sessions()).hasSameSizeAs(tree.sessions());
        for (Session session : tree.sessions()) {
            assertThat(decoded.session(session.id())).usingRecursiveComparison().isEqualTo(session);
            assertThat(decoded.ephemerals(session.id())).isEqualTo(tree.ephemerals(session.id()));
        }
    }

    @Test
    void tree_round_trips() throws IOException {
        DataTree tree = sample().tree();
        byte[] bytes = write(tree);
        DataTree decoded = read(bytes);
        assertSame(decoded, tree);
        assertThat(write(decoded)).isEqualTo(bytes);
        assertThat(decoded.node("/a/n").stat()).isEqualTo(tree.node("/a/n").stat());
        assertThat(decoded.node("/a/n").acl()).isEqualTo(tree.node("/a/n").acl());
        assertThat(decoded.node("/a/n").data()).isNull();
        assertThat(decoded.node("/a").data()).isEqualTo(Leader.bytes("x"));
        assertThat(decoded.node("/a").acl()).isSameAs(Acl.OPEN);
        assertThat(decoded.node("/a/e-0000000000").kind()).isEqualTo(NodeKind.EPHEMERAL);
    }

    @Test
    void namespace_usage_tracks_changes_and_is_recomputed_on_read() throws IOException {
        Leader leader = new Leader().as(new Caller(List.of(), true));
        for (String path : List.of("/config/app", "/latchkey/history/app", "/latchkey/history/gone", "/config/x")) {
            leader.create(path);
            leader.create(path + "/b");
        }
        long empty = leader.tree().namespaceUse("app").memoryBytes();
        leader.create("/config/app/b/c");
        leader.setData("/config/app/b", "12345");
        leader.setData("/latchkey/history/app/b", "1234");
        leader.create("/config/other");
        leader.create("/config/other/secret");
        leader.submit(new Request.SetAcl("/config/other/secret", List.of(new Acl(Acl.WRITE, Id.ANYONE)), -1));
        leader.delete("/config/x/b");
        leader.delete("/config/x");
        DataTree tree = leader.tree();
        assertThat(tree.namespaceUses()).containsOnlyKeys("app", "gone", "other");
        assertThat(tree.namespaceUse("app"))
                .isEqualTo(new NamespaceUse(3, 7, empty + 4 + 3 + 256 + "/config/app/b/c".length() + 1, 0, 0, 0));
        assertThat(tree.namespaceUse("gone").nodes()).as("remaining keys").isZero();
        assertThat(read(write(tree)).namespaceUses()).isEqualTo(tree.namespaceUses());
        assertThat(read(write(tree)).memoryBytes()).isEqualTo(tree.memoryBytes());
    }

    @Test
    void empty_tree_round_trips() throws IOException {
        assertSame(read(write(DataTree.empty())), DataTree.empty());
    }

    @Test
    void equal_trees_serialize_identically_regardless_of_creation_order() throws IOException {
        Leader one = new Leader();
        Leader other = new Leader();
        Request[] names = new Request[200];
        for (int i = 0; i < names.length; i++) {
            names[i] = new Request.Create("/n" + i, null, Acl.OPEN, CreateMode.PERSISTENT);
        }
        one.multi(names);
        Request[] reversed = new Request[names.length];
        Arrays.setAll(reversed, i -> names[names.length - 1 - i]);
        other.multi(reversed);
        assertThat(write(one.tree())).isEqualTo(write(other.tree()));
    }

    @Test
    void tree_that_spans_several_chunks_round_trips() throws IOException {
        Leader leader = new Leader();
        for (int i = 0; i < 3_000; i++) {
            leader.submit(new Request.Create("/config/" + i, new byte[i % 100], Acl.OPEN, CreateMode.PERSISTENT));
        }
        leader.submit(new Request.Create("/big", new byte[1_000_000], Acl.OPEN, CreateMode.PERSISTENT));
        DataTree decoded = read(write(leader.tree()));
        assertSame(decoded, leader.tree());
        assertThat(decoded.node("/big").data()).hasSize(1_000_000);
    }

    @Test
    @Tag("e2e")
    void path_of_maximum_depth_round_trips() throws IOException {
        Leader leader = new Leader();
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < ZPath.LENGTH_MAX / 2; i++) {
            assertThat(leader.create(path.append("/d").toString())).isInstanceOf(Result.Created.class);
        }
        DataTree decoded = read(write(leader.tree()));
        assertSame(decoded, leader.tree());
        assertThat(decoded.node(path.toString())).isNotNull();
    }

    @Test
    void read_does_not_consume_bytes_after_the_tree() throws IOException {
        byte[] bytes = write(sample().tree());
        ByteArrayInputStream in = new ByteArrayInputStream(Arrays.copyOf(bytes, bytes.length + 5));
        TreeFormat.read(in);
        assertThat(in.available()).isEqualTo(5);
    }

    @Test
    void tree_truncated_at_any_offset_is_rejected() throws IOException {
        byte[] bytes = write(sample().tree());
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> read(truncated)).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void corruption_of_any_single_byte_is_detected() throws IOException {
        byte[] bytes = write(sample().tree());
        for (int i = 0; i < bytes.length; i++) {
            byte[] corrupted = bytes.clone();
            corrupted[i] ^= 0x10;
            assertThatThrownBy(() -> read(corrupted)).isInstanceOfAny(FormatException.class, EOFException.class);
        }
    }

    @Test
    void corrupt_chunk_with_a_valid_checksum_does_not_crash_the_reader() throws IOException {
        corruptPlainChunk(2_000, 1);
    }

    @Test
    void corrupt_compressed_chunk_does_not_crash_the_reader() throws IOException {
        corruptCompressedChunk(2_000, 1);
    }

    @NewSeeds(5)
    void corrupt_chunks_do_not_crash_the_reader_for_new_seeds(long seed) throws IOException {
        corruptPlainChunk(20_000, seed);
        corruptCompressedChunk(20_000, seed);
    }

    private static void corruptPlainChunk(int times, long seed) throws IOException {
        byte[] body = body(sample().tree());
        ByteCorrupter.each(body, times, seed, corrupted -> read(wrapped(corrupted, corrupted.length)));
    }

    private static void corruptCompressedChunk(int times, long seed) throws IOException {
        Leader leader = sample();
        leader.submit(new Request.Create("/zeros", new byte[5_000], Acl.OPEN, CreateMode.PERSISTENT));
        byte[] bytes = write(leader.tree());
        int plain = ByteBuffer.wrap(bytes).getInt(11);
        byte[] stored = Arrays.copyOfRange(bytes, FIRST_CHUNK, bytes.length - ChunkWriter.HEADER_BYTES);
        assertThat(stored.length).isLessThan(plain);
        ByteCorrupter.each(stored, times, seed, corrupted -> read(wrapped(corrupted, plain)));
    }

    /** Returns the payload of a small tree's only chunk. */
    private static byte[] body(DataTree tree) throws IOException {
        return new ChunkReader(new ByteArrayInputStream(write(tree))).next();
    }

    /** Returns a snapshot with one chunk and the end marker. */
    private static byte[] wrapped(byte[] stored, int plain) {
        return ByteBuffer.allocate(FIRST_CHUNK + stored.length + ChunkWriter.HEADER_BYTES)
                .put(ChunkWriter.MAGIC)
                .put((byte) ChunkWriter.VERSION)
                .putInt(stored.length)
                .putInt(plain)
                .putInt(ChunkWriter.checksum(plain, stored, stored.length))
                .put(stored)
                .array();
    }

    @Test
    void compression_resumes_after_incompressible_data() throws IOException {
        Leader leader = new Leader();
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            byte[] data = new byte[10_000];
            random.nextBytes(data);
            leader.submit(new Request.Create("/a" + i, data, Acl.OPEN, CreateMode.PERSISTENT));
        }
        int incompressibleSize = write(leader.tree()).length;
        assertThat(incompressibleSize).isGreaterThan(1_000_000);
        for (int i = 0; i < 300; i++) {
            leader.submit(new Request.Create("/b" + i, new byte[10_000], Acl.OPEN, CreateMode.PERSISTENT));
        }
        byte[] bytes = write(leader.tree());
        assertThat(bytes.length).isLessThan(incompressibleSize + 2_000_000);
        assertSame(read(bytes), leader.tree());
    }

    @Test
    void format_version_1_is_readable() throws IOException {
        DataTree tree = sample().tree();
        byte[] body = body(tree);
        CRC32C crc = new CRC32C();
        crc.update(body);
        byte[] old = ByteBuffer.allocate(body.length + 19)
                .put(ChunkWriter.MAGIC)
                .put((byte) 1)
                .putInt(body.length)
                .putInt((int) crc.getValue())
                .put(body)
                .putInt(0)
                .array();
        assertSame(read(old), tree);
    }

    @Test
    void newer_format_version_is_rejected_with_both_version_numbers() throws IOException {
        byte[] bytes = write(sample().tree());
        bytes[6] = 3;
        assertThatThrownBy(() -> read(bytes))
                .isInstanceOf(FormatException.class)
                .hasMessageContainingAll("format 3", "up to 2");
    }

    @Test
    void chunk_with_an_invalid_uncompressed_length_is_rejected() {
        byte[] stored = new byte[100];
        assertThatThrownBy(() -> read(wrapped(stored, Integer.MAX_VALUE))).isInstanceOf(FormatException.class);
        assertThatThrownBy(() -> read(wrapped(stored, -1))).isInstanceOf(FormatException.class);
        assertThatThrownBy(() -> read(wrapped(stored, 99))).isInstanceOf(FormatException.class);
    }

    @Test
    void corrupt_chunk_length_does_not_cause_a_huge_allocation() throws IOException {
        byte[] bytes = write(DataTree.empty());
        bytes[7] = 0x7f;
        ByteCorrupter.each(bytes, 1, corrupted -> read(bytes));
        assertThatThrownBy(() -> read(bytes)).isInstanceOf(EOFException.class);
    }

    @Test
    void write_propagates_an_io_error_from_the_stream() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("disk full");
            }
        };
        assertThatThrownBy(() -> TreeFormat.write(DataTree.empty(), full)).isInstanceOf(IOException.class);
    }

    private record Named(String name, TestNodeSpec node) {}

    private static Named node(String name, NodeKind kind, long owner, int children) {
        Stat stat = new Stat(1, 1, 1, 1, 0, 0, 0, owner, 0, children, 1);
        return new Named(name, new TestNodeSpec(null, Acl.OPEN, kind, children, stat));
    }

    private static void load(Named... nodes) {
        TreeLoader loader = TestNodeSpec.loader(1);
        for (Named named : nodes) {
            loader.node(named.name(), named.node());
        }
        loader.finish(0);
    }

    @Test
    void loader_rejects_structurally_invalid_trees() {
        Named a = node("a", NodeKind.PERSISTENT, 0, 0);
        Named b = node("b", NodeKind.PERSISTENT, 0, 0);
        assertRejected("out of order", node("", NodeKind.PERSISTENT, 0, 2), b, a);
        assertRejected("out of order", node("", NodeKind.PERSISTENT, 0, 2), a, a);
        assertRejected("missing", node("", NodeKind.PERSISTENT, 0, 2), a);
        assertRejected("no parent", node("", NodeKind.PERSISTENT, 0, 1), a, b);
        assertRejected("no parent", a);
        assertRejected(
                "invalid or too deeply nested",
                node("", NodeKind.PERSISTENT, 0, 1),
                node("..", NodeKind.PERSISTENT, 0, 0));
        assertRejected(
                "invalid or too deeply nested",
                node("", NodeKind.PERSISTENT, 0, 1),
                node("", NodeKind.PERSISTENT, 0, 0));
        assertRejected("session", node("", NodeKind.PERSISTENT, 0, 1), node("e", NodeKind.EPHEMERAL, 7, 0));
        assertRejected("owner", node("", NodeKind.PERSISTENT, 0, 1), node("e", NodeKind.PERSISTENT, 7, 0));
        assertRejected("negative", node("", NodeKind.PERSISTENT, 0, -1));
        assertRejected("digest", node("", NodeKind.PERSISTENT, 0, 1), a);
        assertRejected("missing");
    }

    private static void assertRejected(String reason, Named... nodes) {
        assertThatThrownBy(() -> load(nodes))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void loader_rejects_a_duplicate_session() {
        TreeLoader loader = TestNodeSpec.loader(1);
        loader.session(new Session(5, new byte[16], 1_000, 1));
        assertThatThrownBy(() -> loader.session(new Session(5, new byte[16], 1_000, 1)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
