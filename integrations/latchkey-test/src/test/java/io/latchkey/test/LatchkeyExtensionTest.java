package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LockClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests the extension by running nested test classes with the JUnit launcher. */
class LatchkeyExtensionTest {
    /** The objects that each nested class received, keyed by class because JUnit creates the instances. */
    private static final Map<Class<?>, List<Object>> SEEN = new ConcurrentHashMap<>();

    private static void recordSeen(Class<?> testClass, Object object) {
        SEEN.computeIfAbsent(testClass, c -> new CopyOnWriteArrayList<>()).add(object);
    }

    private static List<Object> seen(Class<?> testClass) {
        return SEEN.getOrDefault(testClass, List.of());
    }

    /** The results of one launcher run. */
    private static final class Outcome implements TestExecutionListener {
        private final Map<String, TestExecutionResult> results = new ConcurrentHashMap<>();
        private final List<String> entries = new CopyOnWriteArrayList<>();

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            results.put(test.getDisplayName(), result);
        }

        @Override
        public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
            entries.addAll(entry.getKeyValuePairs().values());
        }

        void assertAllPassed() {
            results.forEach((name, result) -> assertThat(result.getStatus())
                    .as(name + ": " + result.getThrowable().orElse(null))
                    .isEqualTo(TestExecutionResult.Status.SUCCESSFUL));
            assertThat(results).isNotEmpty();
        }

        String failure(String name) {
            TestExecutionResult result = results.get(name);
            assertThat(result).as(name + " of " + results.keySet()).isNotNull();
            return String.valueOf(
                    result.getThrowable().map(Throwable::getMessage).orElse(null));
        }
    }

    private static Outcome run(Class<?> test, boolean parallel) {
        Outcome outcome = new Outcome();
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(test))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", Boolean.toString(parallel))
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "4")
                .build();
        LauncherFactory.create().execute(request, outcome);
        return outcome;
    }

    private static void assertClosed(Object seen) {
        switch (seen) {
            case LockClient client -> assertThat(client.state()).isEqualTo(ConnectionState.CLOSED);
            case ConfigClient client -> assertThat(client.state()).isEqualTo(ConnectionState.CLOSED);
            case LatchkeyServer server -> assertThat(server.running()).isFalse();
            default -> {}
        }
    }

    private static <T> List<T> only(Class<T> type, List<Object> seen) {
        return seen.stream().filter(type::isInstance).map(type::cast).toList();
    }

    // ---- one server per class

    /**
     * The session timeout survives a busy machine, but is short because sessions that a frozen server cannot close must
     * expire.
     */
    @LatchkeyTest(sessionTimeoutMillis = 4_000)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Shared {
        @BeforeAll
        static void first(LockClient wholeClass, LatchkeyServer server) {
            recordSeen(Shared.class, server);
            recordSeen(Shared.class, wholeClass);
        }

        @BeforeEach
        void each(ConfigClient before) {
            recordSeen(Shared.class, before);
        }

        @Test
        void first_leaves_a_held_lock_and_a_frozen_server(
                LatchkeyServer server, LockClient alice, LockClient bob, @ConnectString String address)
                throws Exception {
            recordSeen(Shared.class, server);
            recordSeen(Shared.class, alice);
            recordSeen(Shared.class, bob);
            assertThat(address).isEqualTo(server.connectString()).matches("127\\.0\\.0\\.1:\\d+");
            alice.lock("left").acquire(); // deliberately not released
            assertThat(bob.lock("left").inspect().holder().orElseThrow().owner())
                    .isEqualTo("alice");
            server.freeze(); // deliberately not thawed
        }

        @Test
        void second_acquires_the_lock_and_leaves_a_stopped_server(LatchkeyServer server, LockClient carol)
                throws Exception {
            recordSeen(Shared.class, server);
            recordSeen(Shared.class, carol);
            carol.lock("left").acquire();
            LockClient wholeClass = only(LockClient.class, seen(Shared.class)).get(0);
            Waiting.until("the shared client has reconnected", () -> wholeClass.state() == ConnectionState.CONNECTED);
            server.stop(); // deliberately not restarted
        }

        @ParameterizedTest
        @ValueSource(strings = {"one", "two"})
        void third_receives_a_client_after_an_argument(String argument, LockClient dave) throws Exception {
            dave.lock(argument).acquire();
        }

        @Nested
        class Inner {
            @Test
            void nested_test_receives_the_shared_server(LatchkeyServer server, LockClient erin) {
                recordSeen(Shared.class, server);
                recordSeen(Shared.class, erin);
            }
        }
    }

    @Test
    void class_shares_one_server_and_faults_and_clients_are_reset_between_tests() {
        run(Shared.class, false).assertAllPassed();
        List<Object> seen = seen(Shared.class);
        assertThat(Set.copyOf(only(LatchkeyServer.class, seen))).hasSize(1);
        assertThat(only(LatchkeyServer.class, seen)).hasSize(4);
        assertThat(only(LockClient.class, seen)).hasSize(5);
        assertThat(only(ConfigClient.class, seen)).hasSize(5);
        seen.forEach(LatchkeyExtensionTest::assertClosed);
    }

    // ---- one server per test

    @LatchkeyTest(perMethod = true, sessionTimeoutMillis = 7_000)
    static class Own {
        @BeforeEach
        void before(LatchkeyServer server) {
            recordSeen(Own.class, server);
        }

        @Test
        void lease_uses_the_configured_session_timeout(LatchkeyServer server, LockClient alice) throws Exception {
            recordSeen(Own.class, server);
            assertThat(alice.lock("same").acquire().remaining().toMillis()).isBetween(1L, 7_000L);
        }

        @Test
        void same_lock_is_free_on_a_separate_server(LatchkeyServer server, LockClient alice) throws Exception {
            recordSeen(Own.class, server);
            alice.lock("same").acquire();
        }

        @AfterEach
        void after(LatchkeyServer server) {
            recordSeen(Own.class, server);
        }
    }

    @Test
    void per_method_starts_one_server_for_each_test() {
        run(Own.class, true).assertAllPassed();
        List<LatchkeyServer> servers = only(LatchkeyServer.class, seen(Own.class));
        assertThat(servers).hasSize(6);
        assertThat(Set.copyOf(servers)).hasSize(2);
        servers.forEach(LatchkeyExtensionTest::assertClosed);
    }

    @LatchkeyTest(perMethod = true)
    static class TooEarly {
        @BeforeAll
        static void first(LatchkeyServer server) {}

        @Test
        void is_never_run() {}
    }

    @Test
    void per_method_server_is_not_available_in_before_all() {
        assertThat(run(TooEarly.class, false).failure("LatchkeyExtensionTest$TooEarly"))
                .contains("no server is running yet for parameter 'server'", "@BeforeEach");
    }

    // ---- fields

    static class Fields {
        @RegisterExtension
        static final LatchkeyExtension SHARED = LatchkeyExtension.builder().build();

        @RegisterExtension
        final LatchkeyExtension own = LatchkeyExtension.builder().build();

        @Test
        void first_uses_both_servers() throws Exception {
            use();
        }

        @Test
        void second_uses_both_servers() throws Exception {
            use();
        }

        private void use() throws Exception {
            recordSeen(SHARED.getClass(), SHARED.server());
            recordSeen(Fields.class, own.server());
            own.server().lockClient("alice").lock("same").acquire();
        }
    }

    @Test
    void static_extension_is_scoped_to_the_class_and_instance_extension_to_a_test() {
        run(Fields.class, false).assertAllPassed();
        assertThat(Set.copyOf(seen(LatchkeyExtension.class))).hasSize(1);
        assertThat(Set.copyOf(seen(Fields.class))).hasSize(2);
        seen(Fields.class).forEach(LatchkeyExtensionTest::assertClosed);
        seen(LatchkeyExtension.class).forEach(LatchkeyExtensionTest::assertClosed);
    }

    // ---- parallel execution

    @LatchkeyTest(sessionTimeoutMillis = 60_000)
    static class Parallel {
        private static final CountDownLatch ALL_STARTED = new CountDownLatch(3);

        @Test
        void first_runs_concurrently(LatchkeyServer server, LockClient client) throws Exception {
            use(server, client);
        }

        @Test
        void second_runs_concurrently(LatchkeyServer server, LockClient client) throws Exception {
            use(server, client);
        }

        @Test
        void third_runs_concurrently(LatchkeyServer server, LockClient client) throws Exception {
            use(server, client);
        }

        private static void use(LatchkeyServer server, LockClient client) throws Exception {
            recordSeen(Parallel.class, server);
            client.lock("shared").acquire().close();
            ALL_STARTED.countDown();
            assertThat(ALL_STARTED.await(Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            server.expireSession(client);
            client.lock("shared").acquire().close();
        }
    }

    @Test
    void parallel_tests_share_a_server_and_keep_their_own_clients() {
        run(Parallel.class, true).assertAllPassed();
        assertThat(Set.copyOf(seen(Parallel.class))).hasSize(1);
        seen(Parallel.class).forEach(LatchkeyExtensionTest::assertClosed);
    }

    // ---- leaks

    private static void leakClient(Class<?> testClass, String address) throws Exception {
        LockClient service = LockClient.connect(
                ClientOptions.builder(address).sessionTimeout(Waiting.SESSION).build());
        recordSeen(testClass, service);
        service.lock("orders").acquire();
    }

    private static void closeLeaked(Class<?> testClass) {
        only(LockClient.class, seen(testClass)).forEach(LockClient::close);
    }

    @LatchkeyTest(leaks = Leaks.FAIL)
    static class Leaking {
        @Test
        void leaks_a_client(@ConnectString("billing") String address) throws Exception {
            leakClient(Leaking.class, address);
        }
    }

    @Test
    void leaked_client_fails_the_class_if_leaks_are_configured_to_fail() {
        Outcome outcome = run(Leaking.class, false);
        closeLeaked(Leaking.class);
        assertThat(outcome.failure("LatchkeyExtensionTest$Leaking"))
                .startsWith("clients are still open at the end of LatchkeyExtensionTest$Leaking: session 0x")
                .contains("on link billing, which holds /locks/orders/");
    }

    @LatchkeyTest
    static class Careless {
        @Test
        void leaks_a_client(@ConnectString("billing") String address) throws Exception {
            leakClient(Careless.class, address);
        }
    }

    @Test
    void leaked_client_is_only_reported_by_default() {
        Outcome outcome = run(Careless.class, false);
        closeLeaked(Careless.class);
        outcome.assertAllPassed();
        assertThat(outcome.entries).singleElement().asString().contains("on link billing");
    }

    @LatchkeyTest(leaks = Leaks.FAIL)
    static class Careful {
        @Test
        void closes_its_client(@ConnectString String address, LatchkeyServer server) throws Exception {
            try (LockClient client = LockClient.connect(address)) {
                client.lock("orders").acquire();
            }
            recordSeen(Careful.class, server.lockClient("closed with the server"));
        }
    }

    @Test
    void closed_clients_and_clients_owned_by_the_server_are_not_leaks() {
        run(Careful.class, false).assertAllPassed();
        seen(Careful.class).forEach(LatchkeyExtensionTest::assertClosed);
    }
}
