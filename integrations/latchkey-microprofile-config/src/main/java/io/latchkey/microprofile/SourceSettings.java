package io.latchkey.microprofile;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ClientOptions;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The settings of Latchkey, read from other sources. They have the same names as in the starter for Spring Boot.
 *
 * @param source  gives the value of a setting; null or empty if it is missing
 * @param others  that the application has, of which some may count more than its namespaces
 * @param literal writes a text so that no part of it is taken for an expression
 */
record SourceSettings(
        Function<String, @Nullable String> source, Iterable<ConfigSource> others, UnaryOperator<String> literal) {
    private static final String OPTIONAL = "optional:";

    private @Nullable String text(String name) {
        String value = source.apply("latchkey." + name);
        return value == null || value.isBlank() ? null : value.strip();
    }

    private String text(String name, String fallback) {
        String value = text(name);
        return value == null ? fallback : value;
    }

    /**
     * One source for each namespace in {@code latchkey.namespaces}; none if that is not set. If two have the same
     * property, the namespace that is named last wins. Its ordinal is higher, since for equal ones each implementation
     * has a rule of its own.
     *
     * @throws RuntimeException when a namespace that is not optional can't be read, or a setting is wrong
     */
    List<ConfigSource> sources() {
        List<String> namespaces = new ArrayList<>(List.of(text("namespaces", "").split("\\s*,\\s*")));
        namespaces.removeIf(String::isEmpty);
        Collections.reverse(namespaces);
        List<ConfigSource> sources = new ArrayList<>();
        List<ConfigSource> above = new ArrayList<>();
        others.forEach(above::add);
        for (String namespace : namespaces) {
            boolean optional = namespace.startsWith(OPTIONAL);
            String prefix = optional ? namespace.substring(OPTIONAL.length()) : namespace;
            ConfigSource opened = new NamespaceConfigSource(prefix, sources.size(), List.copyOf(above), clientOptions())
                    .open(optional);
            sources.add(opened);
            above.add(opened);
        }
        return sources;
    }

    /** @throws IllegalArgumentException when a setting is wrong, or two contradict each other */
    ClientOptions clientOptions() {
        ClientOptions.Builder options =
                ClientOptions.builder(text("servers", "localhost:2181")).connectTimeout(connectTimeout());
        String authority = text("tls.authority");
        if (authority != null) {
            options.tls(Path.of(authority));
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
        if (key != null && file != null) {
            throw new IllegalArgumentException(
                    "latchkey.cipher.key and latchkey.cipher.key-file are mutually exclusive");
        }
        if (key != null) {
            decrypt(options, AesCipher.of(key));
        } else if (file != null) {
            decrypt(options, AesCipher.of(Path.of(file)));
        }
    }

    /** A part of a password that looks like an expression would be taken for one, and stand in messages. */
    private void decrypt(ClientOptions.Builder options, AesCipher cipher) {
        options.cipher(encrypted -> literal.apply(cipher.decrypt(encrypted)));
    }

    private static void signIn(
            ClientOptions.Builder options, @Nullable String token, @Nullable String user, @Nullable String password) {
        if (token != null && user != null) {
            throw new IllegalArgumentException("latchkey.token and latchkey.user are mutually exclusive");
        }
        if ((user == null) != (password == null)) {
            throw new IllegalArgumentException("latchkey.user and latchkey.password must be set together");
        }
        if (token != null) {
            options.token(token);
        } else if (user != null && password != null) {
            options.credentials(user, password);
        }
    }

    private Duration connectTimeout() {
        String value = text("connect-timeout", "10s");
        try {
            return Duration.parse(value.startsWith("P") ? value : "PT" + value);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "latchkey.connect-timeout must be a duration such as 0.5s, 10s or 1m, but is " + value, e);
        }
    }
}
