package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts servers while configuration is published. No instance may miss a change. */
@ThreeServerTestBase
@Tag("e2e")
class SubscribersIT {
    private static final int SUBSCRIBERS = 30;
    /** Python, Node.js and {@code latchkey sync}. */
    private static final int HTTP_INSTANCES = 3;

    private static final String NAMESPACE = "followed";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path dir;

    private final List<Program> programs = new ArrayList<>();
    private Cluster cluster;
    private final List<RecordingSubscriber> subscribers = new ArrayList<>();

    @BeforeEach
    void useSharedCluster(Cluster shared) {
        cluster = shared;
    }

    @AfterEach
    void disconnect() {
        subscribers.forEach(RecordingSubscriber::close);
        programs.forEach(Program::close);
    }

    /** The number of values published between two restarts. */
    int publishesPerStep() {
        return 30;
    }

    private JsonObject delivery(int node) throws Exception {
        URI address = URI.create(cluster.api(node) + "/api/v1/namespaces/" + NAMESPACE + "/delivery");
        return new JsonObject(HTTP.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString())
                .body());
    }

    private void awaitDelivery(int applied, int refused) {
        Map<Integer, JsonObject> last = new TreeMap<>();
        Waiting.until(
                "each server reports that " + applied + " have the last change, and " + refused + " reject it",
                last::toString,
                () -> cluster.serverIds().allMatch(node -> {
                    JsonObject report = report(node);
                    last.put(node, report);
                    return report.getInteger("applied") == applied
                            && report.getInteger("refused") == refused
                            && report.getJsonArray("clients").size() == SUBSCRIBERS + HTTP_INSTANCES;
                }));
    }

    private JsonObject report(int node) {
        try {
            return delivery(node);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> violations() {
        return subscribers.stream()
                .flatMap(subscriber -> subscriber.violations().stream())
                .limit(10)
                .toList();
    }

    private void restart(int node, boolean kill, Publisher publisher) throws Exception {
        publisher.awaitMore(publishesPerStep());
        if (kill) {
            cluster.program(node).kill();
        } else {
            cluster.program(node).terminate();
            cluster.program(node).awaitExit();
        }
        publisher.awaitMore(publishesPerStep());
        cluster.startMissing();
    }

    @Test
    void subscribers_receive_atomic_releases_in_order_during_a_rolling_restart() throws Exception {
        try (Publisher publisher = new Publisher(cluster.servers(), NAMESPACE)) {
            for (int i = 0; i < SUBSCRIBERS; i++) {
                subscribers.add(new RecordingSubscriber(cluster.servers(), NAMESPACE, i));
            }
            startHttpInstances();
            int leader = cluster.leader();
            for (int node = 1; node <= cluster.size(); node++) {
                restart(node, node == leader, publisher);
            }
            publisher.awaitMore(publishesPerStep());
            int last = publisher.stop();
            long stoppedNanos = System.nanoTime();
            Map<String, String> values = Publisher.after(last);
            Waiting.until(
                    "all subscribers have number " + last,
                    () -> violations().toString(),
                    () -> subscribers.stream()
                            .allMatch(subscriber -> subscriber.view().snapshot().equals(values)));
            awaitDelivery(SUBSCRIBERS + HTTP_INSTANCES, 0);
            assertHttpInstancesHave(values);
            System.out.printf(
                    "%d numbers published while 3 servers restarted; %d ms after the last one all servers know that %d"
                            + " clients have it%n",
                    last, (System.nanoTime() - stoppedNanos) / 1_000_000, SUBSCRIBERS);
            assertThat(violations()).isEmpty();
            subscribers.get(0).view().refuse(Publisher.key(last), "too small");
            awaitDelivery(SUBSCRIBERS + HTTP_INSTANCES - 1, 1);
        }
        sendGrayReleaseToHttpInstances();
        distinguishCleanExitsFromACrash();
    }

    private void startHttpInstances() throws IOException {
        for (Language language : Language.values()) {
            Program driver = language.driver(dir, cluster.apis(), 30);
            programs.add(driver);
            driver.sendLine("view " + NAMESPACE);
        }
        programs.add(Program.latchkey(
                dir.resolve("sync.out"),
                List.of("sync", NAMESPACE, dir.resolve("files").toString(), "--api", cluster.apis())));
        Waiting.until(
                "the processes are registered as instances",
                () -> programs.stream().allMatch(program -> instance(1, program).isPresent()));
    }

    private Optional<JsonObject> instance(int node, Program program) {
        return report(node).getJsonArray("clients", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .filter(client -> client.getString("instance").startsWith(program.pid() + "@"))
                .findFirst();
    }

    private void assertHttpInstancesHave(Map<String, String> values) {
        for (Program driver : programs.subList(0, 2)) {
            String last =
                    driver.output().lines().filter(line -> line.startsWith("{")).reduce("", (earlier, later) -> later);
            assertThat(new JsonObject(last).getMap()).isEqualTo(values);
        }
        values.forEach(
                (key, value) -> assertThat(dir.resolve("files").resolve(key)).hasContent(value));
    }

    private void sendGrayReleaseToHttpInstances() throws InterruptedException {
        List<String> start =
                new ArrayList<>(List.of("gray", "start", NAMESPACE + "/canary", "tweet", "--api", cluster.apis()));
        for (Program program : programs) {
            start.addAll(
                    List.of("--instance", instance(1, program).orElseThrow().getString("instance")));
        }
        try (Program gray = Program.latchkey(dir.resolve("gray.out"), start)) {
            assertThat(gray.awaitExit()).as(gray.output()).isZero();
        }
        programs.subList(0, 2).forEach(driver -> driver.awaitOutput("tweet"));
        programs.get(2).awaitOutput("canary");
        awaitDelivery(SUBSCRIBERS + HTTP_INSTANCES - 1, 1);
        assertThat(subscribers)
                .allSatisfy(subscriber ->
                        assertThat(subscriber.view().get("canary")).isEmpty());
    }

    private void distinguishCleanExitsFromACrash() throws IOException, InterruptedException {
        Program python = programs.get(0);
        Program node = programs.get(1);
        Program sync = programs.get(2);
        python.sendLine("exit");
        sync.terminate();
        node.kill();
        Waiting.until(
                "each server lists only the crashed instance",
                () -> report(1).encode(),
                () -> cluster.serverIds()
                        .allMatch(server -> instance(server, python).isEmpty()
                                && instance(server, sync).isEmpty()
                                && instance(server, node)
                                        .filter(client ->
                                                client.getString("state").equals("offline"))
                                        .isPresent()));
    }
}
