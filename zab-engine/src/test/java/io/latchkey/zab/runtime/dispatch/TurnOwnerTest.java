package io.latchkey.zab.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who steps the engine: its own thread, or one that brings work while that sleeps. */
class TurnOwnerTest {
    private static final Submission SYNC = Submission.ofServer(new Request.Sync());
    private static final int MANY = 20_000;

    private final Inbox inbox = new Inbox(1 << 20, 1 << 24, PeerTransport.none());
    private final BlockingQueue<String> byEngine = new LinkedBlockingQueue<>();
    private final Queue<Runnable> promised = new ArrayDeque<>();
    private final TurnInput lent = new TurnInput();
    private final ReplyTo mine = new ReplyTo(
            new Subscriber() {
                @Override
                public void onBatch(Batch batch) {}

                @Override
                public boolean defer(Runnable turn) {
                    return promised.add(turn);
                }
            },
            "mine");
    private final DeferredTurn clock = new DeferredTurn();
    private final Thread engine = new Thread(this::runEngine, "engine");

    private void runEngine() {
        TurnInput input = new TurnInput();
        do {
            inbox.take(input);
            byEngine.add(input.submissions.size() + (input.tick ? " and a tick" : ""));
        } while (!input.closed);
    }

    @BeforeEach
    void serve() {
        inbox.acceptSubmissions();
        engine.start();
        awaitSleep();
    }

    @AfterEach
    void end() throws InterruptedException {
        inbox.close();
        engine.join();
    }

    private void awaitSleep() {
        while (engine.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
    }

    private String next() throws InterruptedException {
        return String.valueOf(byEngine.poll(300, TimeUnit.SECONDS));
    }

    @Test
    void who_brings_work_to_a_sleeping_engine_does_the_turn() throws InterruptedException {
        inbox.offer(SYNC, mine, 1);
        inbox.offer(SYNC, mine, 1);
        assertThat(promised).as("one turn for all").hasSize(1);
        assertThat(inbox.beginBorrowedTurn(lent)).isTrue();
        assertThat(lent.submissions).hasSize(2);
        inbox.offer(SYNC, mine, 1);
        inbox.tick(clock);
        assertThat(promised).as("while it has the turn").hasSize(1);
        assertThat(byEngine).isEmpty();
        inbox.endBorrowedTurn(true);
        assertThat(next()).as("what came meanwhile is for the engine's thread").isEqualTo("1 and a tick");
    }

    @Test
    void a_promise_that_is_not_kept_costs_a_tick() throws InterruptedException {
        inbox.offer(SYNC, mine, 1);
        inbox.tick(clock);
        assertThat(next()).isEqualTo("1 and a tick");
        assertThat(inbox.beginBorrowedTurn(lent)).as("too late").isFalse();
        awaitSleep();
        inbox.offer(SYNC, mine, 1);
        assertThat(promised).as("another time").hasSize(2);
        assertThat(inbox.beginBorrowedTurn(lent)).isTrue();
        inbox.endBorrowedTurn(true);
    }

    @Test
    void a_tick_is_the_clocks_own_turn_while_the_engine_sleeps() throws InterruptedException {
        inbox.init(() -> assertThat(inbox.beginBorrowedTurn(lent)).isTrue(), () -> false);
        inbox.tick(clock);
        clock.runIfScheduled();
        assertThat(lent.tick).isTrue();
        assertThat(byEngine).isEmpty();
        inbox.endBorrowedTurn(true);
    }

    @Test
    void more_than_everyday_work_is_for_the_engines_thread() throws InterruptedException {
        for (int i = 0; i < 65; i++) {
            inbox.offer(SYNC, mine, 1);
        }
        assertThat(inbox.beginBorrowedTurn(lent)).isFalse();
        assertThat(next()).isEqualTo("65");
    }

    @Test
    void the_engines_thread_goes_on_with_a_turn_that_is_left_to_it() throws InterruptedException {
        inbox.offer(SYNC, mine, 1);
        assertThat(inbox.beginBorrowedTurn(lent)).isTrue();
        inbox.offer(SYNC, mine, 1);
        inbox.endBorrowedTurn(false);
        assertThat(next()).as("nothing new before the old is done").isEqualTo("0");
        assertThat(next()).isEqualTo("1");
    }

    @Test
    void a_server_that_does_not_serve_lends_nothing() throws InterruptedException {
        inbox.rejectSubmissions();
        inbox.durable(1, mine.owner());
        assertThat(promised).isEmpty();
        assertThat(next()).isEqualTo("0");
    }

    @Test
    void who_does_no_turns_wakes_the_engines_thread() throws InterruptedException {
        inbox.offer(SYNC, new ReplyTo(batch -> {}, "a listener"), 1);
        assertThat(next()).isEqualTo("1");
    }

    @Test
    void turns_never_overlap_and_nothing_is_left() throws InterruptedException {
        Inbox busy = new Inbox(1 << 20, 1 << 24, PeerTransport.none());
        busy.acceptSubmissions();
        AtomicBoolean inTurn = new AtomicBoolean();
        AtomicInteger overlaps = new AtomicInteger();
        AtomicInteger otherTurns = new AtomicInteger();
        AtomicLong done = new AtomicLong();
        TurnInput shared = new TurnInput();
        Runnable work = () -> {
            overlaps.addAndGet(inTurn.compareAndSet(false, true) ? 0 : 1);
            done.addAndGet(shared.submissions.size());
            inTurn.set(false);
        };
        Runnable turn = () -> {
            if (busy.beginBorrowedTurn(shared)) {
                work.run();
                otherTurns.incrementAndGet();
                busy.endBorrowedTurn(true);
            }
        };
        busy.init(turn, () -> false);
        Thread own = new Thread(() -> {
            do {
                busy.take(shared);
                work.run();
            } while (!shared.closed);
        });
        own.start();
        List<Thread> loops = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            loops.add(new Thread(() -> bring(busy)));
        }
        loops.forEach(Thread::start);
        for (Thread loop : loops) {
            loop.join();
        }
        while (done.get() < 3 * MANY && own.isAlive()) {
            Thread.onSpinWait(); // nothing else comes: whoever was to do the last turn does it, or this never ends
        }
        busy.close();
        own.join();
        assertThat(done.get()).isEqualTo(3 * MANY);
        assertThat(overlaps).hasValue(0);
        assertThat(otherTurns).as("turns of other threads").hasPositiveValue();
    }

    private static void bring(Inbox to) {
        Queue<Runnable> later = new ArrayDeque<>();
        ReplyTo whose = new ReplyTo(
                new Subscriber() {
                    @Override
                    public void onBatch(Batch batch) {}

                    @Override
                    public boolean defer(Runnable turn) {
                        return later.add(turn);
                    }
                },
                "a loop's");
        for (int i = 0; i < MANY; i++) {
            to.offer(SYNC, whose, 1);
            Runnable turn;
            while ((turn = later.poll()) != null) {
                turn.run();
            }
        }
    }
}
