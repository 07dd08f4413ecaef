package io.latchkey.server.zk;

import java.util.Set;

/**
 * The settings of ZooKeeper's authentication schemes.
 *
 * @param digestEnabled whether clients may authenticate with the {@code digest} scheme
 * @param digestAlgorithm the JDK name of the hash in {@code digest} IDs
 * @param ensembleNames the names that the {@code ensemble} scheme accepts, or empty for any
 */
public record AuthSchemes(boolean digestEnabled, String digestAlgorithm, Set<String> ensembleNames) {
    public static final AuthSchemes DEFAULT = new AuthSchemes(true, "SHA-1", Set.of());

    public AuthSchemes {
        ensembleNames = Set.copyOf(ensembleNames);
    }

    /** Returns whether a client that expects this cluster name may stay. An empty name expects nothing. */
    boolean acceptsEnsemble(String name) {
        return name.isEmpty() || ensembleNames.isEmpty() || ensembleNames.contains(name);
    }
}
