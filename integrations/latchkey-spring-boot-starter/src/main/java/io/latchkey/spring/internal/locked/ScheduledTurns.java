package io.latchkey.spring.internal.locked;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.spring.Locked;
import io.latchkey.spring.internal.connection.LockClientSource;
import io.latchkey.spring.internal.task.TaskLock;
import io.latchkey.spring.internal.task.TaskLocks;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the one instance that runs a scheduled {@link Locked} method in each period. The turn is a lock of its own
 * with a minimum hold, because the method's lock must stay available to other methods and to direct calls. Thread-safe.
 */
final class ScheduledTurns {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledTurns.class);

    /** A shorter turn could end before its claim is confirmed, so that no instance would run the job. */
    private static final Duration CLAIM_TIME = Duration.ofSeconds(10);

    private final LockClientSource clients;
    private final LockWaits waits;

    /** When each turn of this instance ends. Advice that retries a failed run calls the method again in its turn. */
    private final Map<String, Long> endNanos = new ConcurrentHashMap<>();

    ScheduledTurns(LockClientSource clients, LockWaits waits) {
        this.clients = clients;
        this.waits = waits;
    }

    /** Returns whether the call must be skipped. Blocks only if a scheduler made the call. */
    boolean isOtherInstancesTurn(LockedMethod method, MethodInvocation call) throws InterruptedException {
        JobSchedule schedule = method.schedule();
        if (schedule == null || !schedule.triggeredThisCall()) {
            return false;
        }
        LockedMethod.Request request = method.evaluate(call);
        String name = request.name() + "/" + schedule.jobName();
        endNanos.values().removeIf(end -> end - MonotonicClock.system().nanos() <= 0);
        if (endNanos.containsKey(name)) {
            return false;
        }
        InterruptibleTask waiting = new InterruptibleTask();
        try (LockWaits.Wait wait = waits.begin(waiting::interrupt)) {
            try {
                // An instance that is stopping leaves the turn to the others.
                if (!wait.isEnded() && claim(name, schedule, request, method)) {
                    return false;
                }
            } catch (InterruptedException e) {
                if (!wait.isEnded()) {
                    throw e;
                }
            }
        } finally {
            waiting.end();
        }
        LOG.debug("Skipping {} because this instance does not have the turn {}", method, name);
        return true;
    }

    private boolean claim(String name, JobSchedule schedule, LockedMethod.Request request, LockedMethod method)
            throws InterruptedException {
        Duration wait = request.options().waitAtMost();
        long firstNanos = MonotonicClock.system().nanos();
        LockClient client = LockClientSource.await(clients.client(wait, method.skips()));
        while (true) {
            long startNanos = MonotonicClock.system().nanos();
            Duration turn = schedule.turnFrom(Instant.now());
            try {
                Optional<TaskLock> claimed =
                        TaskLocks.tryAcquire(client, name, turn.compareTo(CLAIM_TIME) > 0 ? turn : CLAIM_TIME);
                if (claimed.isPresent()) {
                    endNanos.put(name, startNanos + turn.toNanos());
                    var unused = TaskLocks.release(claimed.get(), name, turn);
                }
                return claimed.isPresent();
            } catch (LatchkeyException e) {
                Duration left = request.remainingSince(firstNanos).waitAtMost();
                if (!clients.isOutage(client) || (left != null && (left.isZero() || method.skips()))) {
                    throw e instanceof LockUnavailableException known ? known : LockClientSource.unavailable(e);
                }
            }
        }
    }
}
