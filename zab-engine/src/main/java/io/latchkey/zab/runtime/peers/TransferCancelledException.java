package io.latchkey.zab.runtime.peers;

import java.io.IOException;

/** Signals that a snapshot transfer was cancelled. */
final class TransferCancelledException extends IOException {
    private static final long serialVersionUID = 1;
}
