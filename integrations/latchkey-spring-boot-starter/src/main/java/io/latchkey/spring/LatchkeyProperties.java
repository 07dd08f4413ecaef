package io.latchkey.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code latchkey.*} configuration properties.
 *
 * @param servers the connect string, {@code host:port[,host:port...]}
 * @param token the access token, or null for none
 * @param tokenFile a file with the access token, or null for none; ignored if there is a token or a user
 * @param user the user name, or null for none
 * @param password the user's password
 * @param tls the TLS settings
 * @param sessionTimeout the time without a heartbeat after which the servers release the application's locks
 * @param connectTimeout the timeout for establishing the first session
 * @param requestTimeout the maximum time that a request waits for a connection
 * @param owner the description of this instance as a lock holder, or null for {@code application@host:pid}
 * @param labels the labels of this instance, for gray releases and delivery status
 * @param elections the elections to join; see {@link Elected}
 * @param snapshotDir the directory for local snapshots of imported namespaces, or null to disable them
 * @param failoverFile a file whose values override published configuration, or null for none
 * @param cipher the keys for decrypting values
 */
@ConfigurationProperties("latchkey")
public record LatchkeyProperties(
        @DefaultValue("localhost:2181") String servers,
        @Nullable String token,
        @Nullable String tokenFile,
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

    /**
     * TLS settings.
     *
     * @param enabled whether to use TLS and verify servers against the JVM truststore
     * @param ca a PEM file with CA certificates, which enables TLS and replaces the JVM truststore, or null for none
     */
    public record Tls(boolean enabled, @Nullable String ca) {}

    /**
     * Keys for values that start with {@code {cipher}}. Without a key, a release with such a value is refused.
     *
     * @param key Base64 keys separated by spaces, or null for none
     * @param keyFile a file with such keys, or null for none
     * @param passthrough whether to leave the values encrypted, for an application that decrypts them itself
     */
    public record Cipher(@Nullable String key, @Nullable String keyFile, boolean passthrough) {
        /** Returns a description that omits the key. */
        @Override
        public String toString() {
            return "latchkey.cipher.key-file=" + keyFile;
        }
    }

    /** Returns a description that omits the secrets. */
    @Override
    public String toString() {
        return "latchkey.servers=" + servers;
    }
}
