package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.PauseEntry;
import io.latchkey.zab.core.Zxid;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockPauseTest {
    private static final long CLIENT = 8;
    private static final int LONGEST_MS = 90_000;
    private static final String ATTEMPT = "_c_11111111-1111-8111-8111-111111111111-lock-";

    private DataTree tree = DataTree.empty();

    @BeforeEach
    void restore() {
        submit(0, new Request.OpenSession(7, Leader.password(7), LONGEST_MS));
        submit(0, new Request.Create("/queue", null, Acl.OPEN, CreateMode.PERSISTENT));
        tree = new RestoredTreeFactory(List.of()).of(tree, Zxid.of(9, 1), List.of());
        submit(0, new Request.OpenSession(CLIENT, Leader.password(CLIENT), 1_000));
    }

    private Result submit(long session, Request request) {
        long attachment = session == 0 ? 0 : tree.session(session).attachment();
        DataTree.Applied applied = new Preparer(List.of())
                .prepare(
                        tree,
                        tree.zxid() + 1,
                        0,
                        0,
                        0,
                        new Submission(session, attachment, Caller.SERVER, null, request))
                .applied();
        tree = applied.tree();
        return applied.result();
    }

    private void join(String prefix, String data) {
        submit(
                CLIENT,
                new Request.Create("/queue/" + prefix, Leader.bytes(data), Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL));
    }

    private List<String> children() {
        return tree.node("/queue").childNames().stream()
                .sorted(Comparator.comparing(name -> name.substring(name.length() - 10)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "a-lock-, lock-",
        "a__WRIT__, __WRIT__",
        "a__READ__, __WRIT__",
        "a__lock__, __lock__",
        "a__rlock__, __lock__",
        "a-latch-, latch-",
        "n_, lock-"
    })
    void each_recipe_finds_one_exclusive_entry_of_its_own_kind_ahead_until_the_pause_ends(String prefix, String mark) {
        join(prefix, "");
        join(prefix, "");
        assertThat(children())
                .containsExactly(PauseEntry.PREFIX + mark + "0000000000", prefix + "0000000001", prefix + "0000000002");

        submit(0, new Request.ExpireSession(LockPause.session(tree).id()));
        join(prefix, "");

        assertThat(children()).containsExactly(prefix + "0000000001", prefix + "0000000002", prefix + "0000000003");
    }

    @Test
    void service_registration_gets_no_pause_entry() {
        join("instance-", "{\"port\": 80}");
        assertThat(children()).containsExactly("instance-0000000000");
    }

    @Test
    void requests_that_do_not_wait_find_no_lock_or_permit_free() {
        Request.NewEntry lock = new Request.NewEntry("/queue", 1, ATTEMPT, null);
        Request.NewEntry permit = new Request.NewEntry("/queue/locks", 1, ATTEMPT, null);

        assertThat(submit(CLIENT, new Request.Acquire(List.of(lock), Acl.OPEN, true, false))
                        .error())
                .isEqualTo(ErrorCode.NOT_EMPTY);
        assertThat(submit(CLIENT, new Request.TakePermits(permit, 1, 5, Acl.OPEN, true, false))
                        .error())
                .isEqualTo(ErrorCode.NOT_EMPTY);
    }

    @ParameterizedTest
    @CsvSource({"40000, 90000", "120000, 120000"})
    void pause_covers_both_the_setting_and_the_sessions_of_the_backup(int settingMs, int expectedMs) {
        TreeEdit edit = TreeEdit.next(tree, tree.zxid() + 1, 0);
        LockPause.start(tree, settingMs, Leader.password(5)).forEach(edit::apply);

        assertThat(LockPause.session(edit.tree()).timeoutMs()).isEqualTo(expectedMs);
    }
}
