package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.metrics.ConfigViewMetrics;
import io.latchkey.client.metrics.LockClientMetrics;
import io.latchkey.test.LatchkeyServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The client's meters, without Spring. */
class MetricsTest {
    private static LatchkeyServer server;
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @BeforeAll
    static void start() {
        server = LatchkeyServer.builder().clientTimeout(Duration.ofSeconds(20)).start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private double gauge(String name, String... tags) {
        return registry.get("latchkey.client." + name).tags(tags).gauge().value();
    }

    private double lost(String reason) {
        return registry.get("latchkey.client.locks.lost")
                .tag("reason", reason)
                .functionCounter()
                .count();
    }

    @Test
    void lock_meters_count_held_waiting_and_lost_locks() throws Exception {
        LockClient client = server.lockClient("counted");
        LockClient other = server.lockClient("other");
        new LockClientMetrics(client).bindTo(registry);
        LockLease otherLease = other.lock("a").acquire();
        CompletableFuture<LockLease> waiting =
                client.lock("a").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        client.lock("a").tryAcquire();
        // a blocking call may return before the event loop updates the meters
        LockFixture.until("one request is waiting", () -> gauge("locks.waiting") == 1);
        assertThat(gauge("locks.held")).isZero();
        otherLease.close();
        LockLease ownLease = waiting.get();
        client.semaphore("pool", 2).acquire(2);
        client.readWriteLock("rw").writeLock().acquire();
        client.all("b", "c").acquire();
        LockFixture.until("five locks are held", () -> gauge("locks.held") == 5);
        assertThat(gauge("locks.waiting")).isZero();
        var waits = registry.get("latchkey.client.locks.wait").functionTimer();
        assertThat(waits.count()).isEqualTo(4);
        assertThat(waits.totalTime(TimeUnit.NANOSECONDS)).isPositive();

        ownLease.releaseAsync().toCompletableFuture().join();
        assertThat(gauge("locks.held")).isEqualTo(4);
        LockLease brief = client.lock("d")
                .tryAcquire(AcquireOptions.waitForever().withMaxHold(Duration.ofMillis(1)))
                .orElseThrow();
        brief.lost().toCompletableFuture().join();
        LockLease last = client.lock("e").acquire();
        server.expireSession(client);
        last.lost().toCompletableFuture().join();
        assertThat(gauge("locks.held")).isZero();
        assertThat(lost("max_hold")).isEqualTo(1);
        assertThat(lost("session_expired")).isEqualTo(4);
    }

    @Test
    void version_gauge_tracks_the_current_version_of_each_key() throws Exception {
        ConfigClient client = server.configClient("config");
        publish(client, "shop/greeting", "hello");
        ConfigView view = client.view("shop");
        new ConfigViewMetrics(view).bindTo(registry);
        awaitKeys("greeting");
        assertThat(gauge("config.live", "prefix", "shop")).isEqualTo(1);
        double before = gauge("config.version", "key", "greeting");

        publish(client, "shop/greeting", "good morning");
        publish(client, "shop/pool/max", "5");
        awaitKeys("greeting", "pool/max");
        assertThat(gauge("config.version", "key", "greeting")).isEqualTo(before + 1);

        client.remove("shop/greeting").toCompletableFuture().join();
        awaitKeys("pool/max");
    }

    private static void publish(ConfigClient client, String key, String value) {
        client.publish(key, value).toCompletableFuture().join();
    }

    /** Waits until exactly these keys have a version gauge. */
    private void awaitKeys(String... keys) {
        Set<String> known = Set.of();
        while (!known.equals(Set.of(keys))) {
            known = registry.find("latchkey.client.config.version").gauges().stream()
                    .map(gauge -> gauge.getId().getTag("key"))
                    .collect(Collectors.toSet());
        }
    }
}
