package io.latchkey.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A process that opens sessions on one server on command, and then behaves like idle clients: it pings, and resumes a
 * session on another server when its connection is lost. It is a separate process because of the per-process
 * connection limit.
 */
final class SessionHolder implements BenchConnection.Listener {
    static final String READY = "ready";
    static final String OPEN = "open";

    /** The number of concurrent session requests, which keeps the servers busy. */
    private static final int CONCURRENT_CONNECTS = 500;
    /** A third of the session timeout, as in ZooKeeper's client. */
    private static final long PING_EVERY_NANOS = 10_000_000_000L;

    private static final int STEP_MS = 50;

    private final List<InetSocketAddress> servers;
    private final Selector selector;
    /** By connection ID. Null while a session is disconnected, and after it has expired. */
    private final List<@Nullable BenchConnection> sessions = new ArrayList<>();

    private final Deque<BenchConnection> disconnected = new ArrayDeque<>();
    private long pingedAt = System.nanoTime();
    private int nextToPing;
    private int nextServer;
    private int responses;

    private SessionHolder(List<InetSocketAddress> servers, Selector selector) {
        this.servers = servers;
        this.selector = selector;
    }

    /**
     * Prints {@link #READY}, and after the first line of input {@link #OPEN}. After a second line, it prints how many
     * sessions are still alive, and exits.
     *
     * @param args the number of warm-up sessions, the number of sessions to keep, the port of their server, and the
     *     ports of the other servers
     */
    public static void main(String[] args) throws IOException {
        List<InetSocketAddress> servers = Arrays.stream(args)
                .skip(2)
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port)))
                .toList();
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        try (Selector selector = Selector.open()) {
            SessionHolder holder = new SessionHolder(servers, selector);
            for (int i = 0; i < Integer.parseInt(args[0]); i += CONCURRENT_CONNECTS) {
                holder.openAndClose();
            }
            System.out.println(READY);
            if (orders.readLine() != null) {
                holder.hold(Integer.parseInt(args[1]), orders);
            }
        }
    }

    private void openAndClose() throws IOException {
        List<BenchConnection> opened = open(CONCURRENT_CONNECTS);
        for (BenchConnection each : opened) {
            each.closeSession();
        }
        while (!opened.stream().allMatch(BenchConnection::ended)) {
            BenchConnection.readAll(selector, STEP_MS);
        }
        for (BenchConnection each : opened) {
            each.close();
        }
    }

    private List<BenchConnection> open(int count) throws IOException {
        List<BenchConnection> opened = new ArrayList<>();
        while (opened.size() < count) {
            opened.add(new BenchConnection(sessions.size() + opened.size(), servers.get(0), false, this));
        }
        for (BenchConnection each : opened) {
            each.awaitSession(selector);
        }
        return opened;
    }

    private void hold(int count, BufferedReader orders) throws IOException {
        while (sessions.size() < count) {
            sessions.addAll(open(Math.min(CONCURRENT_CONNECTS, count - sessions.size())));
            keepAlive(1);
        }
        watchRoot();
        System.out.println(OPEN);
        // The input also ends when the tool exits.
        CompletableFuture<?> order =
                CompletableFuture.supplyAsync(() -> orders.lines().findFirst(), Thread::startVirtualThread);
        while (!order.isDone()) {
            keepAlive(disconnected.isEmpty() ? STEP_MS : 1);
        }
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BenchConnection.SESSION_TIMEOUT_MS);
        int alive = watchRoot();
        while (!disconnected.isEmpty() && System.nanoTime() < deadline) {
            keepAlive(1);
            alive = disconnected.isEmpty() ? watchRoot() : alive;
        }
        System.out.println(alive);
    }

    /** Returns the number of sessions that registered a watch. */
    private int watchRoot() throws IOException {
        awaitResponses();
        responses = 0;
        for (BenchConnection each : sessions) {
            if (each != null) {
                each.send(0, ZkRequestFrames.watchData("/"));
                flush(each);
            }
        }
        awaitResponses();
        return responses;
    }

    private void awaitResponses() throws IOException {
        while (sessions.stream().anyMatch(each -> each != null && each.outstanding() > 0)) {
            poll(STEP_MS);
        }
    }

    private void keepAlive(int waitMs) throws IOException {
        ping();
        poll(waitMs);
        resume();
    }

    /** Pings the sessions in rotation, spread evenly over time. */
    private void ping() throws IOException {
        long now = System.nanoTime();
        long due = Math.min(sessions.size(), (now - pingedAt) * sessions.size() / PING_EVERY_NANOS);
        pingedAt = due == 0 ? pingedAt : now;
        for (long i = 0; i < due; i++) {
            nextToPing = (nextToPing + 1) % sessions.size();
            BenchConnection each = sessions.get(nextToPing);
            if (each != null) {
                each.ping();
                flush(each);
            }
        }
    }

    private void flush(BenchConnection connection) throws IOException {
        try {
            connection.flush();
        } catch (IOException lost) {
            onDisconnect(connection);
        }
    }

    /** Waits the whole time, because reading each response as it arrives would take CPU time from the servers. */
    private void poll(int waitMs) throws IOException {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(waitMs));
        while (selector.selectNow() > 0) {
            for (SelectionKey key : selector.selectedKeys()) {
                BenchConnection connection = (BenchConnection) key.attachment();
                try {
                    connection.onReadable();
                } catch (IOException lost) {
                    onDisconnect(connection);
                }
            }
            selector.selectedKeys().clear();
        }
    }

    private void onDisconnect(BenchConnection connection) throws IOException {
        connection.close();
        sessions.set(connection.id, null);
        disconnected.add(connection);
    }

    /** Resumes a batch of sessions on the servers in rotation, and registers their watches again. */
    private void resume() throws IOException {
        List<BenchConnection> attempts = new ArrayList<>();
        for (int i = Math.min(CONCURRENT_CONNECTS, disconnected.size()); i > 0; i--) {
            BenchConnection lost = disconnected.remove();
            nextServer = (nextServer + 1) % servers.size();
            try {
                attempts.add(lost.resumeOn(servers.get(nextServer)));
            } catch (IOException serverDown) {
                disconnected.add(lost);
            }
        }
        for (BenchConnection attempt : attempts) {
            try {
                attempt.awaitSession(selector);
                sessions.set(attempt.id, attempt);
                attempt.send(0, ZkRequestFrames.watchData("/"));
                attempt.flush();
            } catch (BenchConnection.SessionRefusedException expired) {
                attempt.close();
            } catch (IOException notServing) {
                onDisconnect(attempt);
            }
        }
    }

    @Override
    public void onReply(BenchConnection connection, BenchConnection.Request request, int error, ByteBuffer body) {
        responses += error == 0 ? 1 : 0;
    }

    @Override
    public void onEvent(BenchConnection connection) {
        throw new IllegalStateException("received an unexpected event");
    }
}
