package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.latchkey.spring.autoconfigure.LocksAutoConfiguration;
import io.latchkey.spring.autoconfigure.MetricsAutoConfiguration;
import io.latchkey.test.LatchkeyServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ConfigurableApplicationContext;

/** Applications that are disabled, or whose server accepts connections but never responds. */
class WithoutServerTest {
    private static final String IMPORTS = "--spring.config.import=latchkey:a,latchkey:b";

    private final ServerSocket unresponsive = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    @TempDir
    Path directory;

    WithoutServerTest() throws IOException {}

    @ConfigurationProperties("pool")
    record Pool(@DefaultValue("5") int max) {}

    static class Jobs {
        @Autowired
        ConfigValue<Pool> pool;

        @Locked("job")
        public void run() {
            throw new AssertionError("ran without its lock");
        }

        @Locked(value = "job", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
        public void runIfFree() {}

        public int max() {
            return pool.get().max();
        }
    }

    @ImportAutoConfiguration({
        LatchkeyAutoConfiguration.class,
        LocksAutoConfiguration.class,
        MetricsAutoConfiguration.class
    })
    static class Application {}

    @AfterEach
    void closeSocket() throws IOException {
        unresponsive.close();
    }

    private ConfigurableApplicationContext start(String... arguments) {
        return start("127.0.0.1:" + unresponsive.getLocalPort(), List.of(arguments));
    }

    private ConfigurableApplicationContext start(String servers, List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of(
                "--spring.main.banner-mode=off",
                "--latchkey.servers=" + servers,
                "--spring.config.additional-location=file:" + directory + "/"));
        return SpringApplication.run(new Class<?>[] {Application.class, Jobs.class}, all.toArray(String[]::new));
    }

    private void assertNoConnection() throws IOException {
        unresponsive.setSoTimeout(1);
        assertThatThrownBy(unresponsive::accept).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void disabled_starter_does_not_connect_and_fails_locked_methods() throws Exception {
        try (var context = start(
                IMPORTS,
                "--latchkey.enabled=false",
                "--latchkey.elections=scheduler",
                "--latchkey.cipher.key-file=missing",
                "--pool.max=7")) {
            Jobs jobs = context.getBean(Jobs.class);
            assertThat(jobs.max()).isEqualTo(7);
            assertThatThrownBy(jobs::run).hasMessageContaining("latchkey.enabled is false");
            assertThatThrownBy(jobs::runIfFree).hasMessageContaining("latchkey.enabled is false");
            assertThatThrownBy(() -> context.getBean(ConfigClient.class))
                    .hasMessageContaining("latchkey.enabled is false");
            assertThat(context.getBean(Elections.class).hasLeadership("scheduler"))
                    .isFalse();
        }
        assertNoConnection();
    }

    @Test
    void a_profile_disables_the_imports_of_the_main_file() throws Exception {
        Files.writeString(directory.resolve("application.yaml"), """
                spring.config.import: latchkey:a
                spring.profiles.group.ci: test
                ---
                spring.config.activate.on-profile: local
                latchkey.enabled: ${USE_LATCHKEY:false}
                """);
        Files.writeString(directory.resolve("application-test.properties"), "latchkey.enabled=false");
        for (String profile : List.of("test", "ci", "local")) {
            start("--spring.profiles.active=" + profile).close();
        }
        assertNoConnection();
    }

    @Test
    void a_profile_or_an_argument_enables_the_imports_again() throws Exception {
        Files.writeString(
                directory.resolve("application.yaml"), "{spring.config.import: 'latchkey:a', latchkey.enabled: false}");
        Files.writeString(directory.resolve("application-prod.yaml"), "latchkey.enabled: true");
        Files.writeString(directory.resolve("application-test.yaml"), "latchkey.enabled: false");
        String timeout = "--latchkey.connect-timeout=1ms";
        assertThatThrownBy(() -> start(timeout, "--spring.profiles.active=prod"))
                .isInstanceOf(ServiceUnavailableException.class);
        assertThatThrownBy(() -> start(timeout, "--spring.profiles.active=test", "--latchkey.enabled=true"))
                .isInstanceOf(ServiceUnavailableException.class);
    }

    @Test
    void startup_fails_if_the_starter_is_enabled_after_its_imports_were_skipped() throws Exception {
        Path late = Files.writeString(directory.resolve("late.yaml"), "latchkey.enabled: true");
        Files.writeString(
                directory.resolve("application.yaml"), "{spring.config.import: 'latchkey:a', latchkey.enabled: false}");
        Files.writeString(directory.resolve("application-prod.yaml"), "spring.config.import: file:" + late);
        assertThatThrownBy(() -> start("--spring.profiles.active=prod"))
                .hasMessageContaining("was false when spring.config.import");
    }

    /** One timeout for each import would exceed the test's own timeout. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(100)
    @Tag("e2e")
    void all_imports_share_one_timeout(boolean snapshots) throws Exception {
        List<String> arguments =
                new ArrayList<>(snapshots ? List.of("--latchkey.snapshot-dir=" + directory) : List.of());
        try (LatchkeyServer server = LatchkeyServer.started()) {
            server.configClient("admin")
                    .publish("last/pool.max", "9")
                    .toCompletableFuture()
                    .join();
            start(
                            server.connectString(),
                            Stream.concat(arguments.stream(), Stream.of("--spring.config.import=latchkey:last"))
                                    .toList())
                    .close();
            server.freeze();
            String others = IntStream.range(0, 30)
                    .mapToObj(i -> "optional:latchkey:n" + i)
                    .collect(Collectors.joining(","));
            arguments.addAll(List.of(
                    "--latchkey.connect-timeout=4s", "--spring.config.import=optional:latchkey:last," + others));
            try (var context = start(server.connectString(), arguments)) {
                assertThat(context.getBean(Jobs.class).max()).isEqualTo(snapshots ? 9 : 5);
            }
        }
    }
}
