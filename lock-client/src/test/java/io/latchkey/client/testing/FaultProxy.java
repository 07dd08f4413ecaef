package io.latchkey.client.testing;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Sits between client and server, understands frames, and does what networks do. */
public final class FaultProxy implements AutoCloseable {
    public static final int DELETE = 2;
    public static final int EXISTS = 3;
    public static final int GET_DATA = 4;
    public static final int SET_DATA = 5;
    public static final int LIST = 8;
    public static final int MULTI = 14;
    public static final int CREATE = 15;
    public static final int CREATE_CONTAINER = 19;
    public static final int ACQUIRE = 1_001;
    public static final int TAKE_PERMITS = 1_003;

    private static final int UNIMPLEMENTED = -6;
    public static final int THROTTLED = -127;

    private static final int NOTHING = Integer.MIN_VALUE;
    /** Of a connect request as ZooKeeper knows it. */
    private static final int CONNECT_BYTES = 45;

    /** In place of a request's number. */
    private static final int EVENT = -1;

    private static final int PING = -2;

    private final ServerSocket listener;
    private final boolean framed;
    private volatile int serverPort;
    private final List<Pair> pairs = new CopyOnWriteArrayList<>();
    private final ReentrantLock guard = new ReentrantLock();
    private final Condition healed = guard.newCondition();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger events = new AtomicInteger();
    private final AtomicInteger pings = new AtomicInteger();
    private final AtomicInteger dropReplyTo = new AtomicInteger(NOTHING);
    private final AtomicInteger dropsLeft = new AtomicInteger();
    private final AtomicInteger dropRequest = new AtomicInteger(NOTHING);
    private final AtomicInteger refuseRequest = new AtomicInteger(NOTHING);
    private final AtomicInteger refusal = new AtomicInteger(UNIMPLEMENTED);
    private final AtomicInteger holdRequest = new AtomicInteger(NOTHING);
    private boolean black;
    private volatile boolean refusing;
    private volatile boolean hiding;
    private volatile boolean swallowing;
    private final AtomicBoolean cutsBehindEvent = new AtomicBoolean();

    public FaultProxy(int serverPort) {
        this(serverPort, true);
    }

    private FaultProxy(int serverPort, boolean framed) {
        this.framed = framed;
        this.serverPort = serverPort;
        try {
            this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        daemon("proxy-accept", this::acceptAll);
    }

    /**
     * Creates a proxy that forwards any TCP protocol. It supports only {@link #blackhole}, {@link #refuse}, {@link #cut}
     * and {@link #heal}.
     */
    public static FaultProxy forAnyProtocol(int serverPort) {
        return new FaultProxy(serverPort, false);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Lets the next request of this kind reach the server, swallows the reply, and cuts: done, but nobody is told. */
    public void dropNextReplyTo(int opcode) {
        dropNextRepliesTo(opcode, 1);
    }

    /** The same so many times in a row. */
    public void dropNextRepliesTo(int opcode, int times) {
        dropsLeft.set(times);
        dropReplyTo.set(opcode);
    }

    /** Cuts when the next request of this kind comes, before the server sees it. */
    public void dropNextRequest(int opcode) {
        dropRequest.set(opcode);
    }

    /**
     * Answers the next request of this kind as a server whose leader does not know it; nothing else may be under way.
     */
    public void refuseNext(int opcode) {
        refuseNext(opcode, UNIMPLEMENTED);
    }

    /** Answers the next request of this kind with that error; nothing else may be under way. */
    public void refuseNext(int opcode, int error) {
        refusal.set(error);
        refuseRequest.set(opcode);
    }

    /** From now on, servers are not told what new connections would like beside ZooKeeper's protocol. */
    public void hideExtension() {
        hiding = true;
    }

    /** Whether the ordered drops have happened. */
    public boolean dropped() {
        return dropReplyTo.get() == NOTHING && dropRequest.get() == NOTHING && refuseRequest.get() == NOTHING;
    }

    /** Nothing passes in either direction and nobody notices, until {@link #heal}. */
    public void blackhole() {
        guard.lock();
        try {
            black = true;
        } finally {
            guard.unlock();
        }
    }

    /**
     * Nothing passes any more from the next request of this kind on, until {@link #heal}; then it does, and all behind
     * it.
     */
    public void holdNextRequest(int opcode) {
        holdRequest.set(opcode);
    }

    /** Whether the request to be held has come. */
    public boolean held() {
        return holdRequest.get() == NOTHING;
    }

    /** Clients hear of no event any more. */
    public void swallowEvents() {
        swallowing = true;
    }

    /** New connections lead to another server. */
    public void leadTo(TestServer other) {
        serverPort = other.port();
    }

    /** Passes the next event on, and then nothing more of that connection. */
    public void cutBehindNextEvent() {
        cutsBehindEvent.set(true);
    }

    /** Closes every new connection at once. */
    public void refuse() {
        refusing = true;
    }

    /** All passes again, also a request that was to be held and has not come yet. */
    public void heal() {
        refusing = false;
        guard.lock();
        try {
            holdRequest.set(NOTHING);
            black = false;
            healed.signalAll();
        } finally {
            guard.unlock();
        }
    }

    /** Closes every connection. */
    public void cut() {
        pairs.forEach(Pair::close);
    }

    /** Requests seen so far, of all connections. */
    public int requests() {
        return requests.get();
    }

    /** Heartbeats seen so far, of all connections. */
    public int pings() {
        return pings.get();
    }

    /** Watch events seen so far, of all connections. */
    public int events() {
        return events.get();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                forward(listener.accept(), new byte[0]);
            } catch (IOException e) {
                // the server is down, or the proxy is closing: the client sees a closed connection
                continue;
            }
        }
    }

    /**
     * Forwards a connection, which another listener may have accepted. The connection is registered before any data
     * passes, so that {@link #cut} cannot miss it.
     *
     * @param alreadyRead the bytes that the caller has consumed; must be empty unless this proxy is {@link
     *     #forAnyProtocol}
     * @throws IOException if the server is down, in which case the connection is closed
     */
    public void forward(Socket client, byte[] alreadyRead) throws IOException {
        Pair pair;
        try {
            pair = new Pair(client, new Socket(InetAddress.getLoopbackAddress(), serverPort));
        } catch (IOException e) {
            client.close();
            throw e;
        }
        pairs.add(pair);
        if (refusing) { // looked at after it is in the list: who refuses and then cuts leaves none
            pair.close();
        } else {
            pair.start(alreadyRead);
        }
    }

    /** Unless somebody has healed it meanwhile. */
    private void hold(int opcode) {
        guard.lock();
        try {
            black |= holdRequest.get() == opcode; // before anybody sees it held
            holdRequest.compareAndSet(opcode, NOTHING);
        } finally {
            guard.unlock();
        }
    }

    private void passOrWait() {
        guard.lock();
        try {
            while (black) {
                healed.awaitUninterruptibly();
            }
        } finally {
            guard.unlock();
        }
    }

    private static void daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private final class Pair {
        private final Socket client;
        private final Socket server;
        private final Set<Integer> doomed = ConcurrentHashMap.newKeySet();
        private final CountDownLatch gone = new CountDownLatch(1);

        Pair(Socket client, Socket server) throws IOException {
            this.client = client;
            this.server = server;
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
        }

        void start(byte[] alreadyRead) {
            daemon("proxy-up", framed ? () -> pump(client, server, true) : () -> copy(alreadyRead, client, server));
            daemon("proxy-down", framed ? () -> pump(server, client, false) : () -> copy(new byte[0], server, client));
        }

        private void copy(byte[] alreadyRead, Socket from, Socket to) {
            byte[] buffer = new byte[16 << 10];
            try {
                if (alreadyRead.length > 0) {
                    passOrWait();
                    to.getOutputStream().write(alreadyRead);
                }
                for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                    passOrWait();
                    to.getOutputStream().write(buffer, 0, count);
                }
            } catch (IOException e) {
                // A reset ends the connection like an orderly close.
            }
            passOrWait(); // A black hole also hides that one end has closed.
            close();
        }

        private void pump(Socket from, Socket to, boolean up) {
            try (from;
                    to) {
                DataInputStream in = new DataInputStream(from.getInputStream());
                DataOutputStream out = new DataOutputStream(to.getOutputStream());
                boolean handshake = true;
                while (true) {
                    byte[] frame = new byte[in.readInt()];
                    in.readFully(frame);
                    passOrWait();
                    if (!up && swallowing && Frames.intAt(frame, 0) == EVENT) {
                        continue;
                    }
                    if (handshake && up && hiding && frame.length > CONNECT_BYTES) {
                        frame = Arrays.copyOf(frame, CONNECT_BYTES);
                    } else if (!handshake && !(up ? request(frame) : reply(frame))) {
                        return;
                    }
                    handshake = false;
                    if (up && refuseRequest.compareAndSet(Frames.intAt(frame, Integer.BYTES), NOTHING)) {
                        client.getOutputStream().write(Frames.withLength(Frames.refusal(frame, refusal.get())));
                    } else {
                        out.write(Frames.withLength(frame));
                    }
                    if (!up && Frames.intAt(frame, 0) == EVENT && cutsBehindEvent.compareAndSet(true, false)) {
                        client.shutdownOutput();
                        server.close();
                        gone.await(); // to close it now might take the event back
                        return;
                    }
                }
            } catch (IOException | InterruptedException e) {
                close();
            }
        }

        private boolean request(byte[] frame) {
            int opcode = Frames.intAt(frame, Integer.BYTES);
            if (Frames.intAt(frame, 0) > 0) {
                requests.incrementAndGet();
            } else if (Frames.intAt(frame, 0) == PING) {
                pings.incrementAndGet();
            }
            if (holdRequest.get() == opcode) {
                hold(opcode);
                passOrWait();
            }
            if (dropRequest.compareAndSet(opcode, NOTHING)) {
                return false;
            }
            if (dropReplyTo.get() == opcode) {
                doomed.add(Frames.intAt(frame, 0));
            }
            return true;
        }

        private boolean reply(byte[] frame) {
            if (Frames.intAt(frame, 0) == EVENT) {
                events.incrementAndGet();
            }
            if (doomed.contains(Frames.intAt(frame, 0))) {
                if (dropsLeft.decrementAndGet() == 0) {
                    dropReplyTo.set(NOTHING);
                }
                return false;
            }
            return true;
        }

        void close() {
            pairs.remove(this);
            gone.countDown();
            try {
                client.close();
                server.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        heal();
        cut();
    }
}
