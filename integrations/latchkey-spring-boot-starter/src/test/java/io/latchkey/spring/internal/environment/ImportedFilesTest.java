package io.latchkey.spring.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.Application;
import io.latchkey.client.ConfigClient;
import io.latchkey.spring.Delivery;
import io.latchkey.spring.internal.document.UnreadableKeysAnalyzer;
import io.latchkey.spring.internal.document.UnreadableKeysException;
import io.latchkey.test.LatchkeyServer;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

/** Files in a namespace have the same meaning as files that Spring Boot reads from a directory. */
@Tag("e2e")
class ImportedFilesTest {
    private static final Map<String, String> FILES = Map.of(
            "application.yaml",
            """
                    everywhere: all
                    hosts: [a, b, c]
                    order: first
                    spring.config.import: "optional:file:none/"
                    ---
                    spring.config.activate.on-profile: prod & eu
                    hosts: [d]
                    both: "yes"
                    ---
                    spring:
                      config.activate:
                        onProfile: ["test", "!prod"]
                    everywhere: tests
                    ---
                    spring.config.activate.on-cloud-platform: kubernetes
                    where: kubernetes
                    ---
                    spring.config.activate.on-cloud-platform: heroku
                    where: heroku
                    ---
                    order: last
                    """,
            "application-prod.yaml",
            """
                    order: prod
                    mine: prod
                    ---
                    spring.config.activate.on-profile: eu
                    also: eu
                    ---
                    spring.config.activate.on-profile: test
                    also: test
                    """,
            "application-eu.properties",
            """
                    mine=eu
                    #---
                    spring.config.activate.on-profile=test
                    mine=test
                    """,
            "application-test.yaml",
            "mine: test\ntested: true\n",
            "application-default.yaml",
            "mine: default");

    private static final List<String> NAMES =
            List.of("everywhere", "order", "both", "where", "mine", "also", "tested", "hosts[0]", "hosts[1]");

    private static LatchkeyServer server;
    private static ConfigClient admin;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        server = LatchkeyServer.started();
        admin = Delivery.publisher(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void publish(String key, String value) {
        admin.publish(key, value).toCompletableFuture().join();
    }

    private static ConfigurableApplicationContext run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--spring.main.banner-mode=off");
        return SpringApplication.run(Application.class, all.toArray(String[]::new));
    }

    private static List<String> seen(ConfigurableApplicationContext context) {
        List<String> seen = new ArrayList<>();
        NAMES.forEach(name -> seen.add(name + "=" + context.getEnvironment().getProperty(name)));
        seen.add("hosts "
                + Binder.get(context.getEnvironment())
                        .bind("hosts", Bindable.listOf(String.class))
                        .orElse(List.of()));
        return seen;
    }

    @Test
    void imported_files_match_a_local_directory_at_startup_and_after_a_change() throws Exception {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        for (String profiles : List.of("prod,eu", "eu,prod", "test", "")) {
            String namespace = "files" + profiles.replace(",", "-");
            FILES.forEach((name, text) -> publish(namespace + "/" + name, text));
            String[] common = {"--spring.profiles.active=" + profiles, "--spring.main.cloud-platform=kubernetes"};
            List<String> expected;
            try (ConfigurableApplicationContext context =
                    run(common[0], common[1], "--spring.config.location=" + directory + "/")) {
                expected = seen(context);
            }
            try (ConfigurableApplicationContext context = run(
                    common[0],
                    common[1],
                    "--latchkey.servers=" + server.connectString(),
                    "--spring.config.import=latchkey:" + namespace)) {
                assertThat(seen(context)).as("at start with '%s'", profiles).isEqualTo(expected);
                publish(namespace + "/more", "1");
                assertThat(context.getBean(Application.class).nextChange().names())
                        .containsExactly("more");
                assertThat(seen(context)).as("later with '%s'", profiles).isEqualTo(expected);
            }
        }
    }

    @Test
    void document_published_at_runtime_applies_only_to_its_profiles() throws Exception {
        publish("running/app.yaml", "\uFEFFgreeting: for all");
        try (ConfigurableApplicationContext context = run(
                "--spring.profiles.active=prod",
                "--latchkey.servers=" + server.connectString(),
                "--spring.config.import=latchkey:running")) {
            Application application = context.getBean(Application.class);
            publish(
                    "running/app.yaml",
                    "greeting: for all\n---\nspring.config.activate.on-profile: test\ngreeting: for tests");
            publish("running/application-test.yaml", "greeting: for tests");
            publish("running/application-prod.yaml", "greeting: for production");
            assertThat(application.nextChange().names()).containsExactly("greeting");
            assertThat(application.greeting()).isEqualTo("for production to all");
            publish("running/greeting", "for now\n");
            application.nextChange();
            assertThat(application.greeting()).isEqualTo("for now to all");
            admin.remove("running/greeting").toCompletableFuture().join();
            application.nextChange();
            assertThat(application.greeting()).isEqualTo("for production to all");
        }
    }

    @Test
    void nested_import_overrides_the_importing_file_but_not_single_keys() throws Exception {
        publish("common/greeting", "from common");
        publish("common/name", "common");
        publish("importing/application.yaml", "greeting: from importing\nspring.config.import: latchkey:common");
        publish("importing/name", "importing");
        try (ConfigurableApplicationContext context =
                run("--latchkey.servers=" + server.connectString(), "--spring.config.import=latchkey:importing")) {
            Application application = context.getBean(Application.class);
            assertThat(application.greeting()).isEqualTo("from common to all");
            publish("common/greeting", "news");
            application.nextChange();
            assertThat(application.greeting()).isEqualTo("news to all");
            assertThat(context.getEnvironment().getProperty("name")).isEqualTo("importing");
        }
    }

    @Test
    void later_import_takes_precedence_over_an_earlier_one() {
        publish("earlier/greeting", "from earlier");
        publish("earlier/name", "earlier");
        publish("later/application.yaml", "greeting: from later");
        try (ConfigurableApplicationContext context = run(
                "--latchkey.servers=" + server.connectString(),
                "--spring.config.import=latchkey:earlier,latchkey:later")) {
            assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("from later");
            assertThat(context.getEnvironment().getProperty("name")).isEqualTo("earlier");
        }
    }

    @Test
    void malformed_file_fails_the_startup_even_if_the_import_is_optional() {
        publish("broken/bad.yaml", "x: 1\ny: [1");
        publish("broken/greeting", "good");
        String servers = "--latchkey.servers=" + server.connectString();
        assertThatThrownBy(() -> run(servers, "--spring.config.import=optional:latchkey:broken"))
                .isInstanceOf(UnreadableKeysException.class)
                .hasMessageContaining("latchkey:broken/bad.yaml, line 2: ")
                .satisfies(
                        e -> assertThat(new UnreadableKeysAnalyzer().analyze(e).getAction())
                                .contains("latchkey rollback"));
    }

    private static void publishLatin1(String key, String value) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.httpUrl() + "/api/v1/namespaces/encoded/keys/" + key))
                .PUT(BodyPublishers.ofByteArray(value.getBytes(StandardCharsets.ISO_8859_1)))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(201);
    }

    @Test
    void binary_key_is_ignored_but_a_property_file_must_be_utf_8() throws Exception {
        publish("encoded/greeting", "good");
        publishLatin1("keystore", "ÿ");
        String[] options = {"--latchkey.servers=" + server.connectString(), "--spring.config.import=latchkey:encoded"};
        try (ConfigurableApplicationContext context = run(options)) {
            Delivery delivery = new Delivery(server, admin, "encoded");
            assertThat(delivery.of(Map.of("greeting", "better"))).contains("\"applied\":1");
            publishLatin1("application.properties", "where=Köln");
            assertThat(delivery.of(Map.of("greeting", "best"))).contains("\"refused\":1");
            assertThat(context.getBean(Application.class).greeting()).isEqualTo("better to all");
        }
        assertThatThrownBy(() -> run(options)).hasMessageContainingAll("encoded/application.properties", "UTF-8");
    }

    @Test
    void published_values_override_packaged_profile_files_but_not_arguments() throws Exception {
        Files.writeString(directory.resolve("application.properties"), "spring.config.import=latchkey:jar\nlocal=base");
        Files.writeString(
                directory.resolve("application-prod.properties"),
                "greeting=jar\nlater=jar\nlocal=prod\nspring.main.lazy-initialization=true");
        publish(
                "jar/application.yaml",
                "greeting: published\nfixed: published\nspring.main.lazy-initialization: false");
        try (URLClassLoader jar = new URLClassLoader(
                        new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
                ConfigurableApplicationContext context = new SpringApplication(
                                new DefaultResourceLoader(jar), Application.class)
                        .run(
                                "--latchkey.servers=" + server.connectString(),
                                "--spring.profiles.active=prod",
                                "--fixed=argument")) {
            assertThat(context.getBeanFactory().getBeanDefinition("application").isLazyInit())
                    .as("read before the context exists")
                    .isFalse();
            assertThat(new Delivery(server, admin, "jar").of(Map.of("more.yaml", "later: published")))
                    .contains("\"applied\":1");
            assertThat(Stream.of("greeting", "later", "local", "fixed").map(context.getEnvironment()::getProperty))
                    .containsExactly("published", "published", "prod", "argument");
        }
    }

    @Test
    void servers_in_a_profile_file_that_the_import_has_missed_fail_the_startup() throws IOException {
        publish("development/greeting", "not for production");
        Files.writeString(
                directory.resolve("application.properties"),
                "spring.config.import=latchkey:development\nlatchkey.servers=" + server.connectString());
        Files.writeString(
                directory.resolve("application-prod.properties"), "latchkey.servers=" + server.connectString("prod"));
        assertThatThrownBy(() -> run("--spring.config.location=" + directory + "/", "--spring.profiles.active=prod"))
                .hasMessageContainingAll(
                        "latchkey:development", "application-prod.properties", "move spring.config.import");
    }

    @Test
    void import_from_an_argument_uses_the_servers_in_the_application_file() throws IOException {
        publish("argument/greeting", "found");
        Files.writeString(
                directory.resolve("application.yaml"),
                "latchkey.servers: " + server.connectString(),
                StandardCharsets.UTF_8);
        try (ConfigurableApplicationContext context =
                run("--spring.config.location=" + directory + "/", "--spring.config.import=latchkey:argument")) {
            assertThat(context.getBean(Application.class).greeting()).isEqualTo("found to all");
        }
    }

    @Test
    void health_indicator_follows_management_health_defaults_enabled() {
        String all = "--management.health.defaults.enabled=false";
        try (ConfigurableApplicationContext context = run(all)) {
            assertThat(context.containsBean("latchkeyHealthIndicator")).isFalse();
        }
        try (ConfigurableApplicationContext context = run(all, "--management.health.latchkey.enabled=true")) {
            assertThat(context.containsBean("latchkeyHealthIndicator")).isTrue();
        }
    }
}
