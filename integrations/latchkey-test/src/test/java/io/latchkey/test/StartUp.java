package io.latchkey.test;

import io.latchkey.client.LockClient;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Starts servers in a fresh JVM, and prints the time until they serve and until a client acquires its first lock.
 * Arguments: the number of starts and the number of servers.
 */
final class StartUp {
    private static final Duration SESSION_TIMEOUT = Duration.ofMinutes(2);

    private StartUp() {}

    public static void main(String[] args) throws Exception {
        int servers = Integer.parseInt(args[1]);
        for (int run = 1; run <= Integer.parseInt(args[0]); run++) {
            long start = System.nanoTime();
            try (LatchkeyServer server =
                    LatchkeyServer.builder().servers(servers).start()) {
                long started = System.nanoTime();
                // with default JVM flags, JIT compilation can stall a busy machine for longer than the default session
                // timeout
                LockClient client = server.lockClient("first", options -> options.sessionTimeout(SESSION_TIMEOUT));
                client.lock("first").acquire().close();
                long locked = System.nanoTime();
                System.out.println("start " + run + ": serving after " + millis(started - start)
                        + " ms, first lock after " + millis(locked - start) + " ms");
            }
        }
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
