package io.latchkey.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.locks.LockedProcessRunner.Watchdog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessWatchdogTest {
    private static String script() throws IOException {
        try (var script = Watchdog.class.getResourceAsStream("keeper-watch.sh")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** macOS has no {@code /proc}. */
    @ParameterizedTest
    @ValueSource(strings = {"/proc/", "/no-proc/"})
    void all_that_a_command_has_started_ends_with_its_keeper(String processes) throws Exception {
        endsWithItsKeeper(List.of("sh", "-c", script().replace("/proc/", processes), "watch", "60"));
    }

    /** Windows has no {@code sh}. */
    @Test
    void it_does_so_without_a_shell() throws Exception {
        endsWithItsKeeper(Watchdog.javaCommand("60"));
    }

    private static void endsWithItsKeeper(List<String> keeper) throws Exception {
        Process command = new ProcessBuilder("sh", "-c", "sleep 600 & echo started; wait").start();
        assertThat(command.inputReader().readLine()).isEqualTo("started");
        List<ProcessHandle> all = command.descendants().toList();
        assertThat(all).isNotEmpty();
        Process watch = new ProcessBuilder(keeper).start();
        try (var ear = watch.outputWriter()) {
            ear.write(command.pid() + "\n");
        }
        command.onExit().get(1, TimeUnit.MINUTES);
        for (ProcessHandle each : all) {
            each.onExit().get(1, TimeUnit.MINUTES);
        }
    }
}
