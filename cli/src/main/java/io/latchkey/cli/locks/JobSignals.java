package io.latchkey.cli.locks;

import io.latchkey.cli.support.CliException;
import io.latchkey.zab.platform.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a command that a signal has stopped from one that has finished its work.
 *
 * <p>Ctrl-C, {@code timeout} and systemd signal all processes of a job. A script can trap that signal and exit with code
 * 0 before the JVM has started its shutdown hooks. An idle process in the same job shows the signal without that race.
 */
final class JobSignals {
    /** The exit codes of {@code timeout}, and for SIGHUP, SIGINT, SIGQUIT, SIGKILL and SIGTERM. */
    private static final Set<Integer> SIGNAL_CODES = Set.of(124, 129, 130, 131, 137, 143);
    /** Elapses only if the idle process is suspended. */
    private static final long EXIT_SECONDS = 5;

    /** Null without a shell. */
    private final @Nullable Process idle;

    /** Starts observing. Must be called before the command starts. */
    JobSignals() {
        try {
            idle = Platform.current().hasShell()
                    // SIGQUIT does not stop the JVM either.
                    ? new ProcessBuilder("sh", "-c", "trap '' QUIT; read -r _", "latchkey-signals")
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.DISCARD)
                            .start()
                    : null;
        } catch (IOException e) {
            throw new CliException("cannot start the watchdog process for the command: " + e.getMessage());
        }
    }

    /** Stops observing, and returns whether the job or its exited command has received a signal to stop. */
    boolean stopped(Process command) throws InterruptedException {
        close();
        return idle != null
                && (SIGNAL_CODES.contains(command.exitValue())
                        || (idle.waitFor(EXIT_SECONDS, TimeUnit.SECONDS) && SIGNAL_CODES.contains(idle.exitValue())));
    }

    /** Stops observing. Idempotent. */
    void close() {
        if (idle != null) {
            try {
                idle.getOutputStream().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
