package io.latchkey.client.testing;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The latency and the bandwidth of a network link, for a {@link FaultProxy}. All of its connections share the bandwidth
 * of each direction. It loses no packets, and has no congestion control.
 */
public final class SlowLink {
    /** The writes in transit on one connection, beyond which the sender blocks. */
    private static final int WINDOW = 256;

    private record Packet(long arrivalNanos, byte[] bytes) {}

    private final long roundTripNanos;
    private final double nanosPerByte;
    private final AtomicLong upBusyUntil = new AtomicLong(System.nanoTime());
    private final AtomicLong downBusyUntil = new AtomicLong(System.nanoTime());

    public SlowLink(Duration roundTrip, int megabitsPerSecond) {
        roundTripNanos = roundTrip.toNanos();
        nanosPerByte = Byte.SIZE * 1e3 / megabitsPerSecond;
    }

    /** Returns one direction of a new connection. Closing it waits until the data in transit has arrived. */
    public OutputStream to(OutputStream receiver, boolean up) {
        Direction direction = new Direction(up ? upBusyUntil : downBusyUntil);
        FaultProxy.daemon("slow-link", () -> direction.deliver(receiver));
        return direction;
    }

    /** Waits for as long as a TCP handshake takes. */
    void connect() {
        waitUntil(System.nanoTime() + roundTripNanos);
    }

    private static void waitUntil(long nanoTime) {
        for (long left; (left = nanoTime - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(left);
        }
    }

    private final class Direction extends OutputStream {
        /** An empty packet ends the stream. */
        private final BlockingQueue<Packet> inTransit = new ArrayBlockingQueue<>(WINDOW);

        private final CompletableFuture<Void> delivered = new CompletableFuture<>();
        private final AtomicLong busyUntil;

        Direction(AtomicLong busyUntil) {
            this.busyUntil = busyUntil;
        }

        @Override
        public void write(int value) throws IOException {
            send(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0) {
                send(Arrays.copyOfRange(bytes, offset, offset + length));
            }
        }

        @Override
        public void close() throws IOException {
            send(new byte[0]);
            delivered.join();
        }

        private void send(byte[] bytes) throws IOException {
            long now = System.nanoTime();
            long sent = busyUntil.updateAndGet(until -> Math.max(until, now) + (long) (bytes.length * nanosPerByte));
            try {
                inTransit.put(new Packet(sent + roundTripNanos / 2, bytes));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
            waitUntil(sent); // Connections take turns.
        }

        private void deliver(OutputStream receiver) {
            for (boolean open = true; open; ) {
                try {
                    Packet packet = inTransit.take();
                    waitUntil(packet.arrivalNanos());
                    open = packet.bytes().length > 0;
                    receiver.write(packet.bytes());
                } catch (IOException e) {
                    // The receiver has closed. The other direction reports that, after its own data in transit.
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    break;
                }
            }
            delivered.complete(null);
        }
    }
}
