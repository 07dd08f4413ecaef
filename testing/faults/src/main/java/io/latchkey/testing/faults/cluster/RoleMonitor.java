package io.latchkey.testing.faults.cluster;

import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.RoleChange;
import io.latchkey.testing.faults.history.RoleChange.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Polls each server's role with the {@code srvr} command, and records the changes. Thread-safe. */
final class RoleMonitor implements AutoCloseable {
    private static final int INTERVAL_MS = 250;
    private static final int TIMEOUT_MS = 1_000;

    /**
     * @param since when the server first reported this role
     * @param polled when the latest poll started
     */
    private record Status(int server, Role role, long since, long polled) {}

    private final History history;
    private final Map<Integer, Status> statuses = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    RoleMonitor(History history) {
        this.history = history;
    }

    /** Uses one thread per server, so that a paused server does not delay the polls of the others. */
    void watch(int server, int port) {
        Thread thread = new Thread(() -> pollUntilClosed(server, port), "role-" + server);
        thread.setDaemon(true);
        thread.start();
    }

    private void pollUntilClosed(int server, int port) {
        try {
            do {
                long polled = history.now();
                Role role = poll(port);
                Status last = statuses.get(server);
                if (last == null || last.role != role) {
                    history.add(new RoleChange(server, polled, role));
                }
                long since = last != null && last.role == role ? last.since : polled;
                statuses.put(server, new Status(server, role, since, polled));
            } while (!closed.await(INTERVAL_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Role poll(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (response.contains("Mode: leader")) {
                return Role.LEADER;
            }
            return response.contains("Mode: follower") ? Role.FOLLOWER : Role.NO_QUORUM;
        } catch (IOException _) {
            return Role.UNREACHABLE;
        }
    }

    Optional<Integer> leader() {
        return statuses.values().stream()
                .filter(status -> status.role == Role.LEADER)
                .max(Comparator.comparingLong(Status::since))
                .map(Status::server);
    }

    boolean isServing(int server, long since) {
        Status status = statuses.get(server);
        return status != null && status.polled > since && (status.role == Role.LEADER || status.role == Role.FOLLOWER);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
