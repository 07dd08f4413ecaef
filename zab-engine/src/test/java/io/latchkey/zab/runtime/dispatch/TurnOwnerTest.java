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

/** Tests which thread runs an engine turn: the engine thread, or a submitter while the engine thread sleeps. */
class TurnOwnerTest {
    private static final Submission SYNC = Submission.ofServer(new Request.Sync());
    private static final int MANY = 20_000;

    private final Inbox inbox = new Inbox(1 << 20, 1 << 24, PeerTransport.none());
    private final BlockingQueue<String> engineTurns = new LinkedBlockingQueue<>();
    private final Queue<Runnable> deferredTurns = new ArrayDeque<>();
    private final TurnInput borrowedInput = new TurnInput();
    private final ReplyTo replyTo = new ReplyTo(
            new Subscriber() {
                @Override
                public void onBatch(Batch batch) {}

                @Override
                public boolean defer(Runnable turn) {
                    return deferredTurns.add(turn);
                }
            },
            "mine");
    private final DeferredTurn clock = new DeferredTurn();
    private final Thread engine = new Thread(this::runEngine, "engine");

    private void runEngine() {
        TurnInput input = new TurnInput();
        do {
            inbox.take(input);
            engineTurns.add(input.submissions.size() + (input.tick ? " and a tick" : ""));
        } while (!input.closed);
    }

    @BeforeEach
    void serve() {
        inbox.acceptSubmissions();
        engine.start();
        awaitSleep();
    }

    @AfterEach
    void stop() throws InterruptedException {
        inbox.close();
        engine.join();
    }

    private void awaitSleep() {
        while (engine.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
    }

    private String next() throws InterruptedException {
        return String.valueOf(engineTurns.poll(300, TimeUnit.SECONDS));
    }

    @Test
    void submitter_borrows_the_turn_while_the_engine_sleeps() throws InterruptedException {
        inbox.offer(SYNC, replyTo, 1);
        inbox.offer(SYNC, replyTo, 1);
        assertThat(deferredTurns).as("all submissions share one turn").hasSize(1);
        assertThat(inbox.beginBorrowedTurn(borrowedInput)).isTrue();
        assertThat(borrowedInput.submissions).hasSize(2);
        inbox.offer(SYNC, replyTo, 1);
        inbox.tick(clock);
        assertThat(deferredTurns).as("while the submitter has the turn").hasSize(1);
        assertThat(engineTurns).isEmpty();
        inbox.endBorrowedTurn(true);
        assertThat(next()).as("concurrent input is left to the engine thread").isEqualTo("1 and a tick");
    }

    @Test
    void deferred_turn_that_never_runs_is_taken_over_at_the_next_tick() throws InterruptedException {
        inbox.offer(SYNC, replyTo, 1);
        inbox.tick(clock);
        assertThat(next()).isEqualTo("1 and a tick");
        assertThat(inbox.beginBorrowedTurn(borrowedInput))
                .as("the engine has taken over the turn")
                .isFalse();
        awaitSleep();
        inbox.offer(SYNC, replyTo, 1);
        assertThat(deferredTurns).as("a second deferred turn").hasSize(2);
        assertThat(inbox.beginBorrowedTurn(borrowedInput)).isTrue();
        inbox.endBorrowedTurn(true);
    }

    @Test
    void ticker_runs_the_tick_turn_while_the_engine_sleeps() throws InterruptedException {
        inbox.init(() -> assertThat(inbox.beginBorrowedTurn(borrowedInput)).isTrue(), () -> false);
        inbox.tick(clock);
        clock.runIfScheduled();
        assertThat(borrowedInput.tick).isTrue();
        assertThat(engineTurns).isEmpty();
        inbox.endBorrowedTurn(true);
    }

    @Test
    void large_batch_is_left_to_the_engine_thread() throws InterruptedException {
        for (int i = 0; i < 65; i++) {
            inbox.offer(SYNC, replyTo, 1);
        }
        assertThat(inbox.beginBorrowedTurn(borrowedInput)).isFalse();
        assertThat(next()).isEqualTo("65");
    }

    @Test
    void engine_thread_finishes_an_incomplete_borrowed_turn_before_new_input() throws InterruptedException {
        inbox.offer(SYNC, replyTo, 1);
        assertThat(inbox.beginBorrowedTurn(borrowedInput)).isTrue();
        inbox.offer(SYNC, replyTo, 1);
        inbox.endBorrowedTurn(false);
        assertThat(next()).as("no new input before the pending work completes").isEqualTo("0");
        assertThat(next()).isEqualTo("1");
    }

    @Test
    void engine_thread_runs_all_turns_while_the_server_is_not_serving() throws InterruptedException {
        inbox.rejectSubmissions();
        inbox.durable(1, replyTo.owner());
        assertThat(deferredTurns).isEmpty();
        assertThat(next()).isEqualTo("0");
    }

    @Test
    void submitter_that_cannot_run_turns_wakes_the_engine_thread() throws InterruptedException {
        inbox.offer(SYNC, new ReplyTo(batch -> {}, "a listener"), 1);
        assertThat(next()).isEqualTo("1");
    }

    @Test
    void concurrent_turns_never_overlap_and_process_all_submissions() throws InterruptedException {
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
        Thread engineThread = new Thread(() -> {
            do {
                busy.take(shared);
                work.run();
            } while (!shared.closed);
        });
        engineThread.start();
        List<Thread> loops = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            loops.add(new Thread(() -> submitMany(busy)));
        }
        loops.forEach(Thread::start);
        for (Thread loop : loops) {
            loop.join();
        }
        while (done.get() < 3 * MANY && engineThread.isAlive()) {
            Thread.onSpinWait(); // no further input arrives, so a lost wake-up hangs here
        }
        busy.close();
        engineThread.join();
        assertThat(done.get()).isEqualTo(3 * MANY);
        assertThat(overlaps).hasValue(0);
        assertThat(otherTurns).as("turns of other threads").hasPositiveValue();
    }

    private static void submitMany(Inbox to) {
        Queue<Runnable> later = new ArrayDeque<>();
        ReplyTo replyTo = new ReplyTo(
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
            to.offer(SYNC, replyTo, 1);
            Runnable turn;
            while ((turn = later.poll()) != null) {
                turn.run();
            }
        }
    }
}
