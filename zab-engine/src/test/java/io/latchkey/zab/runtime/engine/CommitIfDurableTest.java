package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.tree.Request;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CommitIfDurableTest {
    private final TestEnsemble ensemble = new TestEnsemble(UnaryOperator.identity());
    private final AtomicInteger notifications = new AtomicInteger();

    @AfterEach
    void close() {
        ensemble.close();
    }

    private void start() {
        ensemble.start();
        ensemble.network.tap((from, to, frame) -> {
            if (PeerCodec.decode(frame) instanceof PeerFrame.CoreMessage core
                    && core.message() instanceof Message.CommitIfDurable) {
                notifications.incrementAndGet();
            }
        });
    }

    private void writeAtFollower() {
        TestEnsemble.Member follower = ensemble.follower();
        follower.recorder().request(follower.server(), new Request.Sync());
    }

    @Test
    void leader_sends_commit_if_durable_to_followers() {
        start();
        Waiting.until(() -> {
            writeAtFollower(); // not sent if the follower's fsync finishes first
            return notifications.get() > 0;
        });
    }
}
