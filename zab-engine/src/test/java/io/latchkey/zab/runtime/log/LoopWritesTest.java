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

/** The journal goes between the log thread and an event loop; here it is this thread. */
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
        assertThat(durable()).as("what is no transaction is the log thread's").isEqualTo(last);
    }

    private DiskStorage open() throws IOException {
        return DiskStorage.open(new DiskConfig(dir, dir, SEGMENT_BYTES, 64 << 10, false, 0));
    }

    private void write(int bytes) {
        last++;
        batch.append(last, new Proposal(++zxid, new byte[bytes]));
        batch.flush();
    }

    /** The last ticket that has become durable since the last call; waits for one. */
    private long durable() {
        inbox.take(input);
        return input.durableTicket;
    }

    /** Until the loop gets the next write: it has none while the next segment is prepared. */
    private void writeOnLoop() {
        write(100);
        while (loop.waiting() == 0) {
            assertThat(durable()).isEqualTo(last);
            write(100);
        }
    }

    @Test
    void what_comes_while_the_loop_writes_follows_together() throws IOException {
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
        long told = durable();
        while (told < last) { // two of them are too much for the loop
            told = durable();
        }
        assertThat(loop.waiting()).isZero();
        closeAndCheck();
    }

    @Test
    void both_write_in_turns_through_many_segments() throws IOException {
        long onLoop = 0;
        for (int i = 0; i < 5_000; i++) {
            write(i % 7 == 0 ? 5_000 : 300);
            if (i % 11 == 0) {
                batch.add(++last, new JournalRecord.Epochs(1, 1, 1));
                batch.flush();
            }
            long told = 0;
            while (told < last) {
                if (loop.waiting() > 0) {
                    loop.end();
                    onLoop++;
                }
                told = durable();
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
    void the_log_thread_gives_it_back_before_it_answers() throws IOException {
        writeOnLoop();
        loop.end();
        assertThat(durable()).isEqualTo(last);
        CompletableFuture<Void> answers = new CompletableFuture<>();
        CompletableFuture<Void> goesOn = new CompletableFuture<>();
        inbox.init(
                () -> {
                    answers.complete(null);
                    goesOn.join();
                },
                () -> false);
        inbox.acceptSubmissions();
        Thread engine = new Thread(() -> inbox.take(input));
        engine.setDaemon(true);
        engine.start();
        Waiting.until(() -> engine.getState() == Thread.State.WAITING); // so that the log thread does the next turn
        batch.add(++last, new JournalRecord.Epochs(1, 1, 1));
        batch.flush();
        answers.join();
        write(100);
        int onLoop = loop.waiting();
        goesOn.complete(null);
        assertThat(onLoop).isEqualTo(1);
        loop.end();
        closeAndCheck();
    }

    @Test
    void a_write_that_fails_on_the_loop_stops_the_server() throws IOException {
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
    void to_close_waits_for_the_loop() throws IOException {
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
