package io.latchkey.migration.zookeeper.live;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.RequestedFeatures;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SessionConfig;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.session.NetworkLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One of the two ensembles, as the copying thread sees it. Its requests are done in their order, and wait for a
 * connection as long as it takes. The client's own way to connect would end after a time without saying what it waits
 * for.
 */
final class EnsembleConnection implements AutoCloseable {
    private static final int QUEUED_MAX = 100_000;
    private static final long AGAIN_MILLIS = 50;
    private static final long LOOP_STOP_MILLIS = 2_000;
    private static final Duration FOR_EVER = Duration.ofDays(10_000);

    /** The name, for messages. */
    final String name;

    private final ClientOptions options;
    private final TaskQueue tasks;
    private final NetworkLoop loop = NetworkLoop.own();
    private final ZkSession session;
    private final String untried;
    private volatile boolean refused;
    private int open;

    /** Begins to connect. */
    EnsembleConnection(String name, ClientOptions options, TaskQueue tasks) {
        this.name = name;
        this.options = options;
        this.tasks = tasks;
        SessionConfig config = new SessionConfig(
                options.servers(),
                (int) options.sessionTimeout().toMillis(),
                FOR_EVER.toMillis(),
                RequestedFeatures.STOCK,
                QUEUED_MAX,
                options.tls(),
                options.signIn());
        session = new ZkSession(config, loop, options.clock());
        untried = session.lastTrouble();
        loop.execute(() -> {
            session.start();
            // it waits for a connection, and is given back only if servers refuse the sign-in
            session.submit(ZkRequest.sync("/"), null, outcome -> refused = outcome.code() == ResultCode.UNAVAILABLE);
        });
    }

    /** The name and the addresses, for messages. */
    String place() {
        return name + " at " + options.servers().servers();
    }

    /** Whether there is a connection. */
    boolean connected() {
        return session.state() == ConnectionState.CONNECTED;
    }

    /** Whether its servers have refused the sign-in before there was any connection. */
    boolean refused() {
        return refused;
    }

    /** Why there is no connection. */
    String trouble() {
        String trouble = session.lastTrouble();
        return trouble.equals(untried) ? "no response yet" : trouble;
    }

    /** How long to wait for the first connection. */
    Duration patience() {
        return options.connectTimeout();
    }

    /** Whether this client has signed in, so that the servers know whom they refuse. */
    boolean provesName() {
        return options.signIn() != null;
    }

    /** How many answers are still missing. */
    int open() {
        return open;
    }

    /** Sends a request again until there is an answer, over any number of connections. */
    <R> void ask(ZkRequest<R> request, Consumer<RequestResult<R>> then) {
        open++;
        Consumer<RequestResult<R>> answered = outcome -> tasks.add(() -> {
            open--;
            then.accept(outcome);
        });
        loop.execute(() -> submit(request, answered));
    }

    private <R> void submit(ZkRequest<R> request, Consumer<RequestResult<R>> then) {
        session.submit(request, null, outcome -> {
            switch (outcome.code()) {
                case CONNECTION_LOST -> submit(request, then);
                case THROTTLED, UNAVAILABLE -> loop.after(AGAIN_MILLIS, () -> submit(request, then));
                default -> then.accept(outcome);
            }
        });
    }

    /** A watcher that passes changes to the copying thread. */
    Watcher watcher(Consumer<String> changedPath) {
        return event -> tasks.add(() -> changedPath.accept(event.path()));
    }

    /** Sets what to do after each connection from now on, and before when the session with its watches has ended. */
    void onState(Runnable connected, Runnable expired) {
        loop.execute(() -> session.addListener((state, about) -> {
            if (state == ConnectionState.CONNECTED) {
                tasks.add(connected);
            } else if (state == ConnectionState.EXPIRED) {
                tasks.add(expired);
            }
        }));
    }

    /** Ends the session, and waits a moment for the server to know. */
    @Override
    public void close() {
        CountDownLatch closed = new CountDownLatch(1);
        loop.execute(() -> session.close(closed::countDown));
        try {
            boolean unused = closed.await(options.sessionTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            loop.shutdown(LOOP_STOP_MILLIS);
        }
    }

    /**
     * The tasks of the copying thread. Any thread may add some. There are never more answers here than requests under
     * way. Events may come in any number, but each costs less here than it costs the server.
     */
    static final class TaskQueue {
        private static final long LOOK_MS = 200;

        private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
        private final List<Runnable> checks = new ArrayList<>();

        /** Adds what to do now and then while the copying thread waits; it must be quick. */
        void meanwhile(Runnable check) {
            checks.add(check);
        }

        void add(Runnable task) {
            queue.add(task);
        }

        /** Runs tasks until the condition is true. Checks it after each task, and now and then if there is none. */
        void until(BooleanSupplier done) throws InterruptedException {
            while (!done.getAsBoolean()) {
                checks.forEach(Runnable::run);
                @Nullable Runnable task = queue.poll(LOOK_MS, TimeUnit.MILLISECONDS);
                if (task != null) {
                    task.run();
                }
            }
        }
    }
}
