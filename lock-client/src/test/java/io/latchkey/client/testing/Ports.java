package io.latchkey.client.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Allocates free ports for servers that need their port before they start. The ports are below the ephemeral range.
 * Each test process claims a block and allocates from it round-robin, so that no test gets a port that another has been
 * assigned but has not bound yet.
 */
public final class Ports {
    private static final int LOWEST = 15_000;
    private static final int BLOCKS = 15;

    /** Enough that a port is not assigned again while a long test restarts the server that has it. */
    private static final int BLOCK_PORTS = 1_000;

    /** Bound to the block's first port for the lifetime of the process, which claims the block. */
    private static final ServerSocket CLAIM = claim();

    private static final AtomicInteger TAKEN = new AtomicInteger();

    private Ports() {}

    private static ServerSocket claim() {
        int first = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            ServerSocket claim = listen(LOWEST + (first + i) % BLOCKS * BLOCK_PORTS);
            if (claim != null) {
                return claim;
            }
        }
        throw new IllegalStateException("no block of ports is free from " + LOWEST + " on");
    }

    private static @Nullable ServerSocket listen(int port) {
        try {
            return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            return null; // the port is in use
        }
    }

    /** Returns a port that was just free and will not be assigned again soon. */
    public static int free() {
        return firstOf(1);
    }

    /** Returns the first of {@code count} consecutive free ports. */
    public static int firstOf(int count) {
        for (int i = 0; i < BLOCK_PORTS; i++) {
            int offset = 1 + TAKEN.getAndAdd(count) % (BLOCK_PORTS - 1);
            int first = CLAIM.getLocalPort() + offset;
            if (offset + count <= BLOCK_PORTS
                    && IntStream.range(first, first + count).allMatch(Ports::isFree)) {
                return first;
            }
        }
        throw new IllegalStateException("no free port in the block from " + CLAIM.getLocalPort() + " on");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket != null;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
