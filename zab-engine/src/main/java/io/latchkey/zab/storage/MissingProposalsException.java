package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import java.io.IOException;
import java.util.List;

/**
 * Thrown when a journal has lost durable proposals that can be identified with certainty. A zxid always identifies the
 * same proposal, so any server's copy can be passed to {@link Storage#repair}.
 */
public final class MissingProposalsException extends IOException {
    private static final long serialVersionUID = 1;

    private final String what;
    private final transient List<Long> zxids;
    private final transient List<Proposal> left;

    /**
     * @param zxids the missing zxids, in ascending order
     * @param left the surviving proposals, in ascending order
     */
    public MissingProposalsException(CorruptDataException damage, List<Long> zxids, List<Proposal> left) {
        super(damage.what(), damage);
        this.what = damage.what();
        this.zxids = List.copyOf(zxids);
        this.left = List.copyOf(left);
    }

    /** Returns the message. */
    public String what() {
        return what;
    }

    public List<Long> zxids() {
        return zxids;
    }

    public List<Proposal> left() {
        return left;
    }
}
