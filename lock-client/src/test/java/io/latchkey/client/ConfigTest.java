package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the configuration API against Apache ZooKeeper. */
class ConfigTest {
    private static final Duration TIMEOUT = Waiting.BOUND;

    @TempDir
    Path dir;

    private StockServer server;
    private ConfigClient client;

    @BeforeEach
    void start() {
        server = new StockServer(dir, 2000);
        client = ConfigClient.connect(server.address());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void view_serves_cached_values_and_applies_changes() throws Exception {
        get(client.publish("orders/pool.max", "30"));
        get(client.publish("orders/db/url", "jdbc:x"));
        ConfigView view = client.view("orders").ready(TIMEOUT);
        BlockingQueue<ConfigChange> changes = new LinkedBlockingQueue<>();
        view.onChange(changes::add);

        assertThat(view.state()).isEqualTo(ConfigView.State.LIVE);
        assertThat(view.getInt("pool.max", 1)).isEqualTo(30);
        assertThat(view.get("db/url")).contains("jdbc:x");
        assertThat(view.getInt("absent", 7)).isEqualTo(7);

        int version = get(client.publish("orders/pool.max", "40"));
        ConfigChange change = take(changes);
        assertThat(change).isEqualTo(new ConfigChange("pool.max", "30", "40", version, change.zxid()));
        assertThat(view.getInt("pool.max", 1)).isEqualTo(40);
        assertThat(view.entry("pool.max")).contains(new ConfigEntry("40", version, change.zxid()));

        get(client.publish("orders/new/deep/key", "v"));
        assertThat(take(changes).key()).isEqualTo("new/deep/key");
        assertThat(get(client.remove("orders/db/url"))).isTrue();
        ConfigChange removed = take(changes);
        assertThat(removed.key()).isEqualTo("db/url");
        assertThat(removed.after()).isNull();
        assertThat(view.snapshot()).containsOnlyKeys("new/deep/key", "pool.max");
    }

    @Test
    void view_of_a_missing_namespace_receives_its_first_key() throws Exception {
        ConfigView view = client.view("nothing/yet").ready(TIMEOUT);
        BlockingQueue<ConfigChange> changes = new LinkedBlockingQueue<>();
        view.onChange(changes::add);
        get(client.publish("nothing/yet/here", "now"));
        assertThat(take(changes).after()).isEqualTo("now");
        assertThat(get(client.remove("nothing/missing"))).isFalse();
    }

    @Test
    void values_are_plain_utf8_for_other_zookeeper_clients() throws Exception {
        get(client.publish("plain/key", "ours"));
        ConfigView view = client.view("plain").ready(TIMEOUT);
        ZooKeeper other = new ZooKeeper(server.address(), 60_000, event -> {});
        try {
            assertThat(other.getData("/config/plain/key", false, null))
                    .asString()
                    .isEqualTo("ours");
            other.setData("/config/plain/key", "\u00fcber".getBytes(StandardCharsets.UTF_8), -1);
            until(
                    "the other client's value is delivered",
                    () -> view.getString("key", "").equals("\u00fcber"));
        } finally {
            other.close();
        }
    }

    @Test
    void conditional_publish_fails_on_a_version_mismatch() throws Exception {
        int version = get(client.publish("cas/key", "one", -1));
        assertConflict(client.publish("cas/key", "again", -1));
        int next = get(client.publish("cas/key", "two", version));
        assertThat(next).isGreaterThan(version);
        assertConflict(client.publish("cas/key", "three", version));
        assertThatThrownBy(() -> get(client.publish("cas/absent", "x", 3)))
                .rootCause()
                .isInstanceOf(ConfigConflictException.class)
                .hasMessageContainingAll("cas/absent", "version 3", "not exist");
        get(client.publish("cas/folder/key", "x"));
        get(client.publish("cas/folder", "a folder may become a key", -1));
        assertConflict(client.publish("cas/folder", "but once only", -1));
        assertThat(get(client.remove("cas/folder"))).isTrue();
        assertThat(client.view("cas").ready(TIMEOUT).snapshot()).containsOnlyKeys("key", "folder/key");
    }

    private static void assertConflict(CompletionStage<Integer> publish) {
        assertThatThrownBy(() -> get(publish)).hasCauseInstanceOf(ConfigConflictException.class);
    }

    @Test
    void typed_getters_convert_values_or_throw_a_format_error() throws Exception {
        get(client.publish("typed/int", " 12 "));
        get(client.publish("typed/long", "1234567890123"));
        get(client.publish("typed/bool", "TRUE"));
        get(client.publish("typed/double", "1.5"));
        get(client.publish("typed/short", "250ms"));
        get(client.publish("typed/iso", "PT1M30S"));
        get(client.publish("typed/day", "friday"));
        get(client.publish("typed/empty", ""));
        ConfigView view = client.view("typed").ready(TIMEOUT);
        assertThat(view.getInt("int", 0)).isEqualTo(12);
        assertThat(view.getLong("long", 0)).isEqualTo(1234567890123L);
        assertThat(view.getBoolean("bool", false)).isTrue();
        assertThat(view.getDouble("double", 0)).isEqualTo(1.5);
        assertThat(view.getDuration("short", Duration.ZERO)).isEqualTo(Duration.ofMillis(250));
        assertThat(view.getDuration("iso", Duration.ZERO)).isEqualTo(Duration.ofSeconds(90));
        assertThat(view.get("day", DayOfWeek.class, DayOfWeek.MONDAY)).isEqualTo(DayOfWeek.FRIDAY);
        assertThat(view.getString("empty", "x")).isEmpty();
        assertThatThrownBy(() -> view.getInt("long", 0))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageContainingAll("typed/long", "'1234567890123'");
        assertThatThrownBy(() -> view.getBoolean("day", false))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageContaining("typed/day");
        assertThatThrownBy(() -> view.get("day", Duration.class, Duration.ZERO)).hasMessageContaining("250ms");
    }

    @Test
    void list_size_and_enum_getters_convert_values() throws Exception {
        get(client.publish("getters/hosts", "a, b"));
        get(client.publish("getters/ports", "1,2"));
        get(client.publish("getters/none", ""));
        get(client.publish("getters/cache", "10MB"));
        get(client.publish("getters/day", "Friday"));
        ConfigView view = client.view("getters").ready(TIMEOUT);
        assertThat(view.getList("hosts", List.of())).containsExactly("a", "b");
        assertThat(view.getList("ports", int.class, List.of())).containsExactly(1, 2);
        assertThat(view.getList("none", List.of("x"))).isEmpty();
        assertThat(view.getList("absent", List.of("x"))).containsExactly("x");
        assertThat(view.getSize("cache", ByteSize.of("1MB")).bytes()).isEqualTo(10 << 20);
        assertThat(view.getEnum("day", DayOfWeek.MONDAY)).isEqualTo(DayOfWeek.FRIDAY);
        assertThatThrownBy(() -> view.getList("hosts", Integer.class, List.of()))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageContainingAll("getters/hosts", "'a, b'");
        assertThatThrownBy(() -> view.getSize("day", ByteSize.of("1MB"))).hasMessageContaining("10MB");
    }

    @Test
    void last_good_view_returns_the_fallback_if_the_first_value_is_invalid() throws Exception {
        get(client.publish("safe/max", "30"));
        get(client.publish("safe/ports", "x"));
        ConfigView view =
                client.view("safe", ViewOptions.defaults().withLastGood()).ready(TIMEOUT);
        BlockingQueue<ConfigChange> changes = new LinkedBlockingQueue<>();
        view.onChange(changes::add);
        assertThat(view.getInt("max", 20)).isEqualTo(30);
        get(client.publish("safe/max", "40")); // this value is never read
        assertThat(take(changes).after()).isEqualTo("40");
        get(client.publish("safe/max", "many"));
        until("the value is refused", () -> view.refused().containsKey("max"));
        assertThat(view.getInt("max", 20)).isEqualTo(40);
        assertThat(view.getList("ports", Integer.class, List.of(80)))
                .as("no valid value was ever published")
                .containsExactly(80);
        assertThat(view.refused()).containsOnlyKeys("max", "ports");
        get(client.publish("safe/max", "50"));
        assertThat(take(changes).after()).isEqualTo("50");
        assertThat(view.getInt("max", 20)).isEqualTo(50);
    }

    public record Region(String name) {
        public static Region valueOf(String text) {
            throw new IllegalArgumentException(text.toUpperCase(Locale.ROOT) + " must start with eu-");
        }
    }

    record Placement(Region region) {}

    @Test
    void exception_of_a_factory_method_is_the_cause_and_is_reported_without_the_value() throws Exception {
        get(client.publish("placed/app/region", "mars"));
        ConfigView view = client.view("placed").ready(TIMEOUT);
        String reason = "Region (valueOf threw IllegalArgumentException: … must start with eu-)";

        assertThatThrownBy(() -> view.get("app/region", Region.class, null))
                .isInstanceOf(ConfigFormatException.class)
                .hasRootCauseMessage("MARS must start with eu-");
        assertThat(view.refused()).containsEntry("app/region", "cannot be converted to " + reason);
        assertThatThrownBy(() -> view.bind("app", Placement.class)).hasMessageEndingWith("is not a " + reason);
    }

    @Test
    void placeholders_track_referenced_keys_and_reject_cycles() throws Exception {
        get(client.publish("filled/host", "a"));
        get(client.publish("filled/url", "http://${host}:${port:80}"));
        assertThat(client.view("filled").ready(TIMEOUT).get("url"))
                .as("placeholders are not resolved by default")
                .contains("http://${host}:${port:80}");
        ConfigView view =
                client.view("filled", ViewOptions.defaults().withPlaceholders()).ready(TIMEOUT);
        ConfigValue<String> url = view.value("url", String.class, "");
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        url.onChange((before, now) -> received.add(now));
        assertThat(url.get()).isEqualTo("http://a:80");
        get(client.publish("filled/port", "81"));
        assertThat(take(received)).isEqualTo("http://a:81");

        get(client.publish("filled/host", "${url}"));
        until("the cycle is detected", () -> !view.refused().isEmpty());
        until("both values are rejected", () -> view.refused().keySet().equals(Set.of("host", "url")));
        assertThat(view.refused().get("url")).endsWith("url -> host -> url");
        assertThat(url.get()).isEqualTo("http://a:81");
        assertThat(view.get("url")).contains("http://a:81");
        get(client.remove("filled/host"));
        until(
                "the deletion is held back",
                () -> view.refused().get("url").contains("host")
                        && !view.refused().get("url").contains("->"));
        get(client.publish("filled/host", "b"));
        assertThat(take(received)).isEqualTo("http://b:81");
        assertThat(view.refused()).isEmpty();
        assertThat(view.getBytes("url")).contains("http://${host}:${port:80}".getBytes(StandardCharsets.UTF_8));
    }

    record Limits(int max, List<String> zones) {}

    @Test
    void document_paths_track_updates_and_ignore_invalid_documents() throws Exception {
        get(client.publish("docs/app.yaml", "db:\n  pool: {max: 30, zones: [a, b]}\n"));
        ConfigView view = client.view("docs").ready(TIMEOUT);
        ConfigValue<Integer> max = view.value("app.yaml").at("db.pool.max", int.class, 20);
        ConfigValue<Limits> limits = view.value("app.yaml").at("db.pool", Limits.class, null);
        assertThat(view.value("app.yaml").at("db.other", String.class, "x").get())
                .isEqualTo("x");
        assertThat(view.value("later.json").at("a", int.class, 1).get()).isEqualTo(1);
        assertThat(max.get()).isEqualTo(30);
        assertThat(limits.get()).isEqualTo(new Limits(30, List.of("a", "b")));
        BlockingQueue<Integer> received = new LinkedBlockingQueue<>();
        max.onChange((before, now) -> received.add(now));

        get(client.publish("docs/app.yaml", "db:\n  pool: {max: 40"));
        until("the error is reported", () -> view.refused().containsKey("app.yaml"));
        assertThat(view.refused().get("app.yaml")).contains("syntax", "line 2");
        assertThat(max.get()).isEqualTo(30);
        get(client.publish("docs/app.yaml", "db:\n  pool: {max: many}"));
        until(
                "the new error is reported",
                () -> view.refused().getOrDefault("app.yaml", "").contains("32-bit"));
        assertThat(max.get()).isEqualTo(30);
        get(client.publish("docs/app.yaml", "db:\n  pool: {max: 50}"));
        assertThat(take(received)).isEqualTo(50);
        until("no value is rejected", () -> view.refused().isEmpty());
        assertThatThrownBy(() -> view.value("app.conf")).isInstanceOf(IllegalArgumentException.class);
    }

    /** Uses the default Windows encodings for German and Chinese. */
    @Test
    void non_utf8_value_is_omitted_from_the_snapshot_and_logged_once() throws Exception {
        byte[] german = "greeting=Grüße".getBytes(StandardCharsets.ISO_8859_1);
        for (String key : List.of("a", "b", "c")) {
            get(client.publish("encoded/" + key + ".properties", "greeting=Grüße"));
        }
        ZooKeeper other = new ZooKeeper(server.address(), 60_000, event -> {});
        other.setData("/config/encoded/b.properties", german, -1);
        other.setData("/config/encoded/c.properties", "greeting=你好".getBytes(Charset.forName("GBK")), -1);
        other.close();
        ConfigView view = client.view("encoded").ready(TIMEOUT);
        try (LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.config.DefaultConfigView"))) {
            assertThat(view.snapshot()).containsOnlyKeys("a.properties");
            assertThat(view.snapshot()).containsOnlyKeys("a.properties");
            assertThat(view.keys()).containsExactly("a.properties", "b.properties", "c.properties");
            assertThat(view.getBytes("b.properties")).contains(german);
            assertThat(log.messages())
                    .containsExactlyInAnyOrder(
                            "skipping a key: key encoded/b.properties: the value is not valid UTF-8; read it with getBytes, or"
                                    + " publish it as UTF-8",
                            "skipping a key: key encoded/c.properties: the value is not valid UTF-8; read it with getBytes, or"
                                    + " publish it as UTF-8");
        }
    }

    @Test
    void view_without_keys_warns_once() throws Exception {
        get(client.publish("spelled/timeout", "2s"));
        try (LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.config.DefaultConfigView"));
                ConfigView spelled = client.view("spelled");
                ConfigView misspelled = client.view("speled")) {
            spelled.ready(TIMEOUT);
            misspelled.ready(TIMEOUT).ready(TIMEOUT);
            assertThat(log.messages()).containsExactly("speled has no keys, so its getters return their fallbacks");
        }
    }

    @Test
    void live_value_keeps_the_last_valid_value_after_an_invalid_update() throws Exception {
        get(client.publish("live/timeout", "2s"));
        ConfigView view = client.view("live").ready(TIMEOUT);
        ConfigValue<Duration> timeout = view.value("timeout", Duration.class, Duration.ofSeconds(9));
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        timeout.onChange((before, now) -> received.add(before + " -> " + now));
        assertThat(timeout.get()).isEqualTo(Duration.ofSeconds(2));
        try (LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.config.DefaultConfigView"))) {
            get(client.publish("live/timeout", "soon"));
            until(
                    "the refusal is logged",
                    () -> log.messages().stream().anyMatch(line -> line.contains("timeout=cannot be converted")));
            assertThat(timeout.get()).isEqualTo(Duration.ofSeconds(2));
            assertThat(log.messages()).as("a value may be a secret").noneMatch(line -> line.contains("soon"));
        }
        get(client.publish("live/timeout", "3s"));
        assertThat(take(received)).isEqualTo("PT2S -> PT3S");
        assertThat(timeout.get()).isEqualTo(Duration.ofSeconds(3));
        BlockingQueue<String> last = new LinkedBlockingQueue<>();
        view.onChange(change -> last.add(change.key()));
        get(client.remove("live/timeout"));
        assertThat(take(last)).isEqualTo("timeout");
        assertThat(timeout.get()).isEqualTo(Duration.ofSeconds(9));
        assertThat(take(received)).isEqualTo("PT3S -> PT9S");
        assertThat(received).isEmpty();
    }

    @Test
    void throwing_listener_does_not_affect_other_listeners() throws Exception {
        ConfigView view = client.view("bad").ready(TIMEOUT);
        view.onChange(change -> {
            throw new IllegalStateException("on purpose");
        });
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        Registration registration = view.onChange(change -> received.add(String.valueOf(change.after())));
        get(client.publish("bad/key", "1"));
        get(client.publish("bad/key", "2"));
        assertThat(take(received)).isEqualTo("1");
        assertThat(take(received)).isEqualTo("2");
        registration.close();
    }

    @Test
    void invalid_keys_and_oversized_values_are_rejected_client_side() {
        assertThatThrownBy(() -> client.publish("nonamespace", "x")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.publish("a/../b", "x")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.publish("a/b", "x".repeat(1_000_001))).hasMessageContaining("1000001 bytes");
        assertThatThrownBy(() -> client.view("")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void misspelled_variable_is_an_error_and_other_variables_are_not() {
        Map.of("SCOP", "SCOPE", "SOCPE", "SCOPE", "TOKENFILE", "TOKEN_FILE", "SNAPSHOTS_DIR", "SNAPSHOT_DIR")
                .forEach((typed, right) -> assertThatThrownBy(() -> ClientOptions.builder("localhost")
                                .environment(Map.of("LATCHKEY_" + typed, "x"))
                                .build())
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("rename it to LATCHKEY_" + right + ","));
        for (String other :
                List.of("SERVER", "SERVERS", "PORT", "SERVICE_HOST", "DATA_DIR", "LOGIN_FILE", "STAGED", "HOME", "")) {
            assertThat(ClientOptions.builder("localhost")
                            .environment(Map.of("LATCHKEY_" + other, "x"))
                            .build()
                            .lockRoot())
                    .isEqualTo("/locks");
        }
    }
}
