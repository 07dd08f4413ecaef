package io.latchkey.spring.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.spring.Delivery;
import io.latchkey.test.LatchkeyServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * The starter and the Spring Cloud Config adapter implement Spring's file rules separately. Each case of {@code
 * file-rules.txt} must give both the same properties that Spring Boot reads from a directory.
 */
class FileRulesCorpusTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static LatchkeyServer server;
    private static ConfigClient admin;

    record Case(String name, List<String> profileSets, Map<String, String> files) {
        boolean isMalformed() {
            return name.startsWith("malformed");
        }

        @Override
        public String toString() {
            return name;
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

    static Stream<Case> corpus() throws IOException {
        List<Case> cases = new ArrayList<>();
        try (InputStream in = FileRulesCorpusTest.class.getResourceAsStream("/file-rules.txt")) {
            String file = "";
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                List<String> words = List.of(line.split(" "));
                if (line.startsWith("=== ")) {
                    List<String> profiles = words.size() > 2 ? words.subList(2, words.size()) : List.of("default");
                    cases.add(new Case(words.get(1), profiles, new LinkedHashMap<>()));
                } else if (line.startsWith("== ")) {
                    file = words.get(1);
                } else if (!cases.isEmpty()) {
                    cases.getLast().files().merge(file, line.replace('\u2420', ' ') + "\n", String::concat);
                }
            }
        }
        return cases.stream();
    }

    @ParameterizedTest
    @MethodSource("corpus")
    void the_starter_and_the_adapter_agree_with_spring_boot(Case each, @TempDir Path directory) throws Exception {
        String namespace = each.name().replace("-", "");
        for (Map.Entry<String, String> file : each.files().entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
            admin.publish(namespace + "/" + file.getKey(), file.getValue())
                    .toCompletableFuture()
                    .join();
        }
        for (String profiles : each.profileSets()) {
            Map<String, String> expected = load(profiles, "spring.config.location", directory + "/");
            assertThat(expected == null).as("Spring Boot rejects it").isEqualTo(each.isMalformed());
            assertThat(load(profiles, "spring.config.import", "latchkey:" + namespace))
                    .as("starter, profiles %s", profiles)
                    .isEqualTo(expected);
            Map<String, String> rejected = each.name().endsWith("-served") ? Map.of("t.a", "1") : null;
            assertThat(served(namespace, profiles))
                    .as("adapter, profiles %s", profiles)
                    .isEqualTo(expected == null ? rejected : expected);
        }
    }

    /** Returns null if the files are rejected. */
    private static @Nullable Map<String, String> load(String profiles, String setting, String location) {
        ConfigurableEnvironment environment = new StandardEnvironment();
        Map<String, Object> settings = Map.of(
                setting,
                location,
                "latchkey.servers",
                server.connectString(),
                "spring.profiles.active",
                profiles.equals("default") ? "" : profiles);
        environment.getPropertySources().addFirst(new MapPropertySource("settings", settings));
        try {
            ConfigDataEnvironmentPostProcessor.applyTo(environment);
        } catch (RuntimeException e) {
            return null;
        }
        ImportedNamespace.in(environment).stream().findFirst().ifPresent(imported -> {
            imported.stage(environment, List.of()); // as the initializer does
            imported.commit();
        });
        return effective(environment);
    }

    /** Returns null if the request fails. */
    private static @Nullable Map<String, String> served(String namespace, String profiles) throws Exception {
        URI uri = URI.create(server.httpUrl() + "/spring/" + namespace + "/" + profiles);
        HttpResponse<String> response = HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
        if (response.statusCode() == 500) {
            return null;
        }
        ConfigurableEnvironment environment = new StandardEnvironment();
        for (Object each : new JsonObject(response.body()).getJsonArray("propertySources")) {
            JsonObject source = (JsonObject) each;
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource(
                            source.getString("name"),
                            source.getJsonObject("source").getMap()));
        }
        return effective(environment);
    }

    /** Returns what an application would bind from the properties under {@code t}, by canonical name. */
    private static Map<String, String> effective(ConfigurableEnvironment environment) {
        ConfigurationPropertySources.attach(environment);
        Binder binder = Binder.get(environment);
        Map<String, String> values = new TreeMap<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                Stream.of(enumerable.getPropertyNames())
                        .filter(name -> name.startsWith("t."))
                        .map(name -> PropertyNames.listOf(ConfigurationPropertyName.adapt(name, '.')))
                        .forEach(name -> values.put(
                                name.toString().replace("-", ""),
                                name.toString().contains("list")
                                        ? binder.bind(name, Bindable.listOf(Object.class))
                                                .orElse(List.of())
                                                .toString()
                                        : binder.bind(name, Bindable.of(String.class))
                                                .orElse("absent")));
            }
        }
        return values;
    }
}
