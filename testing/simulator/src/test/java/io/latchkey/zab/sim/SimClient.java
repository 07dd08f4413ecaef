package io.latchkey.zab.sim;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.Xid;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A client of the plain ZooKeeper protocol that pipelines random requests, sets watches, moves between servers, stops
 * sending heartbeats and closes its sessions.
 */
final class SimClient implements SimConnection.Client {
    private static final int CHILDREN_CHANGED = 4;
    private static final int PADDING_BYTES_MAX = 6 << 10;
    private static final int OUTSTANDING_MAX = 3;
    private static final long SHARED_STREAM = -1;
    private static final String[] PATHS = {"/a", "/b", "/c", "/d", "/a/x", "/a/y", "/b/x"};
    private static final List<Op.Watch> WATCHES =
            List.of(Op.Watch.NONE, Op.Watch.NONE, Op.Watch.ONCE, Op.Watch.ONCE, Op.Watch.PERSISTENT);
    private static final CreateMode[] MODES = {
        CreateMode.PERSISTENT,
        CreateMode.PERSISTENT,
        CreateMode.EPHEMERAL,
        CreateMode.EPHEMERAL_SEQUENTIAL,
        CreateMode.PERSISTENT_SEQUENTIAL
    };

    private final Simulation sim;
    private final SimClock clock;
    private final SimRandom random;
    private final ReadSpeed readSpeed;
    private final ClientWatches watches;
    private final SimRandom recursiveRandom;
    private final boolean usesRecursiveWatches;
    private final int everyMs;
    private final int timeoutMs;
    private final ArrayDeque<Op> outstanding = new ArrayDeque<>();
    private final ArrayDeque<Long> pingsSentMs = new ArrayDeque<>(); // Of the unanswered pings.
    private @Nullable SimConnection connection;
    private long connectSentMs;
    private boolean connected;
    private long session;
    private byte[] password = new byte[16];
    private long seenZxid;
    private long respondedZxid; // Unlike seenZxid, it ignores events.
    private long lastOpZxid;
    private int lastXid;
    private long lastReceivedMs;
    private long silentUntilMs;
    private boolean working = true;
    private @Nullable SimNode lastServer;
    private List<SimNode> servers; // the servers that it tries
    private List<SimNode> cutFrom = List.of();

    /**
     * @param number selects this client's random stream
     */
    SimClient(Simulation sim, int number) {
        this.sim = sim;
        clock = sim.clock();
        servers = sim.nodes();
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.CLIENT, number);
        readSpeed = ReadSpeed.of(sim, number);
        watches = sim.clients().newWatches();
        recursiveRandom = SimRandom.of(sim.setup().seed(), SimRandom.Of.RECURSIVE, number);
        usesRecursiveWatches = SimRandom.of(sim.setup().seed(), SimRandom.Of.RECURSIVE, SHARED_STREAM)
                        .oneIn(2)
                && recursiveRandom.oneIn(2);
        everyMs = random.between(20, 300);
        timeoutMs = random.between(400, 3000);
    }

    void start() {
        actLater();
        pingLater();
    }

    private void actLater() {
        clock.after(random.between(1, everyMs), () -> {
            if (clock.nowMs() >= silentUntilMs) {
                act();
            }
            actLater();
        });
    }

    /** Sets whether the client sends new requests. Outstanding requests must still be answered. */
    void setWorking(boolean enabled) {
        working = enabled;
    }

    /** Returns whether its connection works. The client may not have noticed yet that it is severed. */
    boolean isConnected() {
        return connected && connection != null && !connection.isSevered();
    }

    boolean isWaiting() {
        return connected && !outstanding.isEmpty();
    }

    /** Returns the server that it is connected to, or null. */
    @Nullable
    SimNode server() {
        return connection == null ? null : connection.server();
    }

    /** Silently partitions the client from these servers. */
    void cutFrom(List<SimNode> servers) {
        cutFrom = servers;
        if (connection != null && servers.contains(connection.server())) {
            connection.sever();
            sim.rareStates().saw(RareState.CLIENT_SEVERED);
        }
    }

    /** Ends the client's faults, and limits it to the reachable servers. */
    void heal(List<SimNode> reachable) {
        cutFrom = List.of();
        servers = reachable;
        silentUntilMs = 0;
        readSpeed.hurry();
    }

    private void pingLater() {
        clock.after(timeoutMs / 4, () -> {
            SimConnection c = connection;
            if (c != null && clock.nowMs() - lastReceivedMs > timeoutMs) {
                drop(c); // the server is unresponsive
            } else if (c != null && connected && clock.nowMs() >= silentUntilMs && !random.oneIn(20)) {
                pingsSentMs.add(clock.nowMs());
                c.sendToServer(RequestFrames.frame(Xid.PING, OpCode.PING, out -> {}));
            }
            pingLater();
        });
    }

    private void act() {
        if (connection == null) {
            connect();
        } else if (connected && working) {
            if (outstanding.size() < OUTSTANDING_MAX && sim.mayRequest()) {
                send();
            }
            if (random.oneIn(100)) {
                drop(connection);
            } else if (random.oneIn(300)) {
                drop(connection);
                newSession(); // the old one is left to expire
            } else if (random.oneIn(300)) {
                silentUntilMs = clock.nowMs() + random.between(timeoutMs / 2, 2 * timeoutMs);
            }
        }
    }

    private void newSession() {
        watches.onNewSession();
        session = 0;
        seenZxid = 0;
        respondedZxid = 0;
        lastOpZxid = 0;
    }

    private void connect() {
        SimNode server = random.of(servers);
        SimConnection c = new SimConnection(sim, this, server, random, readSpeed);
        if (cutFrom.contains(server)) {
            c.sever();
        }
        connection = c;
        connected = false;
        lastReceivedMs = clock.nowMs();
        connectSentMs = clock.nowMs();
        if (session != 0) {
            boolean leaderless = sim.nodes().stream().noneMatch(SimNode::isLeading);
            sim.rareStates().sawIf(leaderless, RareState.SESSION_KNOCKS_IN_ELECTION);
            sim.rareStates()
                    .sawIf(server.isServing() && seenZxid > server.tree().zxid(), RareState.CLIENT_AHEAD);
        }
        c.sendToServer(RequestFrames.connect(seenZxid, timeoutMs, session, password));
        int handshakeTimeoutMs = random.between(timeoutMs, 2 * timeoutMs);
        clock.after(handshakeTimeoutMs, () -> {
            if (connection == c && !connected) {
                drop(c);
            }
        });
    }

    private void drop(SimConnection c) {
        c.abandon();
        onConnectionLost(c);
    }

    @Override
    public void onFrame(SimConnection c, byte[] frame) {
        lastReceivedMs = clock.nowMs();
        FieldReader in = ResponseFrames.open(frame);
        if (!connected) {
            onConnectResponse(c, in);
            return;
        }
        int xid = in.readInt();
        if (xid >= 0) {
            onResponse(c, xid, in);
            return;
        }
        long zxid = in.readLong();
        in.readInt(); // The error code.
        if (xid == Xid.EVENT) {
            onEvent(zxid, in);
        } else {
            if (xid == Xid.SET_WATCHES) {
                watches.onSet(zxid);
            } else if (xid == Xid.PING) {
                sim.leases().onAcknowledged(session, pingsSentMs.remove(), timeoutMs);
            }
            onShown(zxid);
        }
    }

    private void onConnectResponse(SimConnection c, FieldReader in) {
        in.readInt(); // Protocol version.
        if (in.readInt() <= 0) { // A timeout of 0 means that the session has expired.
            drop(c);
            newSession();
            return;
        }
        long id = in.readLong();
        password = Objects.requireNonNull(in.readBuffer());
        connected = true;
        sim.rareStates().sawIf(id == session && lastServer != c.server(), RareState.SESSION_MOVED);
        lastServer = c.server();
        session = id;
        sim.leases().onAcknowledged(session, connectSentMs, timeoutMs);
        List<ClientWatches.Watch> all = watches.all();
        if (all.isEmpty() && watches.recursive().isEmpty()) {
            watches.onSet(seenZxid);
            return;
        }
        c.sendToServer(RequestFrames.frame(Xid.SET_WATCHES, OpCode.SET_WATCHES2, out -> {
            out.writeLong(respondedZxid);
            out.writeStrings(paths(all, watch -> !watch.persistent() && watch.existed()));
            out.writeStrings(paths(all, watch -> !watch.persistent() && !watch.existed()));
            out.writeStrings(List.of()); // Child watches.
            out.writeStrings(paths(all, ClientWatches.Watch::persistent));
            out.writeStrings(watches.recursive());
        }));
    }

    private static List<String> paths(List<ClientWatches.Watch> all, Predicate<ClientWatches.Watch> filter) {
        return all.stream().filter(filter).map(ClientWatches.Watch::path).toList();
    }

    private void onEvent(long zxid, FieldReader in) {
        int type = in.readInt();
        in.readInt(); // The connection state.
        String path = in.readString();
        if (zxid < 0) {
            sim.rareStates().saw(RareState.WATCH_MISSED);
            watches.onMissedEvent(path);
        } else if (type != CHILDREN_CHANGED) { // Persistent watches also report children, which are not checked.
            boolean recursive = watches.isWatchedRecursively(path);
            sim.rareStates().saw(recursive ? RareState.RECURSIVE_FIRED : RareState.WATCH_FIRED);
            sim.rareStates().sawIf(recursive && watches.isWatched(path), RareState.RECURSIVE_BESIDE_OTHER);
            watches.onEvent(path, zxid);
            seenZxid = Math.max(seenZxid, zxid);
        }
    }

    private void onShown(long zxid) {
        watches.onShown(zxid);
        respondedZxid = Math.max(respondedZxid, zxid);
        seenZxid = Math.max(seenZxid, zxid);
    }

    @Override
    public void onConnectionLost(SimConnection c) {
        if (connection == c) {
            connection = null;
            connected = false;
            watches.onConnectionLost();
            pingsSentMs.clear();
            outstanding.clear(); // their outcome is unknown
        }
    }

    private void onResponse(SimConnection c, int xid, FieldReader in) {
        int expected = lastXid - outstanding.size() + 1;
        Op op = outstanding.poll();
        if (op == null || xid != expected) {
            throw new SimFailure("SessionOrder", "response " + xid + " arrived while " + expected + " was next");
        }
        ResponseFrames.decode(op, in);
        // A write may be acknowledged after later events and heartbeat responses, with the zxid of its transaction.
        sim.clients().onResponse(op, op.request == null ? seenZxid : lastOpZxid);
        lastOpZxid = op.zxid;
        onShown(op.zxid);
        watches.onRead(op);
        if (op.request instanceof Request.CloseSession && op.result.equals(Results.DONE)) {
            drop(c);
            newSession();
        }
    }

    private void send() {
        switch (random.below(12)) {
            case 0, 1, 2 -> send(read(watch()));
            case 3 -> {
                send(write(new Request.Sync()));
                Op read = read(Op.Watch.NONE);
                read.mustBeFresh = true;
                send(read);
            }
            case 4 -> {
                if (random.oneIn(20)) {
                    send(write(new Request.CloseSession(session)));
                    send(write(create(path(), CreateMode.EPHEMERAL))); // Must fail, because it follows the close.
                }
            }
            default -> send(write(request()));
        }
    }

    private Op read(Op.Watch watch) {
        OpCode type = switch (watch) {
            case NONE -> OpCode.GET_DATA;
            case ONCE -> random.oneIn(2) ? OpCode.GET_DATA : OpCode.EXISTS;
            case PERSISTENT, RECURSIVE -> OpCode.ADD_WATCH;
        };
        return Op.read(type, path(), watch, sim.clients().completed());
    }

    private Op write(Request request) {
        return Op.write(RequestFrames.typeOf(request), request, sim.clients().completed());
    }

    private Op.Watch watch() {
        Op.Watch watch = random.of(WATCHES);
        return watch == Op.Watch.PERSISTENT && usesRecursiveWatches && recursiveRandom.oneIn(2)
                ? Op.Watch.RECURSIVE
                : watch;
    }

    private void send(Op op) {
        SimConnection c = connection;
        if (c != null) {
            sim.countOperation();
            outstanding.add(op);
            c.sendToServer(RequestFrames.encode(++lastXid, op));
        }
    }

    private Request request() {
        return random.oneIn(6) ? multi() : op();
    }

    private Request multi() {
        List<Request> ops = new ArrayList<>();
        for (int i = random.between(1, 3); i >= 0; i--) {
            ops.add(random.oneIn(5) ? new Request.Check(path(), version()) : op());
        }
        return new Request.Multi(ops);
    }

    private Request op() {
        return switch (random.below(5)) {
            case 0, 1 -> create(path(), MODES[random.below(MODES.length)]);
            case 2 -> new Request.Delete(path(), version());
            default -> new Request.SetData(path(), data(), version());
        };
    }

    private Request create(String path, CreateMode mode) {
        String name = mode.sequential() ? path + "-" : path;
        return new Request.Create(name, data(), Acl.OPEN, mode);
    }

    private byte[] data() {
        byte[] number = Results.data(random.below(1 << 30));
        return sim.limits().hasDataLimit()
                ? Arrays.copyOf(number, number.length + random.below(PADDING_BYTES_MAX))
                : number;
    }

    private String path() {
        return PATHS[random.below(PATHS.length)];
    }

    private int version() {
        return random.oneIn(2) ? Request.ANY_VERSION : random.below(4);
    }
}
