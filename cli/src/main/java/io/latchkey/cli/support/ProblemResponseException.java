package io.latchkey.cli.support;

import java.io.Serial;

/** An error response without a dedicated exception. */
public final class ProblemResponseException extends CliException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int status;

    ProblemResponseException(int exitCode, int status, String message) {
        super(exitCode, message);
        this.status = status;
    }

    /** Returns whether the server rejected a parameter. */
    boolean isBadRequest() {
        return status == 400 && !isTemporary();
    }

    @Override
    public boolean isTemporary() {
        return super.isTemporary() || status == 429 || status >= 500;
    }
}
