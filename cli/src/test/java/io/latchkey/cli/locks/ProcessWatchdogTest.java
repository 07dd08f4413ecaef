package io.latchkey.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.locks.LockedProcessRunner.Watchdog;
import io.latchkey.cli.support.ProcessTree;
import io.latchkey.client.testing.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessWatchdogTest {
    private final String runId = UUID.randomUUID().toString().replace("-", "");

    private static String script() throws IOException {
        try (var script = Watchdog.class.getResourceAsStream("keeper-watch.sh")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** macOS has no {@code /proc}. */
    @ParameterizedTest
    @ValueSource(strings = {"/proc/", "/no-proc/"})
    void watchdog_kills_the_command_and_its_descendants_when_the_parent_exits(String procDir) throws Exception {
        assertKillsProcessTree(List.of("sh", "-c", script().replace("/proc/", procDir), "watch", "60", runId));
    }

    /** Windows has no {@code sh}. */
    @Test
    void java_watchdog_kills_the_process_tree_without_a_shell() throws Exception {
        assertKillsProcessTree(Watchdog.javaCommand("60", runId));
    }

    @Test
    void watchdog_gives_no_second_grace_period() throws Exception {
        for (List<String> watchdogCommand :
                List.of(List.of("sh", "-c", script(), "watch", "3600", runId), Watchdog.javaCommand("3600", runId))) {
            Process command = new ProcessBuilder("sh", "-c", "trap '' TERM; echo started; exec sleep 600").start();
            assertThat(command.inputReader().readLine()).isEqualTo("started");
            try (var stdin = new ProcessBuilder(watchdogCommand).start().outputWriter()) {
                stdin.write(command.pid() + "\n" + command.pid() + "\n");
            }
            assertThat(command.waitFor(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("e2e")
    @EnabledOnOs(OS.LINUX)
    void watchdog_kills_an_orphan_that_starts_during_the_grace_period(boolean shell) throws Exception {
        // The command outlives the test's read, because Java closes the output of a process that has exited.
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                "trap '(sleep 600 & echo $!); read -r _; exit' TERM; echo started; while :; do sleep 1; done");
        builder.environment().put(CommandProcesses.marker(runId), "1");
        Process command = builder.start();
        assertThat(command.inputReader().readLine()).isEqualTo("started");
        List<String> watchdog = shell ? Watchdog.shellCommand("3", runId) : Watchdog.javaCommand("3", runId);
        try (var stdin = new ProcessBuilder(watchdog).start().outputWriter()) {
            stdin.write(command.pid() + "\n");
        }
        var orphan = ProcessHandle.of(Long.parseLong(command.inputReader().readLine()));
        command.getOutputStream().close();
        try {
            Waiting.until(
                    "the orphan is killed",
                    () -> orphan.filter(ProcessHandle::isAlive).isEmpty());
        } finally {
            orphan.ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /** Like a JVM that is PID 1, {@code sleep} never reaps its children. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @EnabledOnOs(OS.LINUX)
    void watchdog_does_not_wait_for_a_zombie(boolean shell) throws Exception {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec sleep 600").start();
        String child = parent.inputReader().readLine();
        Waiting.until(
                "the shell is replaced",
                () -> ProcessTree.procFile(parent.toHandle(), "comm").equals("sleep\n"));
        Process watchdog = new ProcessBuilder(
                        shell ? Watchdog.shellCommand("3600", runId) : Watchdog.javaCommand("3600", runId))
                .start();
        try {
            try (var stdin = watchdog.outputWriter()) {
                stdin.write(child + "\n");
            }
            assertThat(watchdog.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(ProcessHandle.of(Long.parseLong(child))).as("the zombie").isPresent();
        } finally {
            watchdog.descendants().forEach(ProcessHandle::destroyForcibly);
            watchdog.destroyForcibly();
            parent.destroyForcibly();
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
