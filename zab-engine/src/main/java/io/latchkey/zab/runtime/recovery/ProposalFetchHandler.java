package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.History;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.peers.PeerFrame;
import java.util.ArrayList;
import java.util.List;

/**
 * Serves a peer's request for proposals that its journal has lost. Whether they are committed is irrelevant, because a
 * zxid always identifies the same proposal.
 */
public final class ProposalFetchHandler {
    /** The size limit of a response, unless a single proposal is larger. */
    static final int ANSWER_BYTES_MAX = 512 << 10;

    private static final int OVERHEAD_BYTES = 32;

    private ProposalFetchHandler() {}

    /** Builds the response from the history of a running engine. */
    public static PeerFrame.ProposalsAnswered answer(PeerFrame.ProposalsAsked asked, History history, boolean serves) {
        long after = Math.max(asked.from() - 1, history.floor());
        return answer(
                asked, () -> history.between(after, Math.max(after, asked.to())).iterator(), serves);
    }

    /** @param proposals in ascending order; those not requested are skipped */
    public static PeerFrame.ProposalsAnswered answer(
            PeerFrame.ProposalsAsked asked, Iterable<Proposal> proposals, boolean serves) {
        List<Proposal> given = new ArrayList<>();
        long bytes = 0;
        for (Proposal proposal : proposals) {
            if (proposal.zxid() < asked.from() || proposal.zxid() > asked.to()) {
                continue;
            }
            bytes += proposal.txnBytes() + OVERHEAD_BYTES;
            if (bytes > ANSWER_BYTES_MAX && !given.isEmpty()) {
                return new PeerFrame.ProposalsAnswered(proposal.zxid() - 1, serves, given);
            }
            given.add(proposal);
        }
        return new PeerFrame.ProposalsAnswered(asked.to(), serves, given);
    }
}
