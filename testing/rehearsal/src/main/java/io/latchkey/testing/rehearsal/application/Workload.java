package io.latchkey.testing.rehearsal.application;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.FencingToken;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The work of an application, which is the same in every language. It reads two keys, publishes one, takes turns with the other
 * applications on one lock and in one election, and holds a dedicated lock for as long as it runs.
 *
 * <p>It prints each observation as {@code @ KIND START END SUBJECT DETAIL}. Times are nanoseconds of Linux's monotonic
 * clock, which all processes share. Any other output is the log of the client library.
 */
public final class Workload {
    public static final String SHARED_LOCK = "orders/report";
    public static final String ELECTION = "dispatcher";
    public static final String PUBLISH = "publish";
    public static final String JOB = "orders/job";
    public static final int TICK_SECONDS = 6;

    private static final long CHECK_MILLIS = 50;
    private static final long REPEAT_MILLIS = 200;

    /** One call of the client library. */
    public interface Call {
        void run() throws Exception;
    }

    private Workload() {}

    /** Repeats the call on a new thread, and records its failures. */
    public static void repeat(String subject, Call call) {
        var unused = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> attempt(subject, call), 0, REPEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void attempt(String subject, Call call) {
        long start = System.nanoTime();
        try {
            call.run();
        } catch (Exception e) {
            record("FAILED", start, System.nanoTime(), subject, e);
        }
    }

    /** Publishes a key of the namespace {@code status} repeatedly. */
    public static void publish(ConfigClient client, String key) {
        repeat(PUBLISH, () -> {
            long start = System.nanoTime();
            client.publish("status/" + key, Long.toString(start))
                    .toCompletableFuture()
                    .get();
            record("WROTE", start, System.nanoTime(), PUBLISH, key);
        });
    }

    /** Records a run of the scheduled job, with the number of the current tick. */
    public static void runJob() {
        long now = System.nanoTime();
        record("RAN", now, now, JOB, Instant.now().getEpochSecond() / TICK_SECONDS);
    }

    /** Records the values in use, and whether the client considers them current. */
    public static void read(Supplier<String> values, Object state) {
        long start = System.nanoTime();
        String current = values.get();
        record("READ", start, System.nanoTime(), current, state);
    }

    /** Works under a lock or a leadership: briefly if other applications wait for it, and otherwise until it is lost. */
    public static void hold(String name, FencingToken token, BooleanSupplier isValid) {
        boolean shared = name.equals(SHARED_LOCK) || name.equals(ELECTION);
        long start = System.nanoTime();
        for (int checks = 0; (!shared || checks < 2) && !Thread.currentThread().isInterrupted(); checks++) {
            long now = System.nanoTime();
            boolean valid = isValid.getAsBoolean();
            record(valid ? "HELD" : "LOST", start, now, name, token.zxid());
            if (!valid) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS));
        }
    }

    private static void record(String kind, long start, long end, String subject, Object detail) {
        System.out.println("@ " + kind + " " + start + " " + end + " " + subject + " " + detail);
    }
}
