package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The Python and Node.js samples, the documented examples and the libraries behave as documented. */
@Tag("e2e")
class OtherLanguagesIT {
    /** The heartbeat interval is a third of this. */
    private static final int SESSION_SECONDS = 6;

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

    /** The lock name requires URL encoding. */
    @ParameterizedTest
    @EnumSource
    void sample_and_example_workers_wait_for_the_lock_and_release_it(Language language) throws Exception {
        String lock = "orders#42/ä b%3F?";
        String worker = language.sample("lock").replace("nightly-report", lock);
        String example = language.example(0).replace("nightly-report", lock);
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease java = client.lock(lock).acquire();
                Program first = language.start(dir, "worker", worker, cluster.api(1));
                Program second = language.startExample(dir, "example", example, cluster.api(1))) {
            Waiting.until(
                    "the waiters are queued", () -> client.lock(lock).inspect().size() == 3);
            assertThat(first.output() + second.output()).doesNotContain("page");
            java.close();
            for (Program each : List.of(first, second)) {
                each.awaitOutput("page 2 with token ");
                assertThat(each.awaitExit()).as(each.output()).isZero();
            }
            assertThat(client.lock(lock).tryAcquire()).isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource
    void holder_detects_a_lost_lock_at_the_next_heartbeat(Language language) throws Exception {
        try (Program worker = language.start(dir, "taken", language.programWithLockCheck(), cluster.api(1));
                Program library = language.driver(dir, cluster.api(1), SESSION_SECONDS)) {
            library.sendLine("lock taken/2");
            library.awaitOutput("has taken/2");
            worker.awaitOutput("has it");
            for (String queue : List.of("/locks/taken/1", "/locks/taken/2")) {
                String entry = StockClients.children(cluster.server(1), queue).get(0);
                StockClients.remove(cluster.server(1), queue + "/" + entry);
            }
            worker.sendLine("");
            worker.awaitOutput("lost it");
            assertThat(worker.awaitExit()).as(worker.output()).isZero();
            library.awaitOutput("lost taken/2 since it was force-released");
        }
    }

    @ParameterizedTest
    @EnumSource
    void subscribers_see_each_release_atomically_and_resume_after_a_restart(Language language) throws Exception {
        String namespace = "followed-by-" + language;
        try (ConfigClient client = TolerantClients.configClient(cluster.server(1));
                Program page = language.start(dir, "follower", language.sample("watch"), cluster.api(1), namespace);
                Program library = language.driver(dir, cluster.api(1), SESSION_SECONDS)) {
            library.sendLine("view " + namespace);
            List<Program> both = List.of(page, library);
            awaitValues(both, Map.of());
            for (int i = 0; i < 20; i++) {
                client.release()
                        .put(namespace + "/host", "host-" + i)
                        .put(namespace + "/größe/ä b", "host-" + i)
                        .publish()
                        .toCompletableFuture()
                        .join();
            }
            awaitValues(both, Map.of("host", "host-19", "größe/ä b", "host-19"));
            assertThat(both)
                    .allSatisfy(subscriber -> assertThat(values(subscriber))
                            .allSatisfy(values -> assertThat(values.get("host")).isEqualTo(values.get("größe/ä b"))));
            client.remove(namespace + "/host").toCompletableFuture().join();
            awaitValues(both, Map.of("größe/ä b", "host-19"));
            cluster.restart(1);
            try (ZooKeeper stock = StockClients.connect(cluster.server(1))) {
                byte[] picture = {(byte) 0xff, 0};
                stock.create("/config/" + namespace + "/picture", picture, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            client.publish(namespace + "/after", "40").toCompletableFuture().join();
            awaitValues(both, Map.of("größe/ä b", "host-19", "after", "40"));
            assertThat(both)
                    .allSatisfy(subscriber -> assertThat(subscriber.output()).containsPattern("skipping .*picture"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void documented_view_example_prints_published_values(Language language) throws Exception {
        String namespace = "shown-to-" + language;
        String example = language.example(1).replace("\"orders\"", "\"" + namespace + "\"");
        try (ConfigClient client = TolerantClients.configClient(cluster.server(1));
                Program subscriber = language.startExample(dir, "view", example, cluster.api(1))) {
            subscriber.awaitOutput("at most 20");
            client.publish(namespace + "/pool.max", "30").toCompletableFuture().join();
            subscriber.awaitOutput("now {");
            assertThat(subscriber.output()).containsPattern("now .*pool.max.*30");
        }
    }

    @Test
    void documented_await_using_example_releases_the_lock() throws Exception {
        String example = Language.NODE.example(2).replace("nightly-report", "disposed");
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                Program program = Language.NODE.startExample(dir, "using", example, cluster.api(1))) {
            assertThat(program.awaitExit()).as(program.output()).isZero();
            assertThat(program.output()).containsSubsequence("working with token ", "released");
            assertThat(client.lock("disposed").tryAcquire()).isPresent();
        }
    }

    /** The stub always gives the same response: a redirect, as from a proxy, or 401, as for an unknown access token. */
    @ParameterizedTest
    @EnumSource
    void redirect_and_invalid_token_errors_are_reported(Language language) throws Exception {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String address = "http://127.0.0.1:" + other.getAddress().getPort();
        byte[] unknown = "{\"type\": \"urn:latchkey:problem:sign-in-required\", \"detail\": \"the token has ended\"}"
                .getBytes(StandardCharsets.UTF_8);
        other.createContext("/moved/", exchange -> {
            exchange.getResponseHeaders().set("Location", address + "/elsewhere/");
            exchange.sendResponseHeaders(302, -1);
        });
        other.createContext("/", exchange -> {
            exchange.sendResponseHeaders(401, unknown.length);
            exchange.getResponseBody().write(unknown);
            exchange.close();
        });
        other.start();
        String worker = language.sample("lock");
        String example = language.example(0);
        for (String path : List.of("/moved", "/signed-out")) {
            String expected = path.equals("/moved") ? address + "/elsewhere/" : "the token has ended";
            try (Program page = language.start(dir, "refused", worker, address + path);
                    Program library = language.startExample(dir, "refused-too", example, address + path);
                    Program subscriber =
                            language.start(dir, "stays", language.sample("watch"), address + path, "orders")) {
                for (Program each : List.of(page, library)) {
                    assertThat(each.awaitExit()).isNotZero();
                    assertThat(each.output()).contains(expected);
                }
                subscriber.awaitOutput(expected);
            }
        }
        other.stop(0);
    }

    /** No other client can acquire the lock while the server is paused, but the holder cannot know that. */
    @ParameterizedTest
    @EnumSource
    void lock_is_lost_when_no_server_responds_in_time(Language language) throws Exception {
        try (Program library = language.driver(dir, cluster.api(1), 2)) {
            library.sendLine("lock frozen");
            library.awaitOutput("has frozen");
            cluster.program(1).freeze();
            try {
                library.awaitOutput("lost frozen since no server responded in time");
            } finally {
                cluster.program(1).thaw();
            }
            library.sendLine("lock again");
            library.awaitOutput("has again");
        }
    }

    private static void awaitValues(List<Program> subscribers, Map<String, String> expected) {
        for (Program subscriber : subscribers) {
            Waiting.until("the subscriber has " + expected, subscriber::output, () -> {
                List<Map<String, String>> all = values(subscriber);
                return all.get(all.size() - 1).equals(expected);
            });
        }
    }

    /** Returns every snapshot that the subscriber has printed, in order. */
    private static List<Map<String, String>> values(Program subscriber) {
        return subscriber
                .output()
                .lines()
                .filter(line -> line.matches("\\{.*}"))
                .map(line -> new JsonObject(line)
                        .stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> (String) entry.getValue())))
                .toList();
    }
}
