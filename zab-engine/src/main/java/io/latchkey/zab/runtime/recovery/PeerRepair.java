package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.storage.MissingProposalsException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Fetches lost journal proposals from peers before the engine starts, and serves the peers' own repair requests.
 * The package documentation describes the whole repair.
 */
public final class PeerRepair extends StartupExchange {
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final int self;
    private List<Proposal> surviving; // The proposals that this server can serve to peers.
    private ProposalFetcher search;
    private List<Integer> serversWithout = List.of();

    /** @param bytesMax see {@link ProposalFetcher} */
    public PeerRepair(int self, PeerTransport transport, MissingProposalsException lost, long bytesMax) {
        super(
                transport,
                lost.description() + ". Server " + self + " is fetching " + names(lost.zxids())
                        + " from its peers before it rejoins the cluster");
        this.self = self;
        surviving = lost.surviving();
        search = new ProposalFetcher(lost.zxids(), bytesMax);
    }

    /** Blocks until the repair has an outcome. Returns {@link ProposalFetcher.Outcome#OPEN} if closed first. */
    public ProposalFetcher.Outcome await() {
        lock.lock();
        try {
            logWaiting(waitsFor());
            long surviving = ROUND_NANOS;
            while (!closed && search.outcome() == ProposalFetcher.Outcome.OPEN) {
                if (surviving <= 0) {
                    logServersWithout();
                    search.startNewRound();
                    links.keySet().forEach(this::sendRequest);
                    surviving = ROUND_NANOS;
                }
                surviving = change.awaitNanos(surviving);
            }
            return closed ? ProposalFetcher.Outcome.OPEN : search.outcome();
        } catch (InterruptedException e) {
            return ProposalFetcher.Outcome.OPEN; // This thread is interrupted only at process shutdown.
        } finally {
            lock.unlock();
        }
    }

    /**
     * Logs the servers that lack the proposals whenever that set changes, so that operators can see what this server is
     * waiting for.
     */
    private void logServersWithout() {
        List<Integer> now = search.serversWithoutProposals();
        if (!now.equals(serversWithout) && !now.isEmpty()) {
            logWaiting("servers " + now + " do not have " + names(search.missing()) + ", which server " + self
                    + " has lost. It is waiting for the remaining servers, or for a quorum to form without it. If no"
                    + " server has the data, restore a backup");
        }
        serversWithout = now;
    }

    private static String names(List<Long> zxids) {
        String first = Zxid.toString(zxids.get(0));
        return zxids.size() == 1
                ? "proposal " + first
                : zxids.size() + " proposals, " + first + " to " + Zxid.toString(zxids.getLast());
    }

    public List<Proposal> found() {
        lock.lock();
        try {
            return search.found();
        } finally {
            lock.unlock();
        }
    }

    @Override
    void release() {
        surviving = List.of(); // The engine has them too.
        search = new ProposalFetcher(List.of());
    }

    @Override
    void connected(int peer) {
        search.linkUp(peer);
        sendRequest(peer);
    }

    @Override
    void disconnected(int peer) {
        search.linkDown(peer);
    }

    /** Handles a frame. Frames meant for the engine are ignored, since peers resend them on the next link. */
    @Override
    void read(int peer, long link, PeerFrame frame) {
        if (frame instanceof PeerFrame.FetchProposalsRequest requested) {
            transport.send(
                    peer,
                    link,
                    List.of(PeerCodec.fetchProposalsResponse(
                            ProposalFetchHandler.respond(requested, surviving, false))));
        } else if (frame instanceof PeerFrame.FetchProposalsResponse answered) {
            search.onResponse(peer, answered);
            sendRequest(peer);
        }
    }

    private void sendRequest(int peer) {
        PeerFrame.FetchProposalsRequest question = search.nextRequest(peer);
        Long link = links.get(peer);
        if (question != null && link != null) {
            byte[] frame = PeerCodec.numbers(PeerCodec.FETCH_PROPOSALS_REQUEST, question.from(), question.to());
            transport.send(peer, link, List.of(frame));
        }
    }
}
