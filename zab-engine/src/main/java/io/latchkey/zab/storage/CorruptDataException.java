package io.latchkey.zab.storage;

import java.io.IOException;

/**
 * Thrown when durable data is corrupt or missing in a way that a torn write cannot explain. The message gives the cause
 * and location.
 */
public final class CorruptDataException extends IOException {
    private static final long serialVersionUID = 1;

    private final String what;

    public CorruptDataException(String what) {
        super(what);
        this.what = what;
    }

    public CorruptDataException(String what, Throwable cause) {
        super(what, cause);
        this.what = what;
    }

    /** Returns the message. */
    public String what() {
        return what;
    }
}
