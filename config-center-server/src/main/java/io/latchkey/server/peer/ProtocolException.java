package io.latchkey.server.peer;

/** Thrown when the remote end violates the peer protocol. */
final class ProtocolException extends Exception {
    private static final long serialVersionUID = 1;

    ProtocolException(String what) {
        super(what, null, false, false);
    }
}
