package io.latchkey.server.config.split;

import io.latchkey.server.common.ExpansionBudget;

/** A file or a set of keys cannot be converted without changing its meaning. The message names the line or key. */
public final class ConversionException extends Exception {
    private static final long serialVersionUID = 1L;

    ConversionException(String message) {
        super(message);
    }

    ConversionException(int line, String message) {
        super("line " + line + ": " + message);
    }

    /** Runs one conversion, and reports input that expands too much like any other that cannot be converted. */
    static <T> T withinBudget(ExpansionBudget.Work<T, ConversionException> conversion) throws ConversionException {
        try {
            return ExpansionBudget.temporary(() -> ExpansionBudget.document(conversion));
        } catch (ExpansionBudget.ExceededException e) {
            throw new ConversionException(String.valueOf(e.getMessage()));
        }
    }
}
