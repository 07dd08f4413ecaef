package io.latchkey.server.zk;

/**
 * The bytes of a request are malformed. This exception has no stack trace, which would cost much, since anybody can
 * cause it.
 */
final class MalformedRequestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MalformedRequestException(String problem) {
        super(problem, null, false, false);
    }
}
