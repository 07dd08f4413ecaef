package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.codec.SubmissionFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Effects;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.StateDivergenceException;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.dispatch.DeferredTurn;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.PeerFrameQueue;
import io.latchkey.zab.runtime.dispatch.TurnBudget;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.leader.LowDiskLeadershipTransfer;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.log.JournalBatch;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.runtime.peers.KeepAlive;
import io.latchkey.zab.runtime.peers.LinkReader;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import io.latchkey.zab.runtime.peers.ReceivedSnapshot;
import io.latchkey.zab.runtime.peers.SnapshotOffers;
import io.latchkey.zab.runtime.recovery.ProposalFetchHandler;
import io.latchkey.zab.runtime.snapshots.SnapshotManager;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.DataTree.Applied;
import io.latchkey.zab.tree.InconsistentStateException;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the engine's turns sequentially. Each turn drains the {@link Inbox}, steps the core for each item, and drains
 * the outbox once to the log, the peers and the subscribers. Owns the core, the committed and speculative trees, and
 * the session deadlines. The {@code turns} package describes which thread runs a turn.
 */
final class EngineLoop implements Effects, LinkReader.Handler {
    private static final Logger log = LoggerFactory.getLogger(EngineLoop.class);

    /**
     * The minimum memory for transactions retained for peers. Above it, the budget is half the data size, because a
     * server that lags further catches up as fast with a snapshot.
     */
    private static final long HISTORY_BYTES_MIN = 16 << 20;

    private final Zab zab;
    private final int self;
    private final Inbox inbox;
    private final TurnInput input = new TurnInput();
    private final TurnBudget budget = new TurnBudget();
    private final Predicate<Proposal> withinBudget = budget::tryCharge;
    private final JournalBatch journal;
    private final LogWriter logWriter;
    private final KeepAlive keepAlive;
    private final PeerLinks links;
    private final SubmissionRouter submissions;
    private final SyncRequests syncs;
    private final ElectionGrace electionGrace;
    private final IdleReporter idleReporter;
    private final Primary primary;
    final BatchPublisher publisher;
    private final SnapshotManager snapshots;
    private final long logLagBytesMax;
    private final long inFlightMax;
    private final DeferredTurn clockTurn = new DeferredTurn(); // Confined to the ticker thread.
    private DataTree tree;
    private final EngineMetrics metrics;
    private final EngineStatusHolder statusHolder;
    private final EmptyDiskLogger emptyDiskLogger;
    private final RoleChangeLogger roleChangeLogger;
    private final LowDiskLeadershipTransfer lowDiskTransfer;

    EngineLoop(EngineComponents parts, DataTree tree) {
        zab = parts.zab();
        self = parts.config().zab().self();
        inbox = parts.inbox();
        logWriter = parts.log();
        journal = new JournalBatch(logWriter);
        keepAlive = new KeepAlive(parts.peers(), parts.config().zab());
        links = links(parts);
        submissions = new SubmissionRouter(parts, links);
        electionGrace = new ElectionGrace(parts.config().electionGraceTicks());
        primary = parts.primary();
        snapshots = parts.snapshots();
        logLagBytesMax = 2 * parts.config().pendingBytesMax();
        inFlightMax = 2L
                * parts.config().pendingMax()
                * parts.config().zab().quorum().ids().size();
        this.tree = tree;
        publisher = new BatchPublisher(tree, ServerState.isolated(self, zab.acceptedEpoch()));
        idleReporter = new IdleReporter(links, submissions, publisher);
        lowDiskTransfer = new LowDiskLeadershipTransfer(primary);
        emptyDiskLogger = new EmptyDiskLogger(parts.config().tickMs());
        roleChangeLogger = new RoleChangeLogger(parts.config().tickMs());
        syncs = new SyncRequests(parts, links, submissions, publisher, inFlightMax);
        metrics = new EngineMetrics(parts);
        statusHolder = new EngineStatusHolder(parts, metrics, publisher.state());
        inbox.init(this::runBorrowedTurn, () -> logWriter.queuedBytes() > logLagBytesMax);
    }

    private PeerLinks links(EngineComponents parts) {
        long sendBytesPerSecond = parts.config().snapshotRates().sendBytesPerSecond();
        SnapshotOffers offers =
                new SnapshotOffers(zab.history(), inbox, parts.peers(), sendBytesPerSecond, parts.nanoClock());
        return new PeerLinks(
                parts.peers(),
                offers,
                parts.downloads(),
                this,
                keepAlive,
                parts.config().heldBytesMax());
    }

    /** Returns a status that is at most one tick old. Thread-safe. */
    EngineStatus status() {
        return statusHolder.status();
    }

    /** Handles one tick, on the ticker thread. */
    void onClock() {
        inbox.tick(clockTurn);
        clockTurn.runIfScheduled();
        keepAlive.onTick();
    }

    /** Runs until the inbox is closed or a fatal error occurs, and returns that error. */
    @Nullable
    Throwable run() {
        Throwable problem = null;
        try {
            do {
                dispatchEffects();
                keepAlive.onTurnEnd();
                inbox.take(input);
                keepAlive.onTurnStart();
                budget.unlimited();
                problem = input.failure;
                if (problem == null && !input.closed) {
                    process();
                }
            } while (problem == null && !input.closed);
        } catch (RuntimeException | Error e) { // Includes InvariantViolationError and Divergence.
            problem = e;
        }
        end();
        return problem;
    }

    /**
     * Runs a turn on the calling thread, as far as {@link TurnBudget} allows, unless the engine thread has already
     * taken it. Errors are passed to the engine thread, which stops the server.
     */
    private void runBorrowedTurn() {
        if (!inbox.beginBorrowedTurn(input)) {
            return;
        }
        boolean whole = true;
        keepAlive.onTurnStart();
        try {
            budget.limited();
            process();
            if (!budget.isSpent()) {
                dispatchEffects();
            }
            whole = !budget.isSpent();
        } catch (RuntimeException | Error e) {
            inbox.fail(e);
        } finally {
            keepAlive.onTurnEnd();
            inbox.endBorrowedTurn(whole);
        }
    }

    /**
     * Steps the core for each input item. Processed items are removed, so the next call resumes if the budget runs out.
     */
    private void process() {
        metrics.onTurnStart();
        if (input.durableTicket > 0) {
            zab.onDurable(input.durableTicket);
            input.durableTicket = 0;
        }
        if (input.snapshot != null) {
            snapshots.onEnded(input.snapshot);
        }
        if (!input.subscribers.isEmpty() || !input.unsubscribers.isEmpty()) {
            input.subscribers.forEach(publisher::add);
            // After the additions, since a subscriber may have been added and removed in the same turn.
            input.unsubscribers.forEach(publisher::remove);
        }
        for (int i = 0; i < input.peerInputs.size(); i++) {
            receive(input.peerInputs.get(i));
        }
        submit(input.submissions);
        if (budget.isSpent() || (input.tick && primary.hasDueWork() && !budget.tryChargeUnbounded())) {
            return;
        }
        submissions.touch(input.touches, publisher.state());
        syncs.enqueue(input.syncs);
        if (input.tick) {
            tick();
        }
        input.clear();
    }

    private void submit(List<TurnInput.QueuedSubmission> waiting) {
        int done = 0;
        while (done < waiting.size()
                && budget.tryCharge(
                        waiting.get(done).submission(), waiting.get(done).bytes(), tree)) {
            submissions.submit(waiting.get(done++), publisher.state());
        }
        if (done > 0) {
            waiting.subList(0, done).clear();
        }
    }

    /** Performs the effects of the steps, as far as the budget allows. */
    private void dispatchEffects() {
        drain();
        if (budget.isSpent()) {
            return;
        }
        syncs.completeUpTo(tree.zxid());
        idleReporter.onTurnEnd();
        links.flush(); // First, because more work follows on the peers than here.
        journal.flush();
        submissions.releaseCapacity(); // First, so that a client that receives its response has capacity for its next
        // request.
        publisher.flush();
        snapshots.maintain(tree);
    }

    private void drain() {
        do {
            zab.outbox().drainTo(this, withinBudget);
            if (budget.isSpent()) {
                return;
            }
            submissions.resend(publisher.state());
            syncs.sendRequest();
        } while (!zab.outbox().isEmpty());
    }

    private void end() {
        inbox.close();
        links.close();
        submissions.end();
        primary.resign();
        ServerState apart = ServerState.isolated(self, zab.acceptedEpoch());
        statusHolder.update(apart);
        publisher.stateChanged(apart);
        inbox.take(input);
        input.subscribers.forEach(publisher::add);
    }

    private void tick() {
        links.onTick();
        zab.onTick();
        zab.limitHistory(Math.max(HISTORY_BYTES_MIN, tree.dataBytes() / 2));
        primary.onTick();
        primary.reconfigureIfDue();
        if (electionGrace.onTick()) {
            changeState(publisher.state().withElectionGrace(false));
        }
        snapshots.onTick();
        emptyDiskLogger.onTick(zab);
        roleChangeLogger.onTick(publisher.state(), zab);
        lowDiskTransfer.onTick(logWriter.disk());
        logWriter.onTick();
        idleReporter.onTick();
        statusHolder.onTick(publisher.state());
    }

    private void receive(TurnInput.PeerInput mail) {
        int peer = mail.peer();
        long known = links.linkNumber(peer);
        boolean lost = known != PeerFrameQueue.NO_LINK && (known != mail.link() || !mail.up());
        boolean found = mail.up() && known != mail.link();
        if (lost || found) {
            drain(); // Messages for the lost link must not be sent on the next one.
        }
        if (lost) {
            links.onLinkDown(peer);
            zab.onLinkDown(peer);
        }
        if (found) {
            drain();
            links.onLinkUp(peer, mail.link(), mail.version());
            zab.onLinkUp(peer, mail.version() >= PeerTransport.IF_DURABLE_VERSION);
        }
        if (mail.snapshotSent()) {
            links.snapshotSent(peer);
        }
        links.read(peer, mail.frames(), budget);
    }

    // Peer messages.

    @Override
    public void onMessage(int from, Message message) {
        zab.onMessage(from, message);
    }

    @Override
    public void onSnapshot(int from, Message.Snap snap) {
        zab.onMessage(from, snap);
        zab.outbox().drainTo(this);
        links.discardUnclaimedSnapshot();
    }

    @Override
    public void onForwarded(int from, PeerFrame.Forwarded forwarded) {
        Submission submission = SubmissionFormat.decode(forwarded.frame(), PeerCodec.FORWARDED_HEADER_BYTES);
        if (!budget.tryCharge(submission, forwarded.frame().length, tree)) {
            return; // The frame will be read again.
        }
        if (primary.pending() >= inFlightMax) { // Only if a peer ignores its own limit.
            links.reset(from, "the peer exceeded the limit of pending forwarded requests");
        } else if (forwarded.epoch() == publisher.state().epoch()) { // Otherwise the sender has lost this leader.
            primary.submitForwarded(from, forwarded, submission);
        }
    }

    @Override
    public void onSyncRequest(int from, PeerFrame.SyncRequest requested) {
        syncs.onRequest(from, requested);
    }

    @Override
    public void onSyncResponse(PeerFrame.SyncResponse answered) {
        syncs.onResponse(answered);
    }

    @Override
    public void onFetchProposalsRequest(int from, PeerFrame.FetchProposalsRequest requested) {
        boolean serves = publisher.state().inBroadcast();
        if (requested.from() > zab.history().floor()) {
            links.sendProposalsResponse(from, ProposalFetchHandler.respond(requested, zab.history(), serves));
            return;
        }
        long link = links.linkNumber(from); // They are no longer in memory, but the journal may still have them.
        logWriter.afterDurable(disk -> {
            try {
                links.sendProposalsResponse(
                        from,
                        link,
                        ProposalFetchHandler.respond(
                                requested, disk.proposals(requested.from(), requested.to()), serves));
            } catch (IOException | UncheckedIOException e) { // This server's old data is corrupt too.
                log.warn("cannot send server {} the proposals missing from its journal: {}", from, e.getMessage());
                links.sendProposalsResponse(from, link, ProposalFetchHandler.respond(requested, List.of(), serves));
            }
        });
    }

    @Override
    public void onTouched(int from, long[] sessionIds) {
        primary.touch(sessionIds);
    }

    @Override
    public void onIdle(int from, boolean idle) {
        links.setIdle(from, idle);
    }

    // Effects.

    @Override
    public void send(int to, Message message) {
        links.send(to, message);
    }

    @Override
    public void sendSnapshot(int to, long followerSession) {
        links.sendSnapshot(to, followerSession, tree);
    }

    @Override
    public void append(long ticket, Proposal proposal) {
        journal.append(ticket, proposal);
        metrics.appended(proposal.zxid());
    }

    @Override
    public void truncate(long ticket, long keepTo) {
        journal.add(ticket, new JournalRecord.Truncate(keepTo));
    }

    @Override
    public void install(long ticket, long zxid, SnapshotHandle image) {
        ReceivedSnapshot received = (ReceivedSnapshot) image;
        received.keep();
        snapshots.install(journal, ticket, zxid, received.draft());
    }

    @Override
    public void storeEpochs(long ticket, long acceptedEpoch, long currentEpoch, long disk) {
        journal.add(ticket, new JournalRecord.Epochs(acceptedEpoch, currentEpoch, disk));
    }

    @Override
    public void deliver(Proposal committed) {
        links.flush(); // Let the peers proceed while this thread applies the transaction.
        journal.flush(); // Likewise for the disk.
        long zxid = committed.zxid();
        Preparer.Prepared own = primary.takeCommitted(zxid);
        TxnRecord txn = own == null ? TxnFormat.decode(committed.bytes(), committed.offset(), submissions) : own.txn();
        Applied applied = own == null ? apply(zxid, txn) : own.applied();
        tree = applied.tree();
        primary.onCommitted(txn.timeMs(), applied);
        snapshots.onCommitted(committed.txnBytes());
        metrics.applied(zxid);
        ReplyTo replyTo = submissions.takeCommitted(txn);
        publisher.committed(
                new Committed(zxid, txn, tree, applied.result(), applied.changes(), replyTo), committed.txnBytes());
    }

    private Applied apply(long zxid, TxnRecord txn) {
        try {
            return tree.apply(zxid, txn);
        } catch (InconsistentStateException e) {
            throw StateDivergenceException.at(zxid, txn, tree, e);
        }
    }

    @Override
    public void restore(long zxid, SnapshotHandle image) {
        electionGrace.end(); // It is unknown which submissions the snapshot includes, and how watched nodes changed.
        changeState(publisher.state().withElectionGrace(false));
        tree = ((ReceivedSnapshot) image).tree();
        publisher.restored(tree);
    }

    @Override
    public void reconfigured(QuorumConfig config) {
        log.info("cluster membership is now {}", config);
        links.reconfigured(config);
    }

    @Override
    public void confirmed(long round) {
        syncs.confirmed(round);
    }

    @Override
    public void roleChanged(Role role, Phase phase, long epoch, int leader) {
        changeState(
                electionGrace.stateForClients(publisher.state(), new ServerState(self, role, phase, epoch, leader)));
    }

    private void changeState(ServerState now) {
        ServerState was = publisher.state();
        if (was.equals(now)) {
            return;
        }
        if (was.inBroadcast()) {
            primary.resign();
        }
        if (now.leading()) {
            primary.lead(tree, now.epoch());
        }
        submissions.stateChanged(now);
        metrics.stateChanged(was, now);
        syncs.stateChanged(was, now);
        idleReporter.stateChanged();
        statusHolder.update(now); // First, so that subscribers already see the new state in the status.
        publisher.stateChanged(now);
        roleChangeLogger.onChange(was, now);
    }
}
