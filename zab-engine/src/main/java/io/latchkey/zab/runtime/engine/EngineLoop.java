package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.codec.SubmissionFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Outbox.Effects;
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
import io.latchkey.zab.storage.Journal.JournalRecord;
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
    private final Predicate<Proposal> affordable = budget::take;
    private final JournalBatch journal;
    private final LogWriter logWriter;
    private final KeepAlive keepAlive;
    private final PeerLinks links;
    private final SubmissionRouter submissions;
    private final SyncRequests syncs;
    private final ElectionGrace electionGrace;
    private final IdleReporter idleReport;
    private final Primary primary;
    final BatchPublisher publisher;
    private final SnapshotManager snapshots;
    private final long logLagBytesMax;
    private final long inFlightMax;
    private final DeferredTurn clockTurn = new DeferredTurn(); // Confined to the ticker thread.
    private DataTree tree;
    private final EngineMetrics work;
    private final EngineStatusHolder board;
    private final EmptyDiskLogger emptyDiskNotice;
    private final RoleChangeLogger leaderNotice;
    private final LowDiskLeadershipTransfer fullDiskHandOver;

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
        idleReport = new IdleReporter(links, submissions, publisher);
        fullDiskHandOver = new LowDiskLeadershipTransfer(primary);
        emptyDiskNotice = new EmptyDiskLogger(parts.config().tickMs());
        leaderNotice = new RoleChangeLogger(parts.config().tickMs());
        syncs = new SyncRequests(parts, links, submissions, publisher, inFlightMax);
        work = new EngineMetrics(parts);
        board = new EngineStatusHolder(parts, work, publisher.state());
        inbox.serve(this::runBorrowedTurn, () -> logWriter.queuedBytes() > logLagBytesMax);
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
        return board.status();
    }

    /** Handles one tick, on the ticker thread. */
    void onClock() {
        inbox.tick(clockTurn);
        clockTurn.keep();
        keepAlive.onTick();
    }

    /** Runs until the inbox is closed or a fatal error occurs, and returns that error. */
    @Nullable
    Throwable run() {
        Throwable problem = null;
        try {
            do {
                settle();
                keepAlive.end();
                inbox.take(input);
                keepAlive.begin();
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
        if (!inbox.lend(input)) {
            return;
        }
        boolean whole = true;
        keepAlive.begin();
        try {
            budget.limited();
            process();
            if (!budget.isSpent()) {
                settle();
            }
            whole = !budget.isSpent();
        } catch (RuntimeException | Error e) {
            inbox.fail(e);
        } finally {
            keepAlive.end();
            inbox.giveBack(whole);
        }
    }

    /**
     * Steps the core for each input item. Processed items are removed, so the next call resumes if the budget runs out.
     */
    private void process() {
        work.turnBegins();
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
        for (int i = 0; i < input.mails.size(); i++) {
            receive(input.mails.get(i));
        }
        submit(input.submissions);
        if (budget.isSpent() || (input.tick && primary.hasDuties() && !budget.takeAll())) {
            return;
        }
        submissions.touch(input.touches, publisher.state());
        syncs.take(input.syncs);
        if (input.tick) {
            tick();
        }
        input.clear();
    }

    private void submit(List<TurnInput.QueuedSubmission> waiting) {
        int done = 0;
        while (done < waiting.size()
                && budget.take(waiting.get(done).submission(), waiting.get(done).bytes(), tree)) {
            submissions.submit(waiting.get(done++), publisher.state());
        }
        if (done > 0) {
            waiting.subList(0, done).clear();
        }
    }

    /** Performs the effects of the steps, as far as the budget allows. */
    private void settle() {
        drain();
        if (budget.isSpent()) {
            return;
        }
        syncs.release(tree.zxid());
        idleReport.settle();
        links.flush(); // First, because more work follows on the peers than here.
        journal.flush();
        submissions.release(); // First, so that a client that receives its response has capacity for its next request.
        publisher.flush();
        snapshots.keepUp(tree);
    }

    private void drain() {
        do {
            zab.outbox().drainTo(this, affordable);
            if (budget.isSpent()) {
                return;
            }
            submissions.resend(publisher.state());
            syncs.ask();
        } while (!zab.outbox().isEmpty());
    }

    private void end() {
        inbox.close();
        links.close();
        submissions.end();
        primary.resign();
        ServerState apart = ServerState.isolated(self, zab.acceptedEpoch());
        board.update(apart);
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
            change(publisher.state().withElectionGrace(false));
        }
        snapshots.onTick();
        emptyDiskNotice.onTick(zab);
        leaderNotice.onTick(publisher.state(), zab);
        fullDiskHandOver.onTick(logWriter.disk());
        logWriter.onTick();
        idleReport.onTick();
        board.onTick(publisher.state());
    }

    private void receive(TurnInput.Mail mail) {
        int peer = mail.peer();
        long known = links.number(peer);
        boolean lost = known != PeerFrameQueue.NO_LINK && (known != mail.link() || !mail.up());
        boolean found = mail.up() && known != mail.link();
        if (lost || found) {
            drain(); // Messages for the lost link must not be sent on the next one.
        }
        if (lost) {
            links.down(peer);
            zab.onLinkDown(peer);
        }
        if (found) {
            drain();
            links.up(peer, mail.link(), mail.version());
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
        links.settle();
    }

    @Override
    public void onForwarded(int from, PeerFrame.Forwarded forwarded) {
        Submission submission = SubmissionFormat.decode(forwarded.frame(), PeerCodec.FORWARDED_HEAD_BYTES);
        if (!budget.take(submission, forwarded.frame().length, tree)) {
            return; // The frame will be read again.
        }
        if (primary.pending() >= inFlightMax) { // Only if a peer ignores its own limit.
            links.reset(from, "the peer exceeded the limit of pending forwarded requests");
        } else if (forwarded.epoch() == publisher.state().epoch()) { // Otherwise the sender has lost this leader.
            primary.submitForwarded(from, forwarded, submission);
        }
    }

    @Override
    public void onSyncAsked(int from, PeerFrame.SyncAsked asked) {
        syncs.asked(from, asked);
    }

    @Override
    public void onSyncAnswered(PeerFrame.SyncAnswered answered) {
        syncs.answered(answered);
    }

    @Override
    public void onProposalsAsked(int from, PeerFrame.ProposalsAsked asked) {
        boolean serves = publisher.state().inBroadcast();
        if (asked.from() > zab.history().floor()) {
            links.answerProposals(from, ProposalFetchHandler.answer(asked, zab.history(), serves));
            return;
        }
        long link = links.number(from); // They are no longer in memory, but the journal may still have them.
        logWriter.afterwards(disk -> {
            try {
                links.answerProposals(
                        from,
                        link,
                        ProposalFetchHandler.answer(asked, disk.proposals(asked.from(), asked.to()), serves));
            } catch (IOException | UncheckedIOException e) { // This server's old data is corrupt too.
                log.warn("cannot send server {} the proposals missing from its journal: {}", from, e.getMessage());
                links.answerProposals(from, link, ProposalFetchHandler.answer(asked, List.of(), serves));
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
    public void sendSnapshot(int to, long bond) {
        links.sendSnapshot(to, bond, tree);
    }

    @Override
    public void append(long ticket, Proposal proposal) {
        journal.append(ticket, proposal);
        work.appended(proposal.zxid());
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
        TxnRecord txn = own == null ? TxnFormat.decode(committed.bytes(), committed.from(), submissions) : own.txn();
        Applied applied = own == null ? apply(zxid, txn) : own.applied();
        tree = applied.tree();
        primary.onCommitted(txn.timeMs(), applied);
        snapshots.onCommitted(committed.txnBytes());
        work.applied(zxid);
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
        change(publisher.state().withElectionGrace(false));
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
        change(electionGrace.stateForClients(publisher.state(), new ServerState(self, role, phase, epoch, leader)));
    }

    private void change(ServerState now) {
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
        work.stateChanged(was, now);
        syncs.stateChanged(was, now);
        idleReport.stateChanged();
        board.update(now); // First, so that subscribers already see the new state in the status.
        publisher.stateChanged(now);
        leaderNotice.onChange(was, now);
    }
}
