package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's commands and its Java program against a server process. */
@Tag("e2e")
class ReadmeIT {
    private static final Path README = Repository.ROOT.resolve("README.md");

    @TempDir
    Path dir;

    @Test
    void the_commands_and_the_java_program_work_as_described() throws Exception {
        Files.createSymbolicLink(dir.resolve("bin"), Repository.DISTRIBUTION.resolve("bin"));
        Files.createSymbolicLink(dir.resolve("distribution"), Repository.DISTRIBUTION);
        try (Cluster cluster = Cluster.started(dir, 1)) {
            try (Program commands = paste("latchkey rollback", cluster)) {
                assertThat(commands.awaitExit()).as(commands.output()).isZero();
                assertThat(commands.output()).contains("lock acquired");
            }
            Matcher source = Pattern.compile("(?ms)^```java\n(.*?)^```").matcher(Files.readString(README));
            assertThat(source.find()).isTrue();
            Files.writeString(dir.resolve("Report.java"), source.group(1).replace("localhost:2181", cluster.server(1)));
            try (Program report = paste("Report.java", cluster)) {
                report.awaitOutput("page 1, workers: 2");
                new Shell(dir, cluster).runInProcess("put", "orders/workers", "7");
                report.awaitOutput("workers: 7");
                assertThat(report.awaitExit()).as(report.output()).isZero();
            }
        }
    }

    private Program paste(String marker, Cluster cluster) {
        String block = ManualPages.blocks(README)
                .filter(text -> text.contains(marker))
                .findFirst()
                .orElseThrow();
        return Program.start(
                dir.resolve(marker + ".log"),
                List.of("bash", "-ec", "cd \"$1\"\n" + block, "bash", dir.toString()),
                Map.of("LATCHKEY_SERVER", cluster.server(1), "LATCHKEY_API", cluster.api(1)));
    }
}
