package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.Application;
import com.example.Shipping;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.protocol.AccessToken;
import io.latchkey.test.LatchkeyServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An application whose role lacks or loses a rule. */
@Tag("e2e")
class DeniedApplicationTest {
    private static final String ALL = "read shop/";
    private static final String PART = "read shop/db";
    private static final String NONE = "read other/";

    private final LatchkeyServer server = LatchkeyServer.started();
    private final SpringApplication application = new SpringApplication(Application.class);
    private ConfigClient admin;
    private String token;

    @BeforeEach
    void secure() {
        server.addUser("ann", "correct horse", "admin");
        server.setRole("anonymous");
        server.setRole("shop", ALL);
        token = server.addToken("shop", "shop");
        String adminToken = server.addToken("admin", "admin");
        admin = server.configClient("admin", options -> options.token(adminToken));
        publish("shop/greeting", "welcome");
        publish("shop/db/url", "production");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void publish(String key, String value) {
        admin.publish(key, value).toCompletableFuture().join();
    }

    private ConfigurableApplicationContext run(String imports, String... more) {
        List<String> all = new ArrayList<>(List.of(more));
        all.add("--spring.main.banner-mode=off");
        all.add("--spring.config.import=" + imports);
        all.add("--latchkey.servers=" + server.connectString());
        all.add("--latchkey.token=" + token);
        return application.run(all.toArray(String[]::new));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            LockSupport.parkNanos(5_000_000);
        }
    }

    private static void assertKeepsValues(ConfigurableApplicationContext context) throws Exception {
        await(() -> ApplicationTest.health(context).contains("stale={shop=permission denied"));
        assertThat(ApplicationTest.health(context)).startsWith("UP").contains("read config:shop");
        assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("welcome");
        assertThat(context.getBean(Application.class).greeting()).isEqualTo("welcome to all");
    }

    private void assertRecovers(ConfigurableApplicationContext context) throws Exception {
        publish("shop/greeting", "welcome back");
        server.setRole("shop", ALL);
        await(() -> context.getBean(Application.class).greeting().equals("welcome back to all"));
        await(() -> !ApplicationTest.health(context).contains("stale"));
    }

    @ParameterizedTest
    @ValueSource(strings = {PART, NONE})
    void running_application_keeps_its_values_even_through_a_refresh(String rule) throws Exception {
        try (ConfigurableApplicationContext context = run("latchkey:shop")) {
            publish("shop/db/user", "shop");
            context.getBean(Application.class).nextChange();
            server.setRole("shop", rule);
            assertKeepsValues(context);
            ContextRefresher endpoint = context.getBean(ContextRefresher.class); // POST /actuator/refresh
            if (rule.equals(NONE)) {
                assertThatThrownBy(endpoint::refresh).hasMessageContaining("read config:shop");
            } else {
                endpoint.refresh();
            }
            assertKeepsValues(context);
            assertRecovers(context);
        }
    }

    @Test
    void role_that_is_narrowed_during_startup_deletes_nothing() throws Exception {
        application.addInitializers(loaded -> server.setRole("shop", PART));
        try (ConfigurableApplicationContext context = run("latchkey:shop")) {
            assertKeepsValues(context);
            assertRecovers(context);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PART, NONE})
    void denied_application_starts_from_its_snapshot(String rule, @TempDir Path dir) throws Exception {
        try (ConfigurableApplicationContext unused = run("latchkey:shop", "--latchkey.snapshot-dir=" + dir)) {
            await(() -> Files.exists(dir.resolve("config%2Fshop.snapshot")));
        }
        server.setRole("shop", rule);
        try (ConfigurableApplicationContext context = run("latchkey:shop", "--latchkey.snapshot-dir=" + dir)) {
            assertKeepsValues(context);
            assertRecovers(context);
        }
    }

    @Test
    void token_file_variable_authenticates_the_import_and_a_client_that_connects_later(@TempDir Path dir)
            throws Exception {
        server.setRole("shop", ALL, "lock orders/");
        Path file = Files.writeString(dir.resolve("token"), token + "\n");
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .replace(
                        name,
                        new SystemEnvironmentPropertySource(name, Map.of("LATCHKEY_TOKEN_FILE", file.toString())));
        application.setEnvironment(environment);
        try (ConfigurableApplicationContext context = application.run(
                "--spring.config.import=latchkey:shop", "--latchkey.servers=" + server.connectString())) {
            assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("welcome");
            Files.delete(file);
            assertThat(context.getBean(Shipping.class).ship(1, () -> "acquired"))
                    .isEqualTo("acquired");
        }
    }

    @Test
    void startup_error_names_the_missing_permission() {
        server.setRole("shop", NONE);
        assertThatThrownBy(() -> run("latchkey:shop")).hasMessageContaining("read config:shop");
    }

    @Test
    void optional_import_does_not_cover_a_denial() {
        server.setRole("shop", NONE);
        assertThatThrownBy(() -> run("optional:latchkey:shop")).hasMessageContaining("read config:shop");
        token = AccessToken.of("abcdefgh", "x".repeat(43)).text();
        assertThatThrownBy(() -> run("optional:latchkey:shop")).hasMessageContaining("authentication failed");
    }

    @Test
    void elections_and_locked_methods_recover_when_their_rules_are_granted() throws Exception {
        try (ConfigurableApplicationContext context = run("latchkey:shop", "--latchkey.elections=jobs")) {
            Shipping shipping = context.getBean(Shipping.class);
            await(() -> ApplicationTest.health(context).contains("failedElections={jobs="));
            assertThatThrownBy(() -> shipping.shipIfFree(1)).isInstanceOf(LockUnavailableException.class);

            server.setRole("shop", ALL, "lock orders/", "lock election:jobs");
            await(() -> context.getBean(Elections.class).leadership("jobs").isPresent());
            assertThat(ApplicationTest.health(context)).doesNotContain("failedElections");

            shipping.ship(1, () -> {
                server.setRole("shop", ALL);
                return "released while denied";
            });
            server.setRole("shop", ALL, "lock orders/");
            assertThat(shipping.ship(1, () -> "acquired again")).isEqualTo("acquired again");
        }
    }
}
