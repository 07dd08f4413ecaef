package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.Application;
import io.latchkey.client.AcquireOptions;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.test.LatchkeyServer;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * Tests the Spring Integration and ShedLock providers in one application that authenticates over TLS. The build runs
 * this test on two versions of Spring Boot.
 */
@Tag("e2e")
class ThirdPartyLockProvidersTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Path TLS = Path.of("../latchkey-test/src/test/tls");
    private static final String PASSWORD = "correct horse";

    /** A typical ShedLock task, without a schedule. */
    @Configuration
    @EnableSchedulerLock(defaultLockAtMostFor = "10m")
    static class Report {
        private final List<FencingToken> runs = new CopyOnWriteArrayList<>();
        private final CompletableFuture<String> leading = new CompletableFuture<>();
        private final LatchkeyLockProvider locks;

        Report(LatchkeyLockProvider locks) {
            this.locks = locks;
        }

        @SchedulerLock(name = "report", lockAtLeastFor = "1h", lockAtMostFor = "2h")
        void write() {
            runs.add(locks.token());
        }

        @EventListener
        void on(Elected term) {
            leading.complete(term.election());
        }

        List<FencingToken> runs() {
            return runs;
        }

        /** An accessor is required because ShedLock wraps this bean in a proxy whose fields are null. */
        CompletableFuture<String> leading() {
            return leading;
        }
    }

    private static LatchkeyServer server;
    private static LockClient other;
    private static String adminToken;
    private static ConfigurableApplicationContext context;

    @BeforeAll
    static void start() {
        server = LatchkeyServer.builder()
                .clientTimeout(Duration.ofSeconds(20))
                .tls(TLS.resolve("server.crt"), TLS.resolve("server.key"))
                .start();
        server.setRole("candidate", "lock election:scheduler");
        server.addUser("shop", PASSWORD, "service", "candidate");
        adminToken = server.addToken("operator", "admin");
        server.setRole("anonymous"); // no permissions
        other = client("other");
        context = SpringApplication.run(new Class<?>[] {Application.class, Report.class}, new String[] {
            "--latchkey.servers=" + server.tlsConnectString(),
            "--latchkey.tls.ca=" + TLS.resolve("server.crt"),
            "--latchkey.user=shop",
            "--latchkey.password=" + PASSWORD,
            "--latchkey.elections=scheduler",
            "--spring.application.name=shop"
        });
    }

    private static LockClient client(String name) {
        return server.lockClient(name, options -> options.credentials("shop", PASSWORD));
    }

    @AfterAll
    static void stop() {
        context.close();
        server.close();
    }

    private static LockRegistry registry() {
        return context.getBean(LockRegistry.class);
    }

    @Test
    void application_is_elected_leader() {
        assertThat(context.getBean(Report.class).leading().join()).isEqualTo("scheduler");
    }

    // ---- Spring Integration

    @Test
    void registry_lock_excludes_other_clients_and_is_reentrant_per_thread() throws Exception {
        registry().obtain(42).lock();
        Lock again = registry().obtain("42");
        assertThat(again.tryLock()).isTrue();
        assertThat(CompletableFuture.supplyAsync(again::tryLock, task -> new Thread(task).start())
                        .join())
                .isFalse();
        again.unlock();
        assertThat(other.lock("shop/integration/42").tryAcquire()).isEmpty();
        again.unlock();
        other.lock("shop/integration/42").acquire().close();
        assertThatThrownBy(again::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void registry_accepts_any_key_with_a_stable_string_form() {
        for (Object key : List.of("/var/in/a.csv", "订单", List.of("a", 1), "x".repeat(2000), "")) {
            Lock lock = registry().obtain(key);
            lock.lock();
            assertThat(CompletableFuture.supplyAsync(lock::tryLock, task -> new Thread(task).start())
                            .join())
                    .isFalse();
            lock.unlock();
        }
        assertThatThrownBy(() -> registry().obtain(new Object())).isInstanceOf(IllegalArgumentException.class);
        assertThat(registry().obtain(Path.of("a").toString())).hasToString("shop/integration/a");
    }

    @Test
    void lost_registry_lock_throws_until_unlocked_and_can_be_reacquired() throws Exception {
        RenewableLockRegistry registry = context.getBean(RenewableLockRegistry.class);
        Lock lock = registry.obtain("leader");
        assertThatThrownBy(() -> registry.renewLock("leader")).isInstanceOf(IllegalStateException.class);
        lock.lock();
        registry.renewLock("leader");
        LockLease later = context.getBean(LockClient.class).lock("later").acquire();
        server.expireSession(
                other.lock("later").inspect().holder().orElseThrow().sessionId());
        later.lost().toCompletableFuture().join();
        assertThatThrownBy(() -> registry.renewLock("leader")).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(lock::tryLock).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
        lock.lock();
        lock.unlock();
    }

    // ---- ShedLock

    private static LockConfiguration task(String name, Duration atMost, Duration atLeast) {
        return new LockConfiguration(Instant.now(), name, atMost, atLeast);
    }

    /** Force-releases the task's lock as an operator would. */
    private static void forceRelease(String task) throws Exception {
        String path = "/locks/shop/tasks/" + task;
        JsonObject holder = call(api("locks?path=" + path))
                .getJsonArray("locks")
                .getJsonObject(0)
                .getJsonArray("holders")
                .getJsonObject(0);
        assertThat(holder.getLong("minHoldUntilMs") - holder.getLong("sinceMs"))
                .isBetween(HOUR.toMillis() / 2, HOUR.toMillis());
        JsonObject body = JsonObject.of(
                "path", path, "entry", holder.getString("entry"), "token", holder.getString("token"), "reason", "test");
        call(api("locks/forced-releases")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.encode())));
    }

    private static HttpRequest.Builder api(String path) {
        return HttpRequest.newBuilder(URI.create(server.httpUrl() + "/api/v1/" + path))
                .header("Authorization", "Bearer " + adminToken);
    }

    private static JsonObject call(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response =
                HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    @Test
    void task_has_a_fencing_token_and_does_not_rerun_before_lockAtLeastFor() throws Exception {
        Report report = context.getBean(Report.class);
        report.write();
        report.write();
        assertThat(report.runs()).hasSize(1);

        forceRelease("report");
        report.write();
        assertThat(report.runs()).hasSize(2);
        assertThat(report.runs().get(1)).isGreaterThan(report.runs().get(0));
        assertThatThrownBy(() -> context.getBean(LatchkeyLockProvider.class).token())
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void task_of_a_crashed_instance_stays_locked_for_lockAtMostFor() throws Exception {
        LockClient crashing = client("dying");
        LatchkeyLockProvider first = new LatchkeyLockProvider(crashing, "shop/tasks");
        LatchkeyLockProvider second = new LatchkeyLockProvider(other, "shop/tasks");
        assertThat(first.lock(task("died", HOUR, Duration.ZERO))).isPresent();
        FencingToken before = first.token();
        assertThat(second.lock(task("died", HOUR, Duration.ZERO))).isEmpty();
        server.expireSession(crashing);
        assertThat(other.lock("shop/tasks/died").tryAcquire()).isEmpty();
        assertThat(second.lock(task("died", HOUR, Duration.ZERO))).isEmpty();
        forceRelease("died");
        assertThat(second.lock(task("died", HOUR, Duration.ZERO))).isPresent();
        assertThat(second.token()).isGreaterThan(before);
    }

    /** Retries until the lock is acquired. */
    private static SimpleLock await(LatchkeyLockProvider locks, LockConfiguration task) {
        Optional<SimpleLock> lock = Optional.empty();
        while (lock.isEmpty()) {
            lock = locks.lock(task);
        }
        return lock.get();
    }

    @Test
    void task_loses_its_lock_after_lockAtMostFor_unless_it_is_extended() {
        LatchkeyLockProvider slow = context.getBean(LatchkeyLockProvider.class);
        LatchkeyLockProvider next = new LatchkeyLockProvider(other, "shop/tasks");
        SimpleLock late = await(slow, task("slow", Duration.ofMillis(300), Duration.ZERO));
        SimpleLock taken = await(next, task("slow", HOUR, Duration.ZERO));
        assertThat(late.extend(HOUR, Duration.ZERO)).isEmpty();
        SimpleLock extended = taken.extend(HOUR, Duration.ZERO).orElseThrow();
        assertThat(slow.lock(task("slow", HOUR, Duration.ZERO))).isEmpty();
        extended.unlock();
        slow.lock(task("slow", HOUR, Duration.ZERO)).orElseThrow().unlock();
    }

    @Test
    void extension_outlasts_the_original_deadline() throws Exception {
        LatchkeyLockProvider locks = context.getBean(LatchkeyLockProvider.class);
        Duration brief = Duration.ofSeconds(1);
        Optional<SimpleLock> extended = Optional.empty();
        while (extended.isEmpty()) {
            extended = await(locks, task("long", brief, Duration.ZERO)).extend(HOUR, Duration.ZERO);
        }
        other.lock("timer")
                .tryAcquire(AcquireOptions.waitForever().withMaxHold(brief))
                .orElseThrow()
                .lost()
                .toCompletableFuture()
                .join();

        assertThat(other.lock("shop/tasks/long")
                        .inspect()
                        .holder()
                        .orElseThrow()
                        .token())
                .isEqualTo(locks.token());
        extended.get().unlock();
    }

    @Test
    void task_requires_only_permission_for_its_lock() {
        server.setRole("one-task", "lock shop/tasks/narrow");
        server.addUser("narrow", PASSWORD, "one-task");
        LatchkeyLockProvider locks = new LatchkeyLockProvider(
                server.lockClient("narrow", options -> options.credentials("narrow", PASSWORD)), "shop/tasks");

        locks.lock(task("narrow", HOUR, Duration.ZERO)).orElseThrow().unlock();
        locks.lock(task("narrow", HOUR, HOUR)).orElseThrow().unlock();
        assertThat(locks.lock(task("narrow", HOUR, HOUR))).isEmpty();
    }

    @Test
    void counter_and_minimum_hold_exclude_each_other() {
        LatchkeyLockProvider counting = new LatchkeyLockProvider(
                server.lockClient(
                        "stock",
                        options -> options.credentials("shop", PASSWORD).stockProtocol(true)),
                "shop/tasks");
        LatchkeyLockProvider holding = new LatchkeyLockProvider(other, "shop/tasks");

        counting.lock(task("old", HOUR, HOUR)).orElseThrow().unlock();
        assertThat(holding.lock(task("old", HOUR, HOUR))).isEmpty();

        counting.lock(task("new", HOUR, Duration.ZERO)).orElseThrow().unlock();
        holding.lock(task("new", HOUR, HOUR)).orElseThrow().unlock();
        assertThat(counting.lock(task("new", HOUR, HOUR))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void release_is_retried_after_an_outage_that_ends_the_session(boolean stockProtocol) throws Exception {
        String name = "outage-" + stockProtocol;
        LockClient client = server.lockClient(
                name,
                options -> options.credentials("shop", PASSWORD)
                        .requestTimeout(Duration.ofSeconds(2))
                        .stockProtocol(stockProtocol));
        LockConfiguration task = task(name, HOUR, Duration.ZERO);
        SimpleLock lock =
                new LatchkeyLockProvider(client, "shop/tasks").lock(task).orElseThrow();
        long session = client.lock("shop/tasks/" + name)
                .inspect()
                .holder()
                .orElseThrow()
                .sessionId();
        server.partition(client);
        server.expireSession(session);

        lock.unlock();
        server.heal();

        await(new LatchkeyLockProvider(other, "shop/tasks"), task).unlock();
    }
}
