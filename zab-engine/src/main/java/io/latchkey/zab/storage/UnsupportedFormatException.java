package io.latchkey.zab.storage;

import java.io.IOException;

/**
 * Thrown for intact data that a later version wrote. The message gives the location, the format found and the supported
 * format.
 */
final class UnsupportedFormatException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * @param what the data and its file
     * @param found the format version of the data
     * @param readable the newest supported format version
     */
    UnsupportedFormatException(String what, int found, int readable) {
        this(what, "format " + found + ", but this version supports up to " + readable);
    }

    UnsupportedFormatException(String what, String reason) {
        super(what + " was written by a later version of Latchkey: " + reason + "; start that version instead");
    }
}
