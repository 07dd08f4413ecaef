package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.storage.MissingProposalsException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches lost journal proposals from peers before the engine starts, and serves the peers' own repair requests.
 * Afterwards the engine receives each link as a new one, because all other messages on it were ignored. The package
 * documentation describes the whole repair.
 */
public final class PeerRepair implements PeerTransport.Listener {
    private static final Logger log = LoggerFactory.getLogger(PeerRepair.class);
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final int self;
    private final PeerTransport transport;
    private final String request; // A human-readable description.
    private List<Proposal> surviving; // The proposals that this server can serve to peers.
    private ProposalFetcher search;
    private final Map<Integer, Long> links = new TreeMap<>(); // By peer id.
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition change = lock.newCondition();
    private List<Integer> serversWithout = List.of();
    private boolean closed;
    private volatile String waitsFor;
    private volatile PeerTransport.@Nullable Listener nextListener;

    /** @param bytesMax see {@link ProposalFetcher} */
    public PeerRepair(int self, PeerTransport transport, MissingProposalsException lost, long bytesMax) {
        this.self = self;
        this.transport = transport;
        request = lost.description() + ". Server " + self + " is fetching " + names(lost.zxids())
                + " from its peers before it rejoins the cluster";
        waitsFor = request;
        surviving = lost.surviving();
        search = new ProposalFetcher(lost.zxids(), bytesMax);
    }

    /** Blocks until the repair has an outcome. Returns {@link ProposalFetcher.Outcome#OPEN} if closed first. */
    public ProposalFetcher.Outcome await() {
        lock.lock();
        try {
            logWaiting(request);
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

    private void logWaiting(String what) {
        log.warn("{}", what);
        waitsFor = what;
    }

    /** Returns a human-readable description of the wait. Thread-safe. */
    public String waitsFor() {
        return waitsFor;
    }

    private static String names(List<Long> zxids) {
        String first = Zxid.toString(zxids.get(0));
        return zxids.size() == 1
                ? "proposal " + first
                : zxids.size() + " proposals, " + first + " to " + Zxid.toString(zxids.get(zxids.size() - 1));
    }

    public List<Proposal> found() {
        lock.lock();
        try {
            return search.found();
        } finally {
            lock.unlock();
        }
    }

    /** Thread-safe. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            change.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Redirects all peer traffic to {@code next}, each peer on a new link. */
    public void redirectTo(PeerTransport.Listener next) {
        lock.lock();
        try {
            nextListener = next;
            links.forEach(transport::reset);
            links.clear();
            surviving = List.of(); // The engine has them too.
            search = new ProposalFetcher(List.of());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onLinkUp(int peer, long link, int version) {
        dispatch(next -> next.onLinkUp(peer, link, version), () -> {
            links.put(peer, link);
            search.linkUp(peer, version);
            sendRequest(peer);
        });
    }

    @Override
    public void onLinkDown(int peer, long link) {
        dispatch(next -> next.onLinkDown(peer, link), () -> {
            if (links.remove(peer, link)) {
                search.linkDown(peer);
            }
        });
    }

    @Override
    public void onFrame(int peer, long link, byte[] frame) {
        dispatch(next -> next.onFrame(peer, link, frame), () -> {
            try {
                read(peer, link, PeerCodec.decode(frame));
            } catch (FormatException e) {
                log.warn("resetting the link to server {}: malformed frame: {}", peer, e.getMessage());
                transport.reset(peer, link);
            }
        });
    }

    private interface Event {
        void logWaiting(PeerTransport.Listener listener);
    }

    private void dispatch(Event event, Runnable own) {
        PeerTransport.Listener next = nextListener;
        if (next == null) {
            lock.lock();
            try {
                next = nextListener;
                if (next == null) {
                    own.run();
                    change.signalAll();
                    return;
                }
            } finally {
                lock.unlock();
            }
        }
        event.logWaiting(next);
    }

    /** Handles a frame. Frames meant for the engine are ignored, since peers resend them on the next link. */
    private void read(int peer, long link, PeerFrame frame) {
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
