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

/** Three servers see a deadlock, and the leader of the moment ends it: one wait fails, once, whoever leads. */
@ThreeServerTestBase
@Tag("e2e")
class DeadlockIT {
    private static final AcquireOptions AGREED = AcquireOptions.waitForever().withFailOnDeadlock(true);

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

    /** What happens while two wait for each other. */
    private interface Meanwhile {
        void happens() throws Exception;
    }

    /** Gives what the one is told whose wait fails. */
    private String waitForEachOther(String name, Meanwhile meanwhile) throws Exception {
        String first = name + "/1";
        String second = name + "/2";
        try (LockLease annHas = ann.lock(first).acquire();
                LockLease bobHas = bob.lock(second).acquire()) {
            CompletableFuture<LockLease> annWaits =
                    ann.lock(second).acquireAsync(AGREED).toCompletableFuture();
            awaitWaiting(second);
            CompletableFuture<LockLease> bobWaits =
                    bob.lock(first).acquireAsync(AGREED).toCompletableFuture();
            meanwhile.happens();
            Throwable failure = catchThrowable(() -> Waiting.get(bobWaits));
            assertThat(failure).as("the youngest").hasCauseInstanceOf(LockUnavailableException.class);
            annHas.ensureValid();
            assertThat(annWaits).as("one is enough").isNotDone();
            bobHas.close();
            Waiting.get(annWaits).close();
            return failure.getCause().getMessage();
        }
    }

    private void awaitWaiting(String lock) {
        Waiting.until(
                "somebody waits for " + lock, () -> ann.lock(lock).inspect().size() == 2);
    }

    private List<String> reasons() throws Exception {
        return StockClients.children(cluster.servers(), "/latchkey/deadlocks");
    }

    /** How many it has found since it started. */
    private int foundBy(int node) throws IOException, InterruptedException {
        HttpRequest ask = HttpRequest.newBuilder(URI.create(cluster.api(node) + "/metrics"))
                .build();
        return http.send(ask, BodyHandlers.ofLines())
                .body()
                .filter(line -> line.startsWith("latchkey_lock_deadlocks_total "))
                .mapToInt(line -> Integer.parseInt(line.substring(line.indexOf(' ') + 1)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void one_wait_fails_though_the_leader_is_killed_before_or_while_it_ends_the_deadlock() throws Exception {
        Set<String> others = Set.copyOf(reasons());
        assertThat(waitForEachOther("calm", () -> {})).contains("deadlock: ", "holds calm/1 and waits for calm/2");
        waitForEachOther("unseen", () -> {
            awaitWaiting("unseen/1");
            cluster.kill(IntStream.of(cluster.leader()));
        });
        cluster.startMissing();
        int leader = cluster.leader();
        int before = foundBy(leader);
        waitForEachOther("seen", () -> {
            Waiting.until("the leader sees it", () -> foundBy(leader) > before);
            cluster.kill(IntStream.of(leader));
        });
        assertThat(reasons())
                .filteredOn(reason -> !others.contains(reason))
                .as("one for each")
                .hasSize(3);
    }
}
