package io.latchkey.server.config.format;

/** Thrown if a value cannot be parsed into properties. The message may quote the name of a property. */
public final class MalformedValueException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient SyntaxFault fault;

    public MalformedValueException(SyntaxFault fault) {
        super(fault.location() + ": " + fault.message(), null, false, false);
        this.fault = fault;
    }

    MalformedValueException(int line, String reason) {
        this(SyntaxFault.at(line, 1, reason));
    }

    public SyntaxFault fault() {
        return fault;
    }
}
