package io.latchkey.spring.internal.locked;

import io.latchkey.client.DLock;
import io.latchkey.client.LockInfo;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Describes the holder of a lock that a call could not acquire. */
final class HolderLookup {
    /** Bounds the delay of the exception during an outage. */
    private static final long TIMEOUT_MS = 2_000;

    private static final int OWNER_LENGTH_MAX = 200;

    private HolderLookup() {}

    /** Returns a clause for the exception's message. The future never fails. */
    static CompletableFuture<String> describe(DLock lock) {
        return lock.holderAsync()
                .toCompletableFuture()
                .thenApply(holder -> holder.map(HolderLookup::clause).orElse("the holder has released it since"))
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                // The application's callbacks must not run on the JVM's shared timer thread.
                .exceptionallyAsync(
                        failure -> "the holder is unknown: "
                                + (failure instanceof TimeoutException ? "no server responded" : failure.getMessage()),
                        Thread::startVirtualThread);
    }

    private static String clause(LockInfo.Entry holder) {
        // Another client chose this text, so it must not be able to start a log line.
        String owner = holder.owner()
                .substring(0, Math.min(holder.owner().length(), OWNER_LENGTH_MAX))
                .replaceAll("[\\p{Cc}\\p{Cf}\\u2028\\u2029]", " ");
        return holder.sessionId() == 0
                ? "the minimum hold or lock-delay of '" + owner + "' has not elapsed"
                : "the holder is '" + owner + "' (session 0x" + Long.toHexString(holder.sessionId())
                        + ", fencing token " + holder.token().zxid() + ", requested at " + holder.since() + ")";
    }
}
