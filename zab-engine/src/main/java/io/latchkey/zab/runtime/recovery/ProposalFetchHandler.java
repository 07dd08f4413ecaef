package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.History;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.peers.PeerFrame;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers another server that asks for proposals which its journal has lost. Committed or not makes no difference: a
 * zxid belongs to one proposal for ever.
 */
public final class ProposalFetchHandler {
    /** Of one answer, unless a single proposal is longer. */
    static final int ANSWER_BYTES_MAX = 512 << 10;

    private static final int OVERHEAD_BYTES = 32;

    private ProposalFetchHandler() {}

    /** Of a server whose engine runs. */
    public static PeerFrame.ProposalsAnswered answer(PeerFrame.ProposalsAsked asked, History history, boolean serves) {
        long after = Math.max(asked.from() - 1, history.floor());
        return answer(
                asked, () -> history.between(after, Math.max(after, asked.to())).iterator(), serves);
    }

    /** @param proposals rising; those that were not asked for are left out */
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
