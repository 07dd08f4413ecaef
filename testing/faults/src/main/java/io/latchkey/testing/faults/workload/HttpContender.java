package io.latchkey.testing.faults.workload;

import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.HolderKind;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Acquires a lock with a new HTTP lease, and relies on it for the TTL after sending each successful acquire or
 * keep-alive. A silent holder then abandons the lease and immediately requests the lock with the next one, so that a
 * successor observes the expiry.
 */
final class HttpContender implements Worker {
    private static final int TTL_MS_MIN = 1_000;
    private static final int TTL_MS_MAX = 2_500;
    private static final int WAIT_MS = 4_000;
    private static final int KEEP_ALIVES_PER_TTL = 3;
    private static final Duration HOLD_MAX = Duration.ofSeconds(8);

    /** The leader expires a session up to this long after its TTL, so a late keep-alive races with the expiry. */
    private static final Duration EXPIRY_WINDOW = Duration.ofMillis(250);

    /** A keep-alive that takes longer was probably delayed by a fault. */
    private static final Duration SLOW = Duration.ofMillis(100);

    private record Lease(String id, long ttlNanos) {}

    private final String client;
    private final String lock;
    private final LeaseApi api;
    private final History history;
    private final Random random;

    HttpContender(String client, String lock, LeaseApi api, History history, Random random) {
        this.client = client;
        this.lock = lock;
        this.api = api;
        this.history = history;
        this.random = random;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        api.chooseServer();
        int ttlMs = random.nextInt(TTL_MS_MIN, TTL_MS_MAX);
        String id = api.send("POST", "leases", Map.of("ttlMs", ttlMs))
                .body()
                .path("lease")
                .asText();
        Lease lease = new Lease(id, TimeUnit.MILLISECONDS.toNanos(ttlMs));
        LeaseApi.Response grant =
                api.send("POST", "locks/acquire/" + lock, Map.of("lease", id, "attempt", "only", "waitMs", WAIT_MS));
        if (grant.status() == LeaseApi.GONE) {
            return false;
        }
        String token = grant.body().path("token").asText();
        ObservedHold hold = new ObservedHold(history, client, lock, Long.parseLong(token));
        hold.extendTo(grant.sent() + lease.ttlNanos());
        boolean releases = false;
        try {
            // The wait for the lock may have used up the TTL.
            if (keepAlive(lease, hold)) {
                if (HolderKind.of(lock) == HolderKind.SILENT_HTTP) {
                    renewUntilSilent(lease, hold);
                } else {
                    releases = renewUntilDone(lease, hold);
                }
            }
        } finally {
            hold.finish(!releases);
        }
        if (releases) {
            api.send("POST", "locks/release/" + lock, Map.of("lease", id, "token", token));
        }
        return true;
    }

    /** Returns false if the lease was lost. */
    private boolean renewUntilDone(Lease lease, ObservedHold hold) throws IOException, InterruptedException {
        long nanos = random.nextLong(HOLD_MAX.toNanos());
        while (hold.age() < nanos) {
            TimeUnit.NANOSECONDS.sleep(lease.ttlNanos() / KEEP_ALIVES_PER_TTL);
            if (!keepAlive(lease, hold)) {
                return false;
            }
        }
        return true;
    }

    /** Stops after a random keep-alive, and always after one that was late or slow. Each may use another server. */
    private void renewUntilSilent(Lease lease, ObservedHold hold) throws IOException, InterruptedException {
        while (true) {
            boolean late = random.nextInt(5) == 0;
            TimeUnit.NANOSECONDS.sleep(
                    late
                            ? hold.deadline() - history.now() + random.nextLong(EXPIRY_WINDOW.toNanos())
                            : lease.ttlNanos() / KEEP_ALIVES_PER_TTL);
            api.chooseServer();
            long sent = history.now();
            if (!keepAlive(lease, hold) || late || history.now() - sent > SLOW.toNanos() || random.nextBoolean()) {
                return;
            }
        }
    }

    /** Returns whether the lease still holds the lock, and extends the deadline if it does. */
    private boolean keepAlive(Lease lease, ObservedHold hold) throws IOException, InterruptedException {
        LeaseApi.Response response = api.send("PUT", "leases/" + lease.id() + "/keep-alive", Map.of());
        boolean held = response.body()
                .path("locks")
                .valueStream()
                .anyMatch(entry -> entry.path("token").asLong() == hold.token());
        if (held) {
            hold.extendTo(response.sent() + lease.ttlNanos());
        }
        return held;
    }
}
