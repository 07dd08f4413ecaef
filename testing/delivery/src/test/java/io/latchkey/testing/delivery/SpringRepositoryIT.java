package io.latchkey.testing.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.test.LatchkeyServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * After an import, the adapter and the starter must resolve the same properties as a Spring Cloud Config server. That
 * server delegates to Spring Boot's loader, which this test calls with the same settings.
 */
@Tag("e2e")
class SpringRepositoryIT {
    private static final List<String> APPLICATIONS = List.of("shop", "shop-admin", "application-service");
    private static final List<String> PROFILES = List.of("default", "prod", "test", "prod,eu-west", "eu-west,prod");

    static Stream<String> repositories() throws IOException {
        try (InputStream in = SpringRepositoryIT.class.getResourceAsStream("spring-repositories.txt")) {
            return Stream.of(new String(in.readAllBytes(), UTF_8).split("(?m)^=== "))
                    .skip(1);
        }
    }

    @ParameterizedTest(name = "repository {index}")
    @MethodSource("repositories")
    void the_adapter_and_the_starter_agree_with_the_config_server(String repository, @TempDir Path dir)
            throws Exception {
        List<String> parts = List.of(repository.split("(?m)^== "));
        String searchPaths = parts.get(0).strip();
        write(parts.subList(1, parts.size()), dir);
        try (LatchkeyServer server = LatchkeyServer.started()) {
            CliRun run = CliRun.of(
                    "import",
                    "--from=spring",
                    dir.toString(),
                    "--search-paths=" + searchPaths,
                    "--api=" + server.httpUrl());
            assertThat(run.exitCode()).as(run.err()).isZero();
            for (String application : APPLICATIONS) {
                for (String profiles : PROFILES) {
                    Map<String, String> expected = fromFiles(dir, searchPaths, application, profiles);
                    assertThat(expected).isNotEmpty();
                    assertThat(fromAdapter(server, application, profiles))
                            .as("adapter, %s/%s", application, profiles)
                            .isEqualTo(expected);
                    assertThat(fromStarter(server, application, profiles))
                            .as("starter, %s/%s", application, profiles)
                            .isEqualTo(expected);
                }
            }
        }
    }

    private static void write(List<String> files, Path dir) throws IOException {
        for (int i = 0; i < files.size(); i++) {
            String[] headAndBody = files.get(i).split("\n", 2);
            String path = headAndBody[0].replace(" ranked", "");
            StringBuilder text = new StringBuilder();
            for (int other = 0; other < files.size() && headAndBody[0].endsWith(" ranked"); other++) {
                text.append("t.winner" + Math.min(i, other) + "v" + Math.max(i, other) + ": " + path + "\n");
            }
            Files.createDirectories(dir.resolve(path).getParent());
            Files.writeString(dir.resolve(path), text + headAndBody[1]);
        }
    }

    private static Map<String, String> fromFiles(Path dir, String searchPaths, String application, String profiles) {
        List<String> locations = new ArrayList<>();
        for (String path : (".," + searchPaths).split(",", -1)) {
            for (String profile : profiles.split(",", -1)) {
                Path location =
                        dir.resolve(path.replace("{application}", application).replace("{profile}", profile));
                locations.add("optional:file:" + location.normalize() + "/");
            }
        }
        return load(Map.of(
                "spring.profiles.active",
                profiles,
                "spring.config.name",
                "application," + application,
                "spring.config.location",
                String.join(";", locations)));
    }

    private static Map<String, String> fromStarter(LatchkeyServer server, String application, String profiles) {
        List<String> imports = new ArrayList<>(List.of("application", application));
        for (String profile : profiles.split(",", -1)) {
            imports.addAll(List.of("application-" + profile, application + "-" + profile));
        }
        imports.replaceAll(namespace -> "optional:latchkey:" + namespace);
        return load(Map.of(
                "spring.profiles.active", profiles,
                "spring.config.import", String.join(",", imports),
                "latchkey.servers", server.connectString()));
    }

    private static Map<String, String> fromAdapter(LatchkeyServer server, String application, String profiles)
            throws IOException {
        ConfigurableEnvironment environment = new StandardEnvironment();
        URI uri = URI.create(server.httpUrl() + "/spring/" + application + "/" + profiles);
        try (InputStream in = uri.toURL().openStream()) {
            for (Object each : new JsonObject(new String(in.readAllBytes(), UTF_8)).getJsonArray("propertySources")) {
                JsonObject source = (JsonObject) each;
                Map<String, Object> properties = source.getJsonObject("source").getMap();
                environment.getPropertySources().addLast(new MapPropertySource(source.getString("name"), properties));
            }
        }
        return effective(environment);
    }

    private static Map<String, String> load(Map<String, Object> settings) {
        ConfigurableEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("settings", settings));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return effective(environment);
    }

    private static Map<String, String> effective(ConfigurableEnvironment environment) {
        Map<String, String> values = new TreeMap<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                Stream.of(enumerable.getPropertyNames())
                        .filter(name -> name.startsWith("t."))
                        .forEach(name -> values.put(name, environment.getRequiredProperty(name)));
            }
        }
        return values;
    }
}
