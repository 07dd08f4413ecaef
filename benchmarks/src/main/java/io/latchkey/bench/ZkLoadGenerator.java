package io.latchkey.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** Closed-loop ZooKeeper protocol clients: each sends its next request when the previous one completes. */
final class ZkLoadGenerator extends LoadGenerator implements BenchConnection.Listener {
    private static final long PING_EVERY_NANOS = 5_000_000_000L;
    /** The capacity of ZooKeeper's accept queue. Each connection beyond it waits a second. */
    private static final int CONNECTING_MAX = 50;
    /** The tag of {@link #call}, which workloads must not use. */
    private static final int CALL = -1;

    private final Selector selector;
    private final Workload workload;
    private final List<BenchConnection> clients = new ArrayList<>();
    private boolean failed;
    private long pingedAt = System.nanoTime();
    private boolean mayFail;
    private @Nullable ByteBuffer response;

    private ZkLoadGenerator(Workload workload) throws IOException {
        super(workload.name());
        this.selector = Selector.open();
        this.workload = workload;
    }

    /** Connects the workload's clients, spread evenly over the servers, and prepares the workload. */
    static ZkLoadGenerator open(List<InetSocketAddress> servers, Workload workload) throws IOException {
        ZkLoadGenerator loop = new ZkLoadGenerator(workload);
        try {
            while (loop.clients.size() < workload.clients()) {
                loop.connectSome(servers);
            }
            workload.prepare(loop, loop.clients);
            return loop;
        } catch (IOException e) {
            loop.failed = true;
            loop.close();
            throw e;
        }
    }

    private void connectSome(List<InetSocketAddress> servers) throws IOException {
        int first = clients.size();
        int end = Math.min(workload.clients(), first + CONNECTING_MAX);
        for (int i = first; i < end; i++) {
            clients.add(new BenchConnection(i, servers.get(i % servers.size()), workload.extended(), this));
        }
        for (BenchConnection c : clients.subList(first, end)) {
            c.awaitSession(selector);
        }
    }

    @Override
    void sendAll() throws IOException {
        for (BenchConnection c : clients) {
            top(c);
        }
    }

    @Override
    boolean isQuiet() {
        return workload.isOver() && clients.stream().allMatch(c -> c.outstanding() == 0);
    }

    @Override
    void poll(long waitMs) throws IOException {
        selector.select(waitMs);
        for (SelectionKey key : selector.selectedKeys()) {
            BenchConnection c = (BenchConnection) key.attachment();
            if (key.isReadable()) {
                c.onReadable();
            }
            if (!c.ended()) {
                top(c);
            }
        }
        selector.selectedKeys().clear();
        long now = System.nanoTime();
        if (isRunning() && now - pingedAt > PING_EVERY_NANOS) {
            pingedAt = now;
            for (BenchConnection c : clients) {
                c.ping();
                c.flush();
            }
        }
    }

    private void top(BenchConnection c) throws IOException {
        int before = -1;
        while (isRunning() && c.outstanding() < workload.depth() && c.outstanding() != before) {
            before = c.outstanding();
            workload.issue(this, c);
        }
        c.flush();
    }

    /** Lets a client other than the one being handled send a request. */
    void wake(BenchConnection other) throws IOException {
        top(other);
    }

    /** Sends one request and waits for its response. For setup only. */
    ByteBuffer call(BenchConnection client, byte[] frame) throws IOException {
        client.send(CALL, frame);
        client.flush();
        response = null;
        pollUntil(() -> response != null, "an answer");
        if (response == null) {
            throw new IllegalStateException("no response after waiting for one");
        }
        return response;
    }

    /** Sends a setup request that may fail because another client has already performed it. */
    void callIgnoringErrors(BenchConnection client, byte[] frame) throws IOException {
        mayFail = true;
        try {
            call(client, frame);
        } finally {
            mayFail = false;
        }
    }

    @Override
    public void onReply(BenchConnection connection, BenchConnection.Request request, int error, ByteBuffer body)
            throws IOException {
        if (error != 0 && !mayFail) {
            throw new IOException(
                    workload.name() + ": the server returned error " + error + " " + KeeperException.Code.get(error));
        }
        if (request.tag() == CALL) {
            response = ByteBuffer.allocate(body.remaining()).put(body).flip();
        } else {
            workload.onReply(this, connection, request, body);
        }
    }

    @Override
    public void onEvent(BenchConnection connection) throws IOException {
        workload.onEvent(this, connection);
    }

    /** Deletes the workload's data and closes the sessions, unless the target has failed. */
    @Override
    public void close() throws IOException {
        try (selector) {
            if (!failed) {
                workload.cleanUp(this, clients);
                for (BenchConnection c : clients) {
                    c.closeSession();
                }
                pollUntil(() -> clients.stream().allMatch(BenchConnection::ended), "the end of the sessions");
            }
        } finally {
            for (BenchConnection c : clients) {
                c.close();
            }
        }
    }
}
