package io.latchkey.server.http.support;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whose clients a server serves beside our own.
 *
 * @param apolloKey makes the secrets of Apollo's clients; null: they can't sign in
 * @param nacosPort where Nacos' clients connect from version 2 on; 0 for any that is free
 */
public record CompatConfig(
        Set<OtherCenter> served, @Nullable ApolloKey apolloKey, int nacosPort) {
    public static final CompatConfig NONE = new CompatConfig(Set.of(), null);

    /** With a free port for those clients that need one of their own. */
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

        private final String word;

        OtherCenter(String word) {
            this.word = word;
        }

        /** As settings name it. */
        public String word() {
            return word;
        }

        /** All of them, as the setting is written. */
        public static String allWords() {
            return Stream.of(values()).map(OtherCenter::word).collect(Collectors.joining(", "));
        }
    }
}
