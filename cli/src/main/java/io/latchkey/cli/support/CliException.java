package io.latchkey.cli.support;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A command failure, with a one-line message for users and an exit code for scripts. */
public class CliException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /**
     * @param exitCode one of {@link ExitCode}
     * @param message the error and its fix
     */
    public CliException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Creates a failure with the general exit code. */
    public CliException(@Nullable String message) {
        this(ExitCode.FAILED, String.valueOf(message));
    }

    public final int exitCode() {
        return exitCode;
    }

    /** Returns whether the same request may succeed once the servers have recovered. */
    public boolean isTemporary() {
        return exitCode == ExitCode.UNAVAILABLE;
    }
}
