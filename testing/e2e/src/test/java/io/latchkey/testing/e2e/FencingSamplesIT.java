package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the fencing samples, and the sample that holds a lock with only curl. */
@Tag("e2e")
class FencingSamplesIT {
    private static final Path LOCK_WITH_CURL = Repository.ROOT.resolve("samples/src/main/shell/lock-with-curl.sh");
    /** Longer than any wait in these tests. */
    private static final String LONG = "600";

    @TempDir
    static Path dir;

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.started(dir, 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Program sample(String output, String... arguments) {
        return Program.sample(dir.resolve(output), cluster.server(1), arguments);
    }

    @Test
    void database_rejects_a_paused_holder_that_lost_its_lock() throws Exception {
        try (Program sample = sample("fence", "fence", "--session", "8")) {
            sample.awaitOutput("worker-1 has checked that it holds the lock");
            sample.awaitOutput("worker-2 has written");
            sample.awaitOutput("worker-1 was rejected");
            sample.awaitOutput("the balance is 70, last written by worker-2");
            assertThat(sample.awaitExit()).isZero();
        }
    }

    @Test
    void server_rejects_a_guarded_write_after_the_maximum_hold_time() throws Exception {
        try (Program sample = sample("guard", "guard", "--seconds", "6")) {
            sample.awaitOutput("written: step 1");
            sample.awaitOutput("LOST: MAX_HOLD");
            sample.awaitOutput("REJECTED by the server");
            assertThat(sample.awaitExit()).isZero();
        }
    }

    private static Program shell(String name, String... arguments) {
        Tools.require("curl");
        List<String> command = new ArrayList<>(List.of("sh", LOCK_WITH_CURL.toString()));
        command.addAll(List.of(arguments));
        return Program.start(dir.resolve(name), command, Map.of());
    }

    @Test
    void curl_sample_acquires_and_releases_a_lock() throws Exception {
        try (Program first = shell("curl-1", "it/curl", "3", cluster.api(1))) {
            first.awaitOutput("lock acquired. Fencing token: ");
            try (Program second = shell("curl-2", "it/curl", "0", "http://127.0.0.1:" + Ports.free(), cluster.api(1))) {
                second.awaitOutput("acquiring lock");
                second.awaitOutput("lock acquired");
                assertThat(first.awaitExit()).isZero();
                assertThat(first.output()).contains("released: true");
                assertThat(second.awaitExit()).isZero();
            }
        }
    }

    @Test
    void curl_sample_detects_that_its_lock_entry_was_removed() throws Exception {
        try (Program holder = shell("curl-3", "it/taken", LONG, cluster.api(1))) {
            holder.awaitOutput("lock acquired. Fencing token: ");
            String queue = "/locks/it/taken";
            StockClients.remove(
                    cluster.server(1),
                    queue + "/"
                            + StockClients.children(cluster.server(1), queue).get(0));
            assertThat(holder.awaitExit()).isEqualTo(1);
            assertThat(holder.output()).contains("LOST: ");
        }
    }
}
