package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All three servers detect a deadlock, and the current leader breaks it. Exactly one wait fails, even if the leader
 * changes.
 */
@ThreeServerTestBase
@Tag("long")
class DeadlockIT {
    private static final AcquireOptions FAIL_ON_DEADLOCK =
            AcquireOptions.waitForever().withFailOnDeadlock(true);

    private final HttpClient http = HttpClient.newHttpClient();
    private Cluster cluster;
    private LockClient ann;
    private LockClient bob;

    @BeforeEach
    void start(Cluster shared) {
        cluster = shared;
        ann = TolerantClients.lockClient(cluster.servers());
        bob = TolerantClients.lockClient(cluster.servers());
    }

    @AfterEach
    void stop() {
        ann.close();
        bob.close();
    }

    /** An action that runs while the two clients wait for each other. */
    private interface Action {
        void run() throws Exception;
    }

    /** Creates a deadlock and returns the message of the wait that fails. */
    private String waitForEachOther(String name, Action duringDeadlock) throws Exception {
        String first = name + "/1";
        String second = name + "/2";
        try (LockLease annLease = ann.lock(first).acquire();
                LockLease bobLease = bob.lock(second).acquire()) {
            CompletableFuture<LockLease> annWaits =
                    ann.lock(second).acquireAsync(FAIL_ON_DEADLOCK).toCompletableFuture();
            awaitWaiting(second);
            CompletableFuture<LockLease> bobWaits =
                    bob.lock(first).acquireAsync(FAIL_ON_DEADLOCK).toCompletableFuture();
            duringDeadlock.run();
            Throwable failure = catchThrowable(() -> Waiting.get(bobWaits));
            assertThat(failure).as("the youngest waiter").hasCauseInstanceOf(LockUnavailableException.class);
            annLease.ensureValid();
            assertThat(annWaits).as("only one wait fails").isNotDone();
            bobLease.close();
            Waiting.get(annWaits).close();
            return failure.getCause().getMessage();
        }
    }

    private void awaitWaiting(String lock) {
        Waiting.until(
                "a waiter is queued for " + lock, () -> ann.lock(lock).inspect().size() == 2);
    }

    private List<String> reasons() throws Exception {
        return StockClients.children(cluster.servers(), "/latchkey/deadlocks");
    }

    /** Returns the number of deadlocks that a server has detected since it started. */
    private int deadlocksDetectedBy(int server) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.api(server) + "/metrics"))
                .build();
        return http.send(request, BodyHandlers.ofLines())
                .body()
                .filter(line -> line.startsWith("latchkey_lock_deadlocks_total "))
                .mapToInt(line -> (int) Double.parseDouble(line.substring(line.indexOf(' ') + 1)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void deadlock_fails_exactly_one_wait_even_if_the_leader_is_killed() throws Exception {
        Set<String> others = Set.copyOf(reasons());
        assertThat(waitForEachOther("calm", () -> {})).contains("deadlock: ", "holds calm/1 and waits for calm/2");
        waitForEachOther("unseen", () -> {
            awaitWaiting("unseen/1");
            cluster.kill(IntStream.of(cluster.leader()));
        });
        cluster.startMissing();
        int leader = cluster.leader();
        int before = deadlocksDetectedBy(leader);
        waitForEachOther("seen", () -> {
            Waiting.until("the leader detects the deadlock", () -> deadlocksDetectedBy(leader) > before);
            cluster.kill(IntStream.of(leader));
        });
        assertThat(reasons())
                .filteredOn(reason -> !others.contains(reason))
                .as("one reason per deadlock")
                .hasSize(3);
    }
}
