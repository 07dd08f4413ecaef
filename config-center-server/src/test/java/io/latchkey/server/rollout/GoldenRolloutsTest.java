package io.latchkey.server.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Decodes the rollouts of f5332747 without a server, whose driver would advance or cancel the active ones. */
class GoldenRolloutsTest {
    @Test
    void stored_rollouts_of_an_earlier_release_decode_unchanged() throws Exception {
        RolloutStore store = new RolloutStore(goldenTree(), "shop");
        assertThat(store.all())
                .extracting(Rollout::state)
                .containsExactly(RolloutState.SCHEDULED, RolloutState.RUNNING, RolloutState.ABORTED);
        assertThat(store.require(2).gray()).isEqualTo(4);
        assertThat(store.require(2).spec().plan().json().encode())
                .isEqualTo("{\"steps\":[\"1\",\"all\"],\"holdMs\":300000,\"onHarm\":\"rollback\"}");
        assertThat(store.require(2).canaries().coverage().roleOf("any")).isEqualTo(Coverage.Role.UNDECIDED);
        Rollout scheduled = store.require(3);
        assertThat(Instant.parse(scheduled.spec().plan().json().getString("at")))
                .isEqualTo("2026-12-27T19:59:02Z");
        assertThat(store.items(scheduled))
                .extracting(item -> item.key().key() + "=" + new String(Objects.requireNonNull(item.value()), UTF_8))
                .containsExactly("banner=sale");
    }

    /** A server of that release fails on a record that lacks one of its fields. */
    @Test
    void a_rewritten_record_keeps_every_field_of_the_earlier_release() throws Exception {
        RolloutStore store = new RolloutStore(goldenTree(), "shop");
        byte[] earlier =
                Objects.requireNonNull(store.tree().node(store.path(2))).data();
        byte[] rewritten = RolloutStore.encode(store.require(2));

        assertThat(new JsonObject(Buffer.buffer(rewritten)).fieldNames())
                .containsAll(new JsonObject(Buffer.buffer(earlier)).fieldNames());
    }

    private DataTree goldenTree() throws Exception {
        Path golden = Path.of(Objects.requireNonNull(getClass().getResource("/golden/f5332747.txt"))
                .toURI());
        List<String> records = new ArrayList<>(List.of(RolloutStore.ROOT + " ", RolloutStore.ROOT + "/shop "));
        Files.readAllLines(golden).stream()
                .filter(line -> line.startsWith(RolloutStore.ROOT))
                .forEach(records::add);
        Preparer preparer = new Preparer(List.of());
        DataTree tree = DataTree.empty();
        long zxid = Zxid.of(1, 0);
        for (String record : records) {
            String[] parts = record.split(" ", 2);
            Request create = new Request.Create(parts[0], parts[1].getBytes(UTF_8), Acl.OPEN, CreateMode.PERSISTENT);
            tree = preparer.prepare(tree, ++zxid, 1, 0, 1_000, Submission.ofServer(create))
                    .applied()
                    .tree();
        }
        return tree;
    }
}
