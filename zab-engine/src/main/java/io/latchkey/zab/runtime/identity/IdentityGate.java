package io.latchkey.zab.runtime.identity;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.storage.KnownCommits;
import io.latchkey.zab.storage.ServerIdentity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hides the peers whose data conflicts with this server's. The engine sees such a link as down, so
 * the peer can neither vote here nor lead. The connection stays open, and the conflict is reported while it lasts.
 * Thread-safe.
 */
public final class IdentityGate implements PeerTransport.Listener {
    private static final Logger log = LoggerFactory.getLogger(IdentityGate.class);

    /** How to rejoin a cluster without the local data. Either directory can be a mount point. */
    public static final String START_EMPTY = "stop the process, run 'mv DATA_DIR/snapshots LOG_DIR/journal ELSEWHERE/',"
            + " check that peers.servers lists all members, and start it again";

    private static final String REMEDY = ". These servers do not replicate with each other, and each keeps its data."
            + " On the server with the wrong data, " + START_EMPTY
            + ". To use that data instead, save it with 'latchkey backup FILE --without-leader', and run"
            + " 'latchkey restore FILE --replace' on all servers";

    private static final class Link {
        final int peer;
        final long number;
        volatile @Nullable IdentityReport report;
        volatile @Nullable String conflict;
        boolean rejectedLeader; // Guarded by the lock.
        boolean hidden; // Confined to the transport's thread.

        Link(int peer, long number) {
            this.peer = peer;
            this.number = number;
        }
    }

    private final PeerTransport transport;
    private final Map<Integer, Link> links = new ConcurrentHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile IdentityReport own;
    private volatile PeerTransport.@Nullable Listener listener;

    /** @param stored the identity before recovery */
    public IdentityGate(PeerTransport transport, ServerIdentity stored) {
        this.transport = transport;
        own = new IdentityReport(stored.server(), stored.cluster(), false, false, 0, 0, KnownCommits.NONE);
    }

    /** Returns the current conflicts and their remedy, or null if there are none. */
    public @Nullable String conflicts() {
        String all = links.values().stream()
                .map(link -> link.conflict)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("; "));
        return all.isEmpty() ? null : "data conflict: " + all + REMEDY;
    }

    /** Returns whether the peer started with the same server's directory as this one, or null if it has not reported. */
    public @Nullable Boolean hasSameOwner(int peer) {
        Link link = links.get(peer);
        IdentityReport report = link == null ? null : link.report;
        return report == null ? null : report.owner() == own.owner() && report.cluster() == own.cluster();
    }

    /** Hides a leader until its connection closes; see {@link io.latchkey.zab.core.Effects#leaderRejected}. */
    public void rejectLeader(int peer, long linkNumber, long zxid) {
        lock.lock();
        try {
            Link link = links.get(peer);
            if (link != null && link.number == linkNumber) {
                link.rejectedLeader = true;
                setConflict(link, IdentityReport.lacks("server " + peer, zxid, "this server"));
            }
        } finally {
            lock.unlock();
        }
    }

    public long conflictCount() {
        return links.values().stream().filter(link -> link.conflict != null).count();
    }

    IdentityReport own() {
        return own;
    }

    /** Returns null unless the peer is connected and has no conflict. */
    @Nullable
    IdentityReport reportOf(int peer) {
        Link link = links.get(peer);
        return link == null || link.conflict != null ? null : link.report;
    }

    /** Replaces this server's report. Progress within an epoch is not worth a frame. */
    void update(IdentityReport next) {
        lock.lock();
        try {
            boolean send = next.cluster() != own.cluster()
                    || next.servingEpoch() != own.servingEpoch()
                    || !next.commits().hasSameEpochs(own.commits());
            own = next;
            if (send) {
                for (Link link : links.values()) {
                    sendReport(link);
                    IdentityReport report = link.report;
                    if (report != null) {
                        compare(link, report);
                    }
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void sendReport(Link link) {
        transport.send(link.peer, link.number, List.of(own.encode()));
    }

    private void compare(Link link, IdentityReport report) {
        lock.lock();
        try {
            String conflict = own.conflictWith(link.peer, report, link.report != null && link.conflict == null);
            if (conflict != null) {
                setConflict(link, conflict);
            } else if (link.conflict != null && !link.rejectedLeader) {
                transport.reset(link.peer, link.number); // The conflict is over, but frames were dropped.
            }
            link.report = report;
        } finally {
            lock.unlock();
        }
    }

    private static void setConflict(Link link, String conflict) {
        if (link.conflict == null) {
            link.conflict = conflict;
            log.error("data conflict: {}{}", conflict, REMEDY);
        }
    }

    @Override
    public void onLinkUp(int peer, long number) {
        Link link = new Link(peer, number);
        lock.lock();
        try {
            links.put(peer, link);
            sendReport(link);
        } finally {
            lock.unlock();
        }
        if (links.get(peer) == link) { // A failed write closes the link immediately.
            listener().onLinkUp(peer, number);
        }
    }

    @Override
    public void onLinkDown(int peer, long number) {
        Link link = links.get(peer);
        if (link != null && link.number == number) {
            links.remove(peer);
            hide(link);
        }
    }

    @Override
    public void onFrame(int peer, long number, byte[] frame) {
        Link link = links.get(peer);
        if (link == null || link.number != number) {
            return;
        }
        IdentityReport report = null;
        try {
            report = IdentityReport.decode(frame);
            if (report != null) {
                compare(link, report);
            } else if (link.report == null) {
                throw new FormatException("a link must start with an identity report");
            }
        } catch (FormatException e) {
            log.warn("resetting the link to server {}: malformed frame: {}", peer, e.getMessage());
            hide(link);
            transport.reset(peer, number);
        }
        if (link.conflict != null) {
            hide(link);
        } else if (report == null && !link.hidden) {
            listener().onFrame(peer, number, frame);
        }
    }

    private void hide(Link link) {
        if (!link.hidden) {
            link.hidden = true;
            listener().onLinkDown(link.peer, link.number);
        }
    }

    private PeerTransport.Listener listener() {
        return Objects.requireNonNull(listener);
    }

    /** Starts the transport, and passes the events of its admitted links to {@code next}. */
    public void start(PeerTransport.Listener next) {
        listener = next;
        transport.start(this);
    }
}
