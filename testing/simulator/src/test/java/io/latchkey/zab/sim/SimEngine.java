package io.latchkey.zab.sim;

import io.latchkey.server.change.WritePriorities;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.zab.codec.QuorumFormat;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnBudget;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.engine.Replica;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.leader.TxnSizeLimit;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run of a server's engine: the production {@link Inbox}, {@link Replica} and {@link Primary}, with turns on the
 * virtual clock instead of a thread.
 */
final class SimEngine implements ZabServer {
    static final int SESSION_BUCKET_TICKS = 5;

    private static final int ELECTION_GRACE_TICKS = 25; // Some elections take longer; most do not.
    private static final int CONTAINER_CHECK_TICKS = 40;
    private static final int TXN_BYTES_MAX = 1 << 20;
    private static final TurnRunner ENGINE_THREAD = new TurnRunner() {};

    /** The client port reads only the disk status. */
    private static final EngineStatus STATUS = EngineStatus.unmeasured(
            ServerState.isolated(0, 0), 0, List.of(), DiskStatus.UNKNOWN, PastDivergences.NONE, null);

    private final Simulation sim;
    private final SimNode node;
    private final Zab zab;
    private final Inbox inbox;
    private final SimLinks links;
    private final Primary primary;
    private final Replica replica;
    private final SessionTimeouts timeouts;
    private final SyncChecks syncChecks;
    private final StaleReadBound staleReads;
    private final TurnInput input = new TurnInput();
    private final TurnBudget budget = new TurnBudget();
    private long lastNumber;
    private boolean turnScheduled;

    SimEngine(Simulation sim, SimNode node, Zab zab, DataTree tree) {
        this.sim = sim;
        this.node = node;
        this.zab = zab;
        EngineConfig defaults = EngineConfig.of(node.config());
        EngineConfig config = new EngineConfig(
                node.config(),
                SimNode.TICK_MS,
                SESSION_BUCKET_TICKS,
                ELECTION_GRACE_TICKS,
                sim.limits().pendingMax(),
                defaults.pendingBytesMax(),
                defaults.snapshotTxns(),
                defaults.snapshotBytes(),
                defaults.snapshotsKept(),
                CONTAINER_CHECK_TICKS,
                EngineConfig.SnapshotRates.DEFAULT);
        inbox = new Inbox(config.pendingMax(), config.pendingBytesMax(), PeerTransport.none());
        links = new SimLinks(sim, node, this, config, zab, inbox);
        Preparer preparer = new Preparer(
                List.of(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(ReleaseStore.DEFAULT_RETAINED)));
        primary = new Primary(
                config,
                zab,
                preparer,
                node.wallClock()::nowMs,
                new TxnSizeLimit(TXN_BYTES_MAX, members -> 0),
                members -> sim.limits().dataBytesMax(),
                new WritePriorities(new PendingStores(new DraftRecords())));
        lastNumber = sim.clients().newStartId();
        replica = new Replica(config, zab, tree, primary, inbox, links.peerLinks(), lastNumber, (was, now) -> {});
        timeouts = new SessionTimeouts(sim, zab);
        subscribe(timeouts);
        syncChecks = new SyncChecks(sim);
        subscribe(syncChecks);
        staleReads = new StaleReadBound(sim, zab, node.config(), ELECTION_GRACE_TICKS);
    }

    Replica replica() {
        return replica;
    }

    SimLinks links() {
        return links;
    }

    /** Returns the number of submissions and syncs that count against the inbox's limit. */
    int pending() {
        return inbox.pending();
    }

    /** See {@link Internals#ticksUntilExpiry}. */
    @Nullable
    Long ticksUntilExpiry(long session) {
        return Internals.ticksUntilExpiry(primary, session);
    }

    // Turns.

    private boolean scheduleTurn(boolean accepted) {
        if (accepted && !turnScheduled) {
            turnScheduled = true;
            node.after(
                    0,
                    () -> node.step(() -> {
                        turnScheduled = false;
                        routeInput();
                    }));
        }
        return accepted;
    }

    private void routeInput() {
        inbox.durable(1, ENGINE_THREAD); // Unused, but it keeps take() from blocking if the input has been discarded.
        inbox.take(input);
        replica.updateSubscribers(input);
        if (replica.state().serving()) {
            for (TurnInput.QueuedSubmission queued : input.submissions) {
                sim.clients().onSubmitted(++lastNumber, queued.submission());
            }
        }
        timeouts.onTouched(input.touches);
        input.syncs.forEach(sync -> timeouts.onRenewalQueued(sync.sessionId()));
        replica.route(input, budget);
    }

    /** Runs a turn with a tick, in the order of {@code EngineLoop}. */
    void onTick() {
        inbox.tick(ENGINE_THREAD);
        routeInput();
        links.peerLinks().onTick();
        zab.onTick();
        zab.limitHistory(node.config().diffBytesMax());
        timeouts.check(replica::onTick);
        staleReads.afterTick(replica.state().serving());
    }

    /** Sends what has waited for the end of the turn, which includes the heartbeats of renewals. */
    void sendWaiting() {
        timeouts.onRenewalsSent();
        replica.sendWaiting();
    }

    void onPeerFrame() {
        staleReads.onPeerFrame();
    }

    void onTouched(long[] sessionIds) {
        timeouts.onTouched(sessionIds);
        replica.onTouched(sessionIds);
    }

    // Operator actions.

    /** Deletes a lock's queue entry, as a forced release does. */
    void forceRelease(String entry) {
        Submission delete = Submission.ofServer(new Request.Delete(entry, Request.ANY_VERSION));
        sim.locks().onForceRequested(delete);
        submit(delete, new ReplyTo(timeouts, entry));
    }

    /** Submits a write as the HTTP API does, and ignores its result. */
    void submitAsServer(Request request) {
        submit(Submission.ofServer(request), new ReplyTo(timeouts, request));
    }

    /** Changes the membership if that is possible now and leaves a quorum of intact disks. */
    void reconfigure(List<Member> members) {
        QuorumConfig next = node.isLeading() && zab.nextZxid() != Zxid.NONE ? zab.nextConfigTowards(members) : null;
        if (next != null && sim.atlas().mayBecome(next)) {
            // Not through the inbox, which would retry on the next leader, when the disks may no longer be intact.
            Request request = new Request.Reconfigure(QuorumFormat.encode(QuorumConfig.of(members)), -1);
            primary.submit(node.id(), 0, Submission.ofServer(request));
        }
    }

    /** @param validated whether the leader first checks that the successor is an up-to-date voter */
    void transferLeadership(int successor, boolean validated) {
        if (validated) {
            primary.submit(node.id(), 0, Submission.ofServer(new Request.TransferLeadership(successor)));
        } else if (node.isLeading()) {
            boolean started = zab.onTransfer(successor);
            sim.rareStates().sawIf(started && successor != node.id(), RareState.HAND_OVER);
        }
    }

    // The API of the client port.

    @Override
    public void start() {
        throw new UnsupportedOperationException("a simulated engine runs as soon as it is created");
    }

    @Override
    public void subscribe(Subscriber subscriber) {
        scheduleTurn(inbox.subscribe(subscriber));
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        inbox.unsubscribe(subscriber);
    }

    @Override
    public boolean submit(Submission submission, ReplyTo replyTo) {
        boolean accepted = inbox.offer(submission, replyTo, 0);
        sim.rareStates().sawIf(!accepted && replica.state().serving(), RareState.INBOX_FULL);
        return scheduleTurn(accepted);
    }

    @Override
    public boolean sync(ReplyTo replyTo) {
        syncChecks.onRequested(replyTo);
        return scheduleTurn(inbox.offerSync(replyTo));
    }

    @Override
    public boolean renew(long sessionId, ReplyTo replyTo) {
        return scheduleTurn(inbox.offerRenewal(sessionId, replyTo));
    }

    @Override
    public void touch(long[] sessionIds) {
        inbox.touch(sessionIds);
    }

    @Override
    public EngineStatus status() {
        return STATUS;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("a simulated engine stops only by crashing");
    }
}
