package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.Attendance;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.DCounter;
import io.latchkey.client.DLock;
import io.latchkey.client.DSemaphore;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.Membership;
import io.latchkey.client.MultiLease;
import io.latchkey.client.MultiLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples behave as documented against a running server. */
@Tag("e2e")
class SamplesIT {
    /** Longer than any wait in these tests. */
    private static final String LONG = "600";

    @TempDir
    static Path dir;

    private static Cluster cluster;
    /** The competing client, which uses the samples' default names. */
    private static LockClient client;

    @BeforeAll
    static void start() {
        cluster = Cluster.started(dir, 1);
        client = TolerantClients.lockClient(cluster.server(1));
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    private static Program sample(String output, String... arguments) {
        return Program.sample(dir.resolve(output), cluster.server(1), arguments);
    }

    @Test
    void lock_sample_waits_for_the_holder_and_then_acquires() throws Exception {
        DLock door = client.lock("samples/door");
        LockLease first = door.acquire();
        try (Program sample = sample("lock", "lock", "--seconds", "1")) {
            sample.awaitOutput("acquiring lock");
            Waiting.until("the request is waiting", () -> door.inspect().size() == 2);
            assertThat(sample.output()).doesNotContain("lock acquired");
            first.close();
            sample.awaitOutput("lock acquired. Fencing token: 0x");
            door.acquire().close();
            sample.awaitOutput("released.");
            assertThat(sample.awaitExit()).isZero();
        }
    }

    @Test
    void rwlock_sample_shares_reads_and_downgrades_ahead_of_the_next_writer() throws Exception {
        LockLease first = client.readWriteLock("samples/catalog").readLock().acquire();
        try (Program second = sample("read", "rwlock", "read", "--seconds", LONG)) {
            second.awaitOutput("READING");
            try (Program downgrading = sample("downgrade", "rwlock", "downgrade", "--seconds", "1")) {
                awaitQueued("samples/catalog", 3);
                try (Program writer = sample("write", "rwlock", "write", "--seconds", LONG)) {
                    awaitQueued("samples/catalog", 4);
                    assertThat(downgrading.output()).doesNotContain("WRITING");
                    first.close();
                    second.interrupt();
                    downgrading.awaitOutput("WRITING with an exclusive lock. Fencing token: 0x");
                    downgrading.awaitOutput(
                            "READING after the downgrade"); // not queued after the writer, which would hold the lock
                    // for a long time
                    assertThat(downgrading.awaitExit()).isZero();
                    writer.awaitOutput("WRITING");
                }
            }
        }
    }

    private static void awaitQueued(String lock, int size) {
        Waiting.until(
                size + " entries are queued",
                () -> client.readWriteLock(lock).writeLock().inspect().size() == size);
    }

    @Test
    void multilock_sample_acquires_in_any_order_and_releases_on_ctrl_c() throws Exception {
        MultiLock both = client.all("it/7", "it/9");
        MultiLease first = both.acquire();
        try (Program sample = sample("multi", "multilock", "it/9", "it/7", "--seconds", LONG)) {
            awaitQueued("it/7", 2);
            awaitQueued("it/9", 2);
            assertThat(sample.output()).doesNotContain("all locks acquired");
            first.close();
            sample.awaitOutput("all locks acquired");
            assertThat(both.tryAcquire()).isEmpty();
            sample.interrupt();
            sample.awaitOutput("the session is closed");
            both.acquire().close();
        }
        try (Program sample = sample("multi-2", "multilock", "it/9", "it/7", "--seconds", "0")) {
            sample.awaitOutput("released.");
            assertThat(sample.awaitExit()).isZero();
        }
    }

    @Test
    void semaphore_sample_waits_for_a_free_permit() throws Exception {
        DSemaphore pool = client.semaphore("samples/pool", 2);
        try (LockLease first = pool.acquire();
                LockLease second = pool.acquire();
                Program third = sample("permit", "semaphore", "--seconds", "1")) {
            third.awaitOutput("of 2 permits");
            assertThat(third.output()).doesNotContain("permit acquired");
            first.close();
            third.awaitOutput("permit acquired");
            third.awaitOutput("permit released.");
            assertThat(third.awaitExit()).isZero();
            second.ensureValid();
        }
    }

    @Test
    void counter_sample_returns_each_number_once() throws Exception {
        DCounter tickets = client.counter("samples/ticket");
        List<String> numbers = new ArrayList<>();
        try (Program sample = sample("counter", "counter", "--seconds", "2")) {
            sample.awaitOutput("my number: ");
            for (int i = 0; i < 4; i++) {
                numbers.add(String.valueOf(tickets.increment()));
            }
            assertThat(sample.awaitExit()).isZero();
            numbers.addAll(numbers(sample.output()));
            assertThat(numbers).containsExactlyInAnyOrder("1", "2", "3", "4", "5", "6", "7", "8");
        }
    }

    private static List<String> numbers(String output) {
        return output.lines()
                .filter(line -> line.startsWith("my number: "))
                .map(line -> line.substring("my number: ".length()))
                .toList();
    }

    @Test
    void latch_sample_opens_when_the_count_reaches_zero() throws Exception {
        try (Program waiter = sample("latch", "latch", "wait", "--count", "2", "--seconds", LONG)) {
            waiter.awaitOutput("waiting for 2 (count set by this process)");
            try (Program done = sample("done", "latch", "done")) {
                assertThat(done.awaitExit()).isZero();
                assertThat(done.output()).contains("counted down; 1 remaining");
            }
            assertThat(waiter.output()).doesNotContain("OPEN");
            assertThat(client.latch("samples/ready").countDown()).isZero();
            waiter.awaitOutput("OPEN: the count has reached zero.");
            assertThat(waiter.awaitExit()).isZero();
        }
    }

    @Test
    void barrier_sample_pauses_work_while_the_barrier_is_closed() throws Exception {
        try (Program closing = sample("close", "barrier", "close")) {
            closing.awaitOutput("CLOSED.");
            assertThat(closing.awaitExit()).isZero(); // the barrier stays closed after the process exits
        }
        try (Program worker = sample("work", "barrier", "work", "--seconds", "1")) {
            worker.awaitOutput("closed; waiting");
            assertThat(worker.output()).doesNotContain("step");
            try (Program opening = sample("open", "barrier", "open")) {
                opening.awaitOutput("OPEN.");
            }
            worker.awaitOutput("step 1");
            assertThat(worker.awaitExit()).isZero();
        }
    }

    @Test
    void double_barrier_sample_enters_and_leaves_with_the_other_member() throws Exception {
        try (Program first = sample("shift", "double-barrier", "--seconds", "0", "--wait", LONG)) {
            first.awaitOutput("waiting for 2 members");
            assertThat(first.output()).doesNotContain("ENTERED:");
            Attendance second = client.doubleBarrier("samples/shift", 2)
                    .enter(Waiting.DEADLINE)
                    .orElseThrow();
            first.awaitOutput("done; waiting");
            assertThat(first.output()).contains("ENTERED:").doesNotContain("LEFT:");
            assertThat(second.leave(Waiting.DEADLINE)).isTrue();
            first.awaitOutput("LEFT: all members have finished.");
            assertThat(first.awaitExit()).isZero();
        }
    }

    @Test
    void group_sample_reports_members_that_join_and_leave() throws Exception {
        Membership ben = client.group("samples/workers").join("Ben".getBytes(StandardCharsets.UTF_8));
        try (Program anna = sample("anna", "group", "--as", "Anna")) {
            anna.awaitOutput("joined as ");
            anna.awaitOutput("  Anna");
            anna.awaitOutput("  Ben");
            ben.close();
            anna.awaitOutput("- " + ben.id());
        }
    }

    @Test
    void config_sample_prints_a_published_change() throws Exception {
        try (Program sample = sample("config", "config");
                ConfigClient config = ConfigClient.sharing(client)) {
            sample.awaitOutput("watching samples");
            Waiting.get(config.publish("samples/greetings.per.minute", "12"));
            sample.awaitOutput("* greetings.per.minute = 12");
            sample.awaitOutput("as a number: 6 -> 12");
        }
    }

    @Test
    void leader_latch_sample_runs_its_job_once_elected() throws Exception {
        try (LeaderElection first = client.election("samples/scheduler")) {
            Waiting.get(first.campaign());
            try (Program second = sample("leader-latch", "leader-latch")) {
                second.awaitOutput("standing by");
                Waiting.get(first.closeAsync());
                second.awaitOutput("running the job");
            }
        }
    }

    @Test
    void leader_sample_is_elected_after_the_leader_resigns() throws Exception {
        try (LeaderElection first = client.election("samples/captain")) {
            Waiting.get(first.campaign());
            try (Program second = sample("leader", "leader");
                    LeaderElection third = client.election("samples/captain")) {
                second.awaitOutput("waiting to be elected");
                first.close();
                second.awaitOutput("ELECTED, epoch");
                var next = third.campaign();
                second.terminate();
                Waiting.get(next);
            }
        }
    }
}
