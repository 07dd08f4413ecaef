package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.spring.autoconfigure.LocksAutoConfiguration;
import io.latchkey.spring.internal.connection.ClientOptionsMapper;
import io.latchkey.spring.internal.connection.UnknownProperties;
import io.latchkey.spring.internal.environment.EnabledProperty;
import io.latchkey.spring.internal.locked.LockedValidator;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Parameter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.Yaml;

class LatchkeyPropertiesTest {
    private static LatchkeyProperties bound(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("latchkey", LatchkeyProperties.class);
    }

    /** The metadata that an IDE shows for one property. */
    private record Hint(String type, @Nullable Object fallback) {}

    @Test
    void configuration_metadata_lists_each_property_with_its_type_and_default() throws Exception {
        Map<String, Hint> hints = new TreeMap<>();
        addHints("latchkey.", LatchkeyProperties.class, hints);
        hints.put(LocksAutoConfiguration.PREFIX, new Hint("java.lang.String", null));
        hints.put(ClientOptionsMapper.SCOPE, new Hint("java.lang.String", null));
        hints.put("latchkey.locked.order", new Hint("java.lang.Integer", null));
        hints.put(EnabledProperty.NAME, new Hint("java.lang.Boolean", true));
        hints.put(LockedValidator.PROPERTY, new Hint("java.lang.String", "fail"));
        Map<String, Hint> actual = new TreeMap<>();
        for (Object each : metadata()) {
            Map<?, ?> property = (Map<?, ?>) each;
            String name = (String) property.get("name");
            assertThat((String) property.get("description")).as(name).matches("[A-Z].*\\.");
            if (name.startsWith("latchkey.")) {
                actual.put(name, new Hint((String) property.get("type"), property.get("defaultValue")));
            }
        }
        assertThat(actual).isEqualTo(hints);
        assertThatCode(() -> actual.keySet().forEach(LatchkeyPropertiesTest::check))
                .doesNotThrowAnyException();
    }

    private static List<?> metadata() throws IOException {
        try (InputStream in =
                LatchkeyProperties.class.getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            Map<?, ?> all = new Yaml()
                    .load(new String(in.readAllBytes(), StandardCharsets.UTF_8)); // the YAML parser also reads JSON
            return (List<?>) all.get("properties");
        }
    }

    private static void addHints(String prefix, Class<?> type, Map<String, Hint> hints) {
        for (Parameter parameter : type.getDeclaredConstructors()[0].getParameters()) {
            String name = prefix + DataObjectPropertyName.toDashedForm(parameter.getName());
            if (parameter.getType().isRecord()) {
                addHints(name + ".", parameter.getType(), hints);
            } else {
                hints.put(name, hint(parameter));
            }
        }
    }

    private static Hint hint(Parameter parameter) {
        if (parameter.getType() == boolean.class) {
            return new Hint("java.lang.Boolean", false);
        }
        DefaultValue fallback = parameter.getAnnotation(DefaultValue.class);
        boolean none = fallback == null || fallback.value().length == 0;
        return new Hint(parameter.getParameterizedType().getTypeName(), none ? null : fallback.value()[0]);
    }

    private static void check(String name) {
        var source = new SystemEnvironmentPropertySource("systemEnvironment", Map.of(name, "secret"));
        UnknownProperties.reject(new Binder(ConfigurationPropertySources.from(source)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "latchkey.tls.authority",
                "latchkey.tls",
                "latchkey.scop",
                "latchkey.token.file",
                "latchkey.servers[0]",
                "LATCHKEY_SCOP",
                "LATCHKEY_SNAPSHOTS_DIR",
                "LATCHKEY_TLS_AUTHORITY",
                "LATCHKEY_CIPHER_FILE"
            })
    void unknown_property_is_rejected_without_its_value(String name) {
        assertThatThrownBy(() -> check(name))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(name)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "latchkey.tokenFile",
                "latchkey.session_timeout",
                "latchkey.labels.zone",
                "latchkey.elections[0]",
                "LATCHKEY_TLS_CA",
                "LATCHKEY_CIPHER_KEY_FILE",
                "LATCHKEY_CIPHER_KEYFILE",
                "LATCHKEY_SNAPSHOT_DIR",
                "LATCHKEY_SERVER",
                "LATCHKEY_ELECTION",
                "LATCHKEY_ELECTIONS_0",
                "LATCHKEY_PORT",
                "LATCHKEY_SERVICE_HOST",
                "LATCHKEY_TLS_SERVICE_HOST",
                "LATCHKEY_TLS_SERVICE_PORT",
                "LATCHKEY_TLS_PORT_2281_TCP_ADDR",
                "LATCHKEY_TLS",
                "LATCHKEY_LOCK",
                "LATCHKEY_API"
            })
    void relaxed_name_or_variable_of_another_program_is_accepted(String name) {
        assertThatCode(() -> check(name)).doesNotThrowAnyException();
    }

    @Test
    void credentials_are_validated_and_the_password_is_not_printed() {
        assertThat(options(Map.of()).signIn()).isNull();
        assertThat(options(Map.of("latchkey.user", "ann", "latchkey.password", "secret"))
                        .signIn())
                .hasToString("ann");
        assertThat(bound(Map.of("latchkey.user", "ann", "latchkey.password", "secret")))
                .asString()
                .doesNotContain("secret");
        assertThatThrownBy(() -> options(Map.of("latchkey.user", "ann"))).hasMessageContaining("latchkey.password");
        assertThatThrownBy(() -> options(Map.of("latchkey.user", "ann", "latchkey.token", "lk_1")))
                .hasMessageContaining("mutually exclusive");
    }

    @Test
    void token_file_displaces_no_other_credentials() {
        assertThat(options(Map.of("latchkey.token", "lk_id_x", "latchkey.token-file", "missing"))
                        .signIn())
                .hasToString("lk_id");
        assertThatThrownBy(() -> options(Map.of("latchkey.token", "", "latchkey.token-file", "missing")))
                .hasMessageContaining("token file missing does not exist");
    }

    private static ClientOptions options(Map<String, String> properties) {
        return ClientOptionsMapper.map(
                bound(properties), new Binder(new MapConfigurationPropertySource(properties)), null);
    }
}
