package io.latchkey.spring.internal.environment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.Application;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.server.config.split.ConversionException;
import io.latchkey.server.config.split.FileFormat;
import io.latchkey.server.config.split.FileSplitter;
import io.latchkey.server.config.split.KeyJoiner;
import io.latchkey.server.config.split.ScalarMode;
import io.latchkey.spring.Delivery;
import io.latchkey.test.LatchkeyServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

/** Applications read the same values from the keys of a split file as from the file. */
class SplitFileTest {
    private static final String FILE = """
            shop:
              hosts: [a, "b,c", d, e, f, g, h, i, j, k, l]
              none: []
              servers:
                - {name: one, labels: {zone: eu}}
                - {name: two, labels: {zone: us}}
              values:
                switch: on
                octal: 010
                version: 1.10
                empty: ""
                padded: " 你好 "
                org: ""
                org.yaml: debug
                org.json: "{"
                app.properties: x
                text: |
                  one
                  two
            """;
    /** The Java client's documents have no bracket notation, and treat null as absent. */
    private static final String SPRING_FILE = FILE + """
                absent:
                404: missing
                "[eu.West_1]": bracketed
                "[/api/**]": path
              routes:
                - {name: plain, labels: {a: b}}
                - {name: slash, labels: {"[example.com/team]": shop}}
            """;

    private static LatchkeyServer server;
    private static ConfigClient admin;

    record Server(String name, Map<String, String> labels) {}

    record Shop(
            List<String> hosts,
            List<String> none,
            List<Server> servers,
            Map<String, String> values,
            List<Server> routes) {}

    @BeforeAll
    static void start() {
        server = LatchkeyServer.started();
        admin = Delivery.publisher(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Map<String, byte[]> publishSplit(String namespace, String text, ScalarMode mode)
            throws ConversionException {
        Map<String, byte[]> keys = new HashMap<>();
        new FileSplitter(namespace, List.of(), mode)
                .split("shop.yaml", FileFormat.YAML, text.getBytes(UTF_8))
                .values()
                .forEach((key, value) -> {
                    admin.publish(namespace + "/" + key, value)
                            .toCompletableFuture()
                            .join();
                    keys.put(key, value.getBytes(UTF_8));
                });
        return keys;
    }

    private static Shop bindInSpring(String location) {
        try (ConfigurableApplicationContext context = SpringApplication.run(
                Application.class,
                "--spring.main.banner-mode=off",
                "--latchkey.servers=" + server.connectString(),
                "--spring.config.import=" + location)) {
            return Binder.get(context.getEnvironment()).bind("shop", Shop.class).get();
        }
    }

    @Test
    void spring_boot_binds_the_file_the_keys_and_their_exports_alike(@TempDir Path directory) throws Exception {
        Shop expected = bindInSpring("file:" + Files.writeString(directory.resolve("shop.yaml"), SPRING_FILE));
        assertThat(expected.values()).containsEntry("octal", "8").containsEntry("/api/**", "path");
        Map<String, byte[]> keys = publishSplit("spring", SPRING_FILE, ScalarMode.SPRING);
        assertThat(bindInSpring("latchkey:spring")).isEqualTo(expected);
        for (FileFormat format : List.of(FileFormat.YAML, FileFormat.PROPERTIES)) {
            Path exported = directory.resolve("exported." + format.externalName());
            Files.writeString(exported, KeyJoiner.join(format, keys, Map.of()).text());
            assertThat(bindInSpring("file:" + exported)).as("%s", format).isEqualTo(expected);
        }
    }

    @Test
    void plain_java_binds_the_document_and_the_keys_alike() throws Exception {
        publishSplit("plain", FILE, ScalarMode.LITERAL);
        admin.publish("plain/whole.yaml", FILE).toCompletableFuture().join();
        ConfigView view = admin.view("plain").ready(Duration.ofMinutes(1));
        Shop missing = new Shop(List.of(), List.of(), List.of(), Map.of(), List.of());
        Shop expected = view.value("whole.yaml").at("shop", Shop.class, missing).get();
        assertThat(expected.values()).containsEntry("octal", "010");
        assertThat(view.bind("shop", Shop.class).get()).isEqualTo(expected);
    }
}
