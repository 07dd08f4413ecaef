package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Tests the unmodified Spring Cloud Config client. */
@Tag("e2e")
class StockSpringConfigTest {
    /** Enables the client's built-in watch. */
    private static final String[] WATCH = {
        "--spring.cloud.config.watch.enabled=true",
        "--spring.cloud.config.watch.initialDelay=1",
        "--spring.cloud.config.watch.delay=1"
    };

    private static LatchkeyServer server;
    private static ConfigClient admin;

    /** The application. */
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Pool.class)
    @EnableScheduling
    static class Shop {
        private final Semaphore refreshes = new Semaphore(0);

        @EventListener
        void on(RefreshScopeRefreshedEvent refresh) {
            refreshes.release();
        }

        /** Checks the condition again after each refresh. */
        void await(BooleanSupplier condition) throws InterruptedException {
            while (!condition.getAsBoolean()) {
                refreshes.acquire();
            }
        }
    }

    /** The application's properties. */
    @ConfigurationProperties("pool")
    static class Pool {
        private volatile int max = 1;

        public int getMax() {
            return max;
        }

        public void setMax(int max) {
            this.max = max;
        }
    }

    @BeforeAll
    static void start() {
        server = LatchkeyServer.started();
        admin = server.configClient("admin");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void publish(String key, String value) {
        admin.publish(key, value).toCompletableFuture().join();
    }

    private static ConfigurableApplicationContext run(String name, String... more) {
        return runAt(server.httpUrl() + "/spring", name, more);
    }

    private static ConfigurableApplicationContext runAt(String uris, String name, String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.main.banner-mode=off",
                "--spring.lifecycle.timeout-per-shutdown-phase=1ms",
                "--spring.cloud.zookeeper.enabled=false",
                "--spring.application.name=" + name,
                "--spring.config.import=configserver:",
                "--spring.cloud.config.uri=" + uris));
        arguments.addAll(List.of(more));
        return SpringApplication.run(Shop.class, arguments.toArray(String[]::new));
    }

    @Test
    void application_reads_its_namespaces_and_receives_updates_from_the_watch() throws Exception {
        publish("shop/pool/max", "20");
        publish("shop/greeting", "你好");
        publish("shop/application.yaml", "greeting: from the file\nflag: on\nsizes: [1, 2]\n---\nlater: 1.10\n");
        publish("shop/application-prod.yaml", "only: production\n");
        publish("shop/application-test.yaml", "never: test\n");
        publish("shop-prod/pool/max", "70");
        publish("application/currency", "CNY");
        publish("shop/spring/profiles/active", "prod");
        try (ConfigurableApplicationContext context = run("shop", WATCH)) {
            Pool pool = context.getBean(Pool.class);
            Environment environment = context.getEnvironment();
            assertThat(pool.getMax()).isEqualTo(70);
            assertThat(environment.getProperty("greeting")).isEqualTo("你好");
            assertThat(environment.getProperty("flag")).isEqualTo("true");
            assertThat(environment.getProperty("sizes[1]")).isEqualTo("2");
            assertThat(environment.getProperty("later")).isEqualTo("1.1");
            assertThat(environment.getProperty("only")).isEqualTo("production");
            assertThat(environment.getProperty("never")).isNull();
            assertThat(environment.getProperty("currency")).isEqualTo("CNY");

            Shop shop = context.getBean(Shop.class);
            publish("shop-prod/pool/max", "80");
            shop.await(() -> pool.getMax() == 80);
            admin.remove("shop-prod/pool/max").toCompletableFuture().join();
            shop.await(() -> pool.getMax() == 20);
        }
    }

    @Test
    void watch_keeps_its_values_while_a_file_is_malformed_and_then_loads_the_correction() throws Exception {
        publish("kept/application.yaml", "pool.max: 20");
        try (ConfigurableApplicationContext context = run("kept", WATCH)) {
            Shop shop = context.getBean(Shop.class);
            Pool pool = context.getBean(Pool.class);

            publish("kept/application.yaml", "pool.max: [30");
            publish("kept/greeting", "hello");
            shop.refreshes.drainPermits();
            publish("kept/greeting", "hello again");
            shop.refreshes.acquire();
            assertThat(context.getEnvironment().getProperty("pool.max")).isEqualTo("20");
            assertThat(context.getEnvironment().getProperty("greeting")).isNull();

            publish("kept/application.yaml", "pool.max: 30");
            shop.await(() -> pool.getMax() == 30);
        }
    }

    @Test
    void label_other_than_main_is_rejected() {
        assertThatThrownBy(() -> run("shop", "--spring.cloud.config.label=feature"))
                .hasStackTraceContaining("None of labels [feature] found");
        try (ConfigurableApplicationContext context = run("nothing-yet", "--spring.cloud.config.label=main")) {
            assertThat(context.getBean(Pool.class).getMax()).isEqualTo(1);
        }
    }

    @Test
    void watch_continues_during_a_rolling_restart() throws Exception {
        try (ThreeHttpServers three = new ThreeHttpServers()) {
            three.publish(0, "orders", "pool/max", "10");
            String uris = String.join(
                    ",", three.address(0) + "/spring", three.address(1) + "/spring", three.address(2) + "/spring");
            try (ConfigurableApplicationContext context = runAt(uris, "orders", WATCH)) {
                Shop orders = context.getBean(Shop.class);
                Pool pool = context.getBean(Pool.class);
                for (int i = 0; i < 3; i++) {
                    int value = 20 + i;
                    three.stop(i);
                    three.publish((i + 1) % 3, "orders", "pool/max", Integer.toString(value));
                    orders.await(() -> pool.getMax() == value);
                    three.start();
                }
            }
        }
    }

    @Test
    void yaml_file_is_parsed_as_spring_boot_parses_it() throws Exception {
        String text = """
                words: [yes, No, on, OFF, true, "on", y, ~, null, ""]
                whole: [010, 0x1F, 1_000, +7, -0b11, 1:30, 08, 12345678901234567890, "010"]
                parts: [1.10, 1e3, .5, 1., -.inf, .nan, 1:30.5, 1.2.3, 2026-12-22]
                tagged: [!!str 010, !!int "8"]
                base: &base {a: 1, b: 2}
                more: {<<: *base, b: 3, 1: one, yes: two, "a.b/c": 4}
                text: |
                  two
                  lines
                empty: []
                deep: {er: [{x: 1}, [2, 3]]}
                """;
        publish("alike/a.yaml", text);
        Map<String, Object> expected = new TreeMap<>();
        PropertySource<?> loaded = new YamlPropertySourceLoader()
                .load("a", new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)))
                .get(0);
        ((Map<?, ?>) loaded.getSource()).forEach((name, value) -> expected.put(name.toString(), value.toString()));
        expected.put("empty", "");
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(server.httpUrl() + "/spring/alike/default"))
                                .build(),
                        BodyHandlers.ofString());
        Map<String, Object> properties = new TreeMap<>();
        for (Object source : new JsonObject(response.body()).getJsonArray("propertySources")) {
            JsonObject each = (JsonObject) source;
            if (each.getString("name").equals("latchkey:alike files")) {
                each.getJsonObject("source").getMap().forEach((name, value) -> properties.put(name, value.toString()));
            }
        }
        assertThat(properties).isEqualTo(expected);
    }

    @Test
    void application_authenticates_with_an_access_token() {
        try (LatchkeyServer secured = LatchkeyServer.started()) {
            secured.addUser("ann", "correct horse", "admin");
            secured.configClient("ann", options -> options.credentials("ann", "correct horse"))
                    .publish("shop/pool/max", "20")
                    .toCompletableFuture()
                    .join();
            String uri = secured.httpUrl() + "/spring";
            String header = "--spring.cloud.config.headers.authorization=Bearer ";
            assertThatThrownBy(() -> runAt(uri, "shop", header + "wrong"))
                    .hasStackTraceContaining("neither an access token nor the admin key");
            try (ConfigurableApplicationContext context =
                    runAt(uri, "shop", header + secured.addToken("shop", "service"))) {
                assertThat(context.getBean(Pool.class).getMax()).isEqualTo(20);
            }
        }
    }
}
