package io.latchkey.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class ShellRunnerTest {
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void timeout_kills_a_child_that_ignores_the_signal(@TempDir Path dir) throws Exception {
        Path pid = dir.resolve("pid");
        new ShellRunner(Duration.ofSeconds(3), message -> {})
                .start(
                        "(trap '' TERM; exec sleep 120) >/dev/null 2>&1 & echo $! >\"$PID\"; wait",
                        Map.of("PID", pid.toString()))
                .get(1, TimeUnit.MINUTES);

        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                .ifPresent(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofSeconds(20)));
    }
}
