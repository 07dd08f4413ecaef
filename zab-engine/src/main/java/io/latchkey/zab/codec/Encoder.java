package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;

/**
 * Encodes objects through a reused buffer, so that each allocates only its own bytes plus space for a frame header. Not
 * thread-safe.
 */
public final class Encoder {
    /** A larger buffer is not reused. */
    private static final int KEPT_BYTES_MAX = 64 << 10;

    private BinaryWriter out = new BinaryWriter();

    /** @param capacity the number of bytes to reserve at the start */
    public byte[] encode(int capacity, TxnRecord txn) {
        out.resetWithHeader(capacity);
        TxnFormat.write(out, txn);
        return end();
    }

    /** @param capacity the number of bytes to reserve at the start */
    public byte[] encode(int capacity, Submission submission) {
        out.resetWithHeader(capacity);
        SubmissionFormat.write(out, submission);
        return end();
    }

    private byte[] end() {
        byte[] bytes = out.toBytes();
        if (bytes.length > KEPT_BYTES_MAX) {
            out = new BinaryWriter();
        }
        return bytes;
    }
}
