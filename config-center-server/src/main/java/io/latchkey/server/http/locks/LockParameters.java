package io.latchkey.server.http.locks;

import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.Sha256;
import io.latchkey.server.api.locks.AcquireRequest;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.Request;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a lock request.
 *
 * @param name the lock name
 * @param queueEntry the entry to create in the lock's queue
 * @param retried whether an earlier request of the same attempt may have created the entry
 * @param waitMs how long to wait, or 0 not to wait
 * @param minHoldMs the minimum hold, or 0 for none
 * @param managed whether the client renews its lease while it waits, and deletes the lease to leave the queue
 */
record LockParameters(
        String name, Request.NewEntry queueEntry, boolean retried, int waitMs, long minHoldMs, boolean managed) {
    static final String MANAGED_LEASE = "Latchkey-Managed-Lease";

    private static final int OWNER_BYTES_MAX = 200;
    private static final Pattern ATTEMPT = Pattern.compile("[\\x21-\\x7e]{1,100}");
    private static final long VERSION_OURS = 8L << 12;
    private static final long VARIANT = 1L << 63;

    /** @throws ProblemException if the body does not say what is wanted */
    static LockParameters of(QueueKind kind, String name, AcquireRequest body, boolean managed, int waitMsMax) {
        String attempt = body.attempt();
        if (attempt != null && !ATTEMPT.matcher(attempt).matches()) {
            throw ProblemException.badRequest(
                    "\"attempt\" must have 1 to 100 printable ASCII characters without spaces");
        } else if (attempt == null && managed) {
            throw ProblemException.badRequest("a request with " + MANAGED_LEASE + " must have an \"attempt\"");
        }
        byte[] owner = body.owner().getBytes(StandardCharsets.UTF_8);
        if (owner.length > OWNER_BYTES_MAX) {
            throw ProblemException.badRequest("\"owner\" must not exceed " + OWNER_BYTES_MAX + " bytes in UTF-8");
        }
        long minHoldMs = body.minHoldMs();
        if (minHoldMs > 0 && kind != QueueKind.LOCK) {
            throw ProblemException.badRequest("an election must not have \"minHoldMs\"; remove it, or use a lock");
        }
        ProblemException.requireRange("waitMs", body.waitMs(), 0, waitMsMax);
        String prefix =
                "_c_" + uuid(attempt) + "-" + LockDelay.mark(minHoldMs == 0 ? 0 : MinHoldRequest.NOMINAL_DELAY_MS)
                        + (body.shared() ? "__READ__" : "lock-");
        Request.NewEntry queueEntry = new Request.NewEntry(kind.path(name), name.split("/", -1).length, prefix, owner);
        return new LockParameters(name, queueEntry, attempt != null, body.waitMs(), minHoldMs, managed);
    }

    /**
     * Returns a version 8 UUID, as the lock client uses. It signals that the entry's owner does not observe
     * revocation requests.
     */
    private static UUID uuid(@Nullable String attempt) {
        UUID random = UUID.randomUUID();
        long high = random.getMostSignificantBits();
        long low = random.getLeastSignificantBits();
        if (attempt != null) {
            ByteBuffer digest = ByteBuffer.wrap(Sha256.of(attempt));
            high = digest.getLong();
            low = digest.getLong();
        }
        return new UUID((high & ~0xf000L) | VERSION_OURS, (low & ~(3L << 62)) | VARIANT);
    }
}
