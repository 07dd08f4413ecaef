package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessions as part of the replicated state. */
class PreparerSessionTest {
    private static final Result EXPIRED = new Result.Failed(ErrorCode.SESSION_EXPIRED);

    private final Leader leader = new Leader();

    @BeforeEach
    void open() {
        leader.open(5);
    }

    private static Submission server(Request request) {
        return Submission.ofServer(request);
    }

    private Result attach(long id, byte[] password) {
        return leader.submit(server(new Request.AttachSession(id, password)));
    }

    private Submission late(long attachment, Request request) {
        return new Submission(5, attachment, Leader.ANONYMOUS_CALLER, null, request);
    }

    @Test
    void open_session_stores_the_session_with_its_zxid_as_the_attachment() {
        Session session = leader.tree().session(5);
        assertThat(session).isNotNull();
        assertThat(session.attachment()).isEqualTo(leader.tree().zxid());
        assertThat(session.timeoutMs()).isEqualTo(4_000);
        assertThat(session.password()).isEqualTo(Leader.password(5));
        assertThat(leader.tree().sessions()).containsExactly(session);
        assertThat(leader.changes()).hasSize(1).first().isInstanceOf(Change.SessionOpened.class);
    }

    @Test
    void open_session_with_an_existing_id_fails() {
        assertThat(leader.submit(server(new Request.OpenSession(5, new byte[16], 9_000))))
                .isEqualTo(new Result.Failed(ErrorCode.SYSTEM_ERROR));
        assertThat(leader.tree().session(5).timeoutMs()).isEqualTo(4_000);
    }

    @Test
    void open_session_requires_an_id_a_timeout_and_a_16_byte_password() {
        Result bad = new Result.Failed(ErrorCode.BAD_ARGUMENTS);
        assertThat(leader.submit(server(new Request.OpenSession(0, new byte[16], 9_000))))
                .isEqualTo(bad);
        assertThat(leader.submit(server(new Request.OpenSession(6, new byte[16], 0))))
                .isEqualTo(bad);
        assertThat(leader.submit(server(new Request.OpenSession(6, new byte[15], 9_000))))
                .isEqualTo(bad);
    }

    @Test
    void attach_moves_the_session_and_the_old_connection_gets_session_moved() {
        leader.create("/e", CreateMode.EPHEMERAL);
        long old = leader.tree().session(5).attachment();
        Result.Attached attached = (Result.Attached) attach(5, Leader.password(5));
        assertThat(attached.session().attachment()).isEqualTo(leader.tree().zxid());
        assertThat(leader.changes()).hasSize(1).first().isInstanceOf(Change.SessionAttached.class);
        assertThat(leader.tree().ephemerals(5)).containsExactly("/e");
        Result moved = new Result.Failed(ErrorCode.SESSION_MOVED);
        assertThat(leader.submit(late(old, new Request.Sync()))).isEqualTo(moved);
        assertThat(leader.submit(late(old, new Request.CloseSession(5)))).isEqualTo(moved);
        assertThat(leader.create("/later", CreateMode.EPHEMERAL)).isInstanceOf(Result.Created.class);
    }

    @Test
    void attach_with_a_wrong_password_fails_and_leaves_the_session_unchanged() {
        Session before = leader.tree().session(5);
        byte[] wrongPassword = Leader.password(5);
        wrongPassword[15] ^= 1;
        assertThat(attach(5, wrongPassword)).isEqualTo(EXPIRED);
        assertThat(attach(5, new byte[0])).isEqualTo(EXPIRED);
        assertThat(attach(5, new byte[17])).isEqualTo(EXPIRED);
        assertThat(attach(6, Leader.password(5))).isEqualTo(EXPIRED);
        assertThat(leader.tree().session(5)).isSameAs(before);
    }

    @Test
    void close_session_deletes_all_its_ephemerals_in_one_transaction() {
        leader.create("/b", CreateMode.EPHEMERAL);
        leader.create("/a");
        leader.create("/a/e", CreateMode.EPHEMERAL);
        leader.create("/stays");
        assertThat(leader.submit(new Request.CloseSession(5))).isEqualTo(new Result.Done());
        assertThat(leader.txn()).isEqualTo(new Txn.CloseSession(5, List.of("/a/e", "/b"), false));
        assertThat(leader.changes()).hasSize(3).last().isEqualTo(new Change.SessionClosed(5, false));
        assertThat(leader.tree().session(5)).isNull();
        assertThat(leader.tree().ephemerals(5)).isEmpty();
        assertThat(leader.tree().ephemeralCount()).isZero();
        assertThat(leader.tree().node("/a/e")).isNull();
        assertThat(leader.tree().node("/stays")).isNotNull();
        assertThat(leader.stat("/a").pzxid()).isEqualTo(leader.tree().zxid());
    }

    @Test
    void session_with_too_many_ephemerals_to_list_still_expires() {
        String longName = "n".repeat(1_000);
        for (int i = 0; i < 70; i++) {
            leader.create("/" + longName + i, CreateMode.EPHEMERAL);
        }
        leader.create("/locks");
        leader.create("/locks/_c_11111111-1111-8111-8111-111111111111-delay200-lock-", CreateMode.EPHEMERAL_SEQUENTIAL);
        leader.submit(server(new Request.ExpireSession(5)));
        assertThat(leader.txn()).isEqualTo(new Txn.CloseCrowdedSession(5, true, List.of(0)));
        assertThat(leader.tree().session(5)).isNull();
        assertThat(leader.tree().ephemeralCount()).isZero();
        assertThat(leader.tree().tombstones()).hasSize(1);
    }

    @Test
    void requests_queued_after_session_close_fail_with_session_expired() {
        long attachment = leader.tree().session(5).attachment();
        leader.submit(new Request.CloseSession(5));
        Request create = new Request.Create("/e", null, Acl.OPEN, CreateMode.EPHEMERAL);
        assertThat(leader.submit(late(attachment, create))).isEqualTo(EXPIRED);
        assertThat(leader.submit(late(attachment, new Request.Sync()))).isEqualTo(EXPIRED);
        assertThat(attach(5, Leader.password(5))).isEqualTo(EXPIRED);
        assertThat(leader.tree().node("/e")).isNull();
    }

    @Test
    void expire_session_deletes_ephemerals_and_cannot_be_repeated() {
        leader.create("/e", CreateMode.EPHEMERAL);
        assertThat(leader.submit(server(new Request.ExpireSession(5)))).isEqualTo(new Result.Done());
        assertThat(leader.changes()).last().isEqualTo(new Change.SessionClosed(5, true));
        assertThat(leader.tree().node("/e")).isNull();
        assertThat(leader.submit(server(new Request.ExpireSession(5)))).isEqualTo(EXPIRED);
        assertThat(leader.submit(server(new Request.CloseSession(5)))).isEqualTo(EXPIRED);
    }

    @Test
    void client_cannot_close_another_session_or_expire_its_own() {
        leader.open(6);
        Result bad = new Result.Failed(ErrorCode.BAD_ARGUMENTS);
        assertThat(leader.submit(new Request.CloseSession(5))).isEqualTo(bad);
        assertThat(leader.submit(new Request.ExpireSession(6))).isEqualTo(bad);
        assertThat(leader.tree().sessions()).hasSize(2);
    }

    @Test
    void opening_and_closing_a_session_restores_the_digest() {
        long before = leader.tree().digest();
        leader.open(6);
        assertThat(leader.tree().digest()).isNotEqualTo(before);
        leader.submit(new Request.CloseSession(6));
        assertThat(leader.tree().digest()).isEqualTo(before);
    }
}
