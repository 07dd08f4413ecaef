package io.latchkey.zab.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.StepwiseLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal passes between the log thread and an event loop, which is the test thread here. */
class LoopWritesTest {
    private static final int SEGMENT_BYTES = 1 << 20;

    @TempDir
    Path dir;

    private final StepwiseLoop loop = new StepwiseLoop();
    private final Inbox inbox = new Inbox(1, 1 << 20, PeerTransport.none());
    private final TurnInput input = new TurnInput();
    private DiskStorage storage;
    private LogWriter writer;
    private JournalBatch batch;
    private long last; // ticket
    private long zxid = 1L << 32;

    @BeforeEach
    void start() throws IOException {
        storage = open();
        storage.recover();
        writer = new LogWriter("log", storage, inbox, loop, System::nanoTime);
        writer.start();
        batch = new JournalBatch(writer);
        batch.add(++last, new JournalRecord.Epochs(1, 1, 1));
        batch.flush();
        assertThat(durable())
                .as("the log thread writes records other than transactions")
                .isEqualTo(last);
    }

    private DiskStorage open() throws IOException {
        return DiskStorage.open(new DiskConfig(dir, dir, SEGMENT_BYTES, 64 << 10, false, 0));
    }

    private void write(int bytes) {
        last++;
        batch.append(last, new Proposal(++zxid, new byte[bytes]));
        batch.flush();
    }

    /** Waits until a ticket becomes durable, and returns the latest durable ticket. */
    private long durable() {
        inbox.take(input);
        return input.durableTicket;
    }

    /** Writes until the loop gets a write. It gets none while the next segment is being prepared. */
    private void writeOnLoop() {
        write(100);
        while (loop.waiting() == 0) {
            assertThat(durable()).isEqualTo(last);
            write(100);
        }
    }

    @Test
    void writes_arriving_during_an_event_loop_write_are_batched() throws IOException {
        writeOnLoop();
        long first = last;
        write(100);
        write(100);
        assertThat(loop.waiting()).isEqualTo(1);
        loop.end();
        assertThat(durable()).isEqualTo(first);
        assertThat(loop.waiting()).isEqualTo(1);
        loop.end();
        assertThat(durable()).isEqualTo(first + 2);
        write(60_000);
        write(60_000);
        write(60_000);
        if (loop.waiting() > 0) {
            loop.end();
        }
        long durableTicket = durable();
        while (durableTicket < last) { // two such writes exceed the loop's limit
            durableTicket = durable();
        }
        assertThat(loop.waiting()).isZero();
        closeAndCheck();
    }

    @Test
    void log_thread_and_event_loop_alternate_across_many_segments() throws IOException {
        long onLoop = 0;
        for (int i = 0; i < 5_000; i++) {
            write(i % 7 == 0 ? 5_000 : 300);
            if (i % 11 == 0) {
                batch.add(++last, new JournalRecord.Epochs(1, 1, 1));
                batch.flush();
            }
            long durableTicket = 0;
            while (durableTicket < last) {
                if (loop.waiting() > 0) {
                    loop.end();
                    onLoop++;
                }
                durableTicket = durable();
            }
        }
        assertThat(onLoop).isGreaterThan(2_500);
        closeAndCheck();
    }

    private void closeAndCheck() throws IOException {
        writer.close();
        storage.close();
        try (DiskStorage again = open()) {
            assertThat(again.recover().log().stream().mapToLong(Proposal::zxid).max())
                    .hasValue(zxid);
        }
    }

    @Test
    void log_thread_releases_the_journal_before_it_runs_a_turn() throws IOException {
        writeOnLoop();
        loop.end();
        assertThat(durable()).isEqualTo(last);
        CompletableFuture<Void> turnStarted = new CompletableFuture<>();
        CompletableFuture<Void> resume = new CompletableFuture<>();
        inbox.init(
                () -> {
                    turnStarted.complete(null);
                    resume.join();
                },
                () -> false);
        inbox.acceptSubmissions();
        Thread engine = new Thread(() -> inbox.take(input));
        engine.setDaemon(true);
        engine.start();
        Waiting.until(() -> engine.getState() == Thread.State.WAITING); // so that the log thread runs the next turn
        batch.add(++last, new JournalRecord.Epochs(1, 1, 1));
        batch.flush();
        turnStarted.join();
        write(100);
        int onLoop = loop.waiting();
        resume.complete(null);
        assertThat(onLoop).isEqualTo(1);
        loop.end();
        closeAndCheck();
    }

    @Test
    void failed_event_loop_write_stops_the_server() throws IOException {
        writeOnLoop();
        loop.fail(new IOException("on fire"));
        inbox.take(input);
        assertThat(input.failure).hasMessageContaining("on fire").hasMessageContaining("The server stops");
        write(100);
        assertThat(loop.waiting()).isZero();
        writer.close();
        storage.close();
    }

    @Test
    void close_waits_for_pending_event_loop_writes() throws IOException {
        writeOnLoop();
        write(100);
        CompletableFuture<Void> closed = CompletableFuture.runAsync(writer::close);
        while (loop.waiting() > 0) {
            assertThat(closed).isNotDone();
            loop.end();
        }
        closed.join();
        assertThat(durable()).isEqualTo(last);
        closeAndCheck();
    }
}
