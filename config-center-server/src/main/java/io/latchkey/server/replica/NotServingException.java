package io.latchkey.server.replica;

/**
 * Thrown when this server is not serving clients: it has no leader, is still synchronizing, or lost its leader before
 * responding.
 */
public final class NotServingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean outcomeUnknown;

    public NotServingException(boolean outcomeUnknown) {
        super(
                outcomeUnknown
                        ? "the server stopped serving before the outcome was known"
                        : "the server is unavailable: it has no leader or is still synchronizing",
                null,
                false,
                false);
        this.outcomeUnknown = outcomeUnknown;
    }

    /**
     * Returns true if the request was accepted and may still take effect, or false if it was rejected and never will.
     */
    public boolean outcomeUnknown() {
        return outcomeUnknown;
    }
}
