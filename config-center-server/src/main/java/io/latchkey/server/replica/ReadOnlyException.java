package io.latchkey.server.replica;

/** The disk of this server is nearly full: it takes no writes until there is room again. Nothing was changed. */
public final class ReadOnlyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ReadOnlyException() {
        super("the disk of this server is nearly full", null, false, false);
    }
}
