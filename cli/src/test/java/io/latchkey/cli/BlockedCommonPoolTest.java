package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@DisabledOnOs(OS.WINDOWS)
class BlockedCommonPoolTest {
    /** Runs command lines after it has blocked the only worker of the common pool. */
    static final class Program {
        public static void main(String[] lines) throws InterruptedException {
            Semaphore started = new Semaphore(0);
            ForkJoinPool.commonPool().execute(() -> {
                started.release();
                new Semaphore(0).acquireUninterruptibly();
            });
            started.acquire();
            for (String line : lines) {
                CliRun run = CliRun.of(line.split(" "));
                System.err.print(run.err());
                System.out.println("exit " + run.exitCode());
            }
            System.exit(0);
        }
    }

    @Test
    void commands_do_not_depend_on_the_common_pool(@TempDir Path dir) throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            String api = " --api " + server.api();
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Djava.util.concurrent.ForkJoinPool.common.parallelism=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Program.class.getName()));
            command.addAll(List.of(
                    "put shop/key value" + api,
                    "sync shop files --once --check true --exec true" + api,
                    "backup latchkey.backup" + api,
                    "lock name --server " + server.api() + " -- true",
                    "watch shop" + api + "/no-such-path"));
            Path output = dir.resolve("output");
            Process program = new ProcessBuilder(command)
                    .directory(dir.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                boolean exited = program.waitFor(2, TimeUnit.MINUTES);

                String printed = Files.readString(output);
                assertThat(exited).as(printed).isTrue();
                assertThat(printed.lines().filter(line -> line.startsWith("exit ")))
                        .as(printed)
                        .containsExactly("exit 0", "exit 0", "exit 0", "exit 0", "exit 3");
            } finally {
                program.destroyForcibly();
            }
        }
    }
}
