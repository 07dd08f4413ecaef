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

/** While an ensemble is upgraded, a leader may not know all that its followers do. */
class OlderLeaderTest {
    private static final long SESSION = 0x1_0000_0001L;

    private static Result acquire(TestEnsemble.Member member, String queue) {
        return ask(member, new Request.Acquire(List.of(place(queue)), Acl.OPEN, false, false));
    }

    private static Result takePermits(TestEnsemble.Member member, String queue) {
        return ask(member, new Request.TakePermits(place(queue), 1, 1, Acl.OPEN, false, false));
    }

    private static Request.NewEntry place(String queue) {
        return new Request.NewEntry(queue, 2, "_c_11111111-lock-", null);
    }

    private static Result ask(TestEnsemble.Member member, Request request) {
        Session session = member.recorder().tree().session(SESSION);
        Submission submission =
                new Submission(SESSION, session.attachment(), new Caller(List.of(), false), null, request);
        return Recorder.await(member.recorder().submit(member.server(), submission))
                .result();
    }

    private static void in(int version, Consumer<TestEnsemble> story) {
        TestEnsemble ensemble = new TestEnsemble(c -> c);
        ensemble.network.speak(version);
        try {
            ensemble.start();
            ensemble.follower()
                    .recorder()
                    .request(ensemble.follower().server(), new Request.OpenSession(SESSION, new byte[16], 60_000));
            story.accept(ensemble);
        } finally {
            ensemble.close();
        }
    }

    @Test
    void it_is_asked_for_nothing_that_it_can_not_read() {
        in(PeerTransport.ACQUIRE_VERSION - 1, ensemble -> {
            assertThat(acquire(ensemble.follower(), "/locks/a")).isEqualTo(new Result.Failed(ErrorCode.UNIMPLEMENTED));
            assertThat(takePermits(ensemble.follower(), "/locks/s/locks"))
                    .isEqualTo(new Result.Failed(ErrorCode.UNIMPLEMENTED));
            assertThat(acquire(ensemble.follower(), "/locks/a")).isEqualTo(new Result.Failed(ErrorCode.UNIMPLEMENTED));
        });
    }

    @Test
    void one_of_this_version_is_asked() {
        in(PeerTransport.ACQUIRE_VERSION, ensemble -> {
            assertThat(acquire(ensemble.follower(), "/locks/a")).isInstanceOf(Result.Multi.class);
            assertThat(takePermits(ensemble.follower(), "/locks/s/locks")).isInstanceOf(Result.Multi.class);
            assertThat(ensemble.follower().recorder().tree().queue("/locks/a").size())
                    .isEqualTo(1);
        });
    }
}
