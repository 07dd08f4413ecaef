package io.latchkey.server.http.support;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The other configuration centers whose clients this server serves.
 *
 * @param apolloKey derives the secrets of Apollo clients; if null, they cannot authenticate
 * @param nacosPort the port for Nacos clients of version 2 or later, or 0 for any free port
 */
public record CompatConfig(
        Set<OtherCenter> served, @Nullable ApolloKey apolloKey, int nacosPort) {
    public static final CompatConfig NONE = new CompatConfig(Set.of(), null);

    /** Uses any free port for clients that need a dedicated one. */
    public CompatConfig(Set<OtherCenter> served, @Nullable ApolloKey apolloKey) {
        this(served, apolloKey, 0);
    }

    public CompatConfig {
        served = Set.copyOf(served);
    }

    /** A configuration center whose clients can be served. */
    public enum OtherCenter {
        SPRING_CLOUD_CONFIG("spring-cloud-config"),
        APOLLO("apollo"),
        NACOS("nacos");

        private final String externalName;

        OtherCenter(String externalName) {
            this.externalName = externalName;
        }

        /** Returns the name used in settings. */
        public String externalName() {
            return externalName;
        }

        /** Returns all names, in the syntax of the setting. */
        public static String allNames() {
            return Stream.of(values()).map(OtherCenter::externalName).collect(Collectors.joining(", "));
        }
    }
}
