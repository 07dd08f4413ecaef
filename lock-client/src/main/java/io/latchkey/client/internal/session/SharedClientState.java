package io.latchkey.client.internal.session;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConnectTimeoutException;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.RejectionReason;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.net.CallbackThreads;
import io.latchkey.client.internal.net.Network;
import io.latchkey.client.session.NetworkLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that an application's clients share: the event loop, the session and callback dispatch. Thread-safe. */
public final class SharedClientState {
    private static final int QUEUED_MAX = 100_000;
    private static final long LOOP_STOP_MILLIS = 2_000;
    private static final long LOOP_START_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 50;

    private final ClientOptions options;
    private final NetworkLoop loop;
    private final ZkSession session;
    private final Callbacks callbacks;
    private final LoopPatience patience;
    private final String instance;
    private final String owner;
    private final ShutdownNotifier shutdownNotifier = new ShutdownNotifier(this);
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReentrantLock afterClose = new ReentrantLock();
    private volatile boolean authRejected;

    private SharedClientState(ClientOptions options, RequestedFeatures offer, int stopMillis) {
        this.options = options;
        this.loop = options.loop() != null ? options.loop() : NetworkLoop.own();
        this.callbacks = new Callbacks(options.executor(), loop.network());
        this.patience = new LoopPatience(loop, options.clock());
        long pid = ProcessHandle.current().pid();
        this.instance = options.owner() != null ? options.owner() : pid + "@" + hostName();
        this.owner = options.owner() != null || options.application() == null
                ? instance
                : options.application() + "@" + hostName() + ":" + pid;
        SessionConfig config = new SessionConfig(
                options.servers(),
                (int) options.sessionTimeout().toMillis(),
                options.requestTimeout().toMillis(),
                options.stockProtocol() ? RequestedFeatures.STOCK : offer,
                QUEUED_MAX,
                options.tls(),
                options.signIn(),
                stopMillis);
        this.session = new ZkSession(config, loop, options.clock());
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "unknown"; // Some machines cannot resolve their own name.
        }
    }

    /**
     * Connects and waits for the first session.
     *
     * @param offer the features to request, unless the options select the standard ZooKeeper protocol
     * @throws ServiceUnavailableException if no session is established in time
     */
    public static SharedClientState open(ClientOptions options, RequestedFeatures offer) {
        return open(options, offer, false);
    }

    /** @param withoutServer whether to keep connecting in the background after a timeout or rejected credentials */
    public static SharedClientState open(ClientOptions options, RequestedFeatures offer, boolean withoutServer) {
        SharedClientState core = new SharedClientState(options, offer, 0);
        CompletableFuture<Boolean> connected = core.connect();
        boolean open = false;
        try {
            open = connected.get(core.startMillisMax(), TimeUnit.MILLISECONDS) || withoutServer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceUnavailableException("interrupted while connecting");
        } catch (TimeoutException | ExecutionException e) {
            throw new ServiceUnavailableException("timed out because the client's event loop is blocked");
        } finally {
            if (!open) {
                core.close();
            }
        }
        if (!open) {
            throw core.noSession();
        }
        return core;
    }

    /**
     * Connects without blocking.
     *
     * @param withoutServer as for {@link #open(ClientOptions, RequestedFeatures, boolean)}
     * @param stopMillis see {@link SessionConfig#stopMillis}
     * @return a future that completes on the client's executor when the first session is open, or fails with {@link
     *     ServiceUnavailableException}; cancelling it closes the client
     */
    public static CompletableFuture<SharedClientState> openAsync(
            ClientOptions options, RequestedFeatures offer, boolean withoutServer, int stopMillis) {
        SharedClientState core = new SharedClientState(options, offer, stopMillis);
        CompletableFuture<SharedClientState> opened = new CompletableFuture<>();
        var unused = core.connect()
                .thenAccept(open -> core.callbacks.execute(() -> {
                    if ((!open && !withoutServer) || !opened.complete(core)) {
                        core.close();
                        opened.completeExceptionally(core.noSession());
                    }
                }));
        return opened;
    }

    /** Completes on the event loop with whether a session was established in time. */
    private CompletableFuture<Boolean> connect() {
        CompletableFuture<Boolean> connected = new CompletableFuture<>();
        loop.execute(() -> {
            session.addListener((state, serverSession) -> {
                if (state == ConnectionState.CONNECTED) {
                    connected.complete(true);
                }
            });
            session.onAuthFailure(() -> {
                authRejected = true;
                connected.complete(false);
            });
            session.start();
            // Started here, so that a slow event loop start does not consume the timeout.
            loop.after(options.connectTimeout().toMillis(), () -> connected.complete(false));
        });
        return connected;
    }

    private ServiceUnavailableException noSession() {
        String reason =
                authRejected ? "" : " within " + options.connectTimeout().toMillis() + " ms";
        String message = "cannot open a session on " + options.servers().servers() + reason + "; last error: "
                + session.lastError();
        return authRejected
                ? new ServiceUnavailableException(message, null, RejectionReason.AUTHENTICATION_FAILED)
                : new ConnectTimeoutException(message);
    }

    /** Returns how long the event loop may take to start before it is considered stuck. */
    private long startMillisMax() {
        return 2 * options.connectTimeout().toMillis() + LOOP_START_MILLIS;
    }

    public ClientOptions options() {
        return options;
    }

    public NetworkLoop loop() {
        return loop;
    }

    /** Returns the session, which is mostly confined to the event loop. */
    public ZkSession session() {
        return session;
    }

    /** Returns the executor for application code. */
    public Callbacks callbacks() {
        return callbacks;
    }

    public LoopPatience patience() {
        return patience;
    }

    /** Returns the shutdown notifier, which is confined to the event loop. */
    public ShutdownNotifier shutdownNotifier() {
        return shutdownNotifier;
    }

    /** Returns a source of unpredictable random numbers. Thread-safe. */
    public Random random() {
        return loop.network().random();
    }

    /** Returns a unique id. Thread-safe. */
    public UUID newId() {
        long most = (random().nextLong() & ~0xf000L) | 0x4000L; // Version 4 (random).
        long least = (random().nextLong() & ~(3L << 62)) | (2L << 62);
        return new UUID(most, least);
    }

    /** Returns the description of this client as a lock holder. */
    public String owner() {
        return owner;
    }

    /** Returns the name of this instance in the delivery status. */
    public String instance() {
        return instance;
    }

    /** Returns the application name. */
    public String application() {
        return options.application() != null ? options.application() : owner;
    }

    /** Returns the labels of this instance. */
    public Map<String, String> labels() {
        return options.labels();
    }

    /** Runs a task on the event loop, immediately if already on it. */
    public void onLoop(Runnable task) {
        if (loop.isCurrent()) {
            task.run();
        } else if (!loop.offer(task)) {
            // The event loop has stopped, and the closed session completes every request immediately on any thread.
            afterClose.lock();
            try {
                task.run();
            } finally {
                afterClose.unlock();
            }
        }
    }

    /**
     * Waits for a result.
     *
     * @throws LatchkeyException the result's failure, with the caller's stack trace
     * @throws IllegalStateException if called on the event loop
     */
    public <T> T await(CompletableFuture<T> result) throws InterruptedException {
        checkMayBlock();
        try {
            return result.get();
        } catch (ExecutionException e) {
            @Nullable Throwable cause = e.getCause();
            if (cause instanceof LatchkeyException known) {
                throw (LatchkeyException) known.fillInStackTrace();
            }
            if (cause instanceof ArithmeticException tooLarge) {
                throw tooLarge;
            }
            throw new LatchkeyException(String.valueOf(cause), cause);
        }
    }

    /** Starts an operation and waits for its result, unless {@link #checkMayWait} throws first. */
    public <T> T await(Supplier<CompletableFuture<T>> begin) throws InterruptedException {
        checkMayWait();
        return await(begin.get());
    }

    /**
     * Retries an operation if the code is retryable: immediately after a connection loss, or after a pause if the
     * servers were overloaded. Confined to the event loop.
     *
     * @param otherwise receives a code that is not retryable
     */
    public void retryIfTransient(ResultCode code, Runnable again, Consumer<ResultCode> otherwise) {
        switch (code) {
            case CONNECTION_LOST -> again.run();
            case THROTTLED, UNAVAILABLE -> session.retryAfter(RETRY_MILLIS, again);
            default -> otherwise.accept(code);
        }
    }

    /** Throws if called on the event loop, which must never block. */
    public void checkMayBlock() {
        if (loop.isCurrent()) {
            throw new IllegalStateException(
                    "blocking calls are not allowed on the client's event loop; use the asynchronous method");
        }
    }

    /**
     * Throws if the caller cannot wait. Called before starting an operation that would otherwise continue without it.
     */
    public void checkMayWait() throws InterruptedException {
        checkMayBlock();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Closes the session and the client's resources, waiting briefly for the server. Idempotent. */
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        CompletableFuture<CompletableFuture<?>> done = new CompletableFuture<>();
        // The application may already have stopped its event loop.
        onLoop(() -> {
            CompletableFuture<?> left = shutdownNotifier.leaveAll();
            session.close(() -> done.complete(left));
        });
        if (loop.isCurrent()) {
            callbacks.retire();
            return; // The application owns the event loop, which closes the session later.
        }
        try {
            ShutdownNotifier.awaitClose(done.get(options.sessionTimeout().toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            throw new LatchkeyException("timed out closing the client", e);
        } finally {
            loop.shutdown(LOOP_STOP_MILLIS);
            callbacks.retire();
        }
    }

    /**
     * Passes results from the event loop to the application, so that user code never runs on the loop.
     *
     * <p>Uses dedicated {@link Network#callbackThreads threads}: {@code latchkey-callback-N} and {@code
     * latchkey-loss-N}, unless the application supplied an executor, and {@code latchkey-handover-N}, which submit
     * notifications to the listeners' own executors. They are separate so that busy callbacks cannot delay the
     * notification of a lost lease.
     */
    public static final class Callbacks implements Executor {
        private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);

        private final Executor executor;
        private final Executor handover;
        private final Executor losses;
        private final List<CallbackThreads> dedicated = new ArrayList<>();

        /** Uses the application's executor, or dedicated threads if it is null. */
        public Callbacks(@Nullable Executor executor, Network network) {
            this.executor = executor != null ? executor : dedicated(network, "latchkey-callback-");
            this.handover = dedicated(network, "latchkey-handover-");
            this.losses = executor != null ? this : dedicated(network, "latchkey-loss-");
        }

        /**
         * Runs a task on the client's executor, or on a handover thread if that rejects it, so that no result is lost.
         */
        @Override
        public void execute(Runnable task) {
            try {
                executor.execute(guarded(task));
            } catch (RejectedExecutionException e) {
                LOG.warn("the client's executor rejected a callback: {}", e.getMessage());
                handover.execute(guarded(task));
            }
        }

        /**
         * Runs a callback on a user-supplied executor, independently of other callbacks. Callbacks may be reordered;
         * use {@link SerialTaskRunner} where order matters.
         */
        public void dispatchTo(Executor to, Runnable task) {
            handover.execute(() -> {
                try {
                    to.execute(guarded(task));
                } catch (RejectedExecutionException e) {
                    LOG.warn("an executor rejected a callback; running it on the current thread: {}", e.getMessage());
                    guarded(task).run();
                }
            });
        }

        /** Lets the dedicated threads exit as soon as they are idle. */
        void retire() {
            dedicated.forEach(CallbackThreads::retire);
        }

        private Executor dedicated(Network network, String name) {
            Executor threads = network.callbackThreads(name);
            if (threads instanceof CallbackThreads pool) {
                dedicated.add(pool);
            }
            return threads;
        }

        private static Runnable guarded(Runnable task) {
            return () -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.error("an application callback failed", e);
                }
            };
        }

        /** Returns the same result, completed on the client's executor. */
        public <T> CompletionStage<T> publish(CompletableFuture<T> inner) {
            return publish(inner, this);
        }

        /** Like {@link #publish(CompletableFuture)}, for the loss of a lease. */
        public <T> CompletionStage<T> publishLoss(CompletableFuture<T> inner) {
            return publish(inner, losses);
        }

        private static <T> CompletionStage<T> publish(CompletableFuture<T> inner, Executor on) {
            CompletableFuture<T> outer = new CompletableFuture<>();
            var unused = inner.whenComplete((value, failure) -> on.execute(() -> {
                if (failure == null) {
                    outer.complete(value);
                } else {
                    outer.completeExceptionally(failure);
                }
            }));
            return outer;
        }
    }
}
