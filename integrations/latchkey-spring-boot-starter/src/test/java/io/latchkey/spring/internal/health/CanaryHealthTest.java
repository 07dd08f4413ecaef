package io.latchkey.spring.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.spring.Delivery;
import io.latchkey.test.LatchkeyServer;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.ReactiveHealthIndicator;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Mono;

/** The health reports of a Spring Boot application that has gray values. */
@Tag("e2e")
class CanaryHealthTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String LOCAL = "'addresses': ['127.0.0.0/8', '::1']";

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static LatchkeyServer server;
    private static ConfigClient admin;

    @EnableAutoConfiguration
    static class Shop {
        private final CompletableFuture<Health> hang = new CompletableFuture<>();
        private volatile String fault = "";

        Shop(Environment environment) {
            if ("fatal".equals(environment.getProperty("mode"))) {
                throw new IllegalArgumentException("unsupported mode");
            }
        }

        @Bean
        HealthIndicator checkoutHealthIndicator(Environment environment) {
            return () -> switch (environment.containsProperty("required") ? fault : "out") {
                case "out" -> Health.outOfService().build();
                case "throw" -> throw new IllegalStateException();
                case "hang" -> hang.join();
                default -> Health.up().build();
            };
        }

        @Bean
        ReactiveHealthIndicator streamHealthIndicator() {
            return () -> Mono.just((fault.equals("reactive") ? Health.down() : Health.up()).build());
        }

        @Bean
        HealthIndicator legacyHealthIndicator() {
            return () -> Health.down().build();
        }
    }

    @BeforeAll
    static void start() {
        server = LatchkeyServer.started();
        admin = Delivery.publisher(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.httpUrl() + "/api/v1/namespaces/" + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        HttpResponse<String> response =
                HTTP.sendAsync(request, BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    private static void publish(String namespace) {
        admin.release()
                .put(namespace + "/mode", "good")
                .put(namespace + "/required", "1")
                .publish()
                .toCompletableFuture()
                .join();
    }

    private static void startGray(String namespace, String change) {
        send("POST", namespace + "/gray", "{" + LOCAL + ", 'changes': [" + change + "]}");
    }

    /** Polls a resource until it matches. The test's timeout is the limit. */
    private static String await(String path, Predicate<String> condition) {
        String report = send("GET", path, "");
        while (!condition.test(report)) {
            assertThat(Thread.currentThread().isInterrupted())
                    .as("timed out at %s", report)
                    .isFalse();
            LockSupport.parkNanos(STEP_NANOS);
            report = send("GET", path, "");
        }
        return report;
    }

    private static String settled(String path) {
        return await(path, report -> report.contains("\"pending\":0") && report.contains("\"application\""));
    }

    /** Rewrites a gray release, as a rollout does at the end of a hold, and returns the first settled status. */
    private static String redeliver(String path, int round) {
        send("PUT", path, "{'addresses': ['127.0.0.0/8', '::1', '10.0.0." + round + "']}");
        return settled(path);
    }

    private static ConfigurableApplicationContext run(String namespace) {
        return SpringApplication.run(
                Shop.class,
                "--spring.main.banner-mode=off",
                "--latchkey.servers=" + server.connectString(),
                "--latchkey.session-timeout=40s",
                "--latchkey.owner=" + namespace,
                "--spring.config.import=latchkey:" + namespace);
    }

    @Test
    void degraded_health_is_reported_on_redelivery_of_a_gray_release() {
        publish("worse");
        try (ConfigurableApplicationContext context = run("worse")) {
            Shop shop = context.getBean(Shop.class);
            settled("worse/delivery");
            startGray("worse", "{'key': 'mode', 'value': 'other'}");
            String gray = "worse/gray/1";
            settled(gray);
            assertThat(redeliver(gray, 1)).doesNotContain("unhealthy");

            shop.fault = "out";
            assertThat(redeliver(gray, 2)).contains("unhealthy: ", "'checkout'", "OUT_OF_SERVICE");
            shop.fault = "throw";
            assertThat(redeliver(gray, 3)).contains("'checkout' is DOWN");
            shop.fault = "reactive";
            assertThat(redeliver(gray, 4)).contains("'stream' is DOWN");
            shop.fault = "";
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            assertThat(redeliver(gray, 5)).contains("readiness", "REFUSING_TRAFFIC");
            AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
            assertThat(redeliver(gray, 6)).contains("liveness", "BROKEN");
            shop.fault = "hang";
            assertThat(redeliver(gray, 7)).contains("'checkout' is unresponsive");
            shop.hang.complete(Health.up().build());
        }
    }

    @Test
    void instance_that_is_already_out_of_service_is_not_ready_until_it_recovers() {
        publish("retried");
        try (ConfigurableApplicationContext context = run("retried")) {
            settled("retried/delivery");
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            startGray("retried", "{'key': 'topic', 'value': 'other'}");
            assertThat(settled("retried/gray/1"))
                    .contains("not ready: the readiness state")
                    .doesNotContain("unhealthy");
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(redeliver("retried/gray/1", 1)).doesNotContain("not ready");

            context.getBean(Shop.class).fault = "throw";
            assertThat(redeliver("retried/gray/1", 2)).contains("unhealthy");
            send("DELETE", "retried/gray/1", "");
            await("retried/delivery", report -> !context.getEnvironment().containsProperty("topic"));
            startGray("retried", "{'key': 'topic', 'value': 'other'}");
            assertThat(settled("retried/gray/2")).contains("not ready: health indicator 'checkout' is DOWN");
        }
    }

    @Test
    void gray_deletion_that_breaks_health_is_reported() {
        publish("deleted");
        try (ConfigurableApplicationContext context = run("deleted")) {
            settled("deleted/delivery");
            startGray("deleted", "{'key': 'required', 'delete': true}");

            assertThat(settled("deleted/gray/1")).contains("'checkout' is OUT_OF_SERVICE");
            assertThat(context.isActive()).isTrue();
        }
    }

    @Test
    void instance_that_starts_with_gray_values_reports_every_unhealthy_indicator() {
        publish("started");
        startGray("started", "{'key': 'mode', 'value': 'other'}");
        try (ConfigurableApplicationContext context = run("started")) {
            await("started/gray/1", report -> report.contains("'legacy' is DOWN"));
            assertThat(context.isActive()).isTrue();
        }
    }

    @Test
    void failed_canary_startup_causes_a_rollback() throws InterruptedException {
        publish("fatal");
        // The rollout selects this process by name, and the failing one takes its place.
        ConfigView other = server.configClient("fatal").view("fatal").ready(Duration.ofMinutes(1));
        send(
                "POST",
                "fatal/rollouts",
                "{'steps': ['1', 'all'], 'holdMs': 3600000, 'changes': [{'key': 'mode', 'value': 'fatal'}]}");
        await("fatal/gray", report -> other.hasGrayChanges());

        assertThatThrownBy(() -> run("fatal")).isInstanceOf(BeanCreationException.class);

        String rollout = await(
                "fatal/rollouts/1",
                report -> !new JsonObject(report).getString("state").equals("running"));
        assertThat(rollout).contains("rolled-back", "java.lang.IllegalArgumentException");
    }
}
