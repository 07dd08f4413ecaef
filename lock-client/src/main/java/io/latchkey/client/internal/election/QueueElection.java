package io.latchkey.client.internal.election;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.LeaderInfo;
import io.latchkey.client.LeaderObserver;
import io.latchkey.client.Leadership;
import io.latchkey.client.LeadershipListener;
import io.latchkey.client.LockInfo;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.Participant;
import io.latchkey.client.Registration;
import io.latchkey.client.internal.lock.DistributedLock;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SerialExecutor;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.WatchEvent;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.TreeWatches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An election implemented as a lock: the holder is the leader. */
public final class QueueElection implements LeaderElection {
    private static final Logger LOG = LoggerFactory.getLogger(QueueElection.class);
    private static final long REJOIN_MILLIS_MIN = 100;
    private static final long REJOIN_MILLIS_MAX = 1_000;
    /** The pause after a failed term, so that a candidate that always fails does not spin. */
    private static final long FAILED_TERM_PAUSE_MILLIS = 1_000;

    private final SharedClientState core;
    private final TreeWatches trees;
    private final ActiveTerms terms;
    private final DistributedLock lock;
    private final Duration stopTimeout;
    private final AcquireOptions options;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final JoinFailureLogger joinFailureLogger;
    private final CallbackTracker callbacks = new CallbackTracker();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final AtomicBoolean joined = new AtomicBoolean();
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    /** Orders the start of a term with {@link #close}, so that no term starts after it. */
    private final ReentrantLock guard = new ReentrantLock();
    /** The latest term. Guarded by {@link #guard}. */
    private @Nullable LeadershipTerm term;
    /** Confined to the event loop. */
    private @Nullable CompletableFuture<LockLease> waiting;

    /** Creates a candidate in the election that the given lock decides. */
    public QueueElection(
            SharedClientState core, TreeWatches trees, ActiveTerms terms, DistributedLock lock, Duration stopTimeout) {
        this(core, trees, terms, lock, stopTimeout, AcquireOptions.waitForever());
    }

    private QueueElection(
            SharedClientState core,
            TreeWatches trees,
            ActiveTerms terms,
            DistributedLock lock,
            Duration stopTimeout,
            AcquireOptions options) {
        if (stopTimeout.isNegative()) {
            throw new IllegalArgumentException("stop timeout must not be negative, but is " + stopTimeout);
        }
        this.core = core;
        this.trees = trees;
        this.terms = terms;
        this.lock = lock;
        this.stopTimeout = stopTimeout;
        this.options = options;
        this.joinFailureLogger = new JoinFailureLogger(lock.name());
    }

    @Override
    public LeaderElection throughOutages() {
        return new QueueElection(core, trees, terms, lock.throughOutages(), stopTimeout, options);
    }

    @Override
    public LeaderElection withStopTimeout(Duration timeout) {
        return new QueueElection(core, trees, terms, lock, timeout, options);
    }

    @Override
    public LeaderElection withParticipantId(String id) {
        return new QueueElection(
                core, trees, terms, lock, stopTimeout, options.withOwnerInfo(Objects.requireNonNull(id, "id")));
    }

    @Override
    public String participantId() {
        return Objects.requireNonNullElse(options.ownerInfo(), core.owner());
    }

    @Override
    public List<Participant> participants() throws InterruptedException {
        core.checkMayWait();
        core.onLoop(() -> core.session().submit(ZkRequest.sync(lock.path()), null, outcome -> {}));
        List<Participant> all = new ArrayList<>();
        for (LockInfo.Entry entry : lock.inspect().queue()) {
            all.add(new Participant(entry.owner(), all.isEmpty()));
        }
        return List.copyOf(all);
    }

    @Override
    public CompletionStage<Void> closed() {
        return closed.minimalCompletionStage();
    }

    /** Uses a handover thread, because the threads of the client's executor may be waiting for this result. */
    private void reportClosed() {
        core.callbacks().dispatchTo(Runnable::run, () -> closed.complete(null));
    }

    @Override
    public String name() {
        return lock.name();
    }

    @Override
    public State state() {
        return Objects.requireNonNull(state.get());
    }

    @Override
    public CompletionStage<Leadership> campaign() {
        begin();
        CompletableFuture<Leadership> elected = new CompletableFuture<>();
        CompletableFuture<LockLease> lease = enqueue();
        var unusedLease = lease.whenComplete((granted, failure) -> {
            if (failure instanceof CancellationException) {
                state.compareAndSet(State.CANDIDATE, State.IDLE);
                elected.cancel(false);
            } else if (failure != null) {
                failed(failure);
                elected.completeExceptionally(failure);
            } else {
                LeadershipTerm mine = startTerm(granted, null);
                if (mine == null) {
                    elected.completeExceptionally(
                            new LockUnavailableException("election " + name() + ": the candidate has been closed"));
                } else if (!elected.complete(mine)) {
                    mine.close();
                }
            }
        });
        var unusedElected = elected.whenComplete((leadership, failure) -> {
            if (elected.isCancelled()) {
                lease.cancel(false);
            }
        });
        return elected;
    }

    private void failed(Throwable cause) {
        failure.set(cause);
        state.compareAndSet(State.CANDIDATE, State.FAILED);
    }

    private void begin() {
        failure.set(null);
        if (!joined.get() && state.compareAndSet(State.FAILED, State.CANDIDATE)) {
            return;
        }
        if (!state.compareAndSet(State.IDLE, State.CANDIDATE)) {
            throw new IllegalStateException("this candidate of " + name() + " is already " + state.get());
        }
    }

    private CompletableFuture<LockLease> enqueue() {
        CompletableFuture<LockLease> lease =
                lock.acquireAsync(options, this::onQueued).toCompletableFuture();
        core.onLoop(() -> {
            waiting = lease;
            if (state.get() == State.CLOSED) {
                lease.cancel(false);
            }
        });
        return lease;
    }

    /**
     * Starts a term with a granted lease.
     *
     * @param membership null for a single {@link #campaign}
     * @return null if the candidate or the client is closing, in which case the lease is released
     */
    private @Nullable LeadershipTerm startTerm(LockLease lease, @Nullable Membership membership) {
        LeaderTaskRunner work = new LeaderTaskRunner();
        AtomicBoolean workFailed = new AtomicBoolean();
        LeadershipTerm elected =
                new LeadershipTerm(core, lock.path(), lease, stopTimeout, work, callbacks, (ended, reason) -> {
                    if (membership == null) {
                        state.compareAndSet(State.LEADER, State.IDLE);
                        return CompletableFuture.completedFuture(null);
                    }
                    state.compareAndSet(State.LEADER, State.CANDIDATE);
                    return invoke(
                            membership, "onLost", () -> membership.listener().onLost(ended, reason), () -> {});
                });
        guard.lock();
        try {
            boolean started = state.compareAndSet(State.CANDIDATE, State.LEADER)
                    && terms.add(elected, () -> {
                        if (membership != null) {
                            Runnable onElected = () -> membership.listener().onElected(elected);
                            var unused = invoke(membership, "onElected", () -> work.run(onElected), () -> {
                                workFailed.set(true);
                                var unusedRelease = elected.stepDown();
                            });
                        }
                    });
            if (!started) {
                lease.close();
                failure.set(new LockUnavailableException("election " + name() + ": the client has been closed"));
                if (!state.compareAndSet(State.LEADER, State.FAILED)) {
                    failure.set(null);
                }
                return null;
            }
            term = elected;
        } finally {
            guard.unlock();
        }
        elected.watchLease();
        if (membership != null) {
            var unused = elected.finished().thenRun(() -> {
                if (workFailed.get()) {
                    runAfter(FAILED_TERM_PAUSE_MILLIS, membership);
                } else {
                    run(membership);
                }
            });
        }
        return elected;
    }

    @Override
    public void join(LeadershipListener listener, Executor executor) {
        Objects.requireNonNull(listener, "listener"); // Otherwise it would lead without doing any work.
        Objects.requireNonNull(executor, "executor");
        begin();
        joined.set(true);
        terms.addMember(closed, this::reportClosed);
        run(new Membership(listener, new SerialExecutor(task -> core.callbacks().dispatchTo(executor, task))));
    }

    private record Membership(LeadershipListener listener, SerialExecutor executor) {}

    /** Queues a listener call. The result completes when the call returns or throws. */
    private CompletableFuture<Void> invoke(Membership membership, String method, Runnable call, Runnable onFailure) {
        return callbacks.submit(membership.executor(), () -> {
            try {
                call.run();
            } catch (Throwable e) { // An Error, or a checked exception from Kotlin, also ends the leader's work.
                LOG.error("{} of a listener of election '{}' failed, which ends its term", method, name(), e);
                onFailure.run();
            }
        });
    }

    private void run(Membership membership) {
        if (state.get() == State.CLOSED) {
            return;
        }
        var unused = enqueue().whenComplete((granted, failure) -> {
            if (failure == null) {
                startTerm(granted, membership);
            } else if (state.get() != State.CLOSED) {
                failed(failure);
                if (core.session().state() != ConnectionState.CLOSED) {
                    joinFailureLogger.report(String.valueOf(failure.getMessage()));
                    runAfter(core.random().nextLong(REJOIN_MILLIS_MIN, REJOIN_MILLIS_MAX), membership);
                }
            }
        });
    }

    private void runAfter(long pauseMillis, Membership membership) {
        core.onLoop(() -> core.session().retryAfter(pauseMillis, () -> run(membership)));
    }

    private void onQueued() {
        failure.set(null);
        state.compareAndSet(State.FAILED, State.CANDIDATE);
        joinFailureLogger.end();
    }

    @Override
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure.get());
    }

    @Override
    public CompletionStage<Optional<LeaderInfo>> current() {
        CompletableFuture<Optional<LeaderInfo>> found = new CompletableFuture<>();
        core.onLoop(() -> {
            var unused = LeaderQuery.start(core, lock).whenComplete((leader, cause) -> {
                if (cause == null) {
                    found.complete(leader);
                } else {
                    found.completeExceptionally(cause);
                }
            });
        });
        return core.callbacks().publish(found);
    }

    @Override
    public Registration observe(LeaderObserver observer, Executor executor) {
        Objects.requireNonNull(observer, "observer");
        Objects.requireNonNull(executor, "executor");
        if (core.session().state() == ConnectionState.CLOSED) {
            throw ClientExceptions.unavailable(core, "election " + name(), ResultCode.CLOSED);
        }
        return new LeaderObservation(core, trees, lock, observer, executor);
    }

    @Override
    public CompletionStage<Optional<LockInfo.Entry>> leader() {
        return lock.inspectAsync().thenApply(LockInfo::holder);
    }

    @Override
    public void close() {
        var unused = closeAsync();
    }

    @Override
    public CompletionStage<Void> closeAsync() {
        LeadershipTerm last;
        guard.lock();
        try {
            state.set(State.CLOSED);
            last = term;
        } finally {
            guard.unlock();
        }
        core.onLoop(() -> {
            if (waiting != null) {
                waiting.cancel(false);
            }
        });
        reportClosed();
        return last == null
                ? CompletableFuture.completedFuture(null)
                : last.stepDown().thenAccept(held -> {});
    }

    /** Reads the leader whenever the election changes, and reports it if it differs from the last report. */
    private static final class LeaderObservation implements Registration {
        private static final long RETRY_MILLIS = 200;

        private final SharedClientState core;
        private final TreeWatches trees;
        private final DistributedLock lock;
        private final LeaderObserver observer;
        private final Executor executor;
        private final Consumer<@Nullable WatchEvent> listener = this::onEvent;
        private final AtomicReference<@Nullable LeaderUpdate> undelivered = new AtomicReference<>();
        private volatile boolean closed;
        // The following fields are confined to the event loop.
        private @Nullable LeaderUpdate last;
        private boolean refreshing;
        private boolean refreshPending;

        LeaderObservation(
                SharedClientState core,
                TreeWatches trees,
                DistributedLock lock,
                LeaderObserver observer,
                Executor executor) {
            this.core = core;
            this.trees = trees;
            this.lock = lock;
            this.observer = observer;
            this.executor = new SerialExecutor(executor);
            core.onLoop(() -> trees.add(lock.path(), listener));
        }

        /** An update for the observer. */
        private record LeaderUpdate(Optional<LeaderInfo> leader) {}

        private void onEvent(@Nullable WatchEvent event) {
            refresh();
        }

        private void refresh() {
            if (closed) {
                return;
            }
            if (refreshing) {
                refreshPending = true;
                return;
            }
            refreshing = true;
            refreshPending = false;
            var unused = LeaderQuery.start(core, lock).whenComplete((leader, failure) -> {
                refreshing = false;
                LeaderUpdate update = failure == null ? new LeaderUpdate(leader) : null;
                if (update != null && !update.equals(last)) {
                    last = update;
                    report(update);
                }
                if (failure != null && core.session().state() == ConnectionState.CONNECTED) {
                    core.loop().after(RETRY_MILLIS, this::refresh);
                } else if (refreshPending && core.session().state() != ConnectionState.CLOSED) {
                    refresh();
                }
            });
        }

        /** Queues an update, replacing any undelivered one. */
        private void report(LeaderUpdate update) {
            if (undelivered.getAndSet(update) == null) {
                core.callbacks().dispatchTo(executor, () -> {
                    LeaderUpdate newest = undelivered.getAndSet(null);
                    if (newest != null && !closed) {
                        observer.onLeader(newest.leader());
                    }
                });
            }
        }

        @Override
        public void close() {
            closed = true;
            core.onLoop(() -> trees.remove(lock.path(), listener));
        }
    }

    /**
     * Logs why a candidate is not in the queue. It retries about once per second, possibly for days, so each reason is
     * logged as a warning only once until it has rejoined. Thread-safe.
     */
    static final class JoinFailureLogger {
        private static final Logger LOG = LoggerFactory.getLogger(QueueElection.class);
        /** Matches the parts that vary between failures with the same cause: the server and the duration. */
        private static final Pattern DETAILS = Pattern.compile("\\S+:\\d+: |\\d+ ms");

        private static final int REASONS_MAX = 100;

        private final String election;
        private final Set<String> loggedReasons = ConcurrentHashMap.newKeySet();

        JoinFailureLogger(String election) {
            this.election = election;
        }

        /** Logs a failed attempt to join the queue, which will be retried. */
        void report(String reason) {
            if (loggedReasons.size() < REASONS_MAX
                    && loggedReasons.add(DETAILS.matcher(reason).replaceAll(""))) {
                LOG.warn("cannot join election {}; retrying: {}", election, reason);
            } else {
                LOG.debug("still cannot join election {}: {}", election, reason);
            }
        }

        /** Resets the log once the candidate is in the queue. */
        void end() {
            if (!loggedReasons.isEmpty()) {
                loggedReasons.clear();
                LOG.info("rejoined election {}", election);
            }
        }
    }
}
