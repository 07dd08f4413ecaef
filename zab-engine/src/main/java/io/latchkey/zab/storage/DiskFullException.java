package io.latchkey.zab.storage;

import java.io.IOException;

/** Thrown when a write fails only because the disk is full. The message gives the size and location. */
final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1;

    DiskFullException(String what, Throwable cause) {
        super(what, cause);
    }
}
