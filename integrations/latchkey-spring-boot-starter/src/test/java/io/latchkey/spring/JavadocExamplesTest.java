package io.latchkey.spring;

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
            import io.latchkey.spring.*;
            import org.springframework.context.event.*;
            import org.springframework.scheduling.annotation.*;
            """;

    private static final String CONTEXT = """
            interface Store { void save(long id, FencingToken token); }
            interface Pool { int getMaxSize(); }
            java.util.concurrent.ThreadPoolExecutor executor; Pool pool; Store store; CurrentLock lock; Elections elections;
            """;

    @Test
    void the_examples_compile(@TempDir Path output) throws Exception {
        assertThat(JavadocExamples.errors(IMPORTS, type -> CONTEXT, output)).isEmpty();
    }
}
