package io.latchkey.migration.zookeeper;

import java.io.IOException;
import java.io.Serial;

/** Thrown if a file is not in ZooKeeper's format. */
final class CorruptFileException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    CorruptFileException(String what) {
        super(what);
    }
}
