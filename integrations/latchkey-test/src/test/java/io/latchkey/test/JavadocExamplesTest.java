package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.api.JavadocExamples;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavadocExamplesTest {
    private static final String IMPORTS = """
            import io.latchkey.client.*;
            import io.latchkey.test.*;
            import org.junit.jupiter.api.*;
            import org.junit.jupiter.api.extension.*;
            """;

    private static final String CONTEXT = """
            interface NightlyJob {
                static NightlyJob start(LockClient client) { return null; }
                void awaitStopped();
            }
            """;

    @Test
    void the_examples_compile(@TempDir Path output) throws Exception {
        assertThat(JavadocExamples.errors(IMPORTS, type -> CONTEXT, output)).isEmpty();
    }
}
