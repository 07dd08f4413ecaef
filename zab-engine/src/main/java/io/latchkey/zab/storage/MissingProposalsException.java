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

    private final String description;
    private final transient List<Long> zxids;
    private final transient List<Proposal> surviving;

    /**
     * @param zxids the missing zxids, in ascending order
     * @param surviving the surviving proposals, in ascending order
     */
    public MissingProposalsException(CorruptDataException damage, List<Long> zxids, List<Proposal> surviving) {
        super(damage.description(), damage);
        this.description = damage.description();
        this.zxids = List.copyOf(zxids);
        this.surviving = List.copyOf(surviving);
    }

    /** Returns the message. */
    public String description() {
        return description;
    }

    public List<Long> zxids() {
        return zxids;
    }

    public List<Proposal> surviving() {
        return surviving;
    }
}
