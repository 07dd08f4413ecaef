package io.latchkey.spring;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ClientOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code latchkey.*} configuration properties.
 *
 * @param servers the connect string, {@code host:port[,host:port...]}
 * @param token the access token, or null for none
 * @param user the user name, or null for none
 * @param password the user's password
 * @param tls the TLS settings
 * @param sessionTimeout the time without a heartbeat after which the servers release the application's locks
 * @param connectTimeout the timeout for establishing the first session
 * @param requestTimeout the maximum time that a request waits for a connection
 * @param owner the description of this instance as a lock holder, or null for {@code pid@host}
 * @param labels the labels of this instance, for gray releases and delivery status
 * @param elections the elections to join; see {@link Elected}
 * @param snapshotDir the directory for local snapshots of imported namespaces, or null to disable them
 * @param failoverFile a file whose values override published configuration, or null for none
 * @param cipher the keys for decrypting values
 */
@ConfigurationProperties(LatchkeyProperties.PREFIX)
public record LatchkeyProperties(
        @DefaultValue("localhost:2181") String servers,
        @Nullable String token,
        @Nullable String user,
        @Nullable String password,
        @DefaultValue Tls tls,
        @DefaultValue("10s") Duration sessionTimeout,
        @DefaultValue("10s") Duration connectTimeout,
        @DefaultValue("10s") Duration requestTimeout,
        @Nullable String owner,
        @DefaultValue Map<String, String> labels,
        @DefaultValue List<String> elections,
        @Nullable String snapshotDir,
        @Nullable String failoverFile,
        @DefaultValue Cipher cipher) {
    static final String PREFIX = "latchkey";

    /** The constructor that Spring Boot binds. */
    @ConstructorBinding
    public LatchkeyProperties {}

    /**
     * Creates properties without labels, snapshots, failover file or cipher.
     *
     * @deprecated does not support newer properties; bind the properties, or use the canonical constructor
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // The suggested annotation would add a dependency.
    public LatchkeyProperties(
            String servers,
            @Nullable String token,
            @Nullable String user,
            @Nullable String password,
            Tls tls,
            Duration sessionTimeout,
            Duration connectTimeout,
            Duration requestTimeout,
            @Nullable String owner,
            List<String> elections) {
        this(
                servers,
                token,
                user,
                password,
                tls,
                sessionTimeout,
                connectTimeout,
                requestTimeout,
                owner,
                Map.of(),
                elections,
                null,
                null,
                new Cipher(null, null));
    }

    /**
     * TLS settings.
     *
     * @param enabled whether to use TLS and verify servers against the JVM truststore
     * @param authority a PEM file with CA certificates, which enables TLS and replaces the JVM truststore, or null for
     *     none
     */
    public record Tls(boolean enabled, @Nullable String authority) {}

    /**
     * Keys for values that start with {@code {cipher}}. Without a key, these values stay encrypted.
     *
     * @param key Base64 keys separated by spaces, or null for none
     * @param keyFile a file with such keys, or null for none
     */
    public record Cipher(@Nullable String key, @Nullable String keyFile) {
        /** Returns a description that omits the key. */
        @Override
        public String toString() {
            return "latchkey.cipher.key-file=" + keyFile;
        }
    }

    /** Returns the client options without an application name. */
    ClientOptions clientOptions() {
        return clientOptions(null);
    }

    /**
     * Returns the client options.
     *
     * @param application the application name shown in delivery status, or null for none
     * @throws IllegalArgumentException if a property is invalid or conflicts with another
     */
    ClientOptions clientOptions(@Nullable String application) {
        ClientOptions.Builder options = ClientOptions.builder(servers)
                .sessionTimeout(sessionTimeout)
                .connectTimeout(connectTimeout)
                .requestTimeout(requestTimeout);
        if (tls.authority() != null) {
            options.tls(Path.of(tls.authority()));
        } else if (tls.enabled()) {
            options.tls();
        }
        if (owner != null) {
            options.owner(owner);
        }
        if (application != null && !application.isBlank()) {
            options.application(application);
        }
        labels.forEach(options::label);
        if (snapshotDir != null) {
            options.snapshotDir(Path.of(snapshotDir));
        }
        if (failoverFile != null) {
            options.failoverFile(Path.of(failoverFile));
        }
        decrypt(options);
        signIn(options);
        return options.build();
    }

    private void decrypt(ClientOptions.Builder options) {
        if (cipher.key() != null && cipher.keyFile() != null) {
            throw new IllegalArgumentException(
                    "latchkey.cipher.key and latchkey.cipher.key-file are mutually exclusive");
        }
        if (cipher.key() != null) {
            options.cipher(AesCipher.of(cipher.key()));
        } else if (cipher.keyFile() != null) {
            options.cipher(AesCipher.of(Path.of(cipher.keyFile())));
        }
    }

    private void signIn(ClientOptions.Builder options) {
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

    /** Returns a description that omits the secrets. */
    @Override
    public String toString() {
        return "latchkey.servers=" + servers;
    }
}
