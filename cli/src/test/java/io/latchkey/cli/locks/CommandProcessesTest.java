package io.latchkey.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CommandProcessesTest {
    @Test
    void sampled_descendant_without_the_marker_is_terminated_after_its_parent_has_exited() throws Exception {
        Process command = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; wait").start();
        ProcessHandle worker = ProcessHandle.of(
                        Long.parseLong(command.inputReader().readLine()))
                .orElseThrow();
        try {
            CommandProcesses processes =
                    new CommandProcesses(UUID.randomUUID().toString(), List.of(command.toHandle()));
            processes.sample(command.toHandle());
            command.destroyForcibly().waitFor();

            assertThat(processes.terminate(CompletableFuture.completedFuture(true), left -> {}))
                    .isEmpty();
            Waiting.until("the worker has exited", () -> !worker.isAlive());
        } finally {
            worker.destroyForcibly();
        }
    }
}
