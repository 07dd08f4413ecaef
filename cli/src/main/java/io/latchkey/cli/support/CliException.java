package io.latchkey.cli.support;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Why a command did not do what it was asked for: one line for people, one number for scripts. */
public class CliException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /**
     * @param exitCode one of {@link ExitCode}
     * @param message  what is wrong and what to do about it
     */
    public CliException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** One that needs no exit code of its own. */
    public CliException(@Nullable String message) {
        this(ExitCode.FAILED, String.valueOf(message));
    }

    public final int exitCode() {
        return exitCode;
    }
}
