package io.latchkey.client.internal.session;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.net.Network;
import io.latchkey.client.session.NetworkLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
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

/** What the clients of one application share: the loop, the session and the way back to user code. Any thread. */
public final class SharedClientState {
    private static final int QUEUED_MAX = 100_000;
    private static final long LOOP_STOP_MILLIS = 2_000;
    private static final long LOOP_START_MILLIS = 60_000;
    private static final long AGAIN_MILLIS = 50;

    private final ClientOptions options;
    private final NetworkLoop loop;
    private final ZkSession session;
    private final Callbacks callbacks;
    private final String owner;
    private final ShutdownNotifier farewell = new ShutdownNotifier(this);
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReentrantLock afterClose = new ReentrantLock();
    private volatile boolean refused;

    private SharedClientState(ClientOptions options, RequestedFeatures offer) {
        this.options = options;
        this.loop = options.loop() != null ? options.loop() : NetworkLoop.own();
        this.callbacks = new Callbacks(options.executor(), loop.network());
        this.owner = options.owner() != null ? options.owner() : pidAtHost();
        SessionConfig config = new SessionConfig(
                options.servers(),
                (int) options.sessionTimeout().toMillis(),
                options.requestTimeout().toMillis(),
                options.stockProtocol() ? RequestedFeatures.STOCK : offer,
                QUEUED_MAX,
                options.tls(),
                options.signIn());
        this.session = new ZkSession(config, loop, options.clock());
    }

    private static String pidAtHost() {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            host = "unknown"; // some machines don't know their own name
        }
        return ProcessHandle.current().pid() + "@" + host;
    }

    /**
     * Connects and waits for the first session.
     *
     * @param offer what to ask of servers, unless the options want ZooKeeper's protocol alone
     * @throws ServiceUnavailableException when none is open in time
     */
    public static SharedClientState open(ClientOptions options, RequestedFeatures offer) {
        return open(options, offer, false);
    }

    /** @param withoutServer whether to go on looking for a server when none has opened a session in time */
    public static SharedClientState open(ClientOptions options, RequestedFeatures offer, boolean withoutServer) {
        SharedClientState core = new SharedClientState(options, offer);
        CompletableFuture<Boolean> connected = core.connect();
        boolean open = false;
        try {
            open = connected.get(core.startMillisMax(), TimeUnit.MILLISECONDS) || (withoutServer && !core.refused);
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
     * Connects without blocking a thread.
     *
     * @param withoutServer as for {@link #open(ClientOptions, RequestedFeatures, boolean)}
     * @return completes on the client's executor when the first session is open, or fails with
     *         {@link ServiceUnavailableException}; if it is cancelled, the client is closed
     */
    public static CompletableFuture<SharedClientState> openAsync(
            ClientOptions options, RequestedFeatures offer, boolean withoutServer) {
        SharedClientState core = new SharedClientState(options, offer);
        CompletableFuture<SharedClientState> opened = new CompletableFuture<>();
        var unused = core.connect()
                .thenAccept(open -> core.callbacks.execute(() -> {
                    if ((!open && (!withoutServer || core.refused)) || !opened.complete(core)) {
                        core.close();
                        opened.completeExceptionally(core.noSession());
                    }
                }));
        return opened;
    }

    /** Completes on the loop with whether there was a session in time. */
    private CompletableFuture<Boolean> connect() {
        CompletableFuture<Boolean> connected = new CompletableFuture<>();
        loop.execute(() -> {
            session.addListener((state, serverSession) -> {
                if (state == ConnectionState.CONNECTED) {
                    connected.complete(true);
                }
            });
            session.whenRefused(() -> {
                refused = true;
                connected.complete(false);
            });
            session.start();
            // counted here, so that a machine that is slow to start the loop does not use the time up
            loop.after(options.connectTimeout().toMillis(), () -> connected.complete(false));
        });
        return connected;
    }

    private ServiceUnavailableException noSession() {
        String why = refused ? "" : " within " + options.connectTimeout().toMillis() + " ms";
        return new ServiceUnavailableException("cannot open a session on "
                + options.servers().servers() + why + "; last error: " + session.lastTrouble());
    }

    /** How long the loop may take to start. After that it is not slow but stuck. */
    private long startMillisMax() {
        return 2 * options.connectTimeout().toMillis() + LOOP_START_MILLIS;
    }

    /** How the client was set up. */
    public ClientOptions options() {
        return options;
    }

    /** The loop. */
    public NetworkLoop loop() {
        return loop;
    }

    /** The session; loop only, for the most part. */
    public ZkSession session() {
        return session;
    }

    /** The way to user code. */
    public Callbacks callbacks() {
        return callbacks;
    }

    /** What is said when the process ends; loop only. */
    public ShutdownNotifier farewell() {
        return farewell;
    }

    /** Random numbers that nobody can predict. Any thread. */
    public Random random() {
        return loop.network().random();
    }

    /** An id that nobody else has. Any thread. */
    public UUID newId() {
        long most = (random().nextLong() & ~0xf000L) | 0x4000L; // version 4: a random one
        long least = (random().nextLong() & ~(3L << 62)) | (2L << 62);
        return new UUID(most, least);
    }

    /** What others see of this client as a holder. */
    public String owner() {
        return owner;
    }

    /** The program that this client belongs to. */
    public String application() {
        return options.application() != null ? options.application() : owner;
    }

    /** What tells this instance from others. */
    public Map<String, String> labels() {
        return options.labels();
    }

    /** Runs a task on the loop, at once when already there. */
    public void onLoop(Runnable task) {
        if (loop.isCurrent()) {
            task.run();
        } else if (!loop.offer(task)) {
            // the loop has stopped for good: the closed session answers everything at once, on whatever thread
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
     * @throws LatchkeyException     as the result failed, with the stack of the caller, not that of the loop
     * @throws IllegalStateException on the loop, which must never wait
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

    /** Begins something and waits for its result, unless {@link #checkMayWait} throws first. */
    public <T> T await(Supplier<CompletableFuture<T>> begin) throws InterruptedException {
        checkMayWait();
        return await(begin.get());
    }

    /**
     * Repeats something that ended with this code, if that can help: at once when the connection was lost, after a
     * pause when servers had no time. Loop only.
     *
     * @param otherwise gets the code if it can't help
     */
    public void repeatAfter(ResultCode code, Runnable again, Consumer<ResultCode> otherwise) {
        switch (code) {
            case CONNECTION_LOST -> again.run();
            case THROTTLED, UNAVAILABLE -> loop.after(AGAIN_MILLIS, again);
            default -> otherwise.accept(code);
        }
    }

    /** Throws if the caller is on the loop, which must never wait. */
    public void checkMayBlock() {
        if (loop.isCurrent()) {
            throw new IllegalStateException(
                    "blocking calls are not allowed on the client's event loop; use the asynchronous method");
        }
    }

    /** Throws if the caller can't wait now: asked before something begins that would go on without it. */
    public void checkMayWait() throws InterruptedException {
        checkMayBlock();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Closes the session and what belongs to the client. Waits a moment for the server; may be repeated. */
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        onLoop(() -> session.close(() -> done.complete(true))); // an application may have stopped its loop before
        if (loop.isCurrent()) {
            return; // the loop is the application's own, and the session is closed there later
        }
        try {
            done.get(options.sessionTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            throw new LatchkeyException("timed out closing the client", e);
        } finally {
            loop.shutdown(LOOP_STOP_MILLIS);
        }
    }

    /**
     * Carries results from the loop to the application, so that no user code ever runs on the loop.
     *
     * <p>By {@link Network#callbackThreads threads} of their own: {@code latchkey-callback-N} unless the application
     * gave an executor, and {@code latchkey-handover-N}, which hand news to the executors that listeners named. These
     * are apart, so that busy callbacks don't delay the news that a lease is lost.
     */
    public static final class Callbacks implements Executor {
        private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);

        private final Executor executor;
        private final Executor handover;

        /** With the application's executor, or null for threads of our own. */
        public Callbacks(@Nullable Executor executor, Network network) {
            this.executor = executor != null ? executor : network.callbackThreads("latchkey-callback-");
            this.handover = network.callbackThreads("latchkey-handover-");
        }

        /**
         * Runs a task on the client's executor; if that refuses it, on a handover thread, for results must not get
         * lost.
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
         * Runs a user's callback on the executor that the user named; other callbacks can't hold it up. Two callbacks
         * may run in another order than they were given. Where order matters, {@link SerialTaskRunner} lets the second wait
         * for the first.
         */
        public void handOver(Executor to, Runnable task) {
            handover.execute(() -> {
                try {
                    to.execute(guarded(task));
                } catch (RejectedExecutionException e) {
                    LOG.warn("an executor rejected a callback; running it on the current thread: {}", e.getMessage());
                    guarded(task).run();
                }
            });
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

        /** The same result, completed on the client's executor. */
        public <T> CompletionStage<T> publish(CompletableFuture<T> inner) {
            CompletableFuture<T> outer = new CompletableFuture<>();
            var unused = inner.whenComplete((value, failure) -> execute(() -> {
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
