package io.latchkey.zab.runtime.engine;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.codec.SubmissionFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.AcceptedState;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.InitialBackup;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.identity.IdentityGate;
import io.latchkey.zab.runtime.identity.IdentityRecorder;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.leader.TxnSizeLimit;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.SnapshotDownloads;
import io.latchkey.zab.runtime.recovery.ClusterRestore;
import io.latchkey.zab.runtime.recovery.OwnerCheck;
import io.latchkey.zab.runtime.recovery.PeerRepair;
import io.latchkey.zab.runtime.recovery.RecoveredState;
import io.latchkey.zab.runtime.recovery.StartupExchange;
import io.latchkey.zab.runtime.snapshots.RateLimit;
import io.latchkey.zab.runtime.snapshots.SnapshotManager;
import io.latchkey.zab.runtime.snapshots.SnapshotWriter;
import io.latchkey.zab.storage.MissingProposalsException;
import io.latchkey.zab.storage.ServerIdentity;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.WriteRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The engine of one server: the threads around the core, the journal and the peer links. */
public final class ReplicatedServer implements ZabServer {
    private static final Logger log = LoggerFactory.getLogger(ReplicatedServer.class);

    /** Larger requests and transactions might not fit in a frame. */
    private static final int FORWARDED_BYTES_MAX = PeerTransport.FRAME_BYTES_MAX - PeerCodec.FORWARDED_HEADER_BYTES;

    /** Losses smaller than this are always repaired. */
    private static final long REPAIR_BYTES_MIN = 8 << 20;

    private static final long OVERSIZED_LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicLong nextOversizedLogNanos = new AtomicLong(System.nanoTime());
    private final EngineConfig config;
    private final EngineEnvironment environment;
    private final List<WriteRule> rules;
    private final Consumer<Throwable> onFatal;
    private final Inbox inbox;
    private final IdentityGate gate;
    private final ReentrantLock lifecycle = new ReentrantLock();
    private final CountDownLatch released = new CountDownLatch(1);
    private boolean started;
    private boolean closed;
    private long repairedTxns; // Number of lost proposals recovered from peers.
    private volatile @Nullable LogWriter logWriter;
    private volatile @Nullable SnapshotWriter snapshotWriter;
    private volatile @Nullable Thread thread;
    private volatile @Nullable EngineLoop loop;
    private volatile @Nullable StartupExchange exchange; // Set if the engine cannot start without the peers.

    /**
     * @param peers {@link PeerTransport#none} for a standalone server
     * @param rules applied in order on the leader to each successful operation
     * @param onFatal called once, on the engine thread, after a disk failure or broken invariant. The server no longer
     *     serves; close it and exit the process.
     */
    public static ReplicatedServer create(
            EngineConfig config,
            Storage storage,
            PeerTransport peers,
            List<WriteRule> rules,
            Consumer<Throwable> onFatal) {
        return create(config, EngineEnvironment.of(config, storage, peers), rules, onFatal);
    }

    /** Creates a server with a caller-supplied environment, including the clock. */
    public static ReplicatedServer create(
            EngineConfig config, EngineEnvironment environment, List<WriteRule> rules, Consumer<Throwable> onFatal) {
        return new ReplicatedServer(config, environment, rules, onFatal);
    }

    private ReplicatedServer(
            EngineConfig config, EngineEnvironment environment, List<WriteRule> rules, Consumer<Throwable> onFatal) {
        this.config = config;
        this.environment = environment;
        this.rules = List.copyOf(rules);
        this.onFatal = onFatal;
        gate = new IdentityGate(
                environment.peers(), environment.storage().identities().identity());
        inbox = new Inbox(
                config.pendingMax(), config.pendingBytesMax(), config.peerQueueBytesMax(), environment.peers());
    }

    /**
     * @throws UncheckedIOException if the stored data is unreadable or corrupt
     * @throws IllegalStateException if the server was already started or closed
     */
    @Override
    public void start() {
        start(null);
    }

    /** Like {@link #start()}. If the whole cluster is new, it starts from the backup; see {@link ClusterRestore}. */
    public void start(@Nullable InitialBackup backup) {
        lifecycle.lock();
        try {
            if (started || closed) {
                throw new IllegalStateException("the server is already started or closed");
            }
            started = true;
            ServerIdentity stored = environment.storage().identities().identity();
            if (OwnerCheck.appliesTo(config.zab(), stored)) {
                OwnerCheck owner = new OwnerCheck(config.zab(), stored, environment.peers(), gate);
                startAfter(owner, "owner", () -> owner.await() ? () -> recover(backup) : null);
            } else {
                recover(backup);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "server " + config.zab().self() + " cannot recover its data: " + e.getMessage(), e);
        } finally {
            lifecycle.unlock();
        }
    }

    private void recover(@Nullable InitialBackup backup) throws IOException {
        try {
            RecoveredState local = RecoveredState.from(
                    environment.storage(), config.zab().quorum().ids().size() == 1);
            if (backup != null && ClusterRestore.appliesTo(config.zab(), local.disk())) {
                ClusterRestore restore =
                        new ClusterRestore(config, environment.peers(), environment.storage(), backup, local);
                startAfter(restore, "restore", () -> engineStart(restore.await()));
            } else {
                startEngine(local);
            }
        } catch (MissingProposalsException lost) {
            PeerRepair peers = new PeerRepair(
                    config.zab().self(),
                    environment.peers(),
                    lost,
                    Math.max(REPAIR_BYTES_MIN, config.zab().diffBytesMax()));
            startAfter(peers, "repair", () -> switch (peers.await()) {
                case OPEN -> null;
                case FOUND -> engineStart(repaired(peers.found()));
                case NEEDLESS -> engineStart(emptied(lost));
            });
        }
    }

    private interface StartupStep {
        void run() throws IOException;
    }

    private @Nullable StartupStep engineStart(@Nullable RecoveredState recovered) {
        return recovered == null ? null : () -> startEngine(recovered);
    }

    private interface PendingStep {
        /** Returns null if the server was closed first. */
        @Nullable
        StartupStep await() throws IOException;
    }

    private void startAfter(StartupExchange peers, String name, PendingStep pending) {
        connect(peers);
        exchange = peers;
        Thread waiting = new Thread(
                () -> awaitAndStart(pending),
                "latchkey-" + name + "-" + config.zab().self());
        thread = waiting;
        waiting.start();
    }

    private void connect(PeerTransport.Listener listener) {
        if (exchange == null) {
            gate.start(listener);
        } else {
            exchange.redirectTo(listener);
        }
    }

    /** Runs on a thread that exits when the thread of the next step starts. */
    private void awaitAndStart(PendingStep pending) {
        try {
            StartupStep next = pending.await();
            lifecycle.lock();
            try {
                if (next != null && !closed) {
                    next.run();
                }
            } finally {
                lifecycle.unlock();
            }
        } catch (IOException | RuntimeException | Error e) {
            stop(e);
        }
    }

    private RecoveredState repaired(List<Proposal> found) throws IOException {
        environment.storage().repair(found);
        try {
            RecoveredState repaired = RecoveredState.from(environment.storage(), false);
            repairedTxns = found.size();
            log.warn(
                    "server {} recovered {} transactions from other servers that were missing from its journal; check"
                            + " its disk",
                    config.zab().self(),
                    repairedTxns);
            return repaired;
        } catch (MissingProposalsException again) {
            return emptied(again); // A disk that loses what was just written is unusable.
        }
    }

    private RecoveredState emptied(MissingProposalsException lost) throws IOException {
        environment.storage().quarantine(lost.description());
        return RecoveredState.from(environment.storage(), false);
    }

    private void startEngine(RecoveredState recovered) throws IOException {
        DataTree tree = recovered.tree();
        long freshLabel = (new SecureRandom().nextLong() >>> 2) + 1;
        DurableState disk = recovered.disk().labelled(freshLabel).withConfig(QuorumNode.of(tree));
        int self = config.zab().self();
        Storage storage = environment.storage();
        LogWriter writer = new LogWriter("latchkey-log-" + self, storage, inbox, environment.loop(), System::nanoTime);
        SnapshotWriter snapshots = new SnapshotWriter(
                "latchkey-snapshot-" + self,
                storage.snapshots(),
                inbox,
                new RateLimit(config.snapshotRates().writeBytesPerSecond(), System::nanoTime));
        logWriter = writer;
        snapshotWriter = snapshots;
        Zab zab = new Zab(config.zab(), disk, storage.identities().commits().zxid());
        TxnSizeLimit txnSizeLimit = new TxnSizeLimit(
                Math.min(FORWARDED_BYTES_MAX, storage.journal().txnBytesMax()), environment.raisedTxnBytes());
        Primary primary = new Primary(
                config,
                zab,
                new Preparer(rules),
                environment.wallClockMs(),
                txnSizeLimit,
                environment.dataBytesMax(),
                environment.classifier());
        if (!disk.log().isEmpty()) {
            byte[] last = disk.log().getLast().txn();
            primary.onTimeSeen(TxnFormat.decode(last).timeMs());
        }
        EngineLoop engine = new EngineLoop(
                new EngineComponents(
                        config,
                        zab,
                        inbox,
                        writer,
                        environment.peers(),
                        gate,
                        new IdentityRecorder(
                                zab, tree, disk, writer, storage.identities(), gate, new SecureRandom().nextLong() | 1),
                        new SecureRandom().nextLong() >>> 2,
                        primary,
                        new SnapshotManager(config, zab, writer, snapshots, storage.snapshots()),
                        environment.past(),
                        new SnapshotDownloads(storage.snapshots(), environment.peers()),
                        System::nanoTime,
                        repairedTxns),
                tree);
        loop = engine;
        Thread engineThread = new Thread(() -> run(engine), "latchkey-engine-" + self);
        thread = engineThread;
        writer.start();
        snapshots.start();
        engineThread.start();
        connect(inbox);
        environment.ticker().start(engine::onClock);
    }

    private void run(EngineLoop engine) {
        Throwable problem = engine.run();
        if (problem != null) {
            stop(problem);
        }
    }

    private void stop(Throwable problem) {
        log.error("server {} is stopping after a fatal error", config.zab().self(), problem);
        environment.ticker().close();
        environment.peers().close(); // Lets the peers notice immediately instead of after a timeout.
        onFatal.accept(problem);
    }

    @Override
    public void subscribe(Subscriber subscriber) {
        if (exchange != null && loop == null) { // It may be a long time until the engine exists to report this.
            subscriber.onBatch(new Batch(DataTree.empty(), List.of(), status().state()));
        }
        if (!inbox.subscribe(subscriber)) {
            EngineLoop engine = loop;
            DataTree tree = engine == null ? DataTree.empty() : engine.replica.publisher.tree();
            subscriber.onBatch(new Batch(tree, List.of(), status().state()));
        }
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        inbox.unsubscribe(subscriber);
        EngineLoop engine = loop;
        if (engine != null) {
            engine.replica.publisher.remove(subscriber);
        }
    }

    @Override
    public boolean submit(Submission submission, ReplyTo replyTo) {
        long bytes = SubmissionSize.of(submission);
        if (bytes > FORWARDED_BYTES_MAX) {
            bytes = SubmissionFormat.encode(submission).length; // The estimate can be three times too high.
            if (!canForward(bytes)) {
                return inbox.offer(tooLarge(submission), replyTo, 0);
            }
        }
        return inbox.offer(submission, replyTo, (int) bytes);
    }

    /** Checked before forwarding, because a frame above the limit of the leader would close the link. */
    private boolean canForward(long bytes) {
        QuorumConfig members = members();
        TxnSizeLimit limit = new TxnSizeLimit(FORWARDED_BYTES_MAX, environment.raisedTxnBytes());
        if (limit.admits(bytes, members)) {
            return true;
        }
        long now = System.nanoTime();
        long due = nextOversizedLogNanos.get();
        if (now - due >= 0 && nextOversizedLogNanos.compareAndSet(due, now + OVERSIZED_LOG_NANOS)) {
            log.warn("{}", limit.describeRejection(members));
        }
        return false;
    }

    private QuorumConfig members() {
        EngineLoop engine = loop;
        QuorumConfig stored = engine == null ? null : QuorumNode.of(engine.replica.publisher.tree());
        return stored == null ? config.zab().quorum() : stored;
    }

    /**
     * Every server journals every write. While another voter accepts writes, a rejection would therefore save no space:
     * it would only fail the clients that cannot choose their server.
     */
    @Override
    public boolean isOutOfDiskSpace() {
        return status().disk().low() && !environment.peerHasDiskSpace().test(members());
    }

    @Override
    public boolean isServing() {
        EngineLoop engine = loop;
        return engine != null && engine.status().state().serving() && engine.replica.publisher.isServingPublished();
    }

    @Override
    public @Nullable String dataConflict() {
        return gate.conflicts();
    }

    @Override
    public boolean isQuorumLost() {
        EngineLoop engine = loop;
        return engine != null && engine.quorumMonitor.isQuorumLost();
    }

    @Override
    public CompletionStage<AcceptedState> acceptedState() {
        EngineLoop engine = loop;
        return engine == null ? ZabServer.super.acceptedState() : engine.acceptedState();
    }

    @Override
    public void requestSnapshot() {
        EngineLoop engine = loop;
        if (engine != null) {
            engine.requestSnapshot();
        }
    }

    @Override
    public boolean sync(ReplyTo replyTo) {
        return inbox.offerSync(replyTo);
    }

    @Override
    public boolean renew(long sessionId, ReplyTo replyTo) {
        return inbox.offerRenewal(sessionId, replyTo);
    }

    /** Returns a rejection that keeps the submission's position in its session's order. */
    private static Submission tooLarge(Submission s) {
        Caller anonymous = new Caller(List.of(), false);
        return new Submission(
                s.sessionId(), s.attachment(), anonymous, null, new Request.Refused(ErrorCode.BAD_ARGUMENTS));
    }

    @Override
    public void touch(long[] sessionIds) {
        inbox.touch(sessionIds);
    }

    @Override
    public EngineStatus status() {
        EngineLoop engine = loop;
        if (engine != null) {
            return engine.status();
        }
        StartupExchange peers = exchange;
        return EngineStatus.unmeasured(
                ServerState.isolated(config.zab().self(), 0),
                Zxid.NONE,
                List.of(),
                DiskStatus.UNKNOWN,
                environment.past(),
                peers == null ? null : peers.waitsFor());
    }

    /**
     * Stops the server. Uncommitted submissions may or may not survive, and errors from closing the storage are logged.
     * Blocks until all threads have exited, except the calling thread if called from {@code onFatal}.
     */
    @Override
    public void close() {
        boolean first;
        lifecycle.lock();
        try {
            first = !closed;
            closed = true;
        } finally {
            lifecycle.unlock();
        }
        if (first) {
            release();
            released.countDown();
        } else if (thread != Thread.currentThread()) { // Otherwise the first caller is waiting for this thread.
            EngineThreads.await(released);
        }
        EngineThreads.join(thread);
    }

    private void release() {
        inbox.close();
        StartupExchange peers = exchange;
        if (peers != null) {
            peers.close();
        }
        environment.ticker().close();
        environment.peers().close();
        EngineThreads.join(thread);
        LogWriter writer = logWriter;
        if (writer != null) {
            writer.close();
        }
        SnapshotWriter snapshots = snapshotWriter;
        if (snapshots != null) {
            snapshots.close();
        }
        try {
            environment.storage().close();
        } catch (IOException e) {
            log.error("cannot close the storage of server {}", config.zab().self(), e);
        }
    }

    /** Computes an upper bound for a submission's encoded size without encoding it. */
    private static final class SubmissionSize {
        private static final int OVERHEAD_BYTES = 64;
        private static final int BYTES_PER_CHAR = 3;

        private SubmissionSize() {}

        static long of(Submission submission) {
            long bytes = of(submission.request());
            for (Id id : submission.caller().ids()) {
                bytes += of(id.scheme()) + of(id.id());
            }
            for (Caller.Metadata entry : submission.caller().metadata()) {
                bytes += OVERHEAD_BYTES + of(entry.name()) + of(entry.value());
            }
            Note note = submission.note();
            return note == null ? bytes : bytes + of(note.author()) + of(note.comment());
        }

        private static long of(Request request) {
            return OVERHEAD_BYTES
                    + switch (request) {
                        case Request.SetData r -> of(r.path()) + of(r.data());
                        case Request.Create r -> of(r.path()) + of(r.data()) + of(r.acl());
                        case Request.Delete r -> of(r.path());
                        case Request.Check r -> of(r.path());
                        case Request.Multi r -> {
                            long bytes = 0;
                            for (Request op : r.ops()) {
                                bytes += of(op);
                            }
                            yield bytes;
                        }
                        case Request.Acquire r -> {
                            long bytes = of(r.acl());
                            for (Request.NewEntry entry : r.entries()) {
                                bytes += OVERHEAD_BYTES + of(entry);
                            }
                            yield bytes;
                        }
                        case Request.TakePermits r -> of(r.entry()) + of(r.acl());
                        case Request.SetAcl r -> of(r.path()) + of(r.acl());
                        case Request.ReapContainer r -> of(r.path());
                        case Request.OpenSession r -> of(r.password());
                        case Request.AttachSession r -> of(r.password());
                        case Request.Sync _,
                                Request.Refused _,
                                Request.CloseSession _,
                                Request.ExpireSession _,
                                Request.Reconfigure _,
                                Request.TransferLeadership _,
                                Request.StoreMembers _ -> 0;
                    };
        }

        private static long of(Request.NewEntry entry) {
            return of(entry.queue()) + of(entry.prefix()) + of(entry.data());
        }

        private static long of(String text) {
            return (long) BYTES_PER_CHAR * text.length() + 8;
        }

        private static long of(byte @Nullable [] data) {
            return data == null ? 0 : data.length;
        }

        private static long of(List<Acl> acl) {
            long bytes = 0;
            for (Acl entry : acl) {
                bytes += 8 + of(entry.id().scheme()) + of(entry.id().id());
            }
            return bytes;
        }
    }
}
