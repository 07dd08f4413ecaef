package io.latchkey.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that add a second Latchkey cluster, which differs in its build, its JVM or its JVM options. */
final class VariantOptions {
    @Option(
            names = "--variant-commit",
            paramLabel = "COMMIT",
            description = "Compare with servers of this Git revision or built checkout.")
    private @Nullable String revision;

    @Option(names = "--variant-java", paramLabel = "DIR", description = "Compare with servers on this JDK.")
    private @Nullable Path javaHome;

    @Option(
            names = "--variant-options",
            paramLabel = "OPTIONS",
            split = " +",
            description = "Compare with servers that have these additional JVM options.")
    private List<String> javaOptions = List.of();

    void check(MeasuringCommand command) {
        command.check(
                javaHome == null || Files.isExecutable(javaHome.resolve("bin/java")),
                "--variant-java " + javaHome + " must contain bin/java");
    }

    /** Returns the variant's launcher, or null if no option is set. */
    @Nullable
    ServerProcessLauncher launcher(MeasuringCommand command, ServerProcessLauncher usual)
            throws IOException, InterruptedException {
        if (revision == null && javaHome == null && javaOptions.isEmpty()) {
            return null;
        }
        ServerProcessLauncher built = revision == null ? usual : usual.with(command.build(revision));
        return built.on(javaHome == null ? usual.javaHome() : javaHome.toAbsolutePath())
                .withJavaOptions(javaOptions);
    }
}
