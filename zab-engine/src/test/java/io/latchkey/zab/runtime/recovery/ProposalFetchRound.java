package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import java.util.Collection;
import java.util.List;

/** One round of fetching a journal's lost proposals, with the production logic but without a network. */
public final class ProposalFetchRound {
    private final ProposalFetcher fetcher;

    public ProposalFetchRound(Collection<Long> lost) {
        fetcher = new ProposalFetcher(lost);
    }

    /**
     * Fetches from one peer until it has nothing more to supply.
     *
     * @param proposals the peer's proposals, in zxid order
     * @param serves whether the peer has a leader
     */
    public void fetchFrom(int peer, List<Proposal> proposals, boolean serves) {
        fetcher.linkUp(peer);
        for (PeerFrame.FetchProposalsRequest request = fetcher.nextRequest(peer);
                request != null;
                request = fetcher.nextRequest(peer)) {
            byte[] response =
                    PeerCodec.fetchProposalsResponse(ProposalFetchHandler.respond(request, proposals, serves));
            fetcher.onResponse(peer, (PeerFrame.FetchProposalsResponse) PeerCodec.decode(response));
        }
    }

    /** Returns whether all lost proposals have been found. */
    public boolean isDone() {
        return fetcher.outcome() == ProposalFetcher.Outcome.FOUND;
    }

    /** Returns whether the peers are serving but cannot supply the proposals. */
    public boolean isNeedless() {
        return fetcher.outcome() == ProposalFetcher.Outcome.NEEDLESS;
    }

    public List<Proposal> found() {
        return fetcher.found();
    }
}
