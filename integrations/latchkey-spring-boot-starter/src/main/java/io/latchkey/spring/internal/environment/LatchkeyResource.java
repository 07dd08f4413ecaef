package io.latchkey.spring.internal.environment;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ViewOptions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataResource;

/** A namespace, or part of one, on the servers configured in the application's properties. */
public final class LatchkeyResource extends ConfigDataResource {
    static final String PREFIX = "latchkey:";

    private static final Duration NO_WAIT = Duration.ofMillis(1);

    /** For example {@code orders} or {@code orders/db}. */
    public final String prefix;

    final ClientOptions options;

    /** The options for loading a local snapshot once the servers are known to be unreachable. */
    final ClientOptions offlineOptions;

    /** Whether the application may start if the namespace is empty or no server is reachable. */
    final boolean optional;

    /** Whether the server belongs to a test, which may publish its first key later. */
    final boolean embedded;

    /** Whether the application's profiles are determined before the namespace is read. */
    final boolean late;

    /** The base names of files that can have profile-specific variants, such as {@code application}. */
    final Set<String> configNames;

    LatchkeyResource(
            String prefix,
            ClientOptions.Builder options,
            boolean optional,
            boolean embedded,
            boolean late,
            Set<String> configNames) {
        super(optional);
        this.prefix = prefix;
        this.options = options.build();
        this.offlineOptions =
                options.connectTimeout(NO_WAIT).requestTimeout(NO_WAIT).build();
        this.optional = optional;
        this.embedded = embedded;
        this.late = late;
        this.configNames = configNames;
    }

    /** Returns the name of the namespace on the servers, which several imports can share. */
    public String serverName() {
        return prefix.split("/", 2)[0];
    }

    /** Returns the cipher for values, including those in files. */
    ConfigCipher cipher() {
        return options.cipher() == null ? ConfigCipher.NO_KEY : new LiteralCipher(options.cipher());
    }

    /** Returns how long startup waits for the first local snapshot, which is zero without a directory. */
    public Duration snapshotWait() {
        return options.snapshotDir() == null ? Duration.ZERO : options.requestTimeout();
    }

    /** Returns the options for reading the namespace. */
    public ViewOptions view() {
        return options.cipher() == null
                ? ViewOptions.defaults()
                : ViewOptions.defaults().withCipher(cipher());
    }

    /** Opens a view whose listener never runs, so that no value is reported as applied, or stored in a snapshot, while no beans exist. */
    ConfigView openUnacknowledged(ConfigClient client) {
        return client.view(prefix, view(), change -> {}, task -> {});
    }

    boolean hasSameNamespace(LatchkeyResource other) {
        return prefix.equals(other.prefix) && options.servers().equals(other.options.servers());
    }

    /** Spring Boot skips a resource that equals a loaded one, so a required import must differ from an optional one. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LatchkeyResource that && hasSameNamespace(that) && optional == that.optional;
    }

    @Override
    public int hashCode() {
        return Objects.hash(prefix, options.servers(), optional);
    }

    @Override
    public String toString() {
        return PREFIX + prefix;
    }

    /**
     * Decrypts values and escapes them, so that Spring does not treat part of a password as a placeholder and show it
     * in messages.
     */
    private record LiteralCipher(ConfigCipher cipher) implements ConfigCipher {
        @Override
        public String decrypt(String encrypted) {
            return literal(cipher.decrypt(encrypted));
        }

        /** Escapes placeholders. Spring removes the backslash only if the following brace is closed. */
        static String literal(String text) {
            BitSet closed = new BitSet();
            Deque<Integer> open = new ArrayDeque<>();
            for (int i = 0; i < text.length(); i++) {
                if (text.charAt(i) == '{') {
                    open.push(i);
                } else if (text.charAt(i) == '}' && !open.isEmpty()) {
                    closed.set(open.pop());
                }
            }
            StringBuilder out = new StringBuilder();
            for (int i = 0; i < text.length(); i++) {
                if (text.charAt(i) == '$' && closed.get(i + 1)) {
                    out.append('\\');
                }
                out.append(text.charAt(i));
            }
            return out.toString();
        }
    }
}
