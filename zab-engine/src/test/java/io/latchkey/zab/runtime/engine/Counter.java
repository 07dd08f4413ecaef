package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A submitter that increments a dedicated znode, so that a lost or duplicated write is detected. */
final class Counter {
    private final TestEnsemble.Member member;
    private final String path;
    private final List<CompletableFuture<Committed>> responses = new ArrayList<>();

    Counter(TestEnsemble.Member member) {
        this(member, "/by-" + member.id());
    }

    Counter(TestEnsemble.Member member, String path) {
        this.member = member;
        this.path = path;
        Recorder.await(member.recorder().submit(member.server(), Submission.ofServer(Requests.create(path, ""))));
    }

    Counter count(int times) {
        for (int i = 0; i < times; i++) {
            responses.add(member.recorder()
                    .submit(member.server(), Submission.ofServer(Requests.set(path, "" + responses.size()))));
        }
        return this;
    }

    /** Asserts that each write was applied once and in order, and returns the last zxid. */
    long awaitAll() {
        long zxid = 0;
        for (int i = 0; i < responses.size(); i++) {
            Committed committed = Recorder.await(responses.get(i));
            assertThat(((Result.Updated) committed.result()).stat().version()).isEqualTo(i + 1);
            zxid = committed.zxid();
        }
        return zxid;
    }

    void assertCounted(TestEnsemble.Member replica) {
        assertThat(replica.recorder().tree().node(path).stat().version()).isEqualTo(responses.size());
    }
}
