package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ViewOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A view has one whole, usable release, in memory and in its snapshot. */
@LatchkeyTest
class WholeReleaseTest {
    @TempDir
    Path dir;

    @Test
    void unusable_value_holds_back_all_changes_until_it_is_corrected(ConfigClient admin, ConfigClient service)
            throws Exception {
        Waiting.get(admin.release()
                .put("db/user", "ann")
                .put("db/password", "old")
                .put("db/max", "30")
                .put("db/legacy", "1")
                .publish());
        try (ConfigView view = service.view("db").ready(Waiting.DEADLINE)) {
            List<String> changed = new CopyOnWriteArrayList<>();
            view.onChange(change -> changed.add(change.key()));
            assertThat(view.getInt("max", 0)).isEqualTo(30);
            Map<String, String> first = view.snapshot();

            Waiting.get(admin.release()
                    .put("db/user", "ben")
                    .put("db/password", "{cipher}AAAA")
                    .remove("db/legacy")
                    .publish());
            Waiting.get(admin.publish("db/max", "3O"));
            Waiting.until("both releases are refused", () -> view.refused().size() == 4);
            assertThat(view.refused())
                    .containsEntry("max", "cannot be converted to Integer")
                    .containsEntry("user", "held back because 'max' is unusable");
            assertThat(view.refused().get("password")).contains("no encryption key");
            Waiting.get(admin.publish("db/max", "30"));
            Waiting.until("the rollback has arrived", () -> !view.refused().containsKey("max"));
            assertThat(view.getInt("max", 0)).isEqualTo(30);
            assertThat(view.snapshot()).isEqualTo(first);
            assertThat(changed).isEmpty();

            Waiting.get(admin.publish("db/password", "new"));
            Waiting.until(
                    "all changes have arrived",
                    () -> changed.size() == 3 && view.refused().isEmpty());
            assertThat(view.snapshot()).isEqualTo(Map.of("user", "ben", "password", "new", "max", "30"));
        }
    }

    @Test
    void view_does_not_start_on_ciphertext_unless_it_is_passed_through(ConfigClient admin, ConfigClient service)
            throws Exception {
        Waiting.get(admin.publish("secret/password", "{cipher}AAAA"));
        try (ConfigView view = service.view("secret");
                ConfigView raw = service.view("secret", ViewOptions.defaults().withCipher(ConfigCipher.PASSTHROUGH))) {
            assertThatThrownBy(() -> view.ready(Waiting.DEADLINE))
                    .isInstanceOf(ConfigFormatException.class)
                    .hasMessageContainingAll("password", "passthrough");
            assertThatThrownBy(() -> view.getString("user", "fallback")).isInstanceOf(ConfigFormatException.class);
            assertThatThrownBy(() -> view.value("user", String.class, "")).isInstanceOf(ConfigFormatException.class);
            assertThatThrownBy(view::snapshot).isInstanceOf(ConfigFormatException.class);
            assertThat(raw.ready(Waiting.DEADLINE).get("password")).contains("{cipher}AAAA");
            Waiting.get(admin.publish("secret/password", "plain"));
            Waiting.get(view.readyAsync());
            assertThat(view.get("password")).contains("plain");
        }
    }

    private ConfigClient connect(String servers, Duration timeout) {
        return ConfigClient.connect(ClientOptions.builder(servers)
                .environment(Map.of("LATCHKEY_SNAPSHOT_DIR", dir.toString()))
                .connectTimeout(timeout)
                .build());
    }

    private Map<String, String> snapshotOf(LatchkeyServer server, String namespace) throws InterruptedException {
        server.stop();
        try (ConfigClient offline = connect(server.connectString(), Duration.ofMillis(50))) {
            return offline.view(namespace).ready(Waiting.DEADLINE).snapshot();
        } finally {
            server.start();
        }
    }

    @Test
    void snapshot_takes_no_value_that_a_getter_or_a_listener_refuses(LatchkeyServer server, ConfigClient admin)
            throws Exception {
        Waiting.get(admin.publish("kept/max", "10"));
        try (ConfigClient running = connect(server.connectString(), Waiting.DEADLINE)) {
            ConfigView view = running.view("kept").ready(Waiting.DEADLINE);
            assertThat(view.getInt("max", 0)).isEqualTo(10);
            Waiting.get(admin.publish("kept/max", "20"));
            Waiting.until("the value has arrived", () -> view.getInt("max", 0) == 20);
            view.onChange(change -> view.refuse(change.key(), "too large"));
            Waiting.get(admin.publish("kept/max", "999"));
            Waiting.until("the listener has refused", () -> view.refused().containsKey("max"));
            Waiting.get(admin.release()
                    .put("kept/max", "3O")
                    .put("kept/user", "ben")
                    .publish());
            Waiting.until("the release is refused", () -> view.refused().containsKey("user"));
        }
        try (ConfigClient starting = connect(server.connectString(), Waiting.DEADLINE)) {
            ConfigView view = starting.view("kept").ready(Waiting.DEADLINE);
            assertThatThrownBy(() -> view.value("max", Integer.class, 0)).isInstanceOf(ConfigFormatException.class);
        }
        assertThat(snapshotOf(server, "kept")).isEqualTo(Map.of("max", "20"));
    }

    @Test
    void startup_error_recommends_snapshots(LatchkeyServer server) {
        ClientOptions options = ClientOptions.builder(server.connectString())
                .environment(Map.of())
                .connectTimeout(Duration.ofMillis(50))
                .build();
        server.stop();
        try {
            assertThatThrownBy(() -> ConfigClient.connect(options)).hasMessageContaining("set LATCHKEY_SNAPSHOT_DIR");
        } finally {
            server.start();
        }
    }
}
