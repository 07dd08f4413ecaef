package io.latchkey.zab.sim;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.zab.core.Zxid;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A process that runs the production Java client on one thread, with simulated sockets, DNS and time. It may pause or
 * silently lose servers, and its clock drifts.
 */
final class ClientProcess implements Network {
    private static final int HOP_MAX_MS = 8;

    private final Simulation sim;
    private final SimRandom simRandom;
    private final ReadSpeed readSpeed;
    private final SimProcess process;
    private final DriftingClock clock;
    private final Random random;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>(); // for the current turn
    private final LockCoverage lockCoverage;
    private final boolean reachesLeader;
    private List<SimNode> servers;
    private List<SimNode> cutFrom = List.of();
    private @Nullable LockClient client; // the one that was opened last
    private @Nullable ClientSocket socket;
    private @Nullable Throwable failure;
    private Supplier<String> addresses = () -> SimConnection.LOOPBACK;
    private Consumer<String> onAddressUsed = address -> {};
    private @Nullable SlowLink link;
    private Runnable afterEachTurn = () -> {};
    private boolean running;
    private boolean ended;
    private int unanswered;
    private int eventsPerLoss; // 0 to never drop the connection
    private int stopMs;
    private long session;
    private long turns;

    /**
     * @param reader the number that determines its {@link ReadSpeed}
     */
    ClientProcess(Simulation sim, SimRandom simRandom, int reader) {
        this.sim = sim;
        this.simRandom = simRandom;
        readSpeed = ReadSpeed.of(sim, reader);
        process = new SimProcess(sim.clock());
        clock = new DriftingClock(sim.clock(), simRandom);
        random = new Random(simRandom.next());
        lockCoverage = new LockCoverage(sim);
        reachesLeader = simRandom.oneIn(2);
        eventsPerLoss = simRandom.oneIn(4) ? 25 : 0;
        servers = sim.nodes();
    }

    Simulation sim() {
        return sim;
    }

    SimRandom simRandom() {
        return simRandom;
    }

    ReadSpeed readSpeed() {
        return readSpeed;
    }

    SimProcess process() {
        return process;
    }

    DriftingClock clock() {
        return clock;
    }

    /** Returns whether it may be redirected to the leader. Otherwise it stays on the server that it reaches first. */
    boolean reachesLeader() {
        return reachesLeader;
    }

    LockCoverage lockCoverage() {
        return lockCoverage;
    }

    /** Returns the number of the current turn. All requests within one turn have the same cause. */
    long turn() {
        return turns;
    }

    /** Returns a connect string with all servers, whether or not they are members. */
    String connectString() {
        return sim.nodes().stream().map(node -> "s" + node.index()).collect(Collectors.joining(","));
    }

    /** Returns the options that every client in this process needs. */
    ClientOptions.Builder options(int sessionTimeoutMs) {
        return ClientOptions.builder(connectString())
                .sessionTimeout(Duration.ofMillis(sessionTimeoutMs))
                .connectTimeout(Duration.ofHours(1))
                .lockRoot(SimLocker.ROOT)
                .owner("application") // The default contains the PID, which would make runs differ.
                .executor(this::offer)
                .loop(NetworkLoop.over(this))
                .clock(() -> clock.nowUs() * 1_000);
    }

    /** Sets how long the application continues to work after a loss. Must be called before it connects. */
    void reserveStopTime(int ms) {
        stopMs = ms;
    }

    void connect(int sessionTimeoutMs, Consumer<LockClient> then) {
        connect(options(sessionTimeoutMs), then);
    }

    void connect(ClientOptions.Builder options, Consumer<LockClient> then) {
        arrive(() -> await(LockClient.connectAsync(options.build(), Duration.ofMillis(stopMs)), (opened, error) -> {
            if (opened == null) {
                throw new SimFailure("Liveness", "no session within an hour: " + error);
            }
            client = opened;
            then.accept(opened);
        }));
    }

    /**
     * Sets the source of the address of each connection.
     *
     * @param used receives the address of each request. It need not be the newest, because a session that is about to
     *     expire opens additional connections
     */
    void setAddresses(Supplier<String> source, Consumer<String> used) {
        addresses = source;
        onAddressUsed = used;
    }

    void onRequest(SimConnection connection) {
        onAddressUsed.accept(connection.clientAddress());
    }

    void setLink(@Nullable SlowLink slow) {
        link = slow;
    }

    void route(SimConnection connection) {
        connection.route(addresses.get(), link);
    }

    // Turns.

    void afterEachTurn(Runnable check) {
        afterEachTurn = check;
    }

    /** Runs an action now, or when the process resumes, followed immediately by the tasks that it schedules. */
    void arrive(Runnable action) {
        process.arrive(() -> run(action));
    }

    /** Runs an action after a delay, or later if the process is paused by then. */
    void later(int ms, Runnable action) {
        sim.clock().after(ms, () -> arrive(action));
    }

    private void run(Runnable action) {
        if (running) {
            action.run();
            return;
        }
        running = true;
        turns++;
        action.run();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        checked(afterEachTurn);
        running = false;
        Verdict.checkLog();
        if (failure instanceof RuntimeException e) {
            throw e;
        } else if (failure instanceof Error e) {
            throw e;
        }
        reportDeadline();
        long settledZxid = socket == null ? Zxid.NONE : socket.takeSettledZxid();
        if (client != null && settledZxid != Zxid.NONE) {
            sim.locks().wakeUps().onSettled(client, session, settledZxid);
        }
    }

    private void reportDeadline() {
        ServerSession open = client == null ? null : Internals.sessionOf(client);
        long remainingMs = open == null ? 0 : open.remainingNanos() / 1_000_000;
        if (open != null && remainingMs > 0) {
            sim.leases().onDeadline(open.id(), sim.clock().nowMs() + remainingMs + stopMs);
        }
    }

    /** Tracks a request that must complete. The callback receives its result or its failure. */
    <T> void await(CompletionStage<T> request, BiConsumer<@Nullable T, @Nullable Throwable> then) {
        unanswered++;
        var unused = request.whenComplete((value, error) -> {
            unanswered--;
            checked(() -> then.accept(value, error));
        });
    }

    /** Registers a callback for an event that may never happen. */
    <T> void whenever(CompletionStage<T> event, Consumer<T> then) {
        var unused = event.thenAccept(value -> checked(() -> then.accept(value)));
    }

    /** Captures failures of the simulator's own code, which a future would otherwise swallow. */
    void checked(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            failure = failure == null ? e : failure;
        }
    }

    /** Unwraps a {@link CompletionException}. */
    @Nullable
    Throwable causeOf(@Nullable Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    /** Returns whether the process is running and has no outstanding requests. */
    boolean isIdle() {
        return unanswered == 0 && !process.isPaused();
    }

    /** Returns the ID of its most recent session. */
    long session() {
        return session;
    }

    void attached(long id) {
        session = id;
    }

    // The client's network interface.

    @Override
    public boolean offer(Runnable task) {
        if (!running) {
            throw new IllegalStateException("the process is not running");
        }
        tasks.add(task);
        return true;
    }

    @Override
    public boolean isCurrent() {
        return running;
    }

    @Override
    public Runnable schedule(long millis, boolean again, Runnable task) {
        boolean[] cancelled = new boolean[1];
        schedule(Math.max(1, millis), again, task, cancelled);
        return () -> cancelled[0] = true;
    }

    private void schedule(long millis, boolean again, Runnable task, boolean[] cancelled) {
        sim.clock().after(millis, () -> {
            if (cancelled[0]) {
                return;
            }
            arrive(() -> {
                if (!cancelled[0]) {
                    task.run();
                }
                if (again && !cancelled[0]) {
                    schedule(millis, true, task, cancelled);
                }
            });
        });
    }

    @Override
    public CompletionStage<List<InetAddress>> lookUp(String host) {
        int index = Integer.parseInt(host.substring(1));
        try {
            return CompletableFuture.completedFuture(
                    List.of(InetAddress.getByAddress(host, new byte[] {10, 0, 0, (byte) index})));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("a four-byte address is always valid", e);
        }
    }

    @Override
    public void connect(
            InetSocketAddress address, long timeoutMillis, Consumer<Connection> connected, Consumer<String> failed) {
        SimNode server = sim.nodes().get(address.getAddress().getAddress()[3]);
        if (cutFrom.contains(server)) {
            later((int) timeoutMillis, () -> failed.accept("no connection in time"));
            return;
        }
        later(simRandom.between(1, HOP_MAX_MS), () -> {
            if (!server.isUp() || !servers.contains(server)) {
                failed.accept("refused");
                return;
            }
            ClientSocket opened = new ClientSocket(this, server);
            if (cutFrom.contains(server)) {
                opened.sever();
            }
            socket = opened;
            connected.accept(opened);
        });
    }

    @Override
    public Executor callbackThreads(String name) {
        return this::offer;
    }

    @Override
    public Random random() {
        return random;
    }

    @Override
    public void shutdown(long waitMillis) {}

    // Faults.

    /** Returns the server that it is connected to, or null. */
    @Nullable
    SimNode server() {
        return socket == null ? null : socket.server();
    }

    void closed(ClientSocket closedSocket) {
        if (socket == closedSocket) {
            socket = null;
        }
    }

    /** Breaks the connection at the client's end. */
    void disconnect() {
        if (socket != null) {
            socket.reset();
        }
    }

    /**
     * Called after an event is delivered. Some processes often lose the connection before the next event, which may
     * belong to the same transaction.
     */
    void onEvent() {
        if (eventsPerLoss > 0 && !ended && simRandom.oneIn(eventsPerLoss)) {
            disconnect();
        }
    }

    /** Breaks the connection after one in {@code events} events, on average. */
    void loseConnectionAfterEvents(int events) {
        eventsPerLoss = events;
    }

    /** Stops the random disconnections. */
    void endFaults() {
        ended = true;
    }

    /** Silently partitions the process from these servers. */
    void cutFrom(List<SimNode> unreachable) {
        cutFrom = unreachable;
        if (socket != null && unreachable.contains(socket.server())) {
            socket.sever();
        }
    }

    /** Ends all faults of the process. Only the given servers accept its connections. */
    void heal(List<SimNode> reachable) {
        cutFrom = List.of();
        servers = reachable;
        readSpeed.hurry();
        process.resume();
    }
}
