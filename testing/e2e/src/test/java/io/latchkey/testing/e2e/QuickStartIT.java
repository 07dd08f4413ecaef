package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the four programs of the quick-start page exactly as a reader would paste them. */
@Tag("e2e")
class QuickStartIT {
    private static final Path PAGE = Repository.ROOT.resolve("docs/quick-start.md");

    @TempDir
    Path dir;

    /** Either port of the server is enough: clients discover the other one. */
    @Test
    void each_program_holds_the_lock_and_receives_updates() throws Exception {
        Tools.require("node");
        Tools.require("python3");
        Files.createSymbolicLink(dir.resolve("bin"), Repository.DISTRIBUTION.resolve("bin"));
        for (String directory : List.of("distribution", "integrations")) {
            Files.createSymbolicLink(dir.resolve(directory), Repository.ROOT.resolve(directory));
        }
        try (Cluster cluster = Cluster.started(dir, 1)) {
            Shell shell = new Shell(dir, cluster);
            List<String> programs = ManualPages.blocks(PAGE)
                    .filter(block -> block.contains("report"))
                    .toList();
            assertThat(programs).hasSize(4);
            int workers = 2;
            for (String program : programs) {
                shell.runInProcess("put", "orders/workers", String.valueOf(workers));
                String command = "cd " + dir + "\n"
                        + program.replace("/tmp/", dir + "/").replace("localhost:2181", cluster.server(1));
                Map<String, String> server = Map.of("LATCHKEY_SERVER", cluster.server(1));
                Path output = dir.resolve("program-" + workers);
                try (Program running = Program.start(output, List.of("bash", "-c", command), server)) {
                    running.awaitOutput("workers: " + workers++);
                    assertThat(shell.runInProcess("locks", "report").output()).contains("holds");
                    shell.runInProcess("put", "orders/workers", String.valueOf(workers));
                    running.awaitOutput("workers: " + workers++);
                    assertThat(running.awaitExit()).isZero();
                }
            }
            List<String> lock = List.of(Program.java(), "-jar", Program.JAR.toString(), "lock", "one", "--", "true");
            Map<String, String> api = Map.of("LATCHKEY_API", cluster.api(1));
            try (Program running = Program.start(dir.resolve("lock"), lock, api)) {
                assertThat(running.awaitExit()).as(running.output()).isZero();
            }
        }
    }
}
