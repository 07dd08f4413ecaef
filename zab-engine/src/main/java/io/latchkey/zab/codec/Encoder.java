package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import org.jspecify.annotations.Nullable;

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

    /**
     * Returns null if the transaction takes more than {@code bytesMax}. It gives up early, because a transaction can
     * repeat one large value many times.
     */
    public byte @Nullable [] encodeAtMost(int capacity, TxnRecord txn, int bytesMax) {
        out.bytesMax = capacity + bytesMax;
        try {
            byte[] bytes = encode(capacity, txn);
            return bytes.length - capacity > bytesMax ? null : bytes;
        } catch (BinaryWriter.FullException e) {
            out = new BinaryWriter();
            return null;
        } finally {
            out.bytesMax = Integer.MAX_VALUE;
        }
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
