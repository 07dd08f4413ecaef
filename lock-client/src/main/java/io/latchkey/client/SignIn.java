package io.latchkey.client;

import io.latchkey.client.internal.session.TokenSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Credentials for authenticating to the servers. Create them with {@link #token}, {@link #tokenFile}, {@link
 * #tokenSupplier}, {@link #password} or {@link #digest}. Thread-safe.
 */
public final class SignIn {
    private static final String USERS = "latchkey";
    private static final String DIGEST = "digest";

    private final String scheme;
    private final String proof;
    private final @Nullable TokenSource source;
    private final boolean fromEnvironment;

    private SignIn(String scheme, String proof) {
        this(scheme, proof, null, false);
    }

    private SignIn(String scheme, String proof, @Nullable TokenSource source, boolean fromEnvironment) {
        this.source = source;
        this.fromEnvironment = fromEnvironment;
        this.scheme = scheme;
        this.proof = proof;
    }

    /**
     * Returns credentials for an access token printed by {@code latchkey tokens create}.
     *
     * @throws IllegalArgumentException if the text is not an access token
     */
    public static SignIn token(String text) {
        String token = text.strip();
        if (!token.startsWith("lk_")) {
            throw new IllegalArgumentException("an access token must start with lk_");
        }
        return new SignIn(USERS, token);
    }

    /**
     * Returns credentials for the access token in a file; see {@link ClientOptions.Builder#tokenFile}.
     *
     * @throws IllegalArgumentException if the file cannot be read or does not contain an access token
     */
    public static SignIn tokenFile(Path file) {
        return new SignIn(USERS, "", TokenSource.ofFile(file), false);
    }

    /** Returns credentials for the access token from a supplier; see {@link ClientOptions.Builder#tokenSupplier}. */
    public static SignIn tokenSupplier(Supplier<String> supplier) {
        return new SignIn(USERS, "", TokenSource.of(Objects.requireNonNull(supplier)), false);
    }

    /** Returns the credentials that the variables specify, or null if there are none. */
    static @Nullable SignIn fromEnvironment(Map<String, String> variables) {
        String token = variables.getOrDefault("LATCHKEY_TOKEN", "").strip();
        String file = variables.getOrDefault("LATCHKEY_TOKEN_FILE", "");
        if (token.startsWith("lk_")) {
            if (!file.isBlank()) {
                warn("LATCHKEY_TOKEN_FILE is ignored because LATCHKEY_TOKEN is set");
            }
            return new SignIn(USERS, token, null, true);
        }
        if (file.isBlank()) {
            if (!token.isEmpty()) {
                throw new IllegalArgumentException("LATCHKEY_TOKEN must be an access token, which starts with lk_;"
                        + " the Java client cannot use the admin key");
            }
            return null;
        }
        if (!token.isEmpty()) { // HTTP clients also accept the admin key in this variable.
            warn("LATCHKEY_TOKEN is ignored: an access token must start with lk_");
        }
        try {
            return new SignIn(USERS, "", TokenSource.ofFile(Path.of(file)), true);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("LATCHKEY_TOKEN_FILE is unusable: " + e.getMessage(), e);
        }
    }

    private static void warn(String message) {
        LoggerFactory.getLogger(SignIn.class).warn(message);
    }

    /**
     * Returns credentials for a Latchkey user.
     *
     * @throws IllegalArgumentException if the user name is empty or contains a colon
     */
    public static SignIn password(String user, String password) {
        return new SignIn(USERS, pair(user, password));
    }

    /**
     * Returns credentials for ZooKeeper's {@code digest} scheme ({@code addauth digest}), for a user named in ACLs or
     * the super user.
     *
     * @throws IllegalArgumentException if the user name is empty or contains a colon
     */
    public static SignIn digest(String user, String password) {
        return new SignIn(DIGEST, pair(user, password));
    }

    private static String pair(String user, String password) {
        if (user.isEmpty() || user.indexOf(':') >= 0) {
            throw new IllegalArgumentException("a user name must not be empty or contain a colon");
        }
        return user + ":" + password;
    }

    /** Returns the authentication scheme, which determines how the servers interpret {@link #proof}. */
    public String scheme() {
        return scheme;
    }

    /**
     * Returns the source of a replaceable access token, or empty for fixed credentials. The source may block, and throws
     * {@link IllegalArgumentException} while it has no complete token.
     */
    public Optional<Supplier<String>> source() {
        return Optional.ofNullable(source);
    }

    /** Returns whether these credentials come from {@link ClientOptions.Builder#environment}. */
    public boolean isFromEnvironment() {
        return fromEnvironment;
    }

    /** Returns the bytes that are sent to the server. Reads the {@link #source}, if there is one. */
    public byte[] proof() {
        return (source == null ? proof : source.get()).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a description that omits the secret. */
    @Override
    public String toString() {
        if (source != null) {
            return "the access token from " + source;
        }
        int end = proof.startsWith("lk_") ? proof.indexOf('_', 3) : proof.indexOf(':');
        return end < 0 ? "credentials" : proof.substring(0, end);
    }
}
