package io.latchkey.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;

/** Controls the C2 compiler of the load generator's own JVM. Code that it has already compiled stays in use. */
final class OptimizingCompiler {
    private OptimizingCompiler() {}

    static void disable() throws IOException {
        Path directives = Files.createTempFile("latchkey-bench", ".json");
        try {
            Files.writeString(directives, "[{match: \"*.*\", c2: {Exclude: true}}]");
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "compilerDirectivesAdd",
                            new Object[] {new String[] {directives.toString()}},
                            new String[] {String[].class.getName()});
        } catch (JMException e) {
            throw new IOException("cannot add a compiler directive; this benchmark requires a HotSpot JVM", e);
        } finally {
            Files.delete(directives);
        }
    }
}
