package io.latchkey.server.zk;

import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.Reservation;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Applies the memory limits to the connections of one event loop of the client port. A connection that needs more
 * buffer memory than is available waits here, and stalled connections are closed when others need their memory.
 * Confined to the event loop.
 */
final class LoopMemory {
    private static final int RESUMED_AT_ONCE = 64;

    /** The memory of the largest request with the default settings. */
    private static final long DEFAULT_REQUEST_BYTES = RequestSequencer.COPIES * (1L << 20);

    final MemoryLedger ledger;
    private final Executor loop;
    private final Set<ZkConnection> waiting = new LinkedHashSet<>();

    /** The large values that queued frames refer to. Each value is charged once. */
    private final IdentityHashMap<byte[], SharedPayload> payloads = new IdentityHashMap<>();

    /** The connections that were admitted with a large request that is not answered yet. */
    private final Set<ZkConnection> admitted = new HashSet<>();

    private boolean resumeScheduled;

    private static final class SharedPayload {
        final Reservation memory;
        int references;

        SharedPayload(Reservation memory) {
            this.memory = memory;
        }
    }

    LoopMemory(MemoryLedger ledger, Executor loop) {
        this.ledger = ledger;
        this.loop = loop;
    }

    void retain(byte[] payload) {
        payloads.computeIfAbsent(payload, bytes -> new SharedPayload(ledger.responses.reserve(bytes.length)))
                .references++;
    }

    void release(byte[] payload) {
        SharedPayload shared = Objects.requireNonNull(payloads.get(payload));
        if (--shared.references == 0) {
            payloads.remove(payload);
            shared.memory.close();
        }
    }

    /**
     * Whether a connection may read the rest of a large request. One request at a time always may, so that partial
     * requests cannot block each other.
     */
    boolean tryAdmit(ZkConnection connection, long bytes) {
        // One request of many MiB per event loop would exceed the account several times over.
        boolean mayOverdraw = bytes <= DEFAULT_REQUEST_BYTES || !ledger.requests.isUnderPressure();
        boolean fits = (admitted.isEmpty() && mayOverdraw) || ledger.requests.hasCapacity(bytes);
        if (fits) {
            admitted.add(connection);
        }
        return fits;
    }

    /** Reports that the large requests of a connection are answered or discarded. */
    void completed(ZkConnection connection) {
        admitted.remove(connection);
        freed();
    }

    /** Calls {@link ZkConnection#resume} when memory may be available again. */
    void await(ZkConnection connection) {
        waiting.add(connection);
    }

    void forget(ZkConnection connection) {
        waiting.remove(connection);
    }

    /** Reports that a connection of this loop has released memory. */
    void freed() {
        if (!waiting.isEmpty() && !resumeScheduled) {
            resumeScheduled = true;
            loop.execute(() -> {
                resumeScheduled = false;
                resume(RESUMED_AT_ONCE);
            });
        }
    }

    private void resume(int max) {
        for (ZkConnection connection : waiting.stream().limit(max).toList()) {
            if (connection.mayResume() && waiting.remove(connection)) {
                connection.resume();
            }
        }
    }

    /** Runs periodically. It also notices memory that other loops and ports have released. */
    void sweep(Supplier<List<ZkConnection>> connections, int intervalMs) {
        if (ledger.sendBuffers.isUnderPressure()
                || ledger.responses.isUnderPressure()
                || ledger.requests.isUnderPressure()) {
            connections.get().forEach(connection -> connection.memory.closeIfStalled(intervalMs));
        } else {
            List.copyOf(admitted).forEach(connection -> connection.memory.closeIfStalled(intervalMs));
        }
        resume(Integer.MAX_VALUE);
    }
}
