package io.latchkey.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.api.JavadocExamples;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class JavadocExamplesTest {
    private static final String IMPORTS = """
            import io.latchkey.client.*;
            import io.latchkey.client.metrics.*;
            import java.time.Duration;
            import java.util.List;
            import java.util.concurrent.*;
            import org.apache.zookeeper.*;
            """;

    private static final String CONTEXT = """
            interface Store { void write(Object order, FencingToken token); }
            interface Request { String header(String name); }
            static class Ledger { long book(long amount) { return amount; } }
            ConfigView orders; LockLease lease; JdbcFence fence; ZooKeeper zooKeeper;
            java.sql.Connection connection; java.sql.PreparedStatement update;
            io.micrometer.core.instrument.MeterRegistry registry;
            Store store; Request request; Object order; long amount; byte[] data;
            void runNextJob() {}
            CompletionStage<Void> shipAsync(FencingToken token) { return null; }
            """;

    @Test
    void javadoc_examples_compile(@TempDir Path output) throws Exception {
        assertThat(JavadocExamples.errors(
                        IMPORTS,
                        type -> CONTEXT + (type.startsWith("Config") ? "ConfigClient" : "LockClient") + " client;",
                        output))
                .isEmpty();
    }
}
