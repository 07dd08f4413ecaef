package io.latchkey.spring.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.Application;
import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigClient;
import io.latchkey.spring.Delivery;
import io.latchkey.test.LatchkeyServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests local snapshots, failover files and encrypted values. */
class ConfigSnapshotTest {
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    private static LatchkeyServer server;
    private static ConfigClient admin;

    @TempDir
    Path dir;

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

    private static ConfigurableApplicationContext run(String... more) {
        List<String> all = new ArrayList<>(List.of(more));
        all.add("--spring.main.banner-mode=off");
        all.add("--latchkey.servers=" + server.connectString());
        all.add("--latchkey.cipher.key=" + KEY);
        return SpringApplication.run(Application.class, all.toArray(String[]::new));
    }

    @Test
    void application_starts_from_its_snapshot_when_no_server_is_reachable() throws Exception {
        String[] options = {"--spring.config.import=latchkey:kept", "--latchkey.snapshot-dir=" + dir};
        publish("kept/greeting", AesCipher.of(KEY).encrypt("good day"));
        try (ConfigurableApplicationContext context = run(options)) {
            assertThat(context.getBean(Application.class).greeting()).isEqualTo("good day to all");
        }
        server.stop();
        try (ConfigurableApplicationContext context = run(options[0], options[1], "--latchkey.connect-timeout=200ms")) {
            Application application = context.getBean(Application.class);
            assertThat(application.greeting()).isEqualTo("good day to all");
            server.start();
            publish("kept/greeting", "good evening");
            application.nextChange();
            assertThat(application.greeting()).isEqualTo("good evening to all");
        }
    }

    @Test
    void snapshot_has_the_last_release_that_the_beans_accepted() throws Exception {
        String[] options = {"--spring.config.import=latchkey:whole", "--latchkey.snapshot-dir=" + dir};
        Delivery delivery = new Delivery(server, admin, "whole");
        publish("whole/greeting", "first");
        try (ConfigurableApplicationContext _ = run(options)) {
            delivery.of(Map.of("greeting", "second"));
            assertThat(delivery.of(Map.of("greeting", "third", "a.yaml", "a: [")))
                    .contains("refused");
        }
        assertThatThrownBy(() -> run(options)).hasMessageContaining("a.yaml");
        server.stop();
        try (ConfigurableApplicationContext context = run(options[0], options[1], "--latchkey.connect-timeout=200ms")) {
            assertThat(context.getBean(Application.class).greeting()).isEqualTo("second to all");
        } finally {
            server.start();
        }
    }

    @Test
    void secrets_in_files_are_decrypted_and_an_undecryptable_one_holds_back_the_release() throws Exception {
        AesCipher cipher = AesCipher.of(KEY);
        publish("secrets/app.yaml", "greeting: '" + cipher.encrypt("hello") + "'");
        publish("secrets/word", cipher.encrypt("first"));
        Path failover = Files.writeString(dir.resolve("failover.properties"), "secrets/fixed=1");
        try (ConfigurableApplicationContext context =
                run("--spring.config.import=latchkey:secrets", "--latchkey.failover-file=" + failover)) {
            Application application = context.getBean(Application.class);
            assertThat(application.greeting()).isEqualTo("hello to all");
            assertThat(context.getEnvironment().getProperty("fixed")).isEqualTo("1");
            Delivery delivery = new Delivery(server, admin, "secrets");
            assertThat(delivery.of(Map.of("word", "{cipher}AAAA", "more", "1"))).contains("cannot be decrypted");
            assertThat(delivery.of(Map.of("word", cipher.encrypt("second"), "app.yaml", "greeting: '{cipher}AAAA'")))
                    .contains("'app.yaml' is unusable");
            assertThat(context.getEnvironment().getProperty("more")).isNull();
            assertThat(context.getEnvironment().getProperty("word")).isEqualTo("first");
            assertThat(application.greeting()).isEqualTo("hello to all");
        }
    }

    /** Spring resolves placeholders in all values, regardless of their source. */
    @Test
    void placeholder_syntax_in_a_decrypted_secret_is_not_resolved() throws Exception {
        AesCipher cipher = AesCipher.of(KEY);
        String secret = "a\\${x}${tiger42}q{${b{}";
        publish("odd/greeting", cipher.encrypt(secret));
        publish("odd/db.yaml", "db.password: '" + cipher.encrypt(secret) + "'\ndb.url: 'user:${db.password}'");
        try (ConfigurableApplicationContext context = run("--spring.config.import=latchkey:odd")) {
            Application application = context.getBean(Application.class);
            assertThat(application.greeting()).isEqualTo(secret + " to all");
            assertThat(context.getEnvironment().getProperty("db.password")).isEqualTo(secret);
            assertThat(context.getEnvironment().getProperty("db.url")).isEqualTo("user:" + secret);
            assertThat(Binder.get(context.getEnvironment())
                            .bind("db", Bindable.mapOf(String.class, String.class))
                            .get())
                    .containsEntry("password", secret)
                    .containsEntry("url", "user:" + secret);
            publish("odd/greeting", cipher.encrypt(secret + "!"));
            application.nextChange();
            assertThat(application.greeting()).isEqualTo(secret + "! to all");
        }
    }
}
