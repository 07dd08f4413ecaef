package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.peers.PeerFrame;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which lost proposals to request from which server, and when to stop. Each server has at most one outstanding
 * request. Later rounds query all servers again, since one that is repairing its own journal may have more by then. Has
 * no threads or clocks.
 */
public final class ProposalFetcher {
    /** What has come of it. */
    public enum Outcome {
        OPEN,
        FOUND,
        /**
         * The peers are serving without this server and cannot supply the proposals, so there is no point in waiting.
         */
        NEEDLESS
    }

    private static final class Peer {
        long next; // Lower zxids have been requested in this round.
        PeerFrame.@Nullable FetchProposalsRequest request;
        boolean done; // In this round.
        boolean serves;
    }

    private final TreeSet<Long> missing;
    private final long bytesMax;
    private long foundBytes;
    private final List<Proposal> found = new ArrayList<>();
    private final Map<Integer, Peer> peers = new TreeMap<>();

    ProposalFetcher(Collection<Long> zxids) {
        this(zxids, Long.MAX_VALUE);
    }

    /** @param bytesMax the total size above which a snapshot is cheaper than a repair */
    ProposalFetcher(Collection<Long> zxids, long bytesMax) {
        missing = new TreeSet<>(zxids);
        this.bytesMax = bytesMax;
    }

    void linkUp(int peer) {
        peers.put(peer, new Peer());
    }

    void linkDown(int peer) {
        peers.remove(peer);
    }

    /** Returns the next request for the peer, or null if there is none or a response is outstanding. */
    PeerFrame.@Nullable FetchProposalsRequest nextRequest(int id) {
        Peer peer = peers.get(id);
        if (peer == null || peer.request != null || peer.done) {
            return null;
        }
        Long from = missing.ceiling(peer.next);
        if (from == null) {
            peer.done = true;
            return null;
        }
        long to = from;
        while (missing.contains(to + 1)) {
            to++;
        }
        peer.request = new PeerFrame.FetchProposalsRequest(from, to);
        return peer.request;
    }

    /** @throws FormatException if the response does not match the outstanding request */
    void onResponse(int id, PeerFrame.FetchProposalsResponse response) {
        Peer peer = peers.get(id);
        PeerFrame.FetchProposalsRequest request = peer == null ? null : peer.request;
        if (peer == null || request == null || response.to() < request.from() || response.to() > request.to()) {
            throw new FormatException("unsolicited proposals");
        }
        for (Proposal proposal : response.proposals()) {
            if (proposal.zxid() < request.from() || proposal.zxid() > response.to()) {
                throw new FormatException("unsolicited proposal");
            }
            if (missing.remove(proposal.zxid())) {
                found.add(proposal);
                foundBytes += proposal.txnBytes();
            }
        }
        peer.serves = response.serves();
        peer.next = response.to() + 1;
        peer.request = null;
    }

    /** Starts a new round, since a peer may now have what it lacked. */
    void startNewRound() {
        for (Peer peer : peers.values()) {
            peer.done = false;
            peer.next = 0;
        }
    }

    Outcome outcome() {
        if (missing.isEmpty()) {
            return Outcome.FOUND;
        }
        boolean allAsked = peers.values().stream().allMatch(peer -> peer.done);
        boolean othersServe = peers.values().stream().anyMatch(peer -> peer.serves);
        return (allAsked || foundBytes > bytesMax) && othersServe ? Outcome.NEEDLESS : Outcome.OPEN;
    }

    /** Returns the servers that last reported having none of the missing proposals. */
    List<Integer> serversWithoutProposals() {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().done)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the missing zxids in ascending order. */
    List<Long> missing() {
        return List.copyOf(missing);
    }

    List<Proposal> found() {
        return List.copyOf(found);
    }
}
