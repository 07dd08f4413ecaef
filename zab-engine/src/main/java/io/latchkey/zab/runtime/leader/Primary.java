package io.latchkey.zab.runtime.leader;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.codec.Encoder;
import io.latchkey.zab.codec.QuorumFormat;
import io.latchkey.zab.core.Invariants;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineStatus.Measurements;
import io.latchkey.zab.runtime.WriteClassifier;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.DataTree.Applied;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns submissions into proposals against the speculative tree, expires sessions, and deletes empty containers and
 * tombstones. Active between {@link #lead} and {@link #resign}. Named after the proposing process in the ZAB paper.
 * Confined to the engine's turn.
 */
public final class Primary {
    private static final Logger log = LoggerFactory.getLogger(Primary.class);

    /** Reserved before each transaction, so that it is encoded in place in its peer frame. */
    private static final int HEADER_SPACE = PeerCodec.PROPOSED_HEADER_BYTES;

    /** A few minutes. */
    private static final long REJECTION_LOG_TICKS = 10_000;

    /** Ten seconds with the default tick. */
    private static final long OVERSIZED_LOG_TICKS = 500;

    private record Proposed(long zxid, Preparer.Prepared prepared) {}

    private record DeferredSubmission(int originServer, long originNumber, Submission submission) {}

    private final Zab zab;
    private final int self;
    private final Preparer preparer;
    private final Reconfiguration reconfiguration;
    private final SessionDeadlines sessions;
    private final LongSupplier wallClockMs;
    private final TombstoneDeadlines tombstones;
    private final ContainerSweep containers;
    private final TxnSizeLimit txnSizeLimit;
    private final DataLimit dataLimit;
    private final long lastCounter;
    private final Encoder encoder = new Encoder();
    private final ArrayDeque<Proposed> inFlight = new ArrayDeque<>();
    /**
     * Submissions that arrived during a leadership transfer, which may still be aborted, or behind a restore marker.
     */
    private final ArrayDeque<DeferredSubmission> waiting = new ArrayDeque<>();

    private final DuplicateFilter origins = new DuplicateFilter();
    private final ProposedExpiries expiries = new ProposedExpiries();
    private DataTree speculativeTree = DataTree.empty();
    private boolean leading;
    private long epoch;
    private long ticks;
    private long nextRejectionLogTicks;
    private long nextOversizedLogTicks;
    private long lastTimeMs;
    private Measurements proposalBytes = Measurements.NONE;

    /**
     * @param txnSizeLimit the size limit of journal records and frames; larger transactions are rejected
     * @param dataBytesMax the tree's memory limit for the given members; see {@link DataLimit}
     */
    public Primary(
            EngineConfig config,
            Zab zab,
            Preparer preparer,
            LongSupplier wallClockMs,
            TxnSizeLimit txnSizeLimit,
            ToLongFunction<QuorumConfig> dataBytesMax,
            WriteClassifier classifier) {
        this.zab = zab;
        this.self = config.zab().self();
        lastCounter = config.zab().epochStart() + config.zab().epochTxnsMax();
        this.preparer = preparer;
        reconfiguration = new Reconfiguration(zab);
        this.wallClockMs = wallClockMs;
        sessions = new SessionDeadlines(config.tickMs(), config.sessionBucketTicks());
        tombstones = new TombstoneDeadlines(config.tickMs(), this::advanceTime);
        containers = new ContainerSweep(config.containerCheckTicks());
        this.txnSizeLimit = txnSizeLimit;
        dataLimit = new DataLimit(() -> dataBytesMax.applyAsLong(zab.quorum()), classifier);
    }

    boolean isLeading() {
        return leading;
    }

    /** Returns the size statistics of the transactions proposed by this server. */
    public Measurements proposalBytes() {
        return proposalBytes;
    }

    /** Returns the number of queued and proposed transactions that are not yet committed. */
    public int pending() {
        return inFlight.size() + waiting.size();
    }

    /** Starts leading from {@code committed}, which includes all earlier proposals. Resets every session's timeout. */
    public void lead(DataTree committed, long newEpoch) {
        leading = true;
        epoch = newEpoch;
        speculativeTree = committed;
        discardUncommitted();
        Request beginning = RestoreMarker.firstRequest(committed);
        if (beginning != null) {
            waiting.add(new DeferredSubmission(
                    self, 0, Submission.ofServer(beginning))); // Must be proposed before anything else.
        }
        sessions.reset(speculativeTree.sessions(), ticks);
        tombstones.reset(speculativeTree, ticks);
    }

    public void resign() {
        leading = false;
        speculativeTree = DataTree.empty(); // Release the old tree.
        discardUncommitted();
    }

    /** Discards uncommitted work. The originating servers resubmit it in the next epoch. */
    private void discardUncommitted() {
        dataLimit.reset();
        inFlight.clear();
        waiting.clear();
        origins.clear();
        expiries.clear();
        containers.reset();
    }

    /** Proposes a submission as soon as possible, in order. Ignored unless this server leads. */
    public void submit(int originServer, long originNumber, Submission submission) {
        if (leading && (!waiting.isEmpty() || !propose(originServer, originNumber, submission))) {
            waiting.add(new DeferredSubmission(originServer, originNumber, submission));
        }
    }

    /** Like {@link #submit}, but ignores a submission that was already forwarded in this epoch. */
    public void submitForwarded(int from, PeerFrame.Forwarded forwarded, Submission submission) {
        if (leading && origins.isNew(from, forwarded)) {
            submit(from, forwarded.number(), submission);
        }
    }

    private void submitWaiting() {
        DeferredSubmission next = waiting.peek();
        while (next != null && propose(next.originServer(), next.originNumber(), next.submission())) {
            waiting.remove();
            next = waiting.peek();
        }
    }

    /**
     * @param originNumber 0 if no requester is waiting
     * @return false if nothing was proposed because this server is not the leader or is stepping down
     */
    private boolean propose(int originServer, long originNumber, Submission submission) {
        long zxid = leading ? zab.nextZxid() : Zxid.NONE;
        if (zxid == Zxid.NONE || Zxid.epoch(zxid) != epoch) {
            return false;
        }
        if (submission.request() instanceof Request.TransferLeadership && Zxid.counter(zxid) == lastCounter) {
            // An exhausted epoch ends with a transfer to the leader itself, so fill this epoch and do the requested
            // transfer in the next.
            propose(self, 0, Submission.ofServer(new Request.Sync()));
            return false;
        }
        if (submission.sessionId() != 0 && !submission.caller().isDelegate()) {
            sessions.touch(submission.sessionId(), ticks);
        }
        advanceTime();
        Reconfiguration.ReconfigurationStep step = reconfiguration.prepare(speculativeTree, zxid, submission);
        Preparer.Prepared prepared = prepare(zxid, originServer, originNumber, step.submission());
        byte[] frame = encoder.encodeAtMost(HEADER_SPACE, prepared.txn(), txnSizeLimit.baseBytes());
        if (frame == null) {
            frame = encoder.encodeAtMost(HEADER_SPACE, prepared.txn(), txnSizeLimit.bytes(zab.quorum()));
        }
        if (frame == null) {
            prepared = prepareOversized(zxid, originServer, originNumber, submission);
            frame = encoder.encode(HEADER_SPACE, prepared.txn());
        }
        // The last check, because it counts what it admits.
        if (!dataLimit.admits(step.submission(), speculativeTree, prepared.applied())) {
            prepared = prepare(zxid, originServer, originNumber, rejected(submission, ErrorCode.QUOTA_EXCEEDED));
            frame = encoder.encode(HEADER_SPACE, prepared.txn());
            logRejections();
        }
        QuorumConfig config = prepared.applied().result() instanceof Result.Failed ? null : step.config();
        boolean proposed = zab.onPropose(frame, HEADER_SPACE, config);
        Invariants.that(proposed, "the next zxid can be proposed");
        proposalBytes = proposalBytes.with(frame.length - HEADER_SPACE);
        inFlight.add(new Proposed(zxid, prepared));
        speculativeTree = prepared.applied().tree();
        reconfiguration.afterProposed(step);
        onProposed(zxid, prepared.applied().changes());
        return true;
    }

    private void onProposed(long zxid, List<Change> changes) {
        for (int i = 0; i < changes.size(); i++) {
            switch (changes.get(i)) {
                case Change.OfNode _ -> {}
                case Change.SessionAttached resumed -> {
                    // A follower can commit the resume, and respond to its client, long before this server commits it.
                    sessions.touch(resumed.session().id(), ticks);
                }
                case Change.SessionClosed closed when closed.expired() -> expiries.add(closed.id(), zxid);
                case Change.SessionOpened _, Change.SessionClosed _ -> {}
            }
        }
    }

    /** Returns the time of the next transaction, which never decreases. */
    private long advanceTime() {
        lastTimeMs = Math.max(lastTimeMs, wallClockMs.getAsLong());
        return lastTimeMs;
    }

    private void logRejections() {
        if (ticks >= nextRejectionLogTicks) {
            nextRejectionLogTicks = ticks + REJECTION_LOG_TICKS;
            log.warn("rejecting writes that add data: the data limit is reached. Run 'latchkey memory' to inspect and"
                    + " free memory, or increase the heap (-Xmx in jvm.options)");
        }
    }

    /**
     * Starts a transfer to the most up-to-date voter. Returns false if this server is not the leader or there is no
     * candidate.
     */
    boolean transferLeadership() {
        return leading && zab.onTransfer(reconfiguration.bestSuccessor());
    }

    /**
     * Proposes any due membership change, which completes a joint configuration or readmits a server that lost its
     * disk.
     */
    public void reconfigureIfDue() {
        QuorumConfig next = leading ? zab.nextConfig() : null;
        if (next != null) {
            propose(
                    self,
                    0,
                    Submission.ofServer(
                            new Request.Reconfigure(QuorumFormat.encode(next), Reconfiguration.SELF_INITIATED)));
        }
    }

    private Preparer.Prepared prepare(long zxid, int originServer, long originNumber, Submission submission) {
        try {
            return preparer.prepare(speculativeTree, zxid, originServer, originNumber, lastTimeMs, submission);
        } catch (RuntimeException e) {
            // This is a bug, probably in a write rule. If it stopped this server, each successive leader would receive
            // the same request and stop too.
            log.error(
                    "rejected a request that could not be prepared: {}",
                    submission.request().getClass(),
                    e);
            Submission refused = rejected(submission, ErrorCode.SYSTEM_ERROR);
            return preparer.prepare(speculativeTree, zxid, originServer, originNumber, lastTimeMs, refused);
        }
    }

    /**
     * Rejects an oversized transaction. Closing a session must always succeed, so it is prepared without configuration
     * history instead.
     */
    private Preparer.Prepared prepareOversized(long zxid, int originServer, long originNumber, Submission submission) {
        if (submission.request() instanceof Request.CloseSession
                || submission.request() instanceof Request.ExpireSession) {
            log.warn("omitting a session expiry from the configuration history: the transaction would be too large");
            return new Preparer(List.of())
                    .prepare(speculativeTree, zxid, originServer, originNumber, lastTimeMs, submission);
        }
        if (ticks >= nextOversizedLogTicks) {
            nextOversizedLogTicks = ticks + OVERSIZED_LOG_TICKS;
            log.warn("{}", txnSizeLimit.describeRejection(zab.quorum()));
        }
        return prepare(zxid, originServer, originNumber, rejected(submission, ErrorCode.BAD_ARGUMENTS));
    }

    /** Returns a rejection that keeps the submission's position in its session's order. */
    private static Submission rejected(Submission s, ErrorCode reason) {
        return new Submission(s.sessionId(), s.attachment(), s.caller(), s.note(), new Request.Refused(reason));
    }

    /** Returns the already computed result of a transaction that this server proposed. */
    public Preparer.@Nullable Prepared takeCommitted(long zxid) {
        Proposed first = inFlight.peek();
        if (first == null || first.zxid() != zxid) {
            return null;
        }
        return inFlight.remove().prepared();
    }

    /** Updates the deadlines from a committed transaction, regardless of which server proposed it. */
    public void onCommitted(long timeMs, Applied applied) {
        lastTimeMs = Math.max(lastTimeMs, timeMs);
        if (!leading) {
            return;
        }
        tombstones.onCommitted(applied.changes(), ticks);
        for (Change change : applied.changes()) {
            switch (change) {
                case Change.OfNode _ -> {}
                case Change.SessionOpened c -> sessions.add(c.session(), ticks);
                // Again, because the client could not ping during the commit.
                case Change.SessionAttached c -> sessions.touch(c.session().id(), ticks);
                case Change.SessionClosed c -> {
                    sessions.remove(c.id());
                    expiries.remove(c.id());
                }
            }
        }
    }

    /** Records the timestamp of a stored transaction. Later transactions never have an earlier one. */
    public void onTimeSeen(long timeMs) {
        lastTimeMs = Math.max(lastTimeMs, timeMs);
    }

    /** Restarts the timeouts of these sessions, unless it is too late. Ignored unless this server leads. */
    public void touch(long[] sessionIds) {
        if (leading) {
            for (long id : sessionIds) {
                sessions.touch(id, ticks);
                expiries.onHeartbeat(id);
            }
        }
    }

    /** Returns a zxid whose tree lacks every session for which a {@link #touch} came too late in this epoch. */
    public long renewalBarrier() {
        return expiries.barrier();
    }

    /** Returns whether the next tick has sessions to expire or nodes to delete. */
    public boolean hasDueWork() {
        long next = ticks + 1;
        return leading
                && (!waiting.isEmpty()
                        || sessions.isDue(next)
                        || tombstones.isDue(next)
                        || containers.isDue(next, speculativeTree));
    }

    public void onTick() {
        ticks++;
        if (!leading) {
            return;
        }
        submitWaiting();
        for (long id : sessions.expired(ticks)) {
            Session session = speculativeTree.session(id);
            if (session != null && !propose(self, 0, Submission.ofServer(new Request.ExpireSession(id)))) {
                // A leadership transfer is in progress. If it is aborted, this leader must still expire the session.
                sessions.add(session, ticks);
            }
        }
        for (String path : tombstones.due(speculativeTree, ticks)) {
            propose(self, 0, Submission.ofServer(new Request.Delete(path, Request.ANY_VERSION)));
        }
        for (String path : containers.onTick(ticks, speculativeTree, wallClockMs.getAsLong())) {
            propose(self, 0, Submission.ofServer(new Request.ReapContainer(path)));
        }
    }

    /**
     * Ignores submissions that a follower forwards twice in one epoch. After a brief link failure, a follower cannot
     * know what arrived, so it resends everything pending in ascending order. The last number per follower is therefore
     * sufficient. Confined to the engine's turn.
     */
    static final class DuplicateFilter {
        /** @param last the highest submission number received from that run of the server */
        private record ForwardProgress(long startId, long last) {}

        private final Map<Integer, ForwardProgress> progress = new HashMap<>(); // By server id.

        /** Records a submission, and returns whether it had not been seen before. */
        boolean isNew(int server, PeerFrame.Forwarded forwarded) {
            ForwardProgress known = progress.get(server);
            if (known != null && known.startId() == forwarded.startId() && forwarded.number() <= known.last()) {
                return false;
            }
            progress.put(server, new ForwardProgress(forwarded.startId(), forwarded.number()));
            return true;
        }

        /** Resets the filter for a new epoch, in which uncommitted submissions must be sent again. */
        void clear() {
            progress.clear();
        }
    }

    /**
     * Selects, on each tick, the empty containers and expired TTL nodes to delete. A round spreads the candidates
     * present at its start over its ticks, so containers do not accumulate under load and their deletion does not slow
     * it down. Trees are immutable, so a round can keep iterating over its initial set. Confined to the engine's turn.
     */
    static final class ContainerSweep {
        /**
         * Far more than clients can produce in one tick. A round that needs more per tick extends into the next round.
         */
        static final int PER_TICK_MAX = 500;

        private final int roundTicks;
        private Iterator<String> due = Collections.emptyIterator();
        private int perTick;

        /** @param roundTicks the sweep interval, at least 1 */
        ContainerSweep(int roundTicks) {
            this.roundTicks = roundTicks;
        }

        /** Discards the current round, which belongs to another tree. */
        void reset() {
            due = Collections.emptyIterator();
        }

        /** Returns whether {@link #onTick} has work to do. */
        boolean isDue(long ticks, DataTree tree) {
            return due.hasNext()
                    || (ticks % roundTicks == 0
                            && !(tree.reapable().isEmpty()
                                    && tree.timeToLivePaths().isEmpty()));
        }

        /** Returns the paths in {@code tree} to delete now. */
        List<String> onTick(long ticks, DataTree tree, long nowMs) {
            if (ticks % roundTicks == 0 && !due.hasNext()) {
                int all = tree.reapable().size() + tree.timeToLivePaths().size();
                due = Stream.concat(tree.reapable().stream(), tree.timeToLivePaths().stream())
                        .iterator();
                perTick = Math.min(PER_TICK_MAX, (all + roundTicks - 1) / roundTicks);
            }
            List<String> now = new ArrayList<>();
            for (int i = 0; i < perTick && due.hasNext(); i++) {
                String path = due.next();
                ZNode node = tree.node(path);
                if (node != null
                        && (node.isReapable()
                                || TimeToLive.isExpired(node, nowMs))) { // Otherwise it was changed concurrently.
                    now.add(path);
                }
            }
            return now;
        }
    }
}
