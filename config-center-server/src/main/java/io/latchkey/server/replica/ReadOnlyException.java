package io.latchkey.server.replica;

/** Thrown when this server rejects a write because its disk is nearly full. Nothing was changed. */
public final class ReadOnlyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ReadOnlyException() {
        super("the disk of this server is nearly full", null, false, false);
    }
}
