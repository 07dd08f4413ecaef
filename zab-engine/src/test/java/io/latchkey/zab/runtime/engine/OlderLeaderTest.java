package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** During a rolling upgrade, the leader may not support all requests that its followers do. */
class OlderLeaderTest {
    private static final long SESSION = 0x1_0000_0001L;

    private static Result acquire(TestEnsemble.Member member, String queue) {
        return submit(member, new Request.Acquire(List.of(entry(queue)), Acl.OPEN, false, false));
    }

    private static Result takePermits(TestEnsemble.Member member, String queue) {
        return submit(member, new Request.TakePermits(entry(queue), 1, 1, Acl.OPEN, false, false));
    }

    private static Request.NewEntry entry(String queue) {
        return new Request.NewEntry(queue, 2, "_c_11111111-lock-", null);
    }

    private static Result submit(TestEnsemble.Member member, Request request) {
        Session session = member.recorder().tree().session(SESSION);
        Submission submission =
                new Submission(SESSION, session.attachment(), new Caller(List.of(), false), null, request);
        return Recorder.await(member.recorder().submit(member.server(), submission))
                .result();
    }

    private static void withPeerVersion(int version, Consumer<TestEnsemble> test) {
        TestEnsemble ensemble = new TestEnsemble(c -> c);
        ensemble.network.setPeerVersion(version);
        try {
            ensemble.start();
            ensemble.follower()
                    .recorder()
                    .request(ensemble.follower().server(), new Request.OpenSession(SESSION, new byte[16], 60_000));
            test.accept(ensemble);
        } finally {
            ensemble.close();
        }
    }

    @Test
    void requests_unknown_to_an_older_leader_fail_as_unimplemented() {
        withPeerVersion(PeerTransport.ACQUIRE_VERSION - 1, ensemble -> {
            assertThat(acquire(ensemble.follower(), "/locks/a")).isEqualTo(new Result.Failed(ErrorCode.UNIMPLEMENTED));
            assertThat(takePermits(ensemble.follower(), "/locks/s/locks"))
                    .isEqualTo(new Result.Failed(ErrorCode.UNIMPLEMENTED));
            assertThat(acquire(ensemble.follower(), "/locks/a")).isEqualTo(new Result.Failed(ErrorCode.UNIMPLEMENTED));
        });
    }

    @Test
    void lock_requests_are_forwarded_to_a_leader_that_supports_them() {
        withPeerVersion(PeerTransport.ACQUIRE_VERSION, ensemble -> {
            assertThat(acquire(ensemble.follower(), "/locks/a")).isInstanceOf(Result.Multi.class);
            assertThat(takePermits(ensemble.follower(), "/locks/s/locks")).isInstanceOf(Result.Multi.class);
            assertThat(ensemble.follower().recorder().tree().queue("/locks/a").size())
                    .isEqualTo(1);
        });
    }
}
