package io.latchkey.client.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Locates the external programs that tests tagged {@code e2e} need. A missing program fails the test, so that CI cannot
 * pass by skipping it, unless the run was started with {@code bin/test --e2e --skip-missing}.
 */
public final class Tools {
    private Tools() {}

    /** Returns the location of a program on the {@code PATH}. */
    public static Path require(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, program).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(() -> missing(program));
    }

    /** Fails or skips the current test. Never returns. */
    public static <T> T missing(String tool) {
        if (Boolean.getBoolean("test.skip.missing.tools")) {
            return Assumptions.abort(tool + " is not installed");
        }
        throw new AssertionError(tool + " is not installed; '.ci/tools check e2e' prints the command that installs it");
    }
}
