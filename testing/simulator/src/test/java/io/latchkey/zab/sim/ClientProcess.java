package io.latchkey.zab.sim;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.NetworkLoop;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A process in which the client runs that applications have: one thread, sockets and names, in virtual time. It may
 * stand still, lose servers without being told, and its clock goes as it likes.
 */
final class ClientProcess implements Network {
    private static final int HOP_MAX_MS = 8;

    private final Simulation sim;
    private final SimRandom dice;
    private final ReadSpeed reading;
    private final SimProcess process;
    private final DriftingClock clock;
    private final Random random;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>(); // of this turn
    private final LockCoverage sightings;
    private final boolean reachesLeader;
    private List<SimNode> servers;
    private List<SimNode> cutFrom = List.of();
    private @Nullable ClientSocket socket;
    private @Nullable Throwable failure;
    private boolean running;
    private boolean ended;
    private int unanswered;
    private int eventsPerLoss; // 0: it loses none
    private long session;
    private long turns;

    /** @param reader its number among the slow and quick readers */
    ClientProcess(Simulation sim, SimRandom dice, int reader) {
        this.sim = sim;
        this.dice = dice;
        reading = ReadSpeed.of(sim, reader);
        process = new SimProcess(sim.clock());
        clock = new DriftingClock(sim.clock(), dice);
        random = new Random(dice.next());
        sightings = new LockCoverage(sim);
        reachesLeader = dice.oneIn(2);
        eventsPerLoss = dice.oneIn(4) ? 25 : 0;
        servers = sim.nodes();
    }

    Simulation sim() {
        return sim;
    }

    SimRandom dice() {
        return dice;
    }

    ReadSpeed reading() {
        return reading;
    }

    SimProcess process() {
        return process;
    }

    DriftingClock clock() {
        return clock;
    }

    /** Whether it may be sent to the leader; others are served where they come, as if there were no way to it. */
    boolean reachesLeader() {
        return reachesLeader;
    }

    LockCoverage sightings() {
        return sightings;
    }

    /** Number of the present turn: all that is asked within one has the same cause. */
    long turn() {
        return turns;
    }

    /** The connect string of all servers, members or not. */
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

    void connect(int sessionTimeoutMs, Consumer<LockClient> then) {
        connect(options(sessionTimeoutMs), then);
    }

    void connect(ClientOptions.Builder options, Consumer<LockClient> then) {
        arrive(() -> await(LockClient.connectAsync(options.build()), (opened, why) -> {
            if (opened == null) {
                throw new SimFailure("Liveness", "no session within an hour: " + why);
            }
            then.accept(opened);
        }));
    }

    // Turns.

    /**
     * Something happens to the process, now or when it runs again; what the client wants done for it follows at once.
     */
    void arrive(Runnable action) {
        process.arrive(() -> run(action));
    }

    /** Does something in a while, or when the process runs again. */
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
        running = false;
        Verdict.checkLog();
        if (failure instanceof RuntimeException e) {
            throw e;
        } else if (failure instanceof Error e) {
            throw e;
        }
    }

    /** Has something asked for that must be answered; then one of both is null, if there is an answer at all. */
    <T> void await(CompletionStage<T> asked, BiConsumer<@Nullable T, @Nullable Throwable> then) {
        unanswered++;
        var unused = asked.whenComplete((value, why) -> {
            unanswered--;
            checked(() -> then.accept(value, why));
        });
    }

    /** Hears of something that may never happen. */
    <T> void whenever(CompletionStage<T> happens, Consumer<T> then) {
        var unused = happens.thenAccept(value -> checked(() -> then.accept(value)));
    }

    /** If the simulation's own code fails here, a future would keep it to itself. */
    void checked(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            failure = failure == null ? e : failure;
        }
    }

    /** Behind what futures wrap it in. */
    @Nullable
    Throwable causeOf(@Nullable Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    /** Whether it runs, and all that must be answered is. */
    boolean isIdle() {
        return unanswered == 0 && !process.isPaused();
    }

    /** The session that it had last. */
    long session() {
        return session;
    }

    void attached(long id) {
        session = id;
    }

    // What the client has of the world.

    @Override
    public boolean offer(Runnable task) {
        if (!running) {
            throw new IllegalStateException("nothing happens to this process");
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
            throw new IllegalStateException("four bytes are an address", e);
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
        later(dice.between(1, HOP_MAX_MS), () -> {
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

    /** The server of its connection, or null. */
    @Nullable
    SimNode server() {
        return socket == null ? null : socket.server();
    }

    void closed(ClientSocket gone) {
        if (socket == gone) {
            socket = null;
        }
    }

    /** The connection breaks, as far as this end knows. */
    void disconnect() {
        if (socket != null) {
            socket.reset();
        }
    }

    /**
     * An event has been told: in some processes the connection often breaks before the next one, of the same
     * transaction maybe.
     */
    void onEvent() {
        if (eventsPerLoss > 0 && !ended && dice.oneIn(eventsPerLoss)) {
            disconnect();
        }
    }

    /** After one event of so many its connection breaks. */
    void loseConnectionAfterEvents(int events) {
        eventsPerLoss = events;
    }

    /** It loses no connection for no reason any more. */
    void endFaults() {
        ended = true;
    }

    /** Nothing gets to these servers any more, and nothing from them; nobody is told. */
    void cutFrom(List<SimNode> unreachable) {
        cutFrom = unreachable;
        if (socket != null && unreachable.contains(socket.server())) {
            socket.sever();
        }
    }

    /** All that was done to it ends; others than these refuse it. */
    void heal(List<SimNode> reachable) {
        cutFrom = List.of();
        servers = reachable;
        reading.hurry();
        process.resume();
    }
}
