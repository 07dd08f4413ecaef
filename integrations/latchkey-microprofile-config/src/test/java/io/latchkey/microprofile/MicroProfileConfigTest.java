package io.latchkey.microprofile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helidon.config.mp.MpConfigProviderResolver;
import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.protocol.AccessToken;
import io.latchkey.test.LatchkeyServer;
import io.quarkus.test.config.Launcher;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigProviderResolver;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the config source with SmallRye, which Quarkus uses, and with Helidon. An application has only one
 * implementation, so each test selects its own.
 */
class MicroProfileConfigTest {
    private static final Path TLS = Path.of("../latchkey-test/src/test/tls");

    private static LatchkeyServer server;
    private static ConfigClient admin;

    @BeforeAll
    static void start() {
        server = LatchkeyServer.builder()
                .clientTimeout(Duration.ofSeconds(20))
                .tls(TLS.resolve("server.crt"), TLS.resolve("server.key"))
                .start();
        admin = server.configClient("admin");
        publish("orders/pool/max-size", "20");
        publish("orders/db/main.properties", "url=jdbc:h2:mem:");
        publish("orders/greeting", "hello");
        publish("common/greeting", "good day");
        publish("common/currency", "CNY");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void publish(String key, String value) {
        admin.publish(key, value).toCompletableFuture().join();
    }

    /** Builds a config with these settings in {@code application.properties}, as Quarkus does. */
    private static SmallRyeConfig config(String namespaces, String... more) {
        ConfigProviderResolver.setInstance(new SmallRyeConfigProviderResolver());
        Map<String, String> file = new HashMap<>(Map.of(
                "latchkey.servers", server.connectString("application"),
                "latchkey.connect-timeout", "2m",
                "latchkey.namespaces", namespaces,
                "greeting", "from the file",
                "name", "shop"));
        for (int i = 0; i < more.length; i += 2) {
            file.put(more[i], more[i + 1]);
        }
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDefaultSources()
                .addDiscoveredConverters()
                .addDiscoveredSources()
                .withSources(new PropertiesConfigSource(file, "application.properties", 250))
                .build();
    }

    private static void close(Config config) throws Exception {
        for (ConfigSource source : config.getConfigSources()) {
            if (source instanceof NamespaceConfigSource namespaceSource) {
                namespaceSource.close();
            }
        }
    }

    private static void await(Config config, String name, String value) {
        while (!config.getOptionalValue(name, String.class).orElse("").equals(value)) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void denied_namespace_fails_startup_even_if_optional() throws Exception {
        try (LatchkeyServer secured = LatchkeyServer.started()) {
            secured.configClient("admin")
                    .publish("shop/limit", "500")
                    .toCompletableFuture()
                    .join();
            secured.addUser("ann", "correct horse", "admin");
            secured.setRole("anonymous");
            secured.setRole("shop", "read other/");
            String[] settings = {
                "latchkey.servers", secured.connectString(), "latchkey.token", secured.addToken("shop", "shop")
            };
            assertThatThrownBy(() -> config("shop", settings)).hasMessageContaining("read config:shop");

            assertThatThrownBy(() -> config("optional:shop", settings)).hasMessageContaining("read config:shop");
            settings[settings.length - 1] =
                    AccessToken.of("abcdefgh", "x".repeat(43)).text();
            assertThatThrownBy(() -> config("optional:shop", settings)).hasMessageContaining("authentication failed");
        }
    }

    @Test
    void release_that_a_typed_read_would_fail_on_is_refused_as_a_whole() throws Exception {
        admin.release()
                .put("whole/max", "20")
                .put("whole/pin", "1234")
                .publish()
                .toCompletableFuture()
                .join();
        Config config = config("whole");
        assertThat(config.getValue("max", int.class)).isEqualTo(20);
        assertThat(config.getValue("pin", String.class)).isEqualTo("1234");
        admin.release()
                .put("whole/max", "many")
                .put("whole/pin", "text")
                .publish()
                .toCompletableFuture()
                .join();
        awaitDelivery("whole", "held back because 'max' is unusable");
        assertThat(config.getValue("max", int.class)).isEqualTo(20);
        assertThat(config.getValue("pin", String.class)).isEqualTo("1234");
        publish("whole/max", "30");
        await(config, "pin", "text");
        assertThat(config.getValue("max", int.class)).isEqualTo(30);
        close(config);
    }

    @Test
    void deletion_that_uncovers_an_unusable_value_is_refused() throws Exception {
        publish("covered/a.properties", "max=many");
        publish("covered/max", "20");
        Config config = config("covered");
        assertThat(config.getValue("max", int.class)).isEqualTo(20);
        admin.remove("covered/max").toCompletableFuture().join();
        awaitDelivery("covered", "'max' cannot be converted");
        assertThat(config.getValue("max", int.class)).isEqualTo(20);
        publish("covered/a.properties", "max=30");
        await(config, "max", "30");
        close(config);
    }

    @Test
    void ciphertext_without_a_key_fails_startup_unless_it_is_passed_through() throws Exception {
        publish("sealed/db.properties", "password={cipher}AAAA");
        assertThatThrownBy(() -> config("optional:sealed")).hasMessageContaining("no encryption key");
        Config config = config("sealed", "latchkey.cipher.passthrough", "true");
        assertThat(config.getValue("password", String.class)).isEqualTo("{cipher}AAAA");
        close(config);
    }

    @Test
    void misspelled_variable_fails_startup() {
        assertThatThrownBy(() -> withVariable("LATCHKEY_SNAPSHOTS_DIR"))
                .hasMessageContaining("rename it to LATCHKEY_SNAPSHOT_DIR");
    }

    @Test
    void application_reads_its_namespaces_and_receives_updates() throws Exception {
        SmallRyeConfig config = config("common, orders");
        assertThat(config.getValue("pool.max-size", int.class)).isEqualTo(20);
        assertThat(config.getValue("db.url", String.class)).isEqualTo("jdbc:h2:mem:");
        assertThat(config.getValue("greeting", String.class)).isEqualTo("hello");
        assertThat(config.getValue("currency", String.class)).isEqualTo("CNY");
        assertThat(config.getValue("name", String.class)).isEqualTo("shop");

        publish("orders/pool/max-size", "30");
        await(config, "pool.max-size", "30");
        publish("orders/config_ordinal", "50");
        await(config, "config_ordinal", "50");
        server.stop();
        assertThat(config.getValue("pool.max-size", int.class)).isEqualTo(30);
        server.start();
        close(config);
    }

    /** Polls until the delivery status contains the text. The test's timeout is the limit. */
    private static void awaitDelivery(String namespace, String expected) throws Exception {
        URI uri = URI.create(server.httpUrl() + "/api/v1/namespaces/" + namespace + "/delivery");
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Authorization", "Bearer " + server.addToken("delivery", "service"))
                .build();
        HttpClient http = HttpClient.newHttpClient();
        while (!http.send(request, BodyHandlers.ofString()).body().contains(expected)) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void overridden_and_unparsable_values_appear_in_the_delivery_status() throws Exception {
        System.setProperty("only.here", "1");
        publish("unused/only.here", "2");
        Config config = config("unused");
        awaitDelivery("unused", "overridden by the system property only.here");
        publish("unused/a.properties", "free=1\nx=\\u1");
        awaitDelivery("unused", "cannot be parsed, line 2");
        publish("unused/a.properties", "free=1");
        awaitDelivery("unused", "\"applied\":1");
        close(config);
        System.clearProperty("only.here");
    }

    private static void startGray(String namespace, String change) throws Exception {
        String body = "{'addresses': ['127.0.0.0/8', '::1'], 'changes': [" + change + "]}";
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.httpUrl() + "/api/v1/namespaces/" + namespace + "/gray"))
                .header("Authorization", "Bearer " + server.addToken("gray", "admin"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        var response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    }

    @Test
    void gray_value_of_another_type_or_a_gray_deletion_is_unconfirmed() throws Exception {
        admin.release()
                .put("typed/threads", "4")
                .put("typed/a.properties", "url=x")
                .publish()
                .toCompletableFuture()
                .join();
        Config config = config("typed");
        assertThat(config.getValue("threads", short.class)).isEqualTo((short) 4);
        assertThat(config.getValue("url", String.class)).isEqualTo("x");
        startGray("typed", "{'key': 'threads', 'value': '8x'}, {'key': 'a.properties', 'delete': true}");
        awaitDelivery("typed", "'threads' is no longer an integer");
        awaitDelivery("typed", "'url' was read");
        close(config);
    }

    @Test
    void unchanged_property_of_a_gray_file_is_not_overridden_after_a_start() throws Exception {
        publish("restarted/a.properties", "java.version=1\nthreads=2");
        startGray("restarted", "{'key': 'a.properties', 'value': 'java.version=1\\nthreads=3'}");
        Config config = config("restarted");
        awaitDelivery("restarted", "\"state\":\"gray\"");
        close(config);
    }

    @Test
    void authenticates_with_a_password_or_an_access_token_over_tls() throws Exception {
        server.addUser("shop", "correct horse", "service");
        String[] more = {
            "latchkey.servers",
            server.tlsConnectString(),
            "latchkey.tls.ca",
            TLS.resolve("server.crt").toString(),
            "latchkey.user",
            "shop",
            "latchkey.password",
            "correct horse"
        };
        SmallRyeConfig config = config("common", more);
        assertThat(config.getValue("currency", String.class)).isEqualTo("CNY");
        close(config);
        more[more.length - 1] = "wrong horse";
        assertThatThrownBy(() -> config("common", more)).hasMessageContaining("authentication failed");
        String[] byToken = Arrays.copyOf(more, more.length - 2);
        byToken[byToken.length - 2] = "latchkey.token";
        byToken[byToken.length - 1] = server.addToken("shop", "service");
        SmallRyeConfig same = config("common", byToken);
        assertThat(same.getValue("currency", String.class)).isEqualTo("CNY");
        close(same);
    }

    @ParameterizedTest
    @ValueSource(strings = {"latchkey.tls.authority", "%prod.latchkey.tls.authority", "latchkey.namespace"})
    void unknown_property_fails_startup(String name) {
        assertThatThrownBy(() -> config("", name, "secret"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("unknown Latchkey property " + name)
                .hasMessageNotContaining("secret");
    }

    private static SmallRyeConfig withVariable(String name) {
        ConfigProviderResolver.setInstance(new SmallRyeConfigProviderResolver());
        return new SmallRyeConfigBuilder()
                .addDiscoveredSources()
                .withSources(new EnvConfigSource(Map.of(name, "1"), 300))
                .build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"LATCHKEY_TLS_AUTHORITY", "_PROD_LATCHKEY_TLS_AUTHORITY"})
    void unknown_variable_for_tls_fails_startup(String name) {
        assertThatThrownBy(() -> withVariable(name)).hasMessageContaining("unknown Latchkey property");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LATCHKEY_CIPHER_KEY_FILE",
                "LATCHKEY_TOKEN_FILE",
                "LATCHKEY_PORT",
                "LATCHKEY_SERVICE_HOST",
                "LATCHKEY_TLS_PORT_2281_TCP",
                "LATCHKEY_API"
            })
    void known_variable_or_one_of_another_program_is_accepted(String name) {
        assertThat(withVariable(name).getValue(name, String.class)).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"latchkey.token-file", "latchkey.tls.ca"})
    void unusable_file_fails_startup_even_with_an_optional_namespace(String name, @TempDir Path dir) throws Exception {
        for (Path file : List.of(dir.resolve("missing"), Files.createFile(dir.resolve("empty")))) {
            assertThatThrownBy(() -> config("optional:common", name, file.toString()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(file.toString());
        }
    }

    @Test
    void starts_from_a_snapshot_without_a_server_and_decrypts_secrets(@TempDir Path dir) throws Exception {
        String key = Base64.getEncoder().encodeToString(new byte[32]);
        AesCipher cipher = AesCipher.of(key);
        publish("kept/word", cipher.encrypt("hello"));
        publish("kept/db.properties", "password=" + cipher.encrypt("correct$$${tiger}horse"));
        Path failover = Files.writeString(dir.resolve("failover.properties"), "kept/fixed=1");
        String[] more = {
            "latchkey.snapshot-dir",
            dir.toString(),
            "latchkey.failover-file",
            failover.toString(),
            "latchkey.cipher.key",
            key,
            "latchkey.connect-timeout",
            "2m"
        };
        close(config("kept", more));

        server.stop();
        more[more.length - 1] = "200ms";
        SmallRyeConfig config = config("kept", more);
        assertThat(config.getValue("word", String.class)).isEqualTo("hello");
        assertThat(config.getValue("password", String.class)).isEqualTo("correct$$${tiger}horse");
        assertThat(config.getValue("fixed", String.class)).isEqualTo("1");
        server.start();
        publish("kept/word", "{cipher}AAAA");
        publish("kept/more", "1");
        awaitDelivery("kept", "held back because 'word'");
        assertThat(config.getOptionalValue("more", String.class)).isEmpty();
        assertThat(config.getValue("word", String.class))
                .as("the last good one")
                .isEqualTo("hello");
        close(config);
    }

    @Test
    void values_are_read_as_utf_8_and_single_lines_lose_the_trailing_newline() throws Exception {
        publish("texts/a.properties", "in-file=Grüße 你好");

        publish("texts/wait", "PT5S\n");
        publish("texts/lines", "one\ntwo\n");
        SmallRyeConfig config = config("texts");
        assertThat(config.getValue("in-file", String.class)).isEqualTo("Grüße 你好");
        assertThat(config.getValue("wait", Duration.class)).isEqualTo(Duration.ofSeconds(5));
        assertThat(config.getValue("lines", String.class)).isEqualTo("one\ntwo\n");
        close(config);
        publish("texts/b.properties", "# C:\\users\ndir=C:\\users");
        assertThatThrownBy(() -> config("texts")).hasMessageContaining("cannot be parsed, line 2");
    }

    @Test
    void config_ordinal_key_sets_the_priority_of_the_namespace() throws Exception {
        publish("light/greeting", "hello");
        publish("light/config_ordinal", "200");
        SmallRyeConfig config = config("light");
        assertThat(config.getValue("greeting", String.class)).isEqualTo("from the file");
        close(config);
    }

    @Test
    void optional_namespace_is_loaded_once_a_server_is_reachable() throws Exception {
        server.stop();
        String[] shortTimeout = {"latchkey.connect-timeout", "200ms"};
        SmallRyeConfig config = config("optional:orders", shortTimeout);
        assertThat(config.getValue("greeting", String.class)).isEqualTo("from the file");
        assertThatThrownBy(() -> config("orders", shortTimeout))
                .isInstanceOf(ServiceUnavailableException.class)
                .hasMessageContaining(server.connectString("application"));
        server.start();
        await(config, "greeting", "hello");
        close(config);
    }

    @Test
    void helidon_reads_the_settings_from_system_properties() throws Exception {
        ConfigProviderResolver.setInstance(new MpConfigProviderResolver());
        System.setProperty("latchkey.servers", server.connectString("application"));
        System.setProperty("latchkey.namespaces", "common, helidon, optional:empty");
        System.setProperty("latchkey.connect-timeout", "2m");
        String key = Base64.getEncoder().encodeToString(new byte[32]);
        System.setProperty("latchkey.cipher.key", key);
        try {
            publish("helidon/pool/max-size", "20");
            publish("helidon/word", AesCipher.of(key).encrypt("a$$${b${tiger}c${"));
            publish("helidon/greeting", "from the namespace that is named last");
            Config config = ConfigProvider.getConfig();
            assertThat(config.getValue("pool.max-size", Integer.class)).isEqualTo(20);
            assertThat(config.getValue("greeting", String.class)).isEqualTo("from the namespace that is named last");
            assertThat(config.getValue("currency", String.class)).isEqualTo("CNY");
            assertThat(config.getValue("word", String.class)).isEqualTo("a$$${b${tiger}c${");
            publish("helidon/pool/max-size", "30");
            await(config, "pool.max-size", "30");
            close(config);
        } finally {
            System.clearProperty("latchkey.servers");
            System.clearProperty("latchkey.namespaces");
            System.clearProperty("latchkey.connect-timeout");
            System.clearProperty("latchkey.cipher.key");
        }
    }

    @Test
    void no_config_source_is_created_during_a_quarkus_build() {
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .addDiscoveredSources()
                .withSources(new PropertiesConfigSource(new Properties(), "Build system"))
                .withDefaultValue("latchkey.namespaces", "orders")
                .withDefaultValue("latchkey.servers", "127.0.0.1:1")
                .build();
        assertThat(config.getConfigSources()).noneMatch(NamespaceConfigSource.class::isInstance);
    }

    /** The default profile's servers are invalid, so any attempt to use them throws. */
    private static SmallRyeConfigBuilder quarkusProject(String... more) {
        ConfigProviderResolver.setInstance(new Launcher());
        Map<String, String> file = new HashMap<>(Map.of(
                "latchkey.servers", "127.0.0.1:no-port",
                "latchkey.connect-timeout", "2m",
                "latchkey.namespaces", "orders"));
        for (int i = 0; i < more.length; i += 2) {
            file.put(more[i], more[i + 1]);
        }
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredSources()
                .withSources(new PropertiesConfigSource(file, "application.properties", 250));
    }

    @Test
    void only_the_factory_creates_sources_if_smallrye_has_another_resolver() {
        ConfigProviderResolver.setInstance(new Launcher());
        System.setProperty("latchkey.namespaces", "orders");
        System.setProperty("latchkey.servers", "127.0.0.1:no-port");
        try {
            assertThat(new LatchkeyConfigSourceProvider()
                            .getConfigSources(getClass().getClassLoader()))
                    .isEmpty();
        } finally {
            System.clearProperty("latchkey.namespaces");
            System.clearProperty("latchkey.servers");
        }
    }

    @Test
    void quarkus_test_launcher_connects_only_to_the_servers_of_the_test_profile() throws Exception {
        assertThat(new Launcher().build(quarkusProject()).getConfigSources())
                .noneMatch(NamespaceConfigSource.class::isInstance);

        SmallRyeConfig config = new Launcher().build(quarkusProject("%test.latchkey.servers", server.connectString()));
        assertThat(config.getValue("db.url", String.class)).isEqualTo("jdbc:h2:mem:");
        close(config);
    }

    @Test
    void invalid_settings_are_reported_by_name() {
        assertThatThrownBy(() -> config("odrers"))
                .hasMessageContaining("odrers")
                .hasMessageContaining("optional:");
        assertThatThrownBy(() -> config("orders", "latchkey.connect-timeout", "soon"))
                .hasMessageContaining("latchkey.connect-timeout must be a duration");
        assertThatThrownBy(() -> config("orders", "latchkey.user", "ann")).hasMessageContaining("latchkey.password");
        assertThat(StreamSupport.stream(config("").getConfigSources().spliterator(), false))
                .noneMatch(NamespaceConfigSource.class::isInstance);
    }

    /** The framework converts, so it may reject a value of the shared table, but must not give it another meaning. */
    @Test
    void values_match_the_conversions_of_all_clients() throws Exception {
        JsonObject table = new JsonObject(Files.readString(Path.of("../../testing/conversion-vectors.json")));
        Map<String, Class<?>> types = Map.of(
                "text",
                String.class,
                "integer",
                Long.class,
                "number",
                Double.class,
                "boolean",
                Boolean.class,
                "milliseconds",
                Duration.class);
        Map<String, JsonObject> vectors = new TreeMap<>();
        ConfigRelease release = admin.release();
        types.keySet()
                .forEach(type -> table.getJsonArray(type).stream()
                        .map(JsonObject.class::cast)
                        .filter(vector -> vector.containsKey("value") && vector.containsKey("result"))
                        .forEach(vector -> vectors.put(type + ".k" + vectors.size(), vector)));
        vectors.forEach((key, vector) -> release.put("vectors/" + key, vector.getString("value")));
        release.publish().toCompletableFuture().join();
        Config config = config("vectors");
        vectors.forEach((key, vector) -> {
            Class<?> type = types.get(key.substring(0, key.indexOf('.')));
            Object expected = type == Double.class ? vector.getDouble("result") : vector.getValue("result");
            try {
                Object actual = type == String.class
                        ? config.getOptionalValue(key, String.class).orElse("")
                        : config.getValue(key, type);
                assertThat(actual instanceof Duration time ? time.toMillis() : actual)
                        .as("%s", vector)
                        .hasToString(expected.toString());
            } catch (IllegalArgumentException e) {
                assertThat(type).as("%s: %s", vector, e).isNotEqualTo(String.class);
            }
        });
        close(config);
    }
}
