package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.LockClient;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.latchkey.spring.autoconfigure.LocksAutoConfiguration;
import io.latchkey.test.LatchkeyServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Tests scopes and their roles on a secured, initially empty server. */
@Tag("e2e")
class ScopeTest {
    private final LatchkeyServer server = LatchkeyServer.started();

    static class Report {
        @Locked(value = "report", waitAtMost = "0s")
        public String run(Supplier<String> body) {
            return body.get();
        }
    }

    @BeforeEach
    void secure() {
        server.addUser("viewer", "correct horse", "viewer");
        server.setRole("anonymous");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LockClient client(String scope, String role, boolean stock) {
        String token = server.addToken("app", role, "reader:orders");
        return server.lockClient(
                "in-" + scope, options -> options.token(token).scope(scope).stockProtocol(stock));
    }

    private static List<ThrowingCallable> recipes(LockClient client, String name) {
        return List.of(
                () -> client.counter(name).increment(),
                () -> client.lock(name).acquire().release(),
                () -> client.readWriteLock(name).readLock().acquire().release(),
                () -> client.all(name, "other").acquire().close(),
                () -> client.semaphore("pool/" + name, 1).acquire(1).close(),
                () -> client.semaphore("pool/" + name, 1).setMax(2),
                () -> lead(client.election(name)),
                () -> client.latch(name).trySetCount(1),
                () -> client.barrier(name).set(),
                () -> client.doubleBarrier(name, 1)
                        .enter(LockFixture.BOUND)
                        .orElseThrow()
                        .leave(LockFixture.BOUND),
                () -> client.group(name).join(new byte[0]).close());
    }

    private static void lead(LeaderElection election) throws Throwable {
        try (election) {
            LockFixture.get(election.campaign());
            assertThat(LockFixture.get(election.current())).isPresent();
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }

    @ParameterizedTest
    @CsvSource({"job,false", "job,true", "user-lock-1234567890,false", "user-lock-1234567890,true"})
    void scope_role_allows_every_recipe_in_its_scope_only(String name, boolean stock) throws Throwable {
        for (ThrowingCallable recipe : recipes(client("prod", "scope:prod", stock), name)) {
            recipe.call();
        }
        for (String other : List.of("prod2", "pro", "")) {
            for (ThrowingCallable recipe : recipes(client(other, "scope:prod", stock), name)) {
                assertThatThrownBy(recipe).isInstanceOf(LatchkeyException.class);
            }
        }
    }

    private AnnotationConfigApplicationContext application(String scope) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of(
                                "latchkey.servers",
                                server.connectString(),
                                "latchkey.token",
                                server.addToken(scope, "scope:" + scope),
                                "latchkey.elections",
                                "scheduler",
                                "latchkey.scope",
                                scope)));
        context.register(LatchkeyAutoConfiguration.class, LocksAutoConfiguration.class, Report.class);
        return context;
    }

    @Test
    void applications_in_different_scopes_share_nothing() throws Exception {
        try (var test = application("test");
                var prod = application("prod")) {
            for (var context : List.of(test, prod)) {
                context.refresh();
                LockFixture.until(
                        "it leads", () -> context.getBean(Elections.class).hasLeadership("scheduler"));
                assertThat(context.getBean(LatchkeyLockRegistry.class)
                                .obtain(42)
                                .tryLock())
                        .isTrue();
                var task = new LockConfiguration(Instant.now(), "task", Duration.ofHours(1), Duration.ZERO);
                assertThat(context.getBean(LatchkeyLockProvider.class).lock(task))
                        .isPresent();
            }
            assertThat(test.getBean(Report.class)
                            .run(() -> prod.getBean(Report.class).run(() -> "ran")))
                    .isEqualTo("ran");
            assertThat(client("", "scope:prod", false)
                            .lock("prod/spring/integration/42")
                            .tryAcquire())
                    .isEmpty();
        }
    }

    @Test
    void options_bean_that_ignores_the_scope_fails_the_startup() {
        try (var context = application("prod")) {
            context.registerBean(
                    ClientOptions.class,
                    () -> ClientOptions.builder(server.connectString()).build());

            assertThatThrownBy(context::refresh).hasMessageContaining("latchkey.scope");
        }
    }

    @Test
    void scope_defaults_to_the_environment_and_is_one_segment() {
        var options = ClientOptions.builder(server.connectString()).environment(Map.of("LATCHKEY_SCOPE", "prod"));

        assertThat(options.lockRoot("/app").build().lockRoot()).isEqualTo("/app/prod");
        assertThat(options.scope("").build().electionRoot()).isEqualTo("/elections");
        for (String scope : List.of("a/b", "prod*", "..", "_counters", "${ENV}", "x".repeat(65))) {
            assertThatThrownBy(() -> options.scope(scope)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> server.addToken("app", "scope:" + scope)).hasMessageContaining(scope);
        }
    }
}
