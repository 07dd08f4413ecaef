package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers end and come back while configuration is published, and no application misses a change. */
@ThreeServerTestBase
@Tag("e2e")
class SubscribersIT {
    private static final int FOLLOWERS = 30;
    private static final String NAMESPACE = "followed";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private Cluster cluster;
    private final List<ConfigSubscriberProcess> followers = new ArrayList<>();

    @BeforeEach
    void start_what_a_test_has_killed(Cluster shared) {
        cluster = shared;
    }

    @AfterEach
    void disconnect() {
        followers.forEach(ConfigSubscriberProcess::close);
    }

    /** Numbers that are published between one restart and the next. */
    int some() {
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
                "each server knows that " + applied + " have the last change, and " + refused + " refuse it",
                last::toString,
                () -> cluster.nodes().allMatch(node -> {
                    JsonObject report = report(node);
                    last.put(node, report);
                    return report.getInteger("applied") == applied
                            && report.getInteger("refused") == refused
                            && report.getJsonArray("clients").size() == FOLLOWERS;
                }));
    }

    private JsonObject report(int node) {
        try {
            return delivery(node);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> mistakes() {
        return followers.stream()
                .flatMap(follower -> follower.mistakes().stream())
                .limit(10)
                .toList();
    }

    private void restart(int node, boolean withoutWarning, Publisher publisher) throws Exception {
        publisher.awaitMore(some());
        if (withoutWarning) {
            cluster.program(node).kill();
        } else {
            cluster.program(node).terminate();
            cluster.program(node).awaitEnd();
        }
        publisher.awaitMore(some());
        cluster.startMissing();
    }

    @Test
    void each_has_every_value_in_order_and_whole_releases_while_servers_restart() throws Exception {
        try (Publisher publisher = new Publisher(cluster.servers(), NAMESPACE)) {
            for (int i = 0; i < FOLLOWERS; i++) {
                followers.add(new ConfigSubscriberProcess(cluster.servers(), NAMESPACE, i));
            }
            int leader = cluster.leader();
            for (int node = 1; node <= cluster.size(); node++) {
                restart(node, node == leader, publisher);
            }
            publisher.awaitMore(some());
            int last = publisher.end();
            long ended = System.nanoTime();
            Map<String, String> values = Publisher.after(last);
            Waiting.until(
                    "all have number " + last,
                    () -> mistakes().toString(),
                    () -> followers.stream()
                            .allMatch(follower -> follower.view().snapshot().equals(values)));
            awaitDelivery(FOLLOWERS, 0);
            System.out.printf(
                    "%d numbers published while 3 servers restarted; %d ms after the last one all servers know that %d"
                            + " clients have it%n",
                    last, (System.nanoTime() - ended) / 1_000_000, FOLLOWERS);
            assertThat(mistakes()).isEmpty();
            followers.get(0).view().refuse(Publisher.key(last), "too small");
            awaitDelivery(FOLLOWERS - 1, 1);
        }
    }
}
