package io.latchkey.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP relay on loopback whose connections share a limited bandwidth from the server to the clients. */
final class ThrottledRelay implements AutoCloseable {
    private static final int CHUNK_BYTES = 8 << 10;
    private static final int BACKLOG = 1_000;

    /** Unused time that the link may make up for, because threads oversleep. */
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final InetSocketAddress server;
    private final double bytesPerSecond;
    private final ServerSocket listener = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicLong busyUntilNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong carriedBytes = new AtomicLong();
    private volatile boolean down;

    ThrottledRelay(InetSocketAddress server, double bytesPerSecond) throws IOException {
        this.server = server;
        this.bytesPerSecond = bytesPerSecond;
        threads.execute(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Returns the bytes sent to the clients since the last call. */
    long takeCarriedBytes() {
        return carriedBytes.getAndSet(0);
    }

    /** Closes all connections, and rejects new ones until {@link #repair}. */
    void fail() throws IOException {
        down = true;
        for (Socket each : sockets) {
            each.close();
        }
    }

    void repair() {
        down = false;
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                Socket near = listener.accept();
                if (down) {
                    near.close();
                } else {
                    Socket far = new Socket(server.getHostString(), server.getPort());
                    threads.execute(() -> copy(near, far, false));
                    threads.execute(() -> copy(far, near, true));
                }
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void copy(Socket from, Socket to, boolean limited) {
        sockets.add(from);
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int bytes = in.read(chunk); bytes > 0; bytes = in.read(chunk)) {
                if (limited) {
                    awaitTransfer(bytes);
                }
                to.getOutputStream().write(chunk, 0, bytes);
            }
        } catch (IOException closed) {
            // Both ends see the connection close, as on a real link.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            sockets.remove(from);
        }
    }

    private void awaitTransfer(int bytes) throws InterruptedException {
        long now = System.nanoTime();
        long nanos = (long) (bytes * 1e9 / bytesPerSecond);
        TimeUnit.NANOSECONDS.sleep(
                busyUntilNanos.updateAndGet(until -> Math.max(until, now - BURST_NANOS) + nanos) - now);
        carriedBytes.addAndGet(bytes);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        fail();
        threads.shutdownNow();
    }
}
