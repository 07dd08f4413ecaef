package io.latchkey.client.testing;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A frame-aware TCP proxy that injects network faults between client and server. */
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
    /** Size of a standard ZooKeeper connect request. */
    private static final int CONNECT_BYTES = 45;

    /** The xid of a watch event. */
    private static final int EVENT = -1;

    private static final int PING = -2;

    private final ServerSocket listener;
    private final boolean framed;
    private final @Nullable SlowLink link;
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
    private final AtomicInteger rejectRequest = new AtomicInteger(NOTHING);
    private final AtomicInteger rejectionCode = new AtomicInteger(UNIMPLEMENTED);
    private final AtomicInteger holdRequest = new AtomicInteger(NOTHING);
    private boolean blackholed;
    private volatile boolean refusingConnections;
    private volatile boolean hidingExtension;
    private volatile boolean swallowing;
    private volatile long nanosPerByte;
    private final AtomicBoolean cutsAfterEvent = new AtomicBoolean();

    public FaultProxy(int serverPort) {
        this(serverPort, true);
    }

    private FaultProxy(int serverPort, boolean framed) {
        this(serverPort, framed, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null);
    }

    private FaultProxy(int serverPort, boolean framed, InetSocketAddress address, @Nullable SlowLink link) {
        this.link = link;
        this.framed = framed;
        this.serverPort = serverPort;
        try {
            this.listener = new ServerSocket(address.getPort(), 50, address.getAddress());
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

    /** Like {@link #forAnyProtocol}, but listens at the given address, and sends all data over the link. */
    public static FaultProxy over(SlowLink link, InetSocketAddress address, int serverPort) {
        return new FaultProxy(serverPort, false, address, link);
    }

    public String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    /** Forwards the next request with this opcode, drops its response and disconnects, so the outcome is unknown. */
    public void dropNextReplyTo(int opcode) {
        dropNextRepliesTo(opcode, 1);
    }

    /** Like {@link #dropNextReplyTo}, for several consecutive requests. */
    public void dropNextRepliesTo(int opcode, int times) {
        dropsLeft.set(times);
        dropReplyTo.set(opcode);
    }

    /** Disconnects when the next request with this opcode arrives, without forwarding it. */
    public void dropNextRequest(int opcode) {
        dropRequest.set(opcode);
    }

    /**
     * Rejects the next request with this opcode like a server whose leader does not support it. No other request may be
     * in flight.
     */
    public void rejectNext(int opcode) {
        rejectNext(opcode, UNIMPLEMENTED);
    }

    /** Rejects the next request with this opcode with the given error. No other request may be in flight. */
    public void rejectNext(int opcode, int error) {
        rejectionCode.set(error);
        rejectRequest.set(opcode);
    }

    /** Strips the protocol extension from the connect requests of new connections. */
    public void hideExtension() {
        hidingExtension = true;
    }

    /** Returns whether all requested drops and rejections have happened. */
    public boolean dropped() {
        return dropReplyTo.get() == NOTHING && dropRequest.get() == NOTHING && rejectRequest.get() == NOTHING;
    }

    /** Silently holds all traffic in both directions until {@link #heal}. */
    public void blackhole() {
        guard.lock();
        try {
            blackholed = true;
        } finally {
            guard.unlock();
        }
    }

    /** Holds all traffic, starting with the next request with this opcode, until {@link #heal} forwards it. */
    public void holdNextRequest(int opcode) {
        holdRequest.set(opcode);
    }

    /** Returns whether the request to hold has arrived. */
    public boolean held() {
        return holdRequest.get() == NOTHING;
    }

    /** Limits each direction of each framed connection. */
    public void limitBandwidth(int bytesPerSecond) {
        nanosPerByte = 1_000_000_000L / bytesPerSecond;
    }

    /** Drops all watch events from now on. */
    public void dropEvents() {
        swallowing = true;
    }

    /** Routes new connections to another server. */
    public void routeTo(TestServer other) {
        serverPort = other.port();
    }

    /** Forwards the next watch event and then closes its connection. */
    public void cutAfterNextEvent() {
        cutsAfterEvent.set(true);
    }

    /** Closes every new connection immediately. */
    public void refuse() {
        refusingConnections = true;
    }

    /** Resumes forwarding, and cancels a hold whose request has not arrived yet. */
    public void heal() {
        refusingConnections = false;
        guard.lock();
        try {
            holdRequest.set(NOTHING);
            blackholed = false;
            healed.signalAll();
        } finally {
            guard.unlock();
        }
    }

    /** Closes every connection. */
    public void cut() {
        pairs.forEach(Pair::close);
    }

    /** Returns the number of requests so far, across all connections. */
    public int requests() {
        return requests.get();
    }

    /** Returns the number of pings so far, across all connections. */
    public int pings() {
        return pings.get();
    }

    /** Returns the number of watch events so far, across all connections. */
    public int events() {
        return events.get();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                if (link == null) {
                    forward(client, new byte[0]);
                } else {
                    daemon("proxy-connect", () -> forwardOver(link, client));
                }
            } catch (IOException e) {
                // the server is down, or the proxy is closing: the client sees a closed connection
                continue;
            }
        }
    }

    private void forwardOver(SlowLink slow, Socket client) {
        slow.connect();
        try {
            forward(client, new byte[0]);
        } catch (IOException e) {
            // The server is down, so the client sees a closed connection.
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
        // Checked after registration, so that close(), or refuse() and then cut(), leave no connection.
        if (refusingConnections || listener.isClosed()) {
            pair.close();
        } else {
            pair.start(alreadyRead);
        }
    }

    /** Starts the hold, unless the proxy was healed concurrently. */
    private void hold(int opcode) {
        guard.lock();
        try {
            blackholed |= holdRequest.get() == opcode; // before held() can return true
            holdRequest.compareAndSet(opcode, NOTHING);
        } finally {
            guard.unlock();
        }
    }

    private void passOrWait() {
        guard.lock();
        try {
            while (blackholed) {
                healed.awaitUninterruptibly();
            }
        } finally {
            guard.unlock();
        }
    }

    static void daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private final class Pair {
        private final Socket client;
        private final Socket server;
        private final Set<Integer> xidsToDrop = ConcurrentHashMap.newKeySet();
        private final CountDownLatch closed = new CountDownLatch(1);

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
            try (OutputStream out =
                    link == null ? to.getOutputStream() : link.to(to.getOutputStream(), to.equals(server))) {
                transfer(alreadyRead, from, out);
            } catch (IOException e) {
                // The connection was cut before it started.
            }
            close();
        }

        private void transfer(byte[] alreadyRead, Socket from, OutputStream out) {
            byte[] buffer = new byte[16 << 10];
            try {
                if (alreadyRead.length > 0) {
                    passOrWait();
                    out.write(alreadyRead);
                }
                for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                    passOrWait();
                    out.write(buffer, 0, count);
                }
            } catch (IOException e) {
                // A reset ends the connection like an orderly close.
            }
            passOrWait(); // A black hole also hides that one end has closed.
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
                    LockSupport.parkNanos(nanosPerByte * frame.length);
                    passOrWait();
                    if (!up && swallowing && Frames.intAt(frame, 0) == EVENT) {
                        continue;
                    }
                    if (handshake && up && hidingExtension && frame.length > CONNECT_BYTES) {
                        frame = Arrays.copyOf(frame, CONNECT_BYTES);
                    } else if (!handshake && !(up ? request(frame) : reply(frame))) {
                        return;
                    }
                    handshake = false;
                    if (up && rejectRequest.compareAndSet(Frames.intAt(frame, Integer.BYTES), NOTHING)) {
                        client.getOutputStream()
                                .write(Frames.withLength(Frames.errorResponse(frame, rejectionCode.get())));
                    } else {
                        out.write(Frames.withLength(frame));
                    }
                    if (!up && Frames.intAt(frame, 0) == EVENT && cutsAfterEvent.compareAndSet(true, false)) {
                        client.shutdownOutput();
                        server.close();
                        closed.await(); // closing now could discard the event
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
                xidsToDrop.add(Frames.intAt(frame, 0));
            }
            return true;
        }

        private boolean reply(byte[] frame) {
            if (Frames.intAt(frame, 0) == EVENT) {
                events.incrementAndGet();
            }
            if (xidsToDrop.contains(Frames.intAt(frame, 0))) {
                if (dropsLeft.decrementAndGet() == 0) {
                    dropReplyTo.set(NOTHING);
                }
                return false;
            }
            return true;
        }

        void close() {
            pairs.remove(this);
            closed.countDown();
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
