package io.latchkey.spring.internal.task;

import io.latchkey.client.FencingToken;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The lock of a running task. It outlives a crash until its deadline. */
public interface TaskLock {
    FencingToken token();

    /** Moves the deadline to this long from now. Completes with false if the lock has been lost. */
    CompletionStage<Boolean> extend(Duration atMost);

    /** Releases the lock, which stays unavailable this long after its grant or last extension. Retries during outages. */
    CompletionStage<Boolean> release(Duration atLeast);
}
