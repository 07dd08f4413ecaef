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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The programs that the pages on other languages show do what is said there, and so do the libraries. */
@Tag("e2e")
class OtherLanguagesIT {
    /** Its third is the time between two signs of life. */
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

    private static String here(String program) {
        return program.replace("http://localhost:8080", cluster.api(1));
    }

    /** The name is one that has to be encoded in an address. */
    @ParameterizedTest
    @EnumSource
    void workers_wait_for_their_lock_work_and_give_it_back(Language language) throws Exception {
        String lock = "orders#42/ä b%3F?";
        String worker = language.sample("lock").replace("nightly-report", lock);
        String example = here(language.example(0)).replace("nightly-report", lock);
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease java = client.lock(lock).acquire();
                Program first = language.start(dir, "worker", worker, cluster.api(1));
                Program second = language.start(dir, "example", example)) {
            Waiting.until("they wait", () -> client.lock(lock).inspect().size() == 3);
            assertThat(first.said() + second.said()).doesNotContain("page");
            java.close();
            for (Program each : List.of(first, second)) {
                each.awaitSaid("page 2 with token ");
                assertThat(each.awaitEnd()).as(each.said()).isZero();
            }
            assertThat(client.lock(lock).tryAcquire()).isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource
    void who_has_lost_a_lock_hears_of_it_with_the_next_sign_of_life(Language language) throws Exception {
        try (Program worker = language.start(dir, "taken", language.looking(), cluster.api(1));
                Program library = language.driver(dir, cluster.api(1), SESSION_SECONDS)) {
            library.tell("lock taken/2");
            library.awaitSaid("has taken/2");
            worker.awaitSaid("has it");
            for (String queue : List.of("/locks/taken/1", "/locks/taken/2")) {
                String entry = StockClients.children(cluster.server(1), queue).get(0);
                StockClients.remove(cluster.server(1), queue + "/" + entry);
            }
            worker.tell("");
            worker.awaitSaid("lost it");
            assertThat(worker.awaitEnd()).as(worker.said()).isZero();
            library.awaitSaid("lost taken/2 since it was force-released");
        }
    }

    @ParameterizedTest
    @EnumSource
    void followers_see_each_release_whole_also_after_the_server_was_away(Language language) throws Exception {
        String namespace = "followed-by-" + language;
        try (ConfigClient client = TolerantClients.configClient(cluster.server(1));
                Program page = language.start(dir, "follower", language.sample("watch"), cluster.api(1), namespace);
                Program library = language.driver(dir, cluster.api(1), SESSION_SECONDS)) {
            library.tell("view " + namespace);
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
                    .allSatisfy(follower -> assertThat(values(follower))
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
            assertThat(both).allSatisfy(follower -> assertThat(follower.said()).containsPattern("skipping .*picture"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_example_of_a_view_shows_what_is_published(Language language) throws Exception {
        String namespace = "shown-to-" + language;
        String example = here(language.example(1)).replace("\"orders\"", "\"" + namespace + "\"");
        try (ConfigClient client = TolerantClients.configClient(cluster.server(1));
                Program follower = language.start(dir, "view", example)) {
            follower.awaitSaid("at most 20");
            client.publish(namespace + "/pool.max", "30").toCompletableFuture().join();
            follower.awaitSaid("now {");
            assertThat(follower.said()).containsPattern("now .*pool.max.*30");
        }
    }

    /** Each answer is the same: of a proxy that sends everybody elsewhere, and of servers that don't know the token. */
    @ParameterizedTest
    @EnumSource
    void what_is_wrong_with_the_address_or_the_token_is_said(Language language) throws Exception {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String address = "http://127.0.0.1:" + other.getAddress().getPort();
        byte[] unknown = "{\"detail\": \"the token has ended\"}".getBytes(StandardCharsets.UTF_8);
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
            String words = path.equals("/moved") ? address + "/elsewhere/" : "the token has ended";
            try (Program page = language.start(dir, "refused", worker, address + path);
                    Program library = language.start(
                            dir, "refused-too", example.replace("http://localhost:8080", address + path));
                    Program follower =
                            language.start(dir, "stays", language.sample("watch"), address + path, "orders")) {
                for (Program each : List.of(page, library)) {
                    assertThat(each.awaitEnd()).isNotZero();
                    assertThat(each.said()).contains(words);
                }
                follower.awaitSaid(words);
            }
        }
        other.stop(0);
    }

    /** While it is frozen nobody can have the lock; but that is not known to who holds it. */
    @ParameterizedTest
    @EnumSource
    void a_lock_is_lost_when_no_server_answers_in_time(Language language) throws Exception {
        try (Program library = language.driver(dir, cluster.api(1), 2)) {
            library.tell("lock frozen");
            library.awaitSaid("has frozen");
            cluster.program(1).freeze();
            try {
                library.awaitSaid("lost frozen since no server responded in time");
            } finally {
                cluster.program(1).thaw();
            }
            library.tell("lock again");
            library.awaitSaid("has again");
        }
    }

    private static void awaitValues(List<Program> followers, Map<String, String> expected) {
        for (Program follower : followers) {
            Waiting.until("it has " + expected, follower::said, () -> {
                List<Map<String, String>> all = values(follower);
                return all.get(all.size() - 1).equals(expected);
            });
        }
    }

    /** All that it has had, one after the other. */
    private static List<Map<String, String>> values(Program follower) {
        return follower.said()
                .lines()
                .filter(line -> line.matches("\\{.*}"))
                .map(line -> new JsonObject(line)
                        .stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> (String) entry.getValue())))
                .toList();
    }
}
