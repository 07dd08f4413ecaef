package io.latchkey.microprofile;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigCipher;
import io.latchkey.protocol.ClientVariables;
import io.latchkey.protocol.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Latchkey's settings, read from other config sources under the same names as in the Spring Boot starter.
 *
 * @param source returns the value of a setting, or null or empty if it is missing
 * @param others the application's other sources, some of which may take precedence over its namespaces
 * @param literal escapes a text so that no part of it is treated as an expression
 */
record SourceSettings(
        Function<String, @Nullable String> source, Iterable<ConfigSource> others, UnaryOperator<String> literal) {
    private static final Logger LOG = LoggerFactory.getLogger(SourceSettings.class);
    private static final String OPTIONAL = "optional:";
    private static final List<String> NAMES = Stream.of(
                    "cipher.key",
                    "cipher.key-file",
                    "cipher.passthrough",
                    "connect-timeout",
                    "failover-file",
                    "namespaces",
                    "password",
                    "servers",
                    "snapshot-dir",
                    "tls.ca",
                    "tls.enabled",
                    "token",
                    "token-file",
                    "user")
            .map(name -> "latchkey." + name)
            .toList();
    /** The profile of a property or an environment variable. */
    private static final Pattern PROFILE = Pattern.compile("^(%[^.]+\\.|_[A-Z0-9]+_)");

    /**
     * The variables that can only be meant for this source. The server, the CLI and Kubernetes define others, the last
     * for every service whose name starts with {@code latchkey}.
     */
    private static final Pattern OUR_VARIABLE =
            Pattern.compile("(?!.*_(SERVICE_HOST|PORT)(_|$))LATCHKEY_(CIPHER|TLS)_.+");

    private @Nullable String text(String name) {
        String value = source.apply("latchkey." + name);
        return value == null || value.isBlank() ? null : value.strip();
    }

    private String text(String name, String fallback) {
        String value = text(name);
        return value == null ? fallback : value;
    }

    /**
     * Returns one source per namespace in {@code latchkey.namespaces}, or none if that is unset. Later namespaces take
     * precedence through a higher ordinal, because implementations break ties differently.
     *
     * @throws RuntimeException if a required namespace cannot be read or a setting is invalid
     */
    List<ConfigSource> sources() {
        others.forEach(other -> rejectUnknown(other.getPropertyNames()));
        List<String> namespaces = new ArrayList<>(List.of(text("namespaces", "").split("\\s*,\\s*")));
        namespaces.removeIf(String::isEmpty);
        List<ConfigSource> sources = new ArrayList<>();
        List<ConfigSource> above = new ArrayList<>();
        others.forEach(above::add);
        for (String namespace : namespaces.reversed()) {
            boolean optional = namespace.startsWith(OPTIONAL);
            String prefix = optional ? namespace.substring(OPTIONAL.length()) : namespace;
            ConfigSource opened = new NamespaceConfigSource(prefix, sources.size(), List.copyOf(above), clientOptions())
                    .open(optional);
            sources.add(opened);
            above.add(opened);
        }
        return sources;
    }

    /** Ignoring a misspelled setting could silently turn off TLS. */
    private static void rejectUnknown(Set<String> names) {
        ClientVariables.rejectMisspelled(
                names, NAMES.stream().map(SourceSettings::variable).toList());
        for (String name : names) {
            String setting = PROFILE.matcher(name).replaceFirst("");
            // SmallRye also lists each variable in the form of a property.
            boolean unknown = names.contains(variable(name))
                    ? OUR_VARIABLE.matcher(variable(setting)).matches()
                            && NAMES.stream().map(SourceSettings::variable).noneMatch(variable(setting)::equals)
                    : setting.startsWith("latchkey.") && !NAMES.contains(setting);
            if (unknown) {
                throw new IllegalArgumentException("unknown Latchkey property " + name + "; must be one of " + NAMES);
            }
        }
    }

    private static String variable(String property) {
        return property.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    /** @throws IllegalArgumentException if a setting is invalid or conflicts with another */
    ClientOptions clientOptions() {
        ClientOptions.Builder options = ClientOptions.builder(text("servers", "localhost:2181"))
                .environment(Map.of()) // The config sources map the variables to settings.
                .connectTimeout(connectTimeout());
        String ca = text("tls.ca");
        if (ca != null) {
            options.tls(Path.of(ca));
        } else if (Boolean.parseBoolean(text("tls.enabled"))) {
            options.tls();
        }
        signIn(options, text("token"), text("user"), text("password"));
        String snapshots = text("snapshot-dir");
        if (snapshots != null) {
            options.snapshotDir(Path.of(snapshots));
        }
        String failover = text("failover-file");
        if (failover != null) {
            options.failoverFile(Path.of(failover));
        }
        decrypt(options, text("cipher.key"), text("cipher.key-file"));
        return options.build();
    }

    private void decrypt(ClientOptions.Builder options, @Nullable String key, @Nullable String file) {
        boolean passthrough = Boolean.parseBoolean(text("cipher.passthrough"));
        if (key != null ? file != null || passthrough : file != null && passthrough) {
            throw new IllegalArgumentException(
                    "latchkey.cipher.key, latchkey.cipher.key-file and latchkey.cipher.passthrough are mutually exclusive");
        }
        if (key != null) {
            decrypt(options, AesCipher.of(key));
        } else if (file != null) {
            decrypt(options, AesCipher.of(Path.of(file)));
        } else if (passthrough) {
            options.cipher(ConfigCipher.PASSTHROUGH);
        }
    }

    /**
     * Escapes decrypted values. Part of a password could otherwise be treated as an expression and appear in messages.
     */
    private void decrypt(ClientOptions.Builder options, AesCipher cipher) {
        options.cipher(encrypted -> literal.apply(cipher.decrypt(encrypted)));
    }

    private void signIn(
            ClientOptions.Builder options, @Nullable String token, @Nullable String user, @Nullable String password) {
        if (token != null && user != null) {
            throw new IllegalArgumentException("latchkey.token and latchkey.user are mutually exclusive");
        }
        if ((user == null) != (password == null)) {
            throw new IllegalArgumentException("latchkey.user and latchkey.password must be set together");
        }
        String file = text("token-file");
        if (file != null && (token != null || user != null)) {
            LOG.warn("latchkey.token-file is ignored because latchkey.{} is set", user == null ? "token" : "user");
        }
        if (token != null) {
            options.token(token);
        } else if (user != null && password != null) {
            options.credentials(user, password);
        } else if (file != null) {
            options.tokenFile(Path.of(file));
        }
    }

    private Duration connectTimeout() {
        String value = text("connect-timeout", "10s");
        Duration timeout = DurationText.parse(value);
        if (timeout == null) {
            throw new IllegalArgumentException(
                    "latchkey.connect-timeout must be a duration such as 500ms, 10s or 1m, but is " + value);
        }
        return timeout;
    }
}
