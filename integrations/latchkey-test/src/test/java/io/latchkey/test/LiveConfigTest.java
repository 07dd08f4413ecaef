package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A config view receives changes from any interface. */
@LatchkeyTest(sessionTimeoutMillis = 6_000) // so that a publish does not time out on a busy machine
class LiveConfigTest {
    private final HttpClient http = HttpClient.newHttpClient();

    private HttpResponse<String> put(LatchkeyServer server, String key, String value) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.httpUrl() + "/api/v1/namespaces/orders/keys/" + key))
                .PUT(BodyPublishers.ofString(value))
                .build();
        return http.send(request, BodyHandlers.ofString());
    }

    private HttpResponse<String> get(LatchkeyServer server, String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(server.httpUrl() + path)).build(), BodyHandlers.ofString());
    }

    @Test
    void view_receives_a_change_published_by_a_client(ConfigClient admin, ConfigClient service) throws Exception {
        try (ConfigView orders = service.view("orders").ready(Waiting.DEADLINE)) {
            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            orders.onChange(change -> received.add(change.key() + "=" + change.after()));
            Waiting.get(admin.publish("orders/pool.max", "30"));
            assertThat(received.poll(Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo("pool.max=30");
            assertThat(orders.getInt("pool.max", 20)).isEqualTo(30);
        }
    }

    @Test
    void view_receives_a_change_published_over_http(LatchkeyServer server, ConfigClient service) throws Exception {
        try (ConfigView orders = service.view("orders").ready(Waiting.DEADLINE)) {
            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            orders.onChange(change -> received.add(change.key() + "=" + change.after()));
            assertThat(put(server, "color", "green").statusCode()).isIn(200, 201);
            assertThat(received.poll(Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo("color=green");
        }
    }

    @Test
    void partitioned_view_catches_up_after_the_partition_heals(
            LatchkeyServer server, ConfigClient admin, ConfigClient service) throws Exception {
        Waiting.get(admin.publish("orders/limit", "1"));
        try (ConfigView orders = service.view("orders").ready(Waiting.DEADLINE)) {
            server.partition(service);
            Waiting.until("the view is stale", () -> orders.state() == ConfigView.State.STALE);
            Waiting.get(admin.publish("orders/limit", "2"));
            assertThat(orders.getInt("limit", 0)).isEqualTo(1);
            server.heal();
            Waiting.until("the view has caught up", () -> orders.getInt("limit", 0) == 2);
            server.partition(service);
            Waiting.until("the view is stale again", () -> orders.state() == ConfigView.State.STALE);
            server.heal();
            Waiting.until("the view is live", () -> orders.state() == ConfigView.State.LIVE);
        }
    }

    @Test
    void large_value_round_trips_over_http(LatchkeyServer server) throws Exception {
        String large = "0123456789".repeat(90_000);
        assertThat(put(server, "large", large).statusCode()).isIn(200, 201);
        assertThat(get(server, "/api/v1/namespaces/orders/keys/large").body()).contains(large);
    }

    @Test
    void server_serves_the_admin_ui(LatchkeyServer server) throws Exception {
        assertThat(get(server, "/").body()).contains("<html");
    }
}
