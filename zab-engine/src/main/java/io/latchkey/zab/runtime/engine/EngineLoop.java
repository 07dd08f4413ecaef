package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Effects;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.AcceptedState;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.dispatch.DeferredTurn;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.PeerFrameQueue;
import io.latchkey.zab.runtime.dispatch.TurnBudget;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.identity.IdentityGate;
import io.latchkey.zab.runtime.identity.IdentityRecorder;
import io.latchkey.zab.runtime.leader.LowDiskLeadershipTransfer;
import io.latchkey.zab.runtime.log.JournalBatch;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.runtime.peers.KeepAlive;
import io.latchkey.zab.runtime.peers.LinkReader;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import io.latchkey.zab.runtime.peers.ReceivedSnapshot;
import io.latchkey.zab.runtime.peers.SnapshotOffers;
import io.latchkey.zab.runtime.recovery.ProposalFetchHandler;
import io.latchkey.zab.runtime.snapshots.SnapshotManager;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the engine's turns sequentially. Each turn drains the {@link Inbox}, steps the core for each item, and drains
 * the outbox once to the log, the peers and the subscribers. The {@code dispatch} package describes which thread
 * runs a turn.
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
    final Replica replica;
    private final SnapshotManager snapshots;
    private final IdentityGate gate;
    private final IdentityRecorder identity;
    private final long logLagBytesMax;
    private final DeferredTurn clockTurn = new DeferredTurn(); // Confined to the ticker thread.
    private final EngineMetrics metrics;
    private final EngineStatusHolder statusHolder;
    final QuorumMonitor quorumMonitor;
    private final AtomicReference<@Nullable CompletableFuture<AcceptedState>> stateRequest = new AtomicReference<>();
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
        replica = new Replica(
                parts.config(), zab, tree, parts.primary(), inbox, links, parts.startId(), this::onStateChange);
        snapshots = parts.snapshots();
        gate = parts.gate();
        identity = parts.identity();
        logLagBytesMax = 2 * parts.config().pendingBytesMax();
        lowDiskTransfer = new LowDiskLeadershipTransfer(parts.primary());
        quorumMonitor = new QuorumMonitor(zab, parts.config(), gate);
        roleChangeLogger = new RoleChangeLogger();
        metrics = new EngineMetrics(parts, replica.pendingSubmissions);
        statusHolder = new EngineStatusHolder(parts, metrics, quorumMonitor, replica.state());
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

    /** Completes at the next tick. Thread-safe. */
    CompletionStage<AcceptedState> acceptedState() {
        CompletableFuture<AcceptedState> request = new CompletableFuture<>();
        CompletableFuture<AcceptedState> pending = stateRequest.compareAndExchange(null, request);
        return pending == null ? request : pending;
    }

    /** Thread-safe. */
    void requestSnapshot() {
        snapshots.request();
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
            if (problem == null) {
                journal.flush();
                identity.close(replica.tree());
            }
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
        replica.updateSubscribers(input);
        for (int i = 0; i < input.peerInputs.size(); i++) {
            receive(input.peerInputs.get(i));
        }
        if (!replica.route(input, budget)) {
            return;
        }
        if (input.tick) {
            tick();
        }
        input.clear();
    }

    /** Performs the effects of the steps, as far as the budget allows. */
    private void dispatchEffects() {
        drain();
        if (budget.isSpent()) {
            return;
        }
        replica.endTurn();
        links.flush(); // First, because more work follows on the peers than here.
        journal.flush();
        replica.publish();
        snapshots.maintain(replica.tree());
        identity.maintain(replica.tree());
    }

    private void drain() {
        do {
            zab.outbox().drainTo(this, withinBudget);
            if (budget.isSpent()) {
                return;
            }
            replica.sendWaiting();
        } while (!zab.outbox().isEmpty());
    }

    private void end() {
        inbox.close();
        links.close();
        ServerState apart = ServerState.isolated(self, zab.acceptedEpoch());
        statusHolder.update(apart);
        replica.stop(apart);
        inbox.take(input);
        input.subscribers.forEach(replica.publisher::add);
    }

    private void tick() {
        links.onTick();
        zab.onTick();
        zab.limitHistory(Math.max(HISTORY_BYTES_MIN, replica.tree().dataBytes() / 2));
        replica.onTick();
        snapshots.onTick();
        identity.onTick();
        zab.onConflictingPeers(gate.conflictCount());
        quorumMonitor.onTick();
        answerStateRequest();
        lowDiskTransfer.onTick(logWriter.disk());
        logWriter.onTick();
        statusHolder.onTick(replica.state());
    }

    private void answerStateRequest() {
        CompletableFuture<AcceptedState> request = stateRequest.get();
        DataTree tree = replica.tree();
        // The tree is below the floor until a received snapshot has replaced it.
        if (request != null && tree.zxid() >= zab.history().floor()) {
            stateRequest.set(null);
            request.complete(new AcceptedState(
                    tree,
                    zab.history().between(tree.zxid(), zab.history().last()).toList()));
        }
    }

    private void receive(TurnInput.PeerInput input) {
        int peer = input.peer();
        long known = links.linkNumber(peer);
        boolean lost = known != PeerFrameQueue.NO_LINK && (known != input.link() || !input.up());
        boolean found = input.up() && known != input.link();
        if (lost || found) {
            drain(); // Messages for the lost link must not be sent on the next one.
        }
        if (lost) {
            links.onLinkDown(peer);
            zab.onLinkDown(peer);
            quorumMonitor.onLinkDown(peer);
        }
        if (found) {
            drain();
            links.onLinkUp(peer, input.link());
            zab.onLinkUp(peer);
        }
        if (input.snapshotSent()) {
            links.snapshotSent(peer);
        }
        links.read(peer, input.frames(), budget);
    }

    // Peer messages.

    @Override
    public void onMessage(int from, Message message) {
        if (message instanceof Message.Notification report) {
            quorumMonitor.onNotification(from, report);
        }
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
        replica.onForwarded(from, forwarded, budget);
    }

    @Override
    public void onSyncRequest(int from, PeerFrame.SyncRequest requested) {
        replica.onSyncRequest(from, requested);
    }

    @Override
    public void onSyncResponse(PeerFrame.SyncResponse answered) {
        replica.onSyncResponse(answered);
    }

    @Override
    public void onFetchProposalsRequest(int from, PeerFrame.FetchProposalsRequest requested) {
        boolean serves = replica.state().inBroadcast();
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
        replica.onTouched(sessionIds);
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
        links.sendSnapshot(to, followerSession, replica.tree());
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
        identity.onCommitted(replica.tree().zxid(), committed);
        replica.deliver(committed);
        snapshots.onCommitted(committed.txnBytes());
        metrics.applied(committed.zxid());
    }

    @Override
    public void restore(long zxid, SnapshotHandle image) {
        replica.restore(((ReceivedSnapshot) image).tree());
    }

    @Override
    public void reconfigured(QuorumConfig config) {
        log.info("cluster membership is now {}", config);
        links.reconfigured(config);
    }

    @Override
    public void leaderRejected(int leader, long zxid) {
        gate.rejectLeader(leader, links.linkNumber(leader), zxid);
    }

    @Override
    public void confirmed(long round) {
        replica.confirmed(round);
    }

    @Override
    public void roleChanged(Role role, Phase phase, long epoch, int leader) {
        replica.roleChanged(role, phase, epoch, leader);
    }

    private void onStateChange(ServerState was, ServerState now) {
        metrics.stateChanged(was, now);
        statusHolder.update(now);
        roleChangeLogger.onChange(was, now);
    }
}
