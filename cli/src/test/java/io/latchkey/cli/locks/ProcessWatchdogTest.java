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
    void watchdog_kills_the_command_and_its_descendants_when_the_parent_exits(String procDir) throws Exception {
        assertKillsProcessTree(List.of("sh", "-c", script().replace("/proc/", procDir), "watch", "60"));
    }

    /** Windows has no {@code sh}. */
    @Test
    void java_watchdog_kills_the_process_tree_without_a_shell() throws Exception {
        assertKillsProcessTree(Watchdog.javaCommand("60"));
    }

    @Test
    void watchdog_gives_no_second_grace_period() throws Exception {
        for (List<String> watchdogCommand :
                List.of(List.of("sh", "-c", script(), "watch", "3600"), Watchdog.javaCommand("3600"))) {
            Process command = new ProcessBuilder("sh", "-c", "trap '' TERM; echo started; exec sleep 600").start();
            assertThat(command.inputReader().readLine()).isEqualTo("started");
            try (var stdin = new ProcessBuilder(watchdogCommand).start().outputWriter()) {
                stdin.write(command.pid() + "\n" + command.pid() + "\n");
            }
            assertThat(command.waitFor(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static void assertKillsProcessTree(List<String> watchdogCommand) throws Exception {
        Process command = new ProcessBuilder("sh", "-c", "sleep 600 & echo started; wait").start();
        assertThat(command.inputReader().readLine()).isEqualTo("started");
        List<ProcessHandle> descendants = command.descendants().toList();
        assertThat(descendants).isNotEmpty();
        Process watchdog = new ProcessBuilder(watchdogCommand).start();
        try (var stdin = watchdog.outputWriter()) {
            stdin.write(command.pid() + "\n");
        }
        command.onExit().get(1, TimeUnit.MINUTES);
        for (ProcessHandle each : descendants) {
            each.onExit().get(1, TimeUnit.MINUTES);
        }
    }
}
