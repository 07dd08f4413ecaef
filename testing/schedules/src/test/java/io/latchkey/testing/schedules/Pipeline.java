package io.latchkey.testing.schedules;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.runtime.dispatch.DeferredTurn;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.log.JournalBatch;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The production {@link Inbox} and {@link LogWriter} between an event loop, one other thread and a minimal engine, which journals each
 * submission or peer frame and acknowledges it once it is durable. Like the real engine, it has no lock of its own.
 *
 * <p>No ticker runs unless a scenario ticks. In production, the next tick would hide a lost wake-up of the engine as a
 * delay.
 */
final class Pipeline {
    /** A variation of the pipeline. */
    enum Feature {
        /** The event loop writes the journal when the log thread is idle, as it does with io_uring. */
        LOOP_WRITES,
        /** A borrowed turn exhausts its budget immediately, so the engine thread must finish it. */
        NO_BUDGET,
        /** The inbox holds back input while any write is not durable. */
        BACKPRESSURE,
        /** The event loop stalls in each borrowed turn and in each of its fsyncs, so that the other threads overtake it. */
        STALLS,
        FSYNC_FAILS
    }

    private static final int PEER = 2;
    private static final int LINK = 1;
    private static final int BYTES = 8;
    private static final Submission SUBMISSION = Submission.ofServer(new Request.Sync());

    private final EventLoop loop;
    private final Violations violations = new Violations();
    private final Inbox inbox = new Inbox(16, 1 << 10, PeerTransport.none());
    private final CheckedStorage storage;
    private final LogWriter log;
    private final JournalBatch batch;
    private final Thread engine = new Thread(this::runEngine);
    private final boolean noBudget;
    private final boolean fsyncFails;
    private final AtomicInteger accepted = new AtomicInteger();

    // Confined to the event loop.
    private int acknowledged;
    private boolean started;
    private boolean stopped;

    // Confined to the engine's turn.
    private final TurnInput input = new TurnInput();
    private boolean inTurn;
    private long lastTicket;
    private long acknowledgedTicket;
    private int frames;
    private int released;
    private @Nullable Throwable failure;

    Pipeline(Feature... features) throws IOException {
        List<Feature> enabled = Arrays.asList(features);
        loop = new EventLoop(enabled.contains(Feature.STALLS));
        noBudget = enabled.contains(Feature.NO_BUDGET);
        fsyncFails = enabled.contains(Feature.FSYNC_FAILS);
        storage = new CheckedStorage(violations, loop, fsyncFails);
        AsyncDiskIo diskIo = enabled.contains(Feature.LOOP_WRITES) ? loop : AsyncDiskIo.NONE;
        log = new LogWriter("log", storage, inbox, diskIo, () -> 0);
        batch = new JournalBatch(log);
        boolean backpressure = enabled.contains(Feature.BACKPRESSURE);
        inbox.init(this::runBorrowedTurn, () -> backpressure && log.queuedBytes() > 0);
        inbox.acceptSubmissions();
    }

    // Input from another thread, which runs a turn if the inbox asks it to.

    /** Submits a write, as a second event loop does. */
    void submit() {
        DeferredTurn turn = new DeferredTurn();
        Subscriber subscriber = new Subscriber() {
            @Override
            public boolean defer(Runnable promised) {
                return turn.defer(promised);
            }

            @Override
            public void onBatch(Batch published) {
                throw new UnsupportedOperationException("no scenario publishes batches");
            }
        };
        offer(subscriber);
        turn.runIfScheduled();
    }

    /** Connects a peer that sends two numbered frames. */
    void receiveFrames() {
        inbox.onLinkUp(PEER, LINK);
        inbox.onFrame(PEER, LINK, new byte[] {1});
        inbox.onFrame(PEER, LINK, new byte[] {2});
    }

    void tick() {
        DeferredTurn turn = new DeferredTurn();
        inbox.tick(turn);
        turn.runIfScheduled();
    }

    /** Starts the shutdown. */
    void close() {
        inbox.close();
    }

    /**
     * Submits one write on the event loop, which is the calling thread, while another thread provides more input. Shuts
     * down after the given number of acknowledgments, unless the engine has stopped earlier.
     */
    void run(Runnable otherInput, int writes) throws InterruptedException {
        loop.attach();
        Thread other = new Thread(otherInput);
        engine.start();
        log.start();
        loop.runUntil(
                () -> started); // Most schedules then start with a sleeping engine thread, whose turn is borrowed.
        other.start();
        offer(loop);
        loop.runUntil(() -> acknowledged >= writes || stopped);
        inbox.close();
        loop.runUntil(() -> stopped);
        engine.join();
        other.join();
    }

    private void offer(Subscriber owner) {
        if (inbox.offer(SUBMISSION, new ReplyTo(owner, owner), BYTES)) {
            accepted.incrementAndGet();
        }
    }

    // The engine, with the same use of the inbox as EngineLoop.

    private void runEngine() {
        loop.execute(() -> started = true);
        while (true) {
            inbox.take(input);
            if (input.failure != null || input.closed) {
                break;
            }
            runTurn(true);
        }
        failure = input.failure;
        inbox.close();
        log.close();
        loop.execute(() -> stopped = true);
    }

    private void runBorrowedTurn() {
        if (inbox.beginBorrowedTurn(input)) {
            runTurn(!noBudget);
            inbox.endBorrowedTurn(!noBudget);
        }
    }

    private void runTurn(boolean hasBudget) {
        violations.require(!inTurn, "two turns overlap");
        inTurn = true;
        if (hasBudget) {
            acknowledge(input.durableTicket);
            int submissions = input.submissions.size();
            for (int i = 0; i < submissions; i++) {
                append();
            }
            if (submissions > 0) {
                inbox.release(submissions, (long) submissions * BYTES);
                released += submissions;
            }
            for (TurnInput.PeerInput peer : input.peerInputs) {
                for (byte[] frame : peer.frames()) {
                    violations.require(frame[0] == ++frames, "a frame is lost, repeated or out of order");
                    append();
                }
            }
            if (input.tick) {
                log.onTick();
            }
            batch.flush();
        }
        loop.stall();
        inTurn = false;
    }

    private void append() {
        lastTicket++;
        batch.append(lastTicket, new Proposal(lastTicket, new byte[BYTES]));
    }

    private void acknowledge(long ticket) {
        if (ticket > 0) {
            violations.require(ticket > acknowledgedTicket, "the durable ticket decreases");
            violations.require(ticket <= storage.durable(), "a write is acknowledged before it is durable");
            int count = (int) (ticket - acknowledgedTicket);
            acknowledgedTicket = ticket;
            loop.execute(() -> acknowledged += count);
        }
    }

    /** Checks the final state after {@link #run}, and returns the first violation or null. */
    @Nullable
    String firstViolation() {
        if (fsyncFails) {
            violations.require(failure instanceof IOException, "the engine did not receive the disk's error");
        } else {
            violations.require(failure == null, "the engine failed: " + failure);
            violations.require(storage.durable() == lastTicket, "the log writer closed before all writes were durable");
            violations.require(log.queuedBytes() == 0, "the log writer has lost count of its bytes");
        }
        violations.require(inbox.pending() == accepted.get() - released, "the inbox has lost count of its submissions");
        return violations.first();
    }
}
