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
    static final int RESPONSE_BYTES_MAX = 512 << 10;

    private static final int OVERHEAD_BYTES = 32;

    private ProposalFetchHandler() {}

    /** Builds the response from the history of a running engine. */
    public static PeerFrame.FetchProposalsResponse respond(
            PeerFrame.FetchProposalsRequest requested, History history, boolean serves) {
        long after = Math.max(requested.from() - 1, history.floor());
        return respond(
                requested,
                () -> history.between(after, Math.max(after, requested.to())).iterator(),
                serves);
    }

    /** @param proposals in ascending order; those not requested are skipped */
    public static PeerFrame.FetchProposalsResponse respond(
            PeerFrame.FetchProposalsRequest requested, Iterable<Proposal> proposals, boolean serves) {
        List<Proposal> given = new ArrayList<>();
        long bytes = 0;
        for (Proposal proposal : proposals) {
            if (proposal.zxid() < requested.from() || proposal.zxid() > requested.to()) {
                continue;
            }
            bytes += proposal.txnBytes() + OVERHEAD_BYTES;
            if (bytes > RESPONSE_BYTES_MAX && !given.isEmpty()) {
                return new PeerFrame.FetchProposalsResponse(proposal.zxid() - 1, serves, given);
            }
            given.add(proposal);
        }
        return new PeerFrame.FetchProposalsResponse(requested.to(), serves, given);
    }
}
