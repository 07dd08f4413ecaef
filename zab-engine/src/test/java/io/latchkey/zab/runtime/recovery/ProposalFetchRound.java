package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import java.util.Collection;
import java.util.List;

/** One round of questions for what a journal has lost, by the rules of the real server, without its network. */
public final class ProposalFetchRound {
    private final ProposalFetcher search;

    public ProposalFetchRound(Collection<Long> lost) {
        search = new ProposalFetcher(lost);
    }

    /**
     * Asks one server until it has nothing more to give.
     *
     * @param has its proposals, rising
     * @param serves whether it has a leader
     */
    public void ask(int peer, List<Proposal> has, boolean serves) {
        search.linkUp(peer, PeerTransport.REPAIR_VERSION);
        for (PeerFrame.FetchProposalsRequest asked = search.nextRequest(peer);
                asked != null;
                asked = search.nextRequest(peer)) {
            byte[] answer = PeerCodec.fetchProposalsResponse(ProposalFetchHandler.respond(asked, has, serves));
            search.onResponse(peer, (PeerFrame.FetchProposalsResponse) PeerCodec.decode(answer));
        }
    }

    /** Whether nothing is missing any more. */
    public boolean isDone() {
        return search.outcome() == ProposalFetcher.Outcome.FOUND;
    }

    /** Whether the others serve, and can't help. */
    public boolean isNeedless() {
        return search.outcome() == ProposalFetcher.Outcome.NEEDLESS;
    }

    public List<Proposal> found() {
        return search.found();
    }
}
