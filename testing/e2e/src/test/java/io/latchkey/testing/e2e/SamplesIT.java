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
            sample.awaitSaid("acquiring lock");
            Waiting.until("it waits", () -> door.inspect().size() == 2);
            assertThat(sample.said()).doesNotContain("lock acquired");
            first.close();
            sample.awaitSaid("lock acquired. Fencing token: 0x");
            door.acquire().close();
            sample.awaitSaid("released.");
            assertThat(sample.awaitEnd()).isZero();
        }
    }

    @Test
    void rwlock_sample_shares_reads_and_downgrades_ahead_of_the_next_writer() throws Exception {
        LockLease first = client.readWriteLock("samples/catalog").readLock().acquire();
        try (Program second = sample("read", "rwlock", "read", "--seconds", LONG)) {
            second.awaitSaid("READING");
            try (Program downgrading = sample("downgrade", "rwlock", "downgrade", "--seconds", "1")) {
                awaitQueued("samples/catalog", 3);
                try (Program writer = sample("write", "rwlock", "write", "--seconds", LONG)) {
                    awaitQueued("samples/catalog", 4);
                    assertThat(downgrading.said()).doesNotContain("WRITING");
                    first.close();
                    second.interrupt();
                    downgrading.awaitSaid("WRITING with an exclusive lock. Fencing token: 0x");
                    downgrading.awaitSaid(
                            "READING after the downgrade"); // not queued after the writer, which would hold the lock
                    // for a long time
                    assertThat(downgrading.awaitEnd()).isZero();
                    writer.awaitSaid("WRITING");
                }
            }
        }
    }

    private static void awaitQueued(String lock, int size) {
        Waiting.until(
                size + " are in the queue",
                () -> client.readWriteLock(lock).writeLock().inspect().size() == size);
    }

    @Test
    void multilock_sample_acquires_in_any_order_and_releases_on_ctrl_c() throws Exception {
        MultiLock both = client.all("it/7", "it/9");
        MultiLease first = both.acquire();
        try (Program sample = sample("multi", "multilock", "it/9", "it/7", "--seconds", LONG)) {
            awaitQueued("it/7", 2);
            awaitQueued("it/9", 2);
            assertThat(sample.said()).doesNotContain("all locks acquired");
            first.close();
            sample.awaitSaid("all locks acquired");
            assertThat(both.tryAcquire()).isEmpty();
            sample.interrupt();
            sample.awaitSaid("the session is closed");
            both.acquire().close();
        }
        try (Program sample = sample("multi-2", "multilock", "it/9", "it/7", "--seconds", "0")) {
            sample.awaitSaid("released.");
            assertThat(sample.awaitEnd()).isZero();
        }
    }

    @Test
    void semaphore_sample_waits_for_a_free_permit() throws Exception {
        DSemaphore pool = client.semaphore("samples/pool", 2);
        try (LockLease first = pool.acquire();
                LockLease second = pool.acquire();
                Program third = sample("permit", "semaphore", "--seconds", "1")) {
            third.awaitSaid("of 2 permits");
            assertThat(third.said()).doesNotContain("permit acquired");
            first.close();
            third.awaitSaid("permit acquired");
            third.awaitSaid("permit released.");
            assertThat(third.awaitEnd()).isZero();
            second.ensureValid();
        }
    }

    @Test
    void counter_sample_returns_each_number_once() throws Exception {
        DCounter tickets = client.counter("samples/ticket");
        List<String> numbers = new ArrayList<>();
        try (Program sample = sample("counter", "counter", "--seconds", "2")) {
            sample.awaitSaid("my number: ");
            for (int i = 0; i < 4; i++) {
                numbers.add(String.valueOf(tickets.increment()));
            }
            assertThat(sample.awaitEnd()).isZero();
            numbers.addAll(numbers(sample.said()));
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
            waiter.awaitSaid("waiting for 2 (count set by this process)");
            try (Program done = sample("done", "latch", "done")) {
                assertThat(done.awaitEnd()).isZero();
                assertThat(done.said()).contains("counted down; 1 remaining");
            }
            assertThat(waiter.said()).doesNotContain("OPEN");
            assertThat(client.latch("samples/ready").countDown()).isZero();
            waiter.awaitSaid("OPEN: the count has reached zero.");
            assertThat(waiter.awaitEnd()).isZero();
        }
    }

    @Test
    void barrier_sample_pauses_work_while_the_barrier_is_closed() throws Exception {
        try (Program closing = sample("close", "barrier", "close")) {
            closing.awaitSaid("CLOSED.");
            assertThat(closing.awaitEnd()).isZero(); // the barrier stays closed after the process exits
        }
        try (Program worker = sample("work", "barrier", "work", "--seconds", "1")) {
            worker.awaitSaid("closed; waiting");
            assertThat(worker.said()).doesNotContain("step");
            try (Program opening = sample("open", "barrier", "open")) {
                opening.awaitSaid("OPEN.");
            }
            worker.awaitSaid("step 1");
            assertThat(worker.awaitEnd()).isZero();
        }
    }

    @Test
    void double_barrier_sample_enters_and_leaves_with_the_other_member() throws Exception {
        try (Program first = sample("shift", "double-barrier", "--seconds", "0", "--wait", LONG)) {
            first.awaitSaid("waiting for 2 members");
            assertThat(first.said()).doesNotContain("ENTERED:");
            Attendance second = client.doubleBarrier("samples/shift", 2)
                    .enter(Waiting.DEADLINE)
                    .orElseThrow();
            first.awaitSaid("done; waiting");
            assertThat(first.said()).contains("ENTERED:").doesNotContain("LEFT:");
            assertThat(second.leave(Waiting.DEADLINE)).isTrue();
            first.awaitSaid("LEFT: all members have finished.");
            assertThat(first.awaitEnd()).isZero();
        }
    }

    @Test
    void group_sample_reports_members_that_join_and_leave() throws Exception {
        Membership ben = client.group("samples/workers").join("Ben".getBytes(StandardCharsets.UTF_8));
        try (Program anna = sample("anna", "group", "--as", "Anna")) {
            anna.awaitSaid("joined as ");
            anna.awaitSaid("  Anna");
            anna.awaitSaid("  Ben");
            ben.close();
            anna.awaitSaid("- " + ben.id());
        }
    }

    @Test
    void config_sample_prints_a_published_change() throws Exception {
        try (Program sample = sample("config", "config");
                ConfigClient config = ConfigClient.sharing(client)) {
            sample.awaitSaid("watching samples");
            Waiting.get(config.publish("samples/greetings.per.minute", "12"));
            sample.awaitSaid("* greetings.per.minute = 12");
            sample.awaitSaid("as a number: 6 -> 12");
        }
    }

    @Test
    void leader_latch_sample_runs_its_job_once_elected() throws Exception {
        try (LeaderElection first = client.election("samples/scheduler")) {
            Waiting.get(first.campaign());
            try (Program second = sample("leader-latch", "leader-latch")) {
                second.awaitSaid("standing by");
                Waiting.get(first.closeAsync());
                second.awaitSaid("running the job");
            }
        }
    }

    @Test
    void leader_sample_is_elected_after_the_leader_resigns() throws Exception {
        try (LeaderElection first = client.election("samples/captain")) {
            Waiting.get(first.campaign());
            try (Program second = sample("leader", "leader");
                    LeaderElection third = client.election("samples/captain")) {
                second.awaitSaid("waiting to be elected");
                first.close();
                second.awaitSaid("ELECTED, epoch");
                var next = third.campaign();
                second.terminate();
                Waiting.get(next);
            }
        }
    }
}
