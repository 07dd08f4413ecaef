package io.latchkey.zab.runtime.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.storage.CorruptDataException;
import io.latchkey.zab.storage.MissingProposalsException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerRepairTest {
    private static final long LOST = 0x1_0000_000bL;
    private static final int PEER = 2;
    private static final long LINK = 7;

    private final PeerRepair peerRepair = new PeerRepair(
            1,
            PeerTransport.none(),
            new MissingProposalsException(new CorruptDataException("the journal is corrupt"), List.of(LOST), List.of()),
            1_000);

    /** A peer may respond before the recovering thread starts to wait. */
    @Test
    void response_that_arrives_before_await_is_not_missed() {
        Proposal copy = new Proposal(LOST, new byte[] {1, 2, 3});
        peerRepair.onLinkUp(PEER, LINK);
        assertThat(peerRepair.waitsFor()).contains("fetching", "1:11");
        peerRepair.onFrame(
                PEER,
                LINK,
                PeerCodec.fetchProposalsResponse(new PeerFrame.FetchProposalsResponse(LOST, false, List.of(copy))));
        assertThat(peerRepair.await()).isEqualTo(ProposalFetcher.Outcome.FOUND);
        assertThat(peerRepair.found()).extracting(Proposal::zxid).containsExactly(LOST);
    }

    @Test
    void repair_over_the_memory_limit_falls_back_to_a_snapshot_if_peers_serve() {
        assertThat(outcomeOf(1_000, true)).isEqualTo(ProposalFetcher.Outcome.OPEN);
        assertThat(outcomeOf(1_001, true)).isEqualTo(ProposalFetcher.Outcome.NEEDLESS);
        assertThat(outcomeOf(1_001, false)).as("no peer has a snapshot").isEqualTo(ProposalFetcher.Outcome.OPEN);
    }

    /** Returns the outcome after one of two missing proposals has arrived. */
    private static ProposalFetcher.Outcome outcomeOf(int bytes, boolean serves) {
        ProposalFetcher fetcher = new ProposalFetcher(List.of(LOST, LOST + 1), 1_000);
        fetcher.linkUp(PEER);
        fetcher.nextRequest(PEER);
        fetcher.onResponse(
                PEER, new PeerFrame.FetchProposalsResponse(LOST, serves, List.of(new Proposal(LOST, new byte[bytes]))));
        return fetcher.outcome();
    }
}
