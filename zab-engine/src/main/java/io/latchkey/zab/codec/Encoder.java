package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;

/**
 * Encodes one thing after the other in the same array, so that each takes only its own bytes. Before them it leaves
 * room, for the head of a frame. One thread.
 */
public final class Encoder {
    /** A larger array is not kept. */
    private static final int KEPT_BYTES_MAX = 64 << 10;

    private BinaryWriter out = new BinaryWriter();

    /** @param room so many bytes stay free before it */
    public byte[] encode(int room, TxnRecord txn) {
        out.begin(room);
        TxnFormat.write(out, txn);
        return end();
    }

    /** @param room so many bytes stay free before it */
    public byte[] encode(int room, Submission submission) {
        out.begin(room);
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
