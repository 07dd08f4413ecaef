package io.latchkey.zab.runtime.leader;

import io.latchkey.zab.core.QuorumConfig;
import java.util.function.ToIntFunction;

/**
 * The maximum size of a transaction, or of a forwarded request.
 *
 * @param baseBytes the size that every server accepts
 * @param raisedBytes the larger size that the given members accept, or 0
 */
public record TxnSizeLimit(int baseBytes, ToIntFunction<QuorumConfig> raisedBytes) {
    public boolean admits(long bytes, QuorumConfig members) {
        return bytes <= baseBytes || bytes <= raisedBytes.applyAsInt(members);
    }

    public int bytes(QuorumConfig members) {
        return Math.max(baseBytes, raisedBytes.applyAsInt(members));
    }

    /** Describes a rejection for the log. */
    public String describeRejection(QuorumConfig members) {
        return "rejected a write that exceeds the transaction size limit of " + bytes(members)
                + " bytes. The limit depends on client.frameBytesMax, the smallest heap and the cluster's feature level";
    }
}
