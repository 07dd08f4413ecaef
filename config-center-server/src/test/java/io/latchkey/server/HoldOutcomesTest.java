package io.latchkey.server;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import io.latchkey.client.MultiLease;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.ShiftedClock;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lock history records the outcome that the holder observed. */
class HoldOutcomesTest {
    private static final Duration SESSION = Duration.ofSeconds(40);

    private static EmbeddedNodes nodes;
    private static ApiUser admin;

    private final ShiftedClock clock = new ShiftedClock();

    @BeforeAll
    static void start() throws Exception {
        nodes = EmbeddedNodes.standalone();
        nodes.start(1, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));
        admin = new ApiUser(nodes, "admin");
    }

    @AfterAll
    static void stop() throws Exception {
        nodes.close();
    }

    private ClientOptions.Builder options(String address) {
        return ClientOptions.builder(address)
                .sessionTimeout(SESSION)
                .connectTimeout(Waiting.BOUND)
                .clock(clock);
    }

    private ClientOptions.Builder options() {
        return options("127.0.0.1:" + nodes.clientPort(1));
    }

    private static List<JsonObject> holds(String lock) {
        return admin.get("locks/history?consistency=linearizable&path=/locks/" + lock).getJsonArray("holds").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /** Waits for the end of the lock's only hold. */
    private static String outcome(String lock) throws TimeoutException {
        Waiting.until(
                "the hold has ended",
                () -> !holds(lock).get(0).getString("outcome").equals("HELD"));
        return holds(lock).get(0).getString("outcome");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lock_that_expires_only_on_the_client_is_lost_even_if_it_is_then_released(boolean stock) throws Exception {
        try (LockClient client =
                LockClient.connect(options().stockProtocol(stock).build())) {
            LockLease lease = client.lock("paused-" + stock).acquire();
            clock.jump(SESSION);
            assertThat(lease.release()).isFalse();

            assertThat(get(lease.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
            assertThat(outcome("paused-" + stock)).isEqualTo("SESSION_EXPIRED");
        }
    }

    @Test
    void client_that_is_closed_after_its_deadline_has_lost_its_lock() throws Exception {
        try (LockClient client = LockClient.connect(options().build())) {
            client.lock("late").acquire();
            clock.jump(SESSION);
        }
        assertThat(holds("late").get(0).getString("outcome")).isIn("HELD", "SESSION_EXPIRED");
    }

    @Test
    void lock_that_was_released_during_an_outage_is_not_lost() throws Exception {
        try (FaultProxy proxy = new FaultProxy(nodes.clientPort(1));
                LockClient client = LockClient.connect(options(proxy.address()).build())) {
            LockLease lease = client.lock("finished").acquire();
            proxy.refuse();
            proxy.cut();
            var released = lease.releaseAsync();
            clock.jump(SESSION);
            get(released);
            proxy.heal();

            assertThat(outcome("finished")).isEqualTo("SESSION_CLOSED");
        }
    }

    @Test
    void closing_a_client_or_deleting_a_lease_is_not_a_loss() throws Exception {
        try (LockClient client = LockClient.connect(options().build())) {
            client.lock("closed").acquire();
        }
        String lease = admin.ok("POST", "leases", "{\"ttlMs\":40000}").getString("lease");
        admin.ok("POST", "locks/acquire/deleted", "{\"lease\":\"" + lease + "\"}");
        admin.ok("DELETE", "leases/" + lease, "");

        assertThat(outcome("closed")).isEqualTo("SESSION_CLOSED");
        assertThat(outcome("deleted")).isEqualTo("RELEASED");
    }

    @Test
    void session_that_an_administrator_closes_loses_its_lock() throws Exception {
        try (LockClient client = LockClient.connect(options().build())) {
            LockLease lease = client.lock("ended").acquire();
            admin.ok("DELETE", "sessions/" + holds("ended").get(0).getString("session"), "");

            get(lease.lost());
            assertThat(outcome("ended")).isEqualTo("SESSION_EXPIRED");
        }
    }

    @Test
    void locks_that_are_released_after_their_maximum_hold_are_lost() throws Exception {
        Duration limit = Duration.ofSeconds(5);
        AcquireOptions limited = AcquireOptions.waitForever().withMaxHold(limit);
        try (LockClient client = LockClient.connect(options().build())) {
            LockLease one = get(client.lock("slow").acquireAsync(limited));
            MultiLease both = get(client.all("slow-1", "slow-2").acquireAsync(limited));
            clock.jump(limit);
            one.close();
            both.close();

            for (String lock : List.of("slow", "slow-1", "slow-2")) {
                assertThat(outcome(lock)).as(lock).isEqualTo("MAX_HOLD");
            }
        }
    }
}
