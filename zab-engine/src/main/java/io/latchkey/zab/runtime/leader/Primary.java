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
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.DataTree.Applied;
import io.latchkey.zab.tree.NodeKind;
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
 * Turns submissions into proposals against the tree ahead, ends sessions, and deletes empty containers and tombstones.
 * It works between {@link #lead} and {@link #resign}. The ZAB paper calls the process that proposes the primary.
 * Engine's turn.
 */
public final class Primary {
    private static final Logger log = LoggerFactory.getLogger(Primary.class);

    /** Before each transaction, which is encoded right where the frame for the others needs it. */
    private static final int ROOM = PeerCodec.PROPOSED_HEAD_BYTES;

    /** Some minutes. */
    private static final long TOLD_TICKS = 10_000;

    private record Proposed(long zxid, Preparer.Prepared prepared) {}

    private record Waiting(int originServer, long originNumber, Submission submission) {}

    private final Zab zab;
    private final int self;
    private final Preparer preparer;
    private final Reconfiguration reconfiguration;
    private final SessionDeadlines sessions;
    private final LongSupplier wallClockMs;
    private final LockDelays delays;
    private final ContainerSweep containers;
    private final int txnBytesMax;
    private final DataLimit dataLimit;
    private final long lastCounter;
    private final Encoder encoder = new Encoder();
    private final ArrayDeque<Proposed> inFlight = new ArrayDeque<>();
    /** Submissions that came during a hand-over of leadership, which may yet be given up, or behind a beginning. */
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    private final DuplicateFilter origins = new DuplicateFilter();
    private DataTree ahead = DataTree.empty();
    private boolean leading;
    private long epoch;
    private long ticks;
    private long nextToldTicks;
    private long lastTimeMs;
    private Measurements proposalBytes = Measurements.NONE;

    /**
     * @param txnBytesMax what journals and frames take: a transaction that is longer is refused
     * @param dataBytesMax what the tree may take in memory of these members, see {@link DataLimit}
     */
    public Primary(
            EngineConfig config,
            Zab zab,
            Preparer preparer,
            LongSupplier wallClockMs,
            int txnBytesMax,
            ToLongFunction<QuorumConfig> dataBytesMax) {
        this.zab = zab;
        this.self = config.zab().self();
        lastCounter = config.zab().epochStart() + config.zab().epochTxnsMax();
        this.preparer = preparer;
        reconfiguration = new Reconfiguration(zab);
        this.wallClockMs = wallClockMs;
        sessions = new SessionDeadlines(config.tickMs(), config.sessionBucketTicks());
        delays = new LockDelays(config.tickMs());
        containers = new ContainerSweep(config.containerCheckTicks());
        this.txnBytesMax = txnBytesMax;
        dataLimit = new DataLimit(() -> dataBytesMax.applyAsLong(zab.quorum()));
    }

    boolean isLeading() {
        return leading;
    }

    /** The sizes of all transactions that were proposed here. */
    public Measurements proposalBytes() {
        return proposalBytes;
    }

    /** How many transactions are proposed, or are to be, and not committed. */
    public int pending() {
        return inFlight.size() + waiting.size();
    }

    /**
     * This server leads. Everything that was proposed before is committed, and {@code committed} is the tree of it.
     * Every session gets its full timeout.
     */
    public void lead(DataTree committed, long newEpoch) {
        leading = true;
        epoch = newEpoch;
        ahead = committed;
        forget();
        Request beginning = RestoreMarker.firstRequest(committed);
        if (beginning != null) {
            waiting.add(new Waiting(self, 0, Submission.ofServer(beginning))); // nothing is proposed before it
        }
        sessions.reset(ahead.sessions(), ticks);
        delays.reset(ahead.tombstones(), ticks);
    }

    public void resign() {
        leading = false;
        ahead = DataTree.empty(); // holds on to no old tree
        forget();
    }

    /** Forgets what was not committed: the servers that submitted it do so again in the next epoch. */
    private void forget() {
        dataLimit.reset();
        inFlight.clear();
        waiting.clear();
        origins.clear();
        containers.reset();
    }

    /** Proposes it as soon as it can be, in its turn. Ignored unless this server leads. */
    public void submit(int originServer, long originNumber, Submission submission) {
        if (leading && (!waiting.isEmpty() || !propose(originServer, originNumber, submission))) {
            waiting.add(new Waiting(originServer, originNumber, submission));
        }
    }

    /** As {@link #submit}; what was forwarded in this epoch before is ignored. */
    public void submitForwarded(int from, PeerFrame.Forwarded forwarded, Submission submission) {
        if (leading && origins.isNew(from, forwarded)) {
            submit(from, forwarded.number(), submission);
        }
    }

    private void submitWaiting() {
        Waiting next = waiting.peek();
        while (next != null && propose(next.originServer(), next.originNumber(), next.submission())) {
            waiting.remove();
            next = waiting.peek();
        }
    }

    /**
     * @param originNumber 0 if nobody waits for it
     * @return false if nothing was proposed: this server does not lead, or will soon not any more
     */
    private boolean propose(int originServer, long originNumber, Submission submission) {
        long zxid = leading ? zab.nextZxid() : Zxid.NONE;
        if (zxid == Zxid.NONE || Zxid.epoch(zxid) != epoch) {
            return false;
        }
        if (submission.request() instanceof Request.TransferLeadership && Zxid.counter(zxid) == lastCounter) {
            // a full epoch ends with a hand-over to the leader itself: fills this epoch, and does the transfer in the
            // next one
            propose(self, 0, Submission.ofServer(new Request.Sync()));
            return false;
        }
        if (submission.sessionId() != 0) {
            sessions.touch(submission.sessionId(), ticks);
        }
        lastTimeMs = Math.max(lastTimeMs, wallClockMs.getAsLong());
        Reconfiguration.Step step = reconfiguration.prepare(ahead, zxid, submission);
        Preparer.Prepared prepared = prepare(zxid, originServer, originNumber, step.submission());
        if (!dataLimit.admits(
                step.submission().request(), ahead, prepared.applied().tree())) {
            prepared = prepare(zxid, originServer, originNumber, refused(submission, ErrorCode.QUOTA_EXCEEDED));
            tellOfRefusals();
        }
        byte[] frame = encoder.encode(ROOM, prepared.txn());
        if (frame.length - ROOM > txnBytesMax) {
            prepared = prepareShorter(zxid, originServer, originNumber, submission, frame.length - ROOM);
            frame = encoder.encode(ROOM, prepared.txn());
        }
        QuorumConfig config = prepared.applied().result() instanceof Result.Failed ? null : step.config();
        boolean proposed = zab.onPropose(frame, ROOM, config);
        Invariants.that(proposed, "the next zxid can be proposed");
        proposalBytes = proposalBytes.with(frame.length - ROOM);
        inFlight.add(new Proposed(zxid, prepared));
        ahead = prepared.applied().tree();
        reconfiguration.afterwards(step);
        return true;
    }

    private void tellOfRefusals() {
        if (ticks >= nextToldTicks) {
            nextToldTicks = ticks + TOLD_TICKS;
            log.warn("rejecting writes that add data: the data limit is reached. Run 'latchkey memory' to inspect and"
                    + " free memory, or increase the heap (-Xmx in jvm.options)");
        }
    }

    /** Begins to hand leadership over to whoever lacks least; false if this server doesn't lead, or nobody can. */
    boolean handOver() {
        return leading && zab.onTransfer(reconfiguration.best());
    }

    /** Proposes the change of membership that is due: to end one, or to readmit who has lost its disk. */
    public void reconfigureIfDue() {
        QuorumConfig next = leading ? zab.nextConfig() : null;
        if (next != null) {
            propose(
                    self,
                    0,
                    Submission.ofServer(new Request.Reconfigure(QuorumFormat.encode(next), Reconfiguration.OWN)));
        }
    }

    private Preparer.Prepared prepare(long zxid, int originServer, long originNumber, Submission submission) {
        try {
            return preparer.prepare(ahead, zxid, originServer, originNumber, lastTimeMs, submission);
        } catch (RuntimeException e) {
            // This is a bug, probably in a write rule. If it stopped this server, the next leader would get the same
            // request and stop too, and so on until no server is left.
            log.error(
                    "rejected a request that could not be prepared: {}",
                    submission.request().getClass(),
                    e);
            Submission refused = refused(submission, ErrorCode.SYSTEM_ERROR);
            return preparer.prepare(ahead, zxid, originServer, originNumber, lastTimeMs, refused);
        }
    }

    /**
     * Refuses a transaction that is too long. Only the end of a session always succeeds: then the history of
     * configuration leaves it out.
     */
    private Preparer.Prepared prepareShorter(
            long zxid, int originServer, long originNumber, Submission submission, int bytes) {
        if (submission.request() instanceof Request.CloseSession
                || submission.request() instanceof Request.ExpireSession) {
            log.warn(
                    "omitting a session expiry from the configuration history: the transaction would take {} bytes",
                    bytes);
            return new Preparer(List.of()).prepare(ahead, zxid, originServer, originNumber, lastTimeMs, submission);
        }
        log.warn("rejected a transaction of {} bytes; the limit is {}", bytes, txnBytesMax);
        return prepare(zxid, originServer, originNumber, refused(submission, ErrorCode.BAD_ARGUMENTS));
    }

    /** A refusal, which keeps the submission's place in the order of its session. */
    private static Submission refused(Submission s, ErrorCode why) {
        return new Submission(s.sessionId(), s.attachment(), s.caller(), s.note(), new Request.Refused(why));
    }

    /** What the transaction does, if it was proposed here: then that is known already. */
    public Preparer.@Nullable Prepared takeCommitted(long zxid) {
        Proposed first = inFlight.peek();
        if (first == null || first.zxid() != zxid) {
            return null;
        }
        return inFlight.remove().prepared();
    }

    /** Updates deadlines from a committed transaction, proposed here or not. */
    public void onCommitted(long timeMs, Applied applied) {
        lastTimeMs = Math.max(lastTimeMs, timeMs);
        if (!leading) {
            return;
        }
        for (Change change : applied.changes()) {
            if (change instanceof Change.SessionOpened c) {
                sessions.add(c.session(), ticks);
            } else if (change instanceof Change.SessionAttached c) {
                sessions.touch(c.session().id(), ticks);
            } else if (change instanceof Change.SessionClosed c) {
                sessions.remove(c.id());
            } else if (change instanceof Change.Created c && c.node().kind() == NodeKind.TOMBSTONE) {
                delays.add(c.path(), ticks);
            } else if (change instanceof Change.Deleted c && c.was().kind() == NodeKind.TOMBSTONE) {
                delays.remove(c.path());
            }
        }
    }

    /** The time of a transaction on disk: the times of later ones are never below it. */
    public void onTimeSeen(long timeMs) {
        lastTimeMs = Math.max(lastTimeMs, timeMs);
    }

    public void touch(long[] sessionIds) {
        if (leading) {
            for (long id : sessionIds) {
                sessions.touch(id, ticks);
            }
        }
    }

    /** Whether the next tick brings more than the passing of time: sessions to end, or nodes to delete. */
    public boolean hasDuties() {
        long next = ticks + 1;
        return leading
                && (!waiting.isEmpty() || sessions.isDue(next) || delays.isDue(next) || containers.isDue(next, ahead));
    }

    public void onTick() {
        ticks++;
        if (!leading) {
            return;
        }
        submitWaiting();
        for (long id : sessions.expired(ticks)) {
            Session session = ahead.session(id);
            if (session != null && !propose(self, 0, Submission.ofServer(new Request.ExpireSession(id)))) {
                // a hand-over is under way: if it is given up, nobody else ends the session
                sessions.add(session, ticks);
            }
        }
        for (String path : delays.due(ticks)) {
            // after the proposal, the tree ahead has no tombstone any more; the deadline goes when the proposal is
            // committed
            if (ahead.node(path) != null) {
                propose(self, 0, Submission.ofServer(new Request.Delete(path, Request.ANY_VERSION)));
            }
        }
        for (String path : containers.onTick(ticks, ahead, wallClockMs.getAsLong())) {
            propose(self, 0, Submission.ofServer(new Request.ReapContainer(path)));
        }
    }

    /**
     * Ignores submissions that a follower forwards twice in one epoch. A follower that has lost the link for a moment
     * can't know what has arrived. It sends everything that still waits again, in order of numbers. So for each
     * follower the last number is enough. Engine's turn.
     */
    static final class DuplicateFilter {
        /** @param last all submissions up to this number have come since that start of the server */
        private record Progress(long startId, long last) {}

        private final Map<Integer, Progress> progress = new HashMap<>(); // by server

        /** Whether this submission is new. The next call with the same one says no. */
        boolean isNew(int server, PeerFrame.Forwarded forwarded) {
            Progress known = progress.get(server);
            if (known != null && known.startId() == forwarded.startId() && forwarded.number() <= known.last()) {
                return false;
            }
            progress.put(server, new Progress(forwarded.startId(), forwarded.number()));
            return true;
        }

        /** A new epoch: what came before it and was not committed has to come again. */
        void clear() {
            progress.clear();
        }
    }

    /**
     * Chooses, for each tick, the empty containers and the nodes with a time to live that is over, to be deleted. A
     * round takes all that there are at its beginning and spreads them over its ticks. So containers can't pile up
     * under load, and their deletion doesn't slow the load down. A tree never changes, so a round can go on with the
     * set that it began with. Engine's turn.
     */
    static final class ContainerSweep {
        /**
         * Far more than clients can leave behind in a tick. A round with more than that in each goes on into the next.
         */
        static final int EACH_TICK_MAX = 500;

        private final int roundTicks;
        private Iterator<String> due = Collections.emptyIterator();
        private int eachTick;

        /** @param roundTicks how often to look for empty containers, at least 1 */
        ContainerSweep(int roundTicks) {
            this.roundTicks = roundTicks;
        }

        /** Forgets the present round: it was of another tree. */
        void reset() {
            due = Collections.emptyIterator();
        }

        /** Whether {@link #onTick} has something to look at. */
        boolean isDue(long ticks, DataTree tree) {
            return due.hasNext()
                    || (ticks % roundTicks == 0
                            && !(tree.reapable().isEmpty()
                                    && tree.timeToLivePaths().isEmpty()));
        }

        /** Those of {@code tree} that are to be deleted now. */
        List<String> onTick(long ticks, DataTree tree, long nowMs) {
            if (ticks % roundTicks == 0 && !due.hasNext()) {
                int all = tree.reapable().size() + tree.timeToLivePaths().size();
                due = Stream.concat(tree.reapable().stream(), tree.timeToLivePaths().stream())
                        .iterator();
                eachTick = Math.min(EACH_TICK_MAX, (all + roundTicks - 1) / roundTicks);
            }
            List<String> now = new ArrayList<>();
            for (int i = 0; i < eachTick && due.hasNext(); i++) {
                String path = due.next();
                ZNode node = tree.node(path);
                if (node != null && (node.isReapable() || TimeToLive.isOver(node, nowMs))) { // else somebody was faster
                    now.add(path);
                }
            }
            return now;
        }
    }
}
