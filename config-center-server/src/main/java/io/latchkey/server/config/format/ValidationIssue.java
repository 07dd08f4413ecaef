package io.latchkey.server.config.format;

/**
 * A value that does not match its declared format.
 *
 * @param doubtful whether the value is valid but probably not what was intended
 */
public record ValidationIssue(String key, ValueFormat format, SyntaxFault fault, boolean doubtful) {
    /** Describes the issue in one sentence. */
    public String describe() {
        if (doubtful) {
            return "'" + key + "', " + fault.location() + ": " + fault.message();
        }
        boolean schema = fault.line() == 0;
        return "'" + key + "' "
                + (schema ? "does not match its schema: " : "is not valid " + format.displayName() + ": ")
                + fault.location() + ": " + fault.message();
    }
}
