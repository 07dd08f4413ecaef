package io.latchkey.server.config.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.server.config.ChangeType;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Revision;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RevisionRuleTest {
    private static final ConfigKey POOL = new ConfigKey("app", "pool");

    private final Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT));

    @BeforeEach
    void namespace() {
        createDirectory(leader, "/config/app");
    }

    private static void createDirectory(Leader leader, String path) {
        leader.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
    }

    private ConfigTree configTree() {
        return new ConfigTree(leader.tree());
    }

    private List<String> history(ConfigKey key) {
        List<String> lines = new ArrayList<>();
        for (Revision r : configTree().history(key)) {
            KeyChange stored = configTree().revision(key, r.version());
            assertThat(stored).isNotNull();
            assertThat(stored.revision()).isEqualTo(r);
            lines.add(r.version() + " " + r.kind()
                    + (stored.value() == null ? "" : " " + new String(stored.value(), UTF_8)));
        }
        return lines;
    }

    @Test
    void direct_znode_write_creates_a_revision_attributed_to_its_session() {
        leader.open(7).create("/config/app/pool");
        assertThat(history(POOL)).containsExactly("1 PUT x");
        Revision newest = configTree().newest(POOL);
        assertThat(newest)
                .isEqualTo(new Revision(
                        1,
                        ChangeType.PUT,
                        "session 0x7",
                        "",
                        leader.timeMs(),
                        leader.tree().zxid(),
                        0));
        assertThat(((Txn.Extended) leader.txn()).main()).isInstanceOf(Txn.Create.class);
    }

    @Test
    void writing_the_same_value_creates_no_version() {
        leader.create("/config/app/pool");
        leader.setData("/config/app/pool", "two");
        for (int i = 0; i < 200; i++) {
            leader.setData("/config/app/pool", "two");
        }
        assertThat(history(POOL)).containsExactly("2 PUT two", "1 PUT x");
        leader.setData("/config/app/pool", "x");
        assertThat(history(POOL)).containsExactly("3 PUT x", "2 PUT two", "1 PUT x");
    }

    @Test
    void author_comes_from_the_note_or_else_from_the_authenticated_caller() {
        Caller bob = new Caller(List.of(new Id("ip", "127.0.0.1"), new Id("digest", "bob:hash")), false);
        leader.open(7).as(bob).create("/config/app/pool");
        assertThat(configTree().newest(POOL).author()).isEqualTo("bob");
        leader.submit(new Submission(
                0,
                0,
                Caller.SERVER,
                new Note("Ann \ud800", "why"),
                new Request.SetData("/config/app/pool", new byte[0], -1)));
        assertThat(configTree().newest(POOL).author()).isEqualTo("Ann \ufffd");
        assertThat(configTree().newest(POOL).comment()).isEqualTo("why");
        leader.submit(Submission.ofServer(new Request.Delete("/config/app/pool", -1)));
        assertThat(configTree().newest(POOL).author()).isEqualTo("server");
    }

    @Test
    void long_authors_and_comments_are_truncated_at_character_boundaries() {
        Note note = new Note("n" + "\ud83d\ude00".repeat(200), "c".repeat(5_000));
        leader.submit(new Submission(
                0,
                0,
                Caller.SERVER,
                note,
                new Request.Create("/config/app/pool", new byte[0], Acl.OPEN, CreateMode.PERSISTENT)));
        Revision newest = configTree().newest(POOL);
        assertThat(newest.author()).isEqualTo("n" + "\ud83d\ude00".repeat(99));
        assertThat(newest.comment()).hasSize(ChangeAttribution.COMMENT_MAX);
    }

    @Test
    void versions_continue_when_a_key_is_deleted_and_recreated() {
        leader.create("/config/app/pool");
        leader.setData("/config/app/pool", "two");
        leader.delete("/config/app/pool");
        assertThat(configTree().get(POOL)).isNull();
        leader.create("/config/app/pool");
        assertThat(history(POOL)).containsExactly("4 PUT x", "3 DELETE", "2 PUT two", "1 PUT x");
        assertThat(configTree().get(POOL).newest().version()).isEqualTo(4);
        assertThat(leader.stat(POOL.historyPath()).version()).isEqualTo(3);
    }

    @Test
    void directory_has_revisions_only_for_gaining_and_losing_a_value() {
        createDirectory(leader, "/config/app/db");
        ConfigKey db = new ConfigKey("app", "db");
        assertThat(history(db)).isEmpty();
        leader.create("/config/app/db/url");
        leader.setData("/config/app/db", "v");
        leader.submit(new Request.SetData("/config/app/db", null, -1));
        leader.submit(new Request.SetData("/config/app/db", null, -1));
        assertThat(history(db)).containsExactly("2 DELETE", "1 PUT v");
        assertThat(history(new ConfigKey("app", "db/url"))).containsExactly("1 PUT x");
    }

    @Test
    void empty_value_creates_a_revision() {
        leader.setData("/config/app", "the namespace itself is no key");
        leader.submit(new Request.Create("/config/app/pool", new byte[0], Acl.OPEN, CreateMode.PERSISTENT));
        assertThat(history(POOL)).containsExactly("1 PUT ");
        assertThat(configTree().get(POOL).value()).isEmpty();
    }

    @Test
    void multi_creates_one_revision_per_op_and_none_if_it_fails() {
        leader.multi(
                new Request.Create("/config/app/pool", new byte[] {'a'}, Acl.OPEN, CreateMode.PERSISTENT),
                new Request.SetData("/config/app/pool", new byte[] {'b'}, 0),
                new Request.Delete("/config/app/pool", 1));
        assertThat(history(POOL)).containsExactly("3 DELETE", "2 PUT b", "1 PUT a");
        Result failed = leader.multi(
                new Request.Create("/config/app/pool", new byte[] {'a'}, Acl.OPEN, CreateMode.PERSISTENT),
                new Request.Delete("/config/app/none", -1));
        assertThat(((Result.Multi) failed).ops().get(1)).isEqualTo(new Result.Failed(ErrorCode.NO_NODE));
        assertThat(history(POOL)).hasSize(3);
    }

    @Test
    void session_expiry_creates_a_delete_revision_for_an_ephemeral_key() {
        leader.open(0x1f).create("/config/app/pool", CreateMode.EPHEMERAL);
        leader.submit(Submission.ofServer(new Request.ExpireSession(0x1f)));
        assertThat(history(POOL)).containsExactly("2 DELETE", "1 PUT x");
        assertThat(configTree().newest(POOL).author()).isEqualTo("session 0x1f");
    }

    @Test
    void writes_outside_config_and_acl_changes_create_no_revision() {
        leader.create("/other");
        leader.create("/other/key");
        createDirectory(leader, "/configuration");
        leader.create("/configuration/key");
        assertThat(leader.tree().node(ConfigKey.HISTORY).childCount()).isZero();
        leader.submit(new Request.SetAcl("/config/app", Acl.OPEN, -1));
        assertThat(leader.txn()).isInstanceOf(Txn.SetAcl.class);
    }

    @Test
    void rollback_revision_records_the_restored_version() {
        leader.create("/config/app/pool");
        leader.setData("/config/app/pool", "y");
        leader.submit(new Submission(
                0,
                0,
                Caller.SERVER,
                new Note("ann", "", 1),
                new Request.SetData("/config/app/pool", new byte[] {'x'}, -1)));
        assertThat(configTree().newest(POOL).kind()).isEqualTo(ChangeType.ROLLBACK);
        assertThat(configTree().newest(POOL).restores()).isEqualTo(1);
    }

    @Test
    void revisions_inherit_the_read_acl_of_the_value() {
        Acl annOnly = new Acl(Acl.ALL, new Id("digest", "ann:hash"));
        Acl writers = new Acl(Acl.WRITE, Id.ANYONE);
        leader.submit(new Request.Create(
                "/config/app/pool", new byte[] {1}, List.of(annOnly, writers), CreateMode.PERSISTENT));
        List<Acl> annReads = List.of(new Acl(Acl.READ, annOnly.id()));
        assertThat(leader.tree().node(POOL.revisionPath(1)).acl()).isEqualTo(annReads);
        assertThat(leader.tree().node(POOL.historyPath()).acl()).isEqualTo(annReads);
    }

    @Test
    void oldest_revisions_are_evicted_at_the_count_limit() {
        Leader bounded = new Leader(new RevisionRule(new HistoryLimits(3, 1_000_000, 10)));
        createDirectory(bounded, "/config/app");
        bounded.create("/config/app/pool");
        for (int i = 2; i <= 20; i++) {
            bounded.setData("/config/app/pool", "v" + i);
        }
        ConfigTree configTree = new ConfigTree(bounded.tree());
        assertThat(configTree.history(POOL)).extracting(Revision::version).containsExactly(20, 19, 18);
        assertThat(configTree.revision(POOL, 17)).isNull();
        assertThat(bounded.tree().node(POOL.historyPath()).childNames()).containsExactlyInAnyOrder("18", "19", "20");
    }

    @Test
    void oldest_revisions_are_evicted_at_the_byte_limit() {
        Leader bounded = new Leader(new RevisionRule(new HistoryLimits(100, 5_000, 10)));
        createDirectory(bounded, "/config/app");
        bounded.create("/config/app/pool");
        for (int i = 0; i < 20; i++) {
            bounded.setData("/config/app/pool", (i % 2 == 0 ? "v" : "w").repeat(1_500));
        }
        assertThat(new ConfigTree(bounded.tree()).history(POOL))
                .extracting(Revision::version)
                .containsExactly(21, 20, 19);
        bounded.setData("/config/app/pool", "v".repeat(10_000));
        assertThat(new ConfigTree(bounded.tree()).history(POOL))
                .extracting(Revision::version)
                .containsExactly(22);
    }

    @Test
    void description_is_evicted_with_the_history_unless_it_is_newer_than_the_deletion() {
        Leader bounded = new Leader(new RevisionRule(new HistoryLimits(100, 5_000, 1)));
        String folder = "/latchkey/descriptions/app";
        Consumer<String> store = path -> bounded.submit(Submission.ofServer(ConfigTree.createInternalNode(path, null)));
        createDirectory(bounded, "/config/app");
        List.of("a", "b", "c").forEach(name -> bounded.create("/config/app/" + name));
        List.of("/latchkey/descriptions", folder, folder + "/a", folder + "/c").forEach(store);

        bounded.delete("/config/app/a");
        bounded.delete("/config/app/b");
        store.accept(folder + "/b");
        bounded.delete("/config/app/c");

        assertThat(bounded.tree().node(folder).childNames()).containsExactlyInAnyOrder("b", "c");
    }

    @Test
    void history_of_the_oldest_deleted_key_is_evicted_at_the_limit() {
        Leader bounded = new Leader(new RevisionRule(new HistoryLimits(100, 5_000, 2)));
        createDirectory(bounded, "/config/app");
        for (String name : List.of("a", "b", "a", "c")) {
            bounded.create("/config/app/" + name);
            bounded.setData("/config/app/" + name, "2");
            bounded.delete("/config/app/" + name);
        }
        ConfigTree configTree = new ConfigTree(bounded.tree());
        // The first entry for a was dropped because a was re-created, which made b the oldest.
        assertThat(configTree.version(new ConfigKey("app", "a"))).isEqualTo(6);
        assertThat(configTree.version(new ConfigKey("app", "b"))).isZero();
        assertThat(configTree.version(new ConfigKey("app", "c"))).isEqualTo(3);
        assertThat(bounded.tree().node("/latchkey/history/app").childNames()).containsExactlyInAnyOrder("a", "c");
        assertThat(bounded.tree().node("/latchkey/deleted/app").childCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a/b", "a:b", "a:/b", "a/:b", "~", "~~", "~:", "~/a", "~#", "中/文", "...", "a~b:c/d"})
    void history_name_encoding_round_trips_without_slashes(String key) {
        String name = HistoryKeyEncoder.of(key);
        assertThat(name).doesNotContain("/");
        assertThat(HistoryKeyEncoder.keyOf(name)).isEqualTo(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {":", "~"})
    void longest_keys_have_a_history(String character) {
        int maxLength = 4_096 - "/config/n/".length();
        String key = character.repeat(maxLength / character.length() - 1) + "k";
        leader.submit(new Request.Create("/config/n", null, Acl.OPEN, CreateMode.PERSISTENT));
        leader.create("/config/n/" + key);
        assertThat(configTree().history(new ConfigKey("n", key))).hasSize(1);
        assertThat(HistoryKeyEncoder.keyOf(HistoryKeyEncoder.of(key))).isNull();
    }

    /** After any sequence of writes, the current value is that of the newest revision, and versions have no gaps. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("e2e")
    void history_matches_the_current_value_after_random_writes(long seed) {
        Random random = new Random(seed);
        Leader busy = new Leader(new RevisionRule(new HistoryLimits(4, 300, 3)));
        createDirectory(busy, "/config/app");
        List<String> names = List.of("a", "a/b", "c", "d", "d/e", "f", "g", "h");
        for (int i = 0; i < 400; i++) {
            String path = "/config/app/" + names.get(random.nextInt(names.size()));
            byte[] data = random.nextInt(4) == 0 ? null : new byte[random.nextInt(100)];
            busy.submit(
                    switch (random.nextInt(3)) {
                        case 0 -> new Request.Create(path, data, Acl.OPEN, CreateMode.PERSISTENT);
                        case 1 -> new Request.SetData(path, data, -1);
                        default -> new Request.Delete(path, -1);
                    });
            names.forEach(name -> check(busy.tree(), new ConfigKey("app", name)));
        }
    }

    private static void check(DataTree tree, ConfigKey key) {
        ConfigTree configTree = new ConfigTree(tree);
        ZNode node = tree.node(key.path());
        boolean exists = node != null && node.data() != null;
        List<Revision> history = configTree.history(key);
        Revision newest = configTree.newest(key);
        assertThat(newest != null && newest.hasValue()).isEqualTo(exists);
        if (newest == null) {
            return;
        }
        assertThat(history).isNotEmpty().hasSizeLessThanOrEqualTo(4).first().isEqualTo(newest);
        assertThat(newest.version()).isEqualTo(configTree.version(key));
        if (exists) {
            assertThat(configTree.revision(key, newest.version()).value()).isEqualTo(node.data());
        }
        for (int i = 1; i < history.size(); i++) {
            assertThat(history.get(i).version()).isEqualTo(newest.version() - i);
        }
    }
}
