package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.Ticker;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.tree.Request;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Idle followers, where no client is waiting, receive commits piggybacked on other messages or at the next tick. */
class IdleReporterTest {
    private static final int WRITES = 200;

    private volatile boolean ticking = true;
    private final TestEnsemble ensemble = new TestEnsemble(config -> config, this::pausableTicker);
    /** The idle state that each follower reported last. */
    private final Map<Integer, Boolean> idleByFollower = new ConcurrentHashMap<>();

    /** The sender of each report that a client is waiting. */
    private final List<Integer> awaited = new CopyOnWriteArrayList<>();

    /** Commit messages that were sent after a later proposal, and therefore piggybacked on it. */
    private final List<Message> piggybacked = new CopyOnWriteArrayList<>();

    private long proposed;

    @AfterEach
    void close() {
        ensemble.close();
    }

    private Ticker pausableTicker(EngineConfig config) {
        Ticker ticker = TestEnsemble.ticker(config);
        return new Ticker() {
            @Override
            public void start(Runnable tick) {
                ticker.start(() -> {
                    if (ticking) {
                        tick.run();
                    }
                });
            }

            @Override
            public void close() {
                ticker.close();
            }
        };
    }

    private void startAndTap() {
        ensemble.start();
        int leader = ensemble.leader().id();
        int follower = ensemble.follower().id();
        ensemble.network.tap((from, to, frame) -> {
            PeerFrame decoded = PeerCodec.decode(frame);
            if (decoded instanceof PeerFrame.Idle p) {
                idleByFollower.put(from, p.idle());
                if (!p.idle()) {
                    awaited.add(from);
                }
            } else if (from == leader && to == follower) {
                onFrame(decoded);
            }
        });
    }

    private void onFrame(PeerFrame decoded) {
        if (decoded instanceof PeerFrame.Proposed p) {
            proposed = p.proposal().zxid();
        } else if (decoded instanceof PeerFrame.CoreMessage s && committed(s.message()) < proposed) {
            piggybacked.add(s.message());
        }
    }

    /** Returns the zxid that the message commits, or {@code Long.MAX_VALUE} if it is not a commit. */
    private static long committed(Message m) {
        if (m instanceof Message.Commit c) {
            return c.zxid();
        }
        return m instanceof Message.CommitIfDurable c ? c.zxid() : Long.MAX_VALUE;
    }

    private void setAwaited(boolean awaited) {
        ensemble.forEach(member -> member.recorder().setAwaited(awaited));
    }

    /** Waits until both followers have reported this state. */
    private void awaitIdleReports(boolean idle) {
        Waiting.until(() -> Collections.frequency(idleByFollower.values(), idle) >= 2);
    }

    /** When this returns, the leader has received all of the follower's earlier messages. */
    private void writeAtFollower() {
        TestEnsemble.Member follower = ensemble.follower();
        follower.recorder().request(follower.server(), new Request.Sync());
    }

    private long write() {
        TestEnsemble.Member leader = ensemble.leader();
        long zxid = 0;
        for (int i = 0; i < WRITES; i++) {
            zxid = leader.recorder()
                    .request(leader.server(), new Request.Sync())
                    .zxid();
        }
        return zxid;
    }

    @Test
    void idle_followers_receive_piggybacked_commits_and_still_converge() {
        startAndTap();
        setAwaited(false);
        awaitIdleReports(true);
        ticking = false; // Each tick flushes a commit, and a slow machine ticks between all writes.
        long last = write();
        ticking = true;
        ensemble.awaitEqualTrees(last);
        assertThat(piggybacked).hasSizeGreaterThan(WRITES / 4);

        setAwaited(true);
        awaitIdleReports(false);
        writeAtFollower();
        piggybacked.clear();
        ensemble.awaitEqualTrees(write());
        assertThat(piggybacked)
                .as("a follower with a waiting client")
                .doesNotHaveAnyElementsOfTypes(Message.Commit.class);
    }

    @Test
    void write_at_an_idle_follower_reports_it_as_no_longer_idle() {
        startAndTap();
        setAwaited(false);
        awaitIdleReports(true);
        awaited.clear();
        writeAtFollower();
        assertThat(awaited).containsExactly(ensemble.follower().id());
    }
}
