package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.testing.NewSeeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares thousands of random requests with a simple reference model: results, Stats, indexes, digest and encoding.
 */
class RandomModelTest {
    private static final CreateMode[] MODES = CreateMode.values();

    private final Leader leader = new Leader();
    private final ReferenceTree reference = new ReferenceTree();

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void tree_matches_the_reference_model_under_random_requests(long seed) throws IOException {
        Random random = new Random(seed);
        for (int step = 0; step < 1_500; step++) {
            step(random);
            if (step % 25 == 0) {
                compare();
            }
        }
        compare();
        compareBytes();
    }

    @NewSeeds(100)
    void tree_matches_the_reference_model_for_new_seeds(long seed) throws IOException {
        tree_matches_the_reference_model_under_random_requests(seed);
    }

    private void step(Random random) {
        long zxid = leader.tree().zxid() + 1;
        int roll = random.nextInt(100);
        long session = 1 + random.nextInt(4);
        if (roll < 4) {
            openOrAttach(zxid, session);
        } else if (roll < 6) {
            close(zxid, session);
        } else if (roll < 25) {
            multi(random, zxid, session);
        } else {
            long sessionId = reference.sessions.containsKey(session) ? session : 0;
            Request op = op(random, sessionId);
            Result result = leader.in(sessionId).submit(op);
            ErrorCode expected = reference.op(zxid, leader.timeMs(), sessionId, op);
            assertThat(code(result)).as("%s", op).isEqualTo(expected);
        }
    }

    private void openOrAttach(long zxid, long session) {
        byte[] password = Leader.password(session);
        boolean open = reference.sessions.containsKey(session);
        Request request =
                open ? new Request.AttachSession(session, password) : new Request.OpenSession(session, password, 4_000);
        assertThat(leader.submit(Submission.ofServer(request))).isInstanceOf(Result.Attached.class);
        reference.sessions.put(session, zxid);
    }

    private void close(long zxid, long session) {
        Result result = leader.submit(Submission.ofServer(new Request.ExpireSession(session)));
        boolean open = reference.sessions.containsKey(session);
        assertThat(code(result)).isEqualTo(open ? ErrorCode.OK : ErrorCode.SESSION_EXPIRED);
        reference.close(zxid, session);
    }

    private void multi(Random random, long zxid, long session) {
        long sessionId = reference.sessions.containsKey(session) ? session : 0;
        List<Request> ops = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            ops.add(op(random, sessionId));
        }
        Result.Multi result = (Result.Multi) leader.in(sessionId).submit(new Request.Multi(ops));
        List<ErrorCode> expected = reference.multi(zxid, leader.timeMs(), sessionId, ops);
        assertThat(result.ops().stream().map(RandomModelTest::code).toList()).isEqualTo(expected);
    }

    private static Request op(Random random, long session) {
        String path = "/" + "abc".charAt(random.nextInt(3));
        for (int i = random.nextInt(3); i > 0; i--) {
            path += "/" + "xyz".charAt(random.nextInt(3));
        }
        byte[] data = random.nextInt(4) == 0 ? null : new byte[random.nextInt(20)];
        int version = random.nextInt(3) == 0 ? random.nextInt(3) : -1;
        CreateMode mode = MODES[random.nextInt(MODES.length)];
        if (mode.kind() == NodeKind.EPHEMERAL && session == 0) {
            mode = CreateMode.PERSISTENT;
        }
        return switch (random.nextInt(8)) {
            case 0, 1 -> new Request.SetData(path, data, version);
            case 2, 3 -> new Request.Delete(path, version);
            case 4 -> new Request.Check(path, version);
            default -> new Request.Create(path, data, Acl.OPEN, mode);
        };
    }

    private static ErrorCode code(Result result) {
        return result instanceof Result.Failed f ? f.why() : ErrorCode.OK;
    }

    private void compare() {
        DataTree tree = leader.tree();
        TreeMap<Long, TreeSet<String>> ephemerals = new TreeMap<>();
        TreeSet<String> reapable = new TreeSet<>();
        long bytes = -1; // the path of the root is not counted
        int count = 0;
        for (Map.Entry<String, ReferenceTree.Node> e : reference.nodes.entrySet()) {
            ZNode node = tree.node(e.getKey());
            assertThat(node).as(e.getKey()).isNotNull();
            assertThat(node.stat()).as(e.getKey()).isEqualTo(reference.stat(e.getKey()));
            byte[] data = e.getValue().data;
            if (node.stat().czxid() != 0) {
                assertThat(node.data()).isEqualTo(data);
            }
            bytes += e.getKey().length() + (data == null ? 0 : data.length);
            if (e.getValue().ephemeral) {
                ephemerals
                        .computeIfAbsent(e.getValue().owner, k -> new TreeSet<>())
                        .add(e.getKey());
                count++;
            }
            if (e.getValue().container && e.getValue().created > 0 && reference.children(e.getKey()) == 0) {
                reapable.add(e.getKey());
            }
        }
        assertThat(tree.nodeCount()).isEqualTo(reference.nodes.size());
        assertThat(tree.dataBytes()).isEqualTo(bytes);
        assertThat(tree.ephemeralCount()).isEqualTo(count);
        assertThat(tree.reapableContainers(Integer.MAX_VALUE)).containsExactlyElementsOf(reapable);
        assertThat(tree.sessions()).hasSize(reference.sessions.size());
        reference.sessions.forEach((id, attachment) -> {
            assertThat(tree.session(id).attachment()).isEqualTo(attachment);
            assertThat(tree.ephemerals(id)).containsExactlyElementsOf(ephemerals.getOrDefault(id, new TreeSet<>()));
        });
    }

    /**
     * A deserialized tree must have the same bytes and recomputed digest, and apply the next transaction identically.
     */
    private void compareBytes() throws IOException {
        ByteArrayOutputStream first = new ByteArrayOutputStream();
        TreeFormat.write(leader.tree(), first);
        DataTree decoded = TreeFormat.read(new ByteArrayInputStream(first.toByteArray()));
        ByteArrayOutputStream second = new ByteArrayOutputStream();
        TreeFormat.write(decoded, second);
        assertThat(second.toByteArray()).isEqualTo(first.toByteArray());
        long zxid = decoded.zxid() + 1;
        Submission next =
                Submission.ofServer(new Request.Create("/last-", null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        Preparer.Prepared prepared = new Preparer(List.of()).prepare(leader.tree(), zxid, 1, 1, 9, next);
        assertThat(decoded.apply(zxid, prepared.txn()).tree().digest())
                .isEqualTo(prepared.applied().tree().digest());
    }
}
