package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerFrame;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which server to ask for which lost proposal, and when to stop. Each server has one open question at a time.
 * When all were asked, the next round asks them again, since a server that repairs its own journal may have more by
 * then. No thread and no time in here.
 */
public final class ProposalFetcher {
    /** What has come of it. */
    public enum Outcome {
        OPEN,
        FOUND,
        /** The others do without this server, and can't help it: they are not to wait for it. */
        NEEDLESS
    }

    private static final class Peer {
        final boolean canAnswer;
        long next; // what lies below has been asked for in this round
        PeerFrame.@Nullable ProposalsAsked asked;
        boolean done; // in this round
        boolean serves;

        Peer(boolean canAnswer) {
            this.canAnswer = canAnswer;
        }
    }

    private final TreeSet<Long> missing;
    private final long bytesMax;
    private long foundBytes;
    private final List<Proposal> found = new ArrayList<>();
    private final Map<Integer, Peer> peers = new TreeMap<>();

    ProposalFetcher(Collection<Long> zxids) {
        this(zxids, Long.MAX_VALUE);
    }

    /** @param bytesMax if they turn out to have more, a snapshot is less work than to put them back */
    ProposalFetcher(Collection<Long> zxids, long bytesMax) {
        missing = new TreeSet<>(zxids);
        this.bytesMax = bytesMax;
    }

    /** @param version of the peer protocol that is spoken with it */
    void linkUp(int peer, int version) {
        peers.put(peer, new Peer(version >= PeerTransport.REPAIR_VERSION));
    }

    void linkDown(int peer) {
        peers.remove(peer);
    }

    /** What to ask that peer now; null if there is nothing to ask it, or it has yet to answer. */
    PeerFrame.@Nullable ProposalsAsked ask(int id) {
        Peer peer = peers.get(id);
        if (peer == null || !peer.canAnswer || peer.asked != null || peer.done) {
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
        peer.asked = new PeerFrame.ProposalsAsked(from, to);
        return peer.asked;
    }

    /** @throws FormatException if it is no answer to what this peer was asked */
    void answered(int id, PeerFrame.ProposalsAnswered answer) {
        Peer peer = peers.get(id);
        PeerFrame.ProposalsAsked asked = peer == null ? null : peer.asked;
        if (peer == null || asked == null || answer.to() < asked.from() || answer.to() > asked.to()) {
            throw new FormatException("unsolicited proposals");
        }
        for (Proposal proposal : answer.proposals()) {
            if (proposal.zxid() < asked.from() || proposal.zxid() > answer.to()) {
                throw new FormatException("unsolicited proposal");
            }
            if (missing.remove(proposal.zxid())) {
                found.add(proposal);
                foundBytes += proposal.txnBytes();
            }
        }
        peer.serves = answer.serves();
        peer.next = answer.to() + 1;
        peer.asked = null;
    }

    /** A new round: what a peer had not, it may have now. */
    void askAgain() {
        for (Peer peer : peers.values()) {
            peer.done = false;
            peer.next = 0;
        }
    }

    Outcome outcome() {
        if (missing.isEmpty()) {
            return Outcome.FOUND;
        }
        boolean allAsked = peers.values().stream().allMatch(peer -> peer.done || !peer.canAnswer);
        // A server that is too old to be asked can't say either whether it serves. It is taken for one that does, as in
        // its own release.
        boolean othersServe = peers.values().stream().anyMatch(peer -> peer.serves || !peer.canAnswer);
        return (allAsked || foundBytes > bytesMax) && othersServe ? Outcome.NEEDLESS : Outcome.OPEN;
    }

    /** The servers that have none of what is still missing, as they said last. */
    List<Integer> withoutIt() {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().done)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Still missing, rising. */
    List<Long> missing() {
        return List.copyOf(missing);
    }

    List<Proposal> found() {
        return List.copyOf(found);
    }
}
