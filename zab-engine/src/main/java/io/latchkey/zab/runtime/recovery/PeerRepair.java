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
 * Gets proposals that this server's journal has lost from the other servers, before there is an engine, and gives them
 * what they have lost. Afterwards the engine gets the links, each as a new one, because everything else that was said
 * on them has been ignored. The package's documentation tells the whole repair.
 */
public final class PeerRepair implements PeerTransport.Listener {
    private static final Logger log = LoggerFactory.getLogger(PeerRepair.class);
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final int self;
    private final PeerTransport transport;
    private final String request; // for people
    private List<Proposal> left; // that this server can give to others
    private ProposalFetcher search;
    private final Map<Integer, Long> links = new TreeMap<>(); // by peer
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
        request = lost.what() + ". Server " + self + " is fetching " + names(lost.zxids())
                + " from its peers before it rejoins the cluster";
        waitsFor = request;
        left = lost.left();
        search = new ProposalFetcher(lost.zxids(), bytesMax);
    }

    /** Waits as long as it takes; {@link ProposalFetcher.Outcome#OPEN} if it was closed before there was an outcome. */
    public ProposalFetcher.Outcome await() {
        lock.lock();
        try {
            tell(request);
            long left = ROUND_NANOS;
            while (!closed && search.outcome() == ProposalFetcher.Outcome.OPEN) {
                if (left <= 0) {
                    logServersWithout();
                    search.askAgain();
                    links.keySet().forEach(this::ask);
                    left = ROUND_NANOS;
                }
                left = change.awaitNanos(left);
            }
            return closed ? ProposalFetcher.Outcome.OPEN : search.outcome();
        } catch (InterruptedException e) {
            return ProposalFetcher.Outcome.OPEN; // only who wants the process to end interrupts this thread
        } finally {
            lock.unlock();
        }
    }

    /** Logs which servers can't help, each time that changes, so that people know what this server waits for. */
    private void logServersWithout() {
        List<Integer> now = search.withoutIt();
        if (!now.equals(serversWithout) && !now.isEmpty()) {
            tell("servers " + now + " do not have " + names(search.missing()) + ", which server " + self
                    + " has lost. It is waiting for the remaining servers, or for a quorum to form without it. If no"
                    + " server has the data, restore a backup");
        }
        serversWithout = now;
    }

    private void tell(String what) {
        log.warn("{}", what);
        waitsFor = what;
    }

    /** A sentence for people. Any thread. */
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

    /** Any thread. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            change.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** From now on {@code next} gets everything from the peers, each on a new link. */
    public void handOver(PeerTransport.Listener next) {
        lock.lock();
        try {
            nextListener = next;
            links.forEach(transport::reset);
            links.clear();
            left = List.of(); // the engine has them too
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
            ask(peer);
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
        void tell(PeerTransport.Listener listener);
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
        event.tell(next);
    }

    /** Ignores frames that are meant for an engine: the peers send them again on the next link. */
    private void read(int peer, long link, PeerFrame frame) {
        if (frame instanceof PeerFrame.ProposalsAsked asked) {
            transport.send(peer, link, List.of(PeerCodec.answered(ProposalFetchHandler.answer(asked, left, false))));
        } else if (frame instanceof PeerFrame.ProposalsAnswered answered) {
            search.answered(peer, answered);
            ask(peer);
        }
    }

    private void ask(int peer) {
        PeerFrame.ProposalsAsked question = search.ask(peer);
        Long link = links.get(peer);
        if (question != null && link != null) {
            byte[] frame = PeerCodec.numbers(PeerCodec.PROPOSALS_ASKED, question.from(), question.to());
            transport.send(peer, link, List.of(frame));
        }
    }
}
