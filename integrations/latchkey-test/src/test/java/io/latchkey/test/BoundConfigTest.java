package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigDefault;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests records that are bound to the keys of a namespace and updated atomically. */
@LatchkeyTest(sessionTimeoutMillis = 30_000)
class BoundConfigTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    record Range(
            @ConfigDefault("0") int min,
            @ConfigDefault("10") int max) {
        Range {
            if (min > max) {
                throw new IllegalArgumentException("min is above max");
            }
        }
    }

    record Required(String url) {}

    private static final Semaphore ENTERED = new Semaphore(0);
    private static final Semaphore MAY_RETURN = new Semaphore(0);

    record Endpoint(@ConfigDefault("near") String host) {
        Endpoint {
            if (host.equals("far")) { // Like a name lookup that gets no answer.
                ENTERED.release();
                MAY_RETURN.acquireUninterruptibly();
            }
        }
    }

    record Resolved(@ConfigDefault("near") String host) {
        Resolved {
            if (host.startsWith("far")) { // Like a slow name lookup, which is still shorter than the event loop waits.
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, 400, TimeUnit.MILLISECONDS)
                        .join();
            }
        }
    }

    private static String delivery(LatchkeyServer server, String namespace) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.httpUrl() + "/api/v1/namespaces/" + namespace + "/delivery"))
                .build();
        return HTTP.sendAsync(request, BodyHandlers.ofString()).join().body();
    }

    @Test
    void keys_of_one_release_update_the_record_atomically(ConfigClient admin, ConfigClient service) throws Exception {
        try (ConfigView orders = service.view("orders").ready(Waiting.DEADLINE)) {
            ConfigValue<Range> range = orders.bind("range", Range.class);
            assertThat(orders.bind("range", Range.class)).isSameAs(range);
            assertThat(range.get()).isEqualTo(new Range(0, 10));
            BlockingQueue<Range> received = new LinkedBlockingQueue<>();
            range.onChange((before, now) -> received.add(now));
            for (int i = 1;
                    i <= 20;
                    i++) { // either key without the other would be rejected or cause an extra notification
                Waiting.get(admin.release()
                        .put("orders/range.min", String.valueOf(100 * i))
                        .put("orders/range/max", String.valueOf(100 * i + 50))
                        .publish());
                Range now = received.poll(Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
                assertThat(now).isEqualTo(new Range(100 * i, 100 * i + 50));
            }
            assertThat(orders.refused()).isEmpty();
        }
    }

    @Test
    void a_record_is_bound_again_only_for_the_keys_of_its_components(ConfigClient admin, ConfigClient service)
            throws Exception {
        try (ConfigView view = service.view("wide").ready(Waiting.DEADLINE)) {
            ConfigValue<Range> range = view.bind("", Range.class);
            Range first = range.get();
            BlockingQueue<String> changed = new LinkedBlockingQueue<>();
            view.onChange(change -> changed.add(change.key()));
            Waiting.get(admin.publish("wide/other", "1"));
            assertThat(changed.take()).isEqualTo("other");
            assertThat(range.get()).isSameAs(first);
            Waiting.get(admin.publish("wide/MAX", "20"));
            assertThat(changed.take()).isEqualTo("MAX");
            assertThat(range.get()).isEqualTo(new Range(0, 20));
        }
    }

    @Test
    void invalid_values_are_rejected_and_the_previous_record_is_kept(
            LatchkeyServer server, ConfigClient admin, ConfigClient service) throws Exception {
        Waiting.get(admin.publish("stock/range.min", "5"));
        try (ConfigView stock = service.view("stock").ready(Waiting.DEADLINE)) {
            ConfigValue<Range> range = stock.bind("range", Range.class);
            Waiting.get(admin.publish("stock/range.max", "a secret word"));
            Waiting.until("the value is rejected", () -> !stock.refused().isEmpty());
            Waiting.until(
                    "the rejection is reported",
                    () -> delivery(server, "stock").contains("range.max is not a 32-bit integer"));
            assertThat(delivery(server, "stock")).doesNotContain("secret");
            assertThat(range.get()).isEqualTo(new Range(5, 10));

            Waiting.get(admin.publish("stock/range.max", "4"));
            Waiting.until(
                    "the rejection reason changes",
                    () -> delivery(server, "stock").contains("min is above max"));
            assertThat(range.get()).isEqualTo(new Range(5, 10));

            Waiting.get(admin.publish("stock/range.min", "3")); // this makes the rejected key valid
            Waiting.until("no value is rejected", () -> stock.refused().isEmpty());
            assertThat(range.get()).isEqualTo(new Range(3, 4));
        }
    }

    @Test
    void record_has_a_value_when_its_own_client_has_published_it(ConfigClient client) throws Exception {
        try (ConfigView view = client.view("own").ready(Waiting.DEADLINE)) {
            ConfigValue<Endpoint> endpoint = view.bind("db", Endpoint.class);
            for (int i = 0; i < 50; i++) {
                String read = Waiting.get(client.publish("own/db.host", "host" + i)
                        .thenApply(_ -> endpoint.get().host()));
                assertThat(read).isEqualTo("host" + i);
            }
        }
    }

    @Test
    void blocked_constructor_delays_only_its_view(LatchkeyServer server, ConfigClient admin, LockClient locks)
            throws Exception {
        try (ConfigView view = ConfigClient.sharing(locks).view("slow").ready(Waiting.DEADLINE)) {
            ConfigValue<Endpoint> endpoint = view.bind("db", Endpoint.class);
            Waiting.get(admin.publish("slow/db.host", "far"));
            ENTERED.acquire();
            Waiting.get(admin.publish("slow/later", "1"));

            locks.lock("slow").acquire().release(); // The event loop is running.
            assertThat(view.snapshot()).isEmpty();
            assertThat(delivery(server, "slow")).contains("\"pending\":1");

            MAY_RETURN.release();
            Waiting.until("all is applied", () -> delivery(server, "slow").contains("\"applied\":1"));
            assertThat(endpoint.get().host()).isEqualTo("far");
            assertThat(view.get("later")).contains("1");
        }
    }

    /** The clock of an injected client would stop while its event loop waits. */
    @Test
    void many_changes_of_a_slow_record_do_not_cost_a_lock(LatchkeyServer server, ConfigClient admin) throws Exception {
        try (LockClient locks = LockClient.connect(server.connectString());
                ConfigView view = ConfigClient.sharing(locks).view("burst").ready(Waiting.DEADLINE);
                var lease = locks.lock("burst").acquire()) {
            ConfigValue<Resolved> endpoint = view.bind("db", Resolved.class);
            for (int i = 1; i <= 100; i++) {
                Waiting.get(admin.publish("burst/db.host", "far" + i));
            }
            Waiting.until("the record follows", () -> endpoint.get().host().equals("far100"));
            assertThat(lease.isValid()).isTrue();
        }
    }

    @Test
    void release_during_a_blocked_first_binding_does_not_block_the_event_loop(ConfigClient admin, LockClient locks)
            throws Exception {
        Waiting.get(admin.publish("first/db.host", "far"));
        try (ConfigView view = ConfigClient.sharing(locks).view("first").ready(Waiting.DEADLINE)) {
            CompletableFuture<ConfigValue<Endpoint>> endpoint =
                    CompletableFuture.supplyAsync(() -> view.bind("db", Endpoint.class), Thread::startVirtualThread);
            ENTERED.acquire();
            Waiting.get(admin.publish("first/db.host", "other"));

            locks.lock("first").acquire().release();

            MAY_RETURN.release();
            Waiting.until(
                    "the record follows", () -> endpoint.join().get().host().equals("other"));
        }
    }

    @Test
    void bind_fails_if_the_initial_values_are_invalid(ConfigClient service) throws Exception {
        try (ConfigView empty = service.view("empty").ready(Waiting.DEADLINE)) {
            assertThatThrownBy(() -> empty.bind("db", Required.class))
                    .isInstanceOf(ConfigFormatException.class)
                    .hasMessageContainingAll("empty/db", "db.url", "missing");
        }
    }

    @Test
    void failover_file_overrides_a_published_value_and_is_reported(
            LatchkeyServer server, ConfigClient admin, @TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("failover.properties"), "fixed/max=5");
        ConfigClient service = server.configClient("with-failover", options -> options.failoverFile(file));
        try (ConfigView view = service.view("fixed").ready(Waiting.DEADLINE)) {
            Waiting.get(admin.publish("fixed/max", "6"));
            Waiting.until(
                    "the rejection is reported", () -> delivery(server, "fixed").contains("failover file"));
            assertThat(view.getInt("max", 0)).isEqualTo(5);
        }
    }
}
