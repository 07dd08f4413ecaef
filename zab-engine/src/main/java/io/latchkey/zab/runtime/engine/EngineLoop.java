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
 * Runs the engine's turns, one after the other: takes what has come from the {@link Inbox}, steps the core for each
 * item, then empties the outbox once, to the log, the peers and the subscribers. It owns the core, the committed tree,
 * the tree ahead and the deadlines of sessions. The package {@code turns} tells which thread does a turn.
 */
final class EngineLoop implements Effects, LinkReader.Handler {
    private static final Logger log = LoggerFactory.getLogger(EngineLoop.class);

    /**
     * Transactions that are kept for the other servers take this at least. Beyond it half as much as the data: a server
     * that lacks more is as soon there with a snapshot.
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
    private final DeferredTurn clockTurn = new DeferredTurn(); // ticker's thread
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

    /** Figures of a tick ago at most. Any thread. */
    EngineStatus status() {
        return board.status();
    }

    /** One tick. The ticker's thread. */
    void onClock() {
        inbox.tick(clockTurn);
        clockTurn.keep();
        keepAlive.onTick();
    }

    /** Until the inbox is closed or something happens that this server can't survive: that is returned. */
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
        } catch (RuntimeException | Error e) { // InvariantViolationError and Divergence among them
            problem = e;
        }
        end();
        return problem;
    }

    /**
     * Does a turn on the calling thread, or as much of it as {@link TurnBudget} allows; nothing if the engine's thread
     * was faster. An error goes to the engine's thread, which stops the server.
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
     * Steps the core for each item of the input. What is done leaves the input, so if the budget ends, the next call
     * goes on with the rest.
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
            // behind those that were added, since a subscriber may have come and gone in the meantime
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

    /** Does what the steps have asked for, as far as the budget allows. */
    private void settle() {
        drain();
        if (budget.isSpent()) {
            return;
        }
        syncs.release(tree.zxid());
        idleReport.settle();
        links.flush(); // first, since more follows there than here
        journal.flush();
        submissions.release(); // first, so that a client that gets its answer finds room for its next request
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
            drain(); // what was said to the lost link must not go to the next one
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

    // What peers say.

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
            return; // it is read again
        }
        if (primary.pending() >= inFlightMax) { // only if a server ignores its own limit
            links.reset(from, "the peer exceeded the limit of pending forwarded requests");
        } else if (forwarded.epoch() == publisher.state().epoch()) { // otherwise its sender has lost this leader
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
        long link = links.number(from); // they are in memory no more; the journal may reach back further
        logWriter.afterwards(disk -> {
            try {
                links.answerProposals(
                        from,
                        link,
                        ProposalFetchHandler.answer(asked, disk.proposals(asked.from(), asked.to()), serves));
            } catch (IOException | UncheckedIOException e) { // old data of this server are damaged too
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
        links.flush(); // the others go on while this thread applies the transaction,
        journal.flush(); // and the disk writes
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
        electionGrace.end(); // nobody knows which submissions the tree has, or how watched nodes have changed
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
        board.update(now); // first, so that subscribers already see the new state there
        publisher.stateChanged(now);
        leaderNotice.onChange(was, now);
    }
}
