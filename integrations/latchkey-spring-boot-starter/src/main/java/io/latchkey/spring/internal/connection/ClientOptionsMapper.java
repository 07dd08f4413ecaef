package io.latchkey.spring.internal.connection;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigCipher;
import io.latchkey.spring.LatchkeyProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;

/** Converts the {@code latchkey.*} properties to client options. */
public final class ClientOptionsMapper {
    public static final String PREFIX = "latchkey";
    /** Bound separately, because a post-processor needs it before {@link LatchkeyProperties} exists. */
    public static final String SCOPE = PREFIX + ".scope";

    /**
     * The address that {@code @EmbeddedLatchkey} sets. A property source cannot unset a property, so this one makes the
     * starter ignore the settings that belong to the application's real cluster.
     */
    private static final String EMBEDDED_SERVERS = PREFIX + ".embedded.servers";

    private static final Logger LOG = LoggerFactory.getLogger(ClientOptionsMapper.class);

    private ClientOptionsMapper() {}

    /**
     * Returns the client options.
     *
     * @param application the application name shown in delivery status, or null for none
     * @throws IllegalArgumentException if a property is invalid or conflicts with another
     */
    public static ClientOptions map(LatchkeyProperties properties, Binder binder, @Nullable String application) {
        return builder(properties, binder, application).build();
    }

    /** Like {@link #map}, for a caller that adjusts the options. */
    public static ClientOptions.Builder builder(
            LatchkeyProperties properties, Binder binder, @Nullable String application) {
        BindResult<String> embedded = binder.bind(EMBEDDED_SERVERS, String.class);
        ClientOptions.Builder options = ClientOptions.builder(embedded.orElseGet(properties::servers))
                .environment(Map.of()) // Spring maps the variables to properties.
                .scope(scope(binder))
                .sessionTimeout(properties.sessionTimeout())
                .connectTimeout(properties.connectTimeout())
                .requestTimeout(properties.requestTimeout());
        if (!embedded.isBound()) {
            configureCluster(properties, options);
        }
        if (properties.owner() != null) {
            options.owner(properties.owner());
        }
        if (application != null && !application.isBlank()) {
            options.application(application);
        }
        properties.labels().forEach(options::label);
        if (properties.failoverFile() != null) {
            options.failoverFile(Path.of(properties.failoverFile()));
        }
        decrypt(embedded.isBound() ? availableInTest(properties.cipher()) : properties.cipher(), options);
        return options;
    }

    private static void configureCluster(LatchkeyProperties properties, ClientOptions.Builder options) {
        if (properties.tls().ca() != null) {
            options.tls(Path.of(properties.tls().ca()));
        } else if (properties.tls().enabled()) {
            options.tls();
        }
        if (properties.snapshotDir() != null && !properties.snapshotDir().isBlank()) {
            options.snapshotDir(Path.of(properties.snapshotDir()));
        }
        authenticate(properties, options);
    }

    /** Returns whether the application uses the embedded server of a test. */
    public static boolean isEmbedded(Binder binder) {
        return binder.bind(EMBEDDED_SERVERS, String.class).isBound();
    }

    /** Returns the configured scope, which is empty for none. */
    public static String scope(Binder binder) {
        return binder.bind(SCOPE, String.class).orElse("");
    }

    /** A test usually lacks the production key, but may supply another one. */
    private static LatchkeyProperties.Cipher availableInTest(LatchkeyProperties.Cipher cipher) {
        String key = cipher.key();
        String file = cipher.keyFile();
        if (key != null && !key.isBlank() && !key.startsWith("${")) {
            return new LatchkeyProperties.Cipher(key, null, false);
        }
        boolean readable = file != null && !file.isBlank() && Files.isReadable(Path.of(file));
        return new LatchkeyProperties.Cipher(null, readable ? file : null, cipher.passthrough());
    }

    private static void decrypt(LatchkeyProperties.Cipher cipher, ClientOptions.Builder options) {
        if (cipher.key() != null
                ? cipher.keyFile() != null || cipher.passthrough()
                : cipher.keyFile() != null && cipher.passthrough()) {
            throw new IllegalArgumentException(
                    "latchkey.cipher.key, latchkey.cipher.key-file and latchkey.cipher.passthrough are mutually exclusive");
        }
        if (cipher.key() != null) {
            options.cipher(AesCipher.of(cipher.key()));
        } else if (cipher.keyFile() != null) {
            options.cipher(AesCipher.of(Path.of(cipher.keyFile())));
        } else if (cipher.passthrough()) {
            options.cipher(ConfigCipher.PASSTHROUGH);
        }
    }

    private static void authenticate(LatchkeyProperties properties, ClientOptions.Builder options) {
        String tokenFile = properties.tokenFile();
        String token = properties.token();
        String user = properties.user();
        String password = properties.password();
        if (token != null && user != null) {
            throw new IllegalArgumentException("latchkey.token and latchkey.user are mutually exclusive");
        }
        if ((user == null) != (password == null)) {
            throw new IllegalArgumentException("latchkey.user and latchkey.password must be set together");
        }
        if (tokenFile != null && !tokenFile.isBlank()) {
            if (user == null && (token == null || token.isBlank())) {
                options.tokenFile(Path.of(tokenFile.strip()));
                return;
            }
            LOG.warn("latchkey.token-file is ignored because latchkey.{} is set", user == null ? "token" : "user");
        }
        if (token != null) {
            options.token(token);
        } else if (user != null && password != null) {
            options.credentials(user, password);
        }
    }
}
