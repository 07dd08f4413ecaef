package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandJvmOptions;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.ProcessTree;
import io.latchkey.zab.platform.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The user's command that decides a rollout's gates. */
final class GateCheckOption {
    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description =
                    "Run this shell command at each gate. Exit code 0 continues the rollout, and any other aborts it.")
    private @Nullable String command;

    boolean isGiven() {
        return command != null;
    }

    /** @throws CliException if the command would never run, which the user must not mistake for a passed check */
    void requireGate(RolloutPlan plan) {
        if (command == null) {
            return;
        } else if (command.isBlank()) {
            throw new CliException(ExitCode.USAGE, "--check must be a command, but is empty");
        } else if (!plan.hasGate()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--check requires a plan with a gate, such as --steps 1,gate,all, but the plan is: "
                            + plan.describe());
        }
    }

    /** Returns the exit code. The output goes to the notes, so that standard output stays valid JSON. */
    int run(Rollout rollout, Consumer<String> notes) throws InterruptedException {
        ProcessBuilder shell =
                new ProcessBuilder(Platform.current().shellCommand(String.valueOf(command))).redirectErrorStream(true);
        CommandJvmOptions.restoreVariables(shell);
        shell.environment().put("ROLLOUT_NAMESPACE", rollout.namespace());
        shell.environment().put("ROLLOUT_NUMBER", String.valueOf(rollout.number()));
        shell.environment().put("ROLLOUT_STEP", String.valueOf(rollout.summary().step()));
        shell.environment().put("ROLLOUT_CANARIES", RolloutReport.canaries(rollout));
        try {
            Process process = shell.start();
            Thread onSignal = new Thread(() -> ProcessTree.terminate(process), "latchkey-check-shutdown");
            Runtime.getRuntime().addShutdownHook(onSignal);
            process.getOutputStream().close();
            try (BufferedReader output = process.inputReader()) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    notes.accept("check: " + line);
                }
            }
            int exitCode = process.waitFor();
            Runtime.getRuntime().removeShutdownHook(onSignal);
            return exitCode;
        } catch (IllegalStateException e) {
            throw new CliException("interrupted; " + rollout.name() + " waits at its gate");
        } catch (IOException e) {
            throw new CliException("cannot run --check: " + e.getMessage() + ". The rollout waits at its gate; run"
                    + " 'latchkey rollout status " + rollout.arguments() + "'");
        }
    }
}
