package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.latchkey.test.LatchkeyServer;
import io.latchkey.test.LatchkeyTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.context.ConfigurableApplicationContext;

/** The application's file imports a namespace as optional, and its production settings import it as required. */
@LatchkeyTest
class RepeatedImportTest {
    private static final String PRODUCTION = "--spring.profiles.active=prod";

    @TempDir
    Path directory;

    @ImportAutoConfiguration(LatchkeyAutoConfiguration.class)
    static class Application {}

    private ConfigurableApplicationContext run(String servers, String namespace, String... arguments)
            throws IOException {
        Files.writeString(
                directory.resolve("application.properties"),
                "latchkey.servers=" + servers + "\nspring.config.import=optional:latchkey:" + namespace);
        Files.writeString(
                directory.resolve("application-prod.properties"), "spring.config.import=latchkey:" + namespace);
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties("spring.config.location=" + directory.toUri())
                .run(arguments);
    }

    @ParameterizedTest
    @ValueSource(strings = {PRODUCTION, "--spring.config.import=latchkey:empty"})
    void empty_namespace_fails_the_startup(String argument, LatchkeyServer server) {
        assertThatThrownBy(() -> run(server.connectString(), "empty", argument).close())
                .isInstanceOf(ConfigDataResourceNotFoundException.class)
                .hasMessageContaining("latchkey:empty");
    }

    @Test
    void unreachable_server_fails_the_startup(LatchkeyServer server) {
        String servers = server.connectString("partitioned");
        server.link("partitioned").partition();

        assertThatThrownBy(() -> run(servers, "shop", PRODUCTION, "--latchkey.connect-timeout=100ms")
                        .close())
                .isInstanceOf(ServiceUnavailableException.class);
    }

    @Test
    void readable_namespace_supplies_its_properties_and_their_changes(LatchkeyServer server) throws Exception {
        server.configClient("admin")
                .publish("shop/greeting", "hello")
                .toCompletableFuture()
                .join();
        try (var context = run(server.connectString(), "shop", PRODUCTION)) {
            assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("hello");

            new Delivery(server, Delivery.publisher(server), "shop").of(Map.of("greeting", "changed"));

            assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("changed");
        }
    }
}
