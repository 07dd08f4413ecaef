package io.latchkey.testing.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides a running cluster of three servers. All classes share it, because starting it takes longer than many tests.
 * A test that kills servers need not restart them.
 */
final class ThreeServers implements ParameterResolver {
    /**
     * Without a leader, a server keeps its clients for only part of this timeout, and an election takes seconds on a
     * busy machine.
     */
    private static final String MIN_SESSION_SETTING = "minSessionTimeoutMs: 8000";

    /** Closed after the last test class. */
    private record Shared(Path dir, Cluster cluster) implements AutoCloseable {
        static Shared start() {
            try {
                Path dir = Files.createTempDirectory("three-servers");
                return new Shared(dir, Cluster.started(dir, 3, MIN_SESSION_SETTING));
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void close() throws IOException {
            cluster.close();
            try (Stream<Path> files = Files.walk(dir)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Cluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Cluster cluster = context.getRoot()
                .getStore(Namespace.create(ThreeServers.class))
                .computeIfAbsent(Shared.class, key -> Shared.start(), Shared.class)
                .cluster();
        cluster.startMissing();
        cluster.serverIds().mapToObj(cluster::program).forEach(FailureOutputExtension::remember);
        return cluster;
    }
}
