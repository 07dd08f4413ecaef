package io.latchkey.zab.sim;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A link of limited bandwidth from the servers to some clients, whose connections share it equally. Its buffers accept
 * everything, like those of a proxy, so the servers receive no backpressure.
 */
final class SlowLink {
    private static final int SLICE_MS = 10;

    private final SimClock clock;
    private final int bytesPerMs;
    private final Map<SimConnection, ArrayDeque<Transfer>> waiting = new LinkedHashMap<>();
    private long carriedBytes;

    private static final class Transfer {
        final Runnable arrival;
        int remainingBytes;

        Transfer(int bytes, Runnable arrival) {
            this.remainingBytes = bytes;
            this.arrival = arrival;
        }
    }

    SlowLink(SimClock clock, int bytesPerMs) {
        this.clock = clock;
        this.bytesPerMs = bytesPerMs;
        clock.after(SLICE_MS, this::transmit);
    }

    long carriedBytes() {
        return carriedBytes;
    }

    void send(SimConnection connection, int bytes, Runnable arrival) {
        waiting.computeIfAbsent(connection, first -> new ArrayDeque<>()).add(new Transfer(bytes, arrival));
    }

    private void transmit() {
        waiting.entrySet()
                .removeIf(each -> each.getValue().isEmpty() || !each.getKey().reachesClient());
        waiting.forEach((connection, transfers) -> {
            int share = bytesPerMs * SLICE_MS / waiting.size();
            while (share > 0 && !transfers.isEmpty()) {
                Transfer first = transfers.element();
                int bytes = Math.min(share, first.remainingBytes);
                share -= bytes;
                carriedBytes += bytes;
                first.remainingBytes -= bytes;
                if (first.remainingBytes == 0) {
                    transfers.remove().arrival.run();
                } else {
                    connection.sendPartialFrame();
                }
            }
        });
        clock.after(SLICE_MS, this::transmit);
    }
}
