package io.latchkey.zab.runtime.peers;

import java.io.IOException;

/** A snapshot on its way is wanted no more. */
final class TransferCancelledException extends IOException {
    private static final long serialVersionUID = 1;
}
