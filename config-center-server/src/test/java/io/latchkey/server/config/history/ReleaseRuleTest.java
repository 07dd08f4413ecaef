package io.latchkey.server.config.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleaseRuleTest {
    private final Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(3));

    @BeforeEach
    void namespace() {
        createDirectory("/config/app");
    }

    private void createDirectory(String path) {
        leader.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
    }

    private static Request put(String key, String value) {
        return new Request.Create("/config/app/" + key, Leader.bytes(value), Acl.OPEN, CreateMode.PERSISTENT);
    }

    private ReleaseStore releases(String namespace) {
        return ReleaseStore.of(leader.tree(), namespace);
    }

    /** Describes each release by its number, its kind and its changed keys with their versions. */
    private List<String> summaries(String namespace) {
        List<String> lines = new ArrayList<>();
        for (Release release : releases(namespace).before(Integer.MAX_VALUE).toList()) {
            StringBuilder line = new StringBuilder(release.number() + " " + release.kind());
            release.items()
                    .forEach(item -> line.append(' ')
                            .append(item.deleted() ? "-" : "")
                            .append(item.key())
                            .append('@')
                            .append(item.before())
                            .append('-')
                            .append(item.version()));
            lines.add(line.toString());
        }
        return lines;
    }

    @Test
    void all_changes_of_a_transaction_form_one_release() {
        leader.open(7).create("/config/app/a");
        leader.multi(
                put("b", "1"),
                new Request.SetData("/config/app/a", Leader.bytes("2"), -1),
                new Request.SetData("/config/app/a", Leader.bytes("3"), -1),
                new Request.Delete("/config/app/b", -1),
                new Request.Check("/config/app", -1));
        assertThat(summaries("app")).containsExactly("2 CHANGE -b@0-2 a@1-3", "1 CHANGE a@0-1");
        Release first = releases("app").get(1);
        assertThat(first.author()).isEqualTo("session 0x7");
        assertThat(releases("app").get(2).zxid()).isEqualTo(leader.tree().zxid());
        assertThat(releases("app").get(2).timeMs()).isEqualTo(leader.timeMs());
    }

    @Test
    void write_that_changes_no_value_creates_no_release() {
        leader.create("/config/app/a");
        leader.setData("/config/app/a", "x");
        createDirectory("/config/app/folder");
        leader.create("/elsewhere");
        leader.multi(put("a", "it exists"), put("c", "so this is not made either"));
        assertThat(summaries("app")).containsExactly("1 CHANGE a@0-1");
    }

    @Test
    void releases_are_numbered_per_namespace() {
        createDirectory("/config/shop");
        leader.create("/config/app/a");
        leader.submit(new Submission(
                0,
                0,
                Caller.SERVER,
                new Note("ann", "both"),
                new Request.Multi(List.of(
                        new Request.SetData("/config/app/a", Leader.bytes("2"), -1),
                        new Request.Create("/config/shop/s", Leader.bytes("1"), Acl.OPEN, CreateMode.PERSISTENT)))));
        assertThat(summaries("app")).containsExactly("2 CHANGE a@1-2", "1 CHANGE a@0-1");
        assertThat(summaries("shop")).containsExactly("1 CHANGE s@0-1");
        assertThat(releases("shop").get(1).comment()).isEqualTo("both");
        assertThat(releases("shop").get(1).author()).isEqualTo("ann");
    }

    @Test
    void session_expiry_deletes_its_ephemeral_keys_in_one_release() {
        leader.open(0x1f);
        leader.create("/config/app/a", CreateMode.EPHEMERAL);
        leader.create("/config/app/b", CreateMode.EPHEMERAL);
        leader.submit(Submission.ofServer(new Request.ExpireSession(0x1f)));
        assertThat(summaries("app")).first().isEqualTo("3 CHANGE -a@1-2 -b@1-2");
        assertThat(releases("app").get(3).author()).isEqualTo("session 0x1f");
    }

    @Test
    void oldest_releases_are_evicted_at_the_limit() {
        leader.create("/config/app/a");
        for (int i = 2; i <= 9; i++) {
            leader.setData("/config/app/a", "v" + i);
        }
        assertThat(summaries("app")).containsExactly("9 CHANGE a@8-9", "8 CHANGE a@7-8", "7 CHANGE a@6-7");
        assertThat(releases("app").get(6)).isNull();
        assertThat(releases("app").oldest()).isEqualTo(7);
    }

    @Test
    void release_with_many_long_key_names_is_truncated_to_fit_a_znode() {
        String name = "\"".repeat(3_000);
        List<Request> ops = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            ops.add(put(name + i, "v"));
        }
        leader.submit(new Request.Multi(ops));
        Release release = releases("app").get(1);
        assertThat(release.items().size() + release.unnamed()).isEqualTo(200);
        assertThat(leader.tree().node("/latchkey/releases/app/1").dataLength()).isBetween(800_000, 1_000_000);
    }

    @Test
    void release_is_readable_only_with_read_access_to_all_its_values() {
        List<Acl> ann = List.of(new Acl(Acl.ALL, new Id("digest", "ann:hash")));
        Request secret = new Request.Create("/config/app/s", new byte[1], ann, CreateMode.PERSISTENT);
        leader.submit(secret);
        assertThat(leader.tree().node("/latchkey/releases/app/1").acl())
                .containsExactly(new Acl(Acl.READ, new Id("digest", "ann:hash")));
        leader.delete("/config/app/s");
        leader.multi(secret, put("b", "open"));
        assertThat(leader.tree().node("/latchkey/releases/app/3").acl()).isEmpty();
    }

    @Test
    void rollback_requires_the_expected_latest_release() {
        leader.create("/config/app/a");
        ReleaseMetadata stale = ReleaseMetadata.rollback(1, 0);
        ReleaseMetadata current = ReleaseMetadata.rollback(1, 1);
        Request change = new Request.SetData("/config/app/a", Leader.bytes("y"), -1);
        assertThat(leader.submit(new Submission(0, 0, stale.attachTo(Caller.SERVER), null, change))
                        .error())
                .isEqualTo(ErrorCode.BAD_VERSION);
        assertThat(leader.submit(new Submission(0, 0, current.attachTo(Caller.SERVER), null, change))
                        .error())
                .isEqualTo(ErrorCode.OK);
        assertThat(summaries("app")).first().isEqualTo("2 ROLLBACK a@1-2");
        Caller untrusted = stale.attachTo(new Caller(List.of(), false));
        assertThat(leader.submit(new Submission(0, 0, untrusted, null, put("b", "c")))
                        .error())
                .isEqualTo(ErrorCode.OK);
    }
}
