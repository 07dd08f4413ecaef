package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.runtime.PeerTransport;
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

/** Followers at which nobody waits are told of commits together with something else, or at the next tick. */
class IdleReporterTest {
    private static final int WRITES = 200;
    private static final long TICK_NANOS = 10_000_000;

    private final TestEnsemble ensemble = new TestEnsemble(config -> config);
    /** What each follower has said last of its patience. */
    private final Map<Integer, Boolean> said = new ConcurrentHashMap<>();

    /** Those who have said since that somebody waits, as often as they did. */
    private final List<Integer> awaited = new CopyOnWriteArrayList<>();

    /** What was said of commits behind a later proposal, and so with it. */
    private final List<Message> accompanied = new CopyOnWriteArrayList<>();

    private long proposed;

    @AfterEach
    void close() {
        ensemble.close();
    }

    private void listen() {
        ensemble.start();
        int leader = ensemble.leader().id();
        int follower = ensemble.follower().id();
        ensemble.network.tap((from, to, frame) -> {
            PeerFrame one = PeerCodec.decode(frame);
            if (one instanceof PeerFrame.Idle p) {
                said.put(from, p.idle());
                if (!p.idle()) {
                    awaited.add(from);
                }
            } else if (from == leader && to == follower) {
                onFrame(one);
            }
        });
    }

    private void onFrame(PeerFrame one) {
        if (one instanceof PeerFrame.Proposed p) {
            proposed = p.proposal().zxid();
        } else if (one instanceof PeerFrame.CoreMessage s && committed(s.message()) < proposed) {
            accompanied.add(s.message());
        }
    }

    /** What the message says of commits; no zxid is as large if it says nothing. */
    private static long committed(Message m) {
        if (m instanceof Message.Commit c) {
            return c.zxid();
        }
        return m instanceof Message.CommitIfDurable c ? c.zxid() : Long.MAX_VALUE;
    }

    private void setAwaited(boolean awaited) {
        ensemble.forEach(member -> member.recorder().setAwaited(awaited));
    }

    /** Until both followers have said so. */
    private void awaitSaid(boolean idle) {
        Waiting.until(() -> Collections.frequency(said.values(), idle) >= 2);
    }

    /** What the follower has said before, the leader has heard when this returns. */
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
    void where_nobody_waits_commits_come_in_company_and_the_last_one_by_itself() {
        listen();
        setAwaited(false);
        awaitSaid(true);
        ensemble.awaitEqualTrees(write());
        assertThat(accompanied).hasSizeGreaterThan(WRITES / 4); // a tick may come between any two

        setAwaited(true);
        awaitSaid(false);
        writeAtFollower();
        accompanied.clear();
        ensemble.awaitEqualTrees(write());
        assertThat(accompanied).as("where somebody waits").doesNotHaveAnyElementsOfTypes(Message.Commit.class);
    }

    @Test
    void who_writes_at_an_idle_follower_is_answered_at_once() {
        listen();
        setAwaited(false);
        awaitSaid(true);
        awaited.clear();
        writeAtFollower();
        assertThat(awaited).containsExactly(ensemble.follower().id());
    }

    @Test
    void an_earlier_leader_hears_nothing_of_it() {
        ensemble.network.speak(PeerTransport.IDLE_VERSION - 1);
        listen();
        setAwaited(false);
        long until = System.nanoTime() + 2L * IdleReporter.QUIET_TICKS * TICK_NANOS;
        while (System.nanoTime() - until < 0) {
            ensemble.awaitEqualTrees(write());
        }
        assertThat(said).isEmpty();
        assertThat(accompanied).isEmpty();
    }
}
