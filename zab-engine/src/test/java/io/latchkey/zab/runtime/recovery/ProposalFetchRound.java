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
        for (PeerFrame.ProposalsAsked asked = search.ask(peer); asked != null; asked = search.ask(peer)) {
            byte[] answer = PeerCodec.answered(ProposalFetchHandler.answer(asked, has, serves));
            search.answered(peer, (PeerFrame.ProposalsAnswered) PeerCodec.decode(answer));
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
