package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import java.io.IOException;
import java.util.List;

/**
 * A journal has lost proposals that were durable, and it is certain which. A zxid belongs to one proposal for ever, so
 * any server's copy will do: {@link Storage#repair} takes them.
 */
public final class MissingProposalsException extends IOException {
    private static final long serialVersionUID = 1;

    private final String what;
    private final transient List<Long> zxids;
    private final transient List<Proposal> left;

    /**
     * @param zxids of the missing ones, rising
     * @param left those that the journal still has, rising
     */
    public MissingProposalsException(CorruptDataException damage, List<Long> zxids, List<Proposal> left) {
        super(damage.what(), damage);
        this.what = damage.what();
        this.zxids = List.copyOf(zxids);
        this.left = List.copyOf(left);
    }

    /** The message. */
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
