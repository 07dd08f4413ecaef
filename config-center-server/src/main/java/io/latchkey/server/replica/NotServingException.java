package io.latchkey.server.replica;

/**
 * This server does not serve clients: it has no leader, is still synchronizing, or lost its leader before the answer
 * came.
 */
public final class NotServingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean outcomeUnknown;

    NotServingException(boolean outcomeUnknown) {
        super(
                outcomeUnknown
                        ? "the server stopped serving before the outcome was known"
                        : "the server is unavailable: it has no leader or is still synchronizing",
                null,
                false,
                false);
        this.outcomeUnknown = outcomeUnknown;
    }

    /** True if the request was accepted and may still take effect; false if it was refused and never will. */
    public boolean outcomeUnknown() {
        return outcomeUnknown;
    }
}
