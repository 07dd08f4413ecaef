package io.latchkey.zab.core;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A history entry: an opaque transaction and the zxid that the epoch's leader assigned to it. Proposals with the same
 * zxid have the same content.
 */
public class Proposal {
    private final long zxid;
    private final byte[] bytes;
    private final int offset;
    private final @Nullable QuorumConfig config;

    /**
     * @param bytes an array that ends with the transaction; shared by the journal, peer links and history, so the
     *     transaction must not be modified
     * @param offset the offset of the transaction; the bytes before it are reserved for the peer links
     * @param config the configuration in effect from this proposal for any server that has it, committed or not; null
     *     if unchanged
     */
    public Proposal(long zxid, byte[] bytes, int offset, @Nullable QuorumConfig config) {
        this.zxid = zxid;
        this.bytes = bytes;
        this.offset = offset;
        this.config = config;
    }

    public Proposal(long zxid, byte[] txn, @Nullable QuorumConfig config) {
        this(zxid, txn, 0, config);
    }

    /** Creates a proposal without a configuration change. */
    public Proposal(long zxid, byte[] txn) {
        this(zxid, txn, null);
    }

    public final long zxid() {
        return zxid;
    }

    /** Returns only the transaction, possibly as a copy. */
    public final byte[] txn() {
        byte[] all = bytes();
        return offset == 0 ? all : Arrays.copyOfRange(all, offset, all.length);
    }

    /** Returns an array that ends with the transaction. If {@link #isExternal}, it is fetched on every call. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the offset of the transaction in {@link #bytes}. */
    public final int offset() {
        return offset;
    }

    /** Length of {@link #txn}. */
    public int txnBytes() {
        return bytes.length - offset;
    }

    /**
     * Returns whether the transaction is stored externally. It can then be fetched for as long as it is in the history.
     */
    public boolean isExternal() {
        return false;
    }

    public final @Nullable QuorumConfig config() {
        return config;
    }

    @Override
    public String toString() {
        return "Proposal[" + Zxid.toString(zxid) + ", " + txnBytes() + " bytes"
                + (config == null ? "]" : ", " + config + "]");
    }
}
