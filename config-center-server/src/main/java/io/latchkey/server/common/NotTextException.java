package io.latchkey.server.common;

import java.io.IOException;

/** Thrown for a file that cannot be read as text. The message does not quote the file, which may contain secrets. */
public final class NotTextException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;
    private final String reason;

    /** Locates the problem at the first {@code offending} character of the text. */
    NotTextException(String text, char offending, String reason) {
        String upTo = text.substring(0, text.indexOf(offending) + 1);
        this.line = (int) upTo.lines().count();
        this.column = upTo.length() - 1 - Math.max(upTo.lastIndexOf('\n'), upTo.lastIndexOf('\r'));
        this.reason = reason;
    }

    /** Returns the 1-based line. */
    public int line() {
        return line;
    }

    /** Returns the 1-based column. */
    public int column() {
        return column;
    }

    /** Returns the cause and the fix, without the location. */
    public String reason() {
        return reason;
    }

    @Override
    public String getMessage() {
        return "line " + line + ": " + reason;
    }
}
