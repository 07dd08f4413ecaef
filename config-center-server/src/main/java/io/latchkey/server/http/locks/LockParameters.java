package io.latchkey.server.http.locks;

import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.Sha256;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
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
    static final Set<String> FIELDS = Set.of("lease", "attempt", "waitMs", "shared", "owner", "minHoldMs");
    private static final Pattern ATTEMPT = Pattern.compile("[\\x21-\\x7e]{1,100}");
    private static final long VERSION_OURS = 8L << 12;
    private static final long VARIANT = 1L << 63;

    /** @throws ProblemException if the body does not say what is wanted */
    static LockParameters of(QueueKind kind, String name, JsonObject body, boolean managed, int waitMsMax) {
        String attempt = body.containsKey("attempt") ? BodyFields.text(body, "attempt") : null;
        if (attempt != null && !ATTEMPT.matcher(attempt).matches()) {
            throw ProblemException.badRequest(
                    "\"attempt\" must have 1 to 100 printable ASCII characters without spaces");
        } else if (attempt == null && managed) {
            throw ProblemException.badRequest("a request with " + MANAGED_LEASE + " must have an \"attempt\"");
        }
        byte[] owner = BodyFields.text(body, "owner", "").getBytes(StandardCharsets.UTF_8);
        if (owner.length > OWNER_BYTES_MAX) {
            throw ProblemException.badRequest("\"owner\" must not exceed " + OWNER_BYTES_MAX + " bytes in UTF-8");
        }
        long minHoldMs = minHoldMs(kind, body);
        String prefix =
                "_c_" + uuid(attempt) + "-" + LockDelay.mark(minHoldMs == 0 ? 0 : MinHoldRequest.NOMINAL_DELAY_MS)
                        + (BodyFields.isTrue(body, "shared") ? "__READ__" : "lock-");
        Request.NewEntry queueEntry = new Request.NewEntry(kind.path(name), name.split("/", -1).length, prefix, owner);
        return new LockParameters(
                name,
                queueEntry,
                attempt != null,
                BodyFields.number(body, "waitMs", 0, waitMsMax, 0),
                minHoldMs,
                managed);
    }

    private static long minHoldMs(QueueKind kind, JsonObject body) {
        Object value = body.getValue("minHoldMs", 0);
        long ms = value instanceof Integer || value instanceof Long ? ((Number) value).longValue() : -1;
        if (ms < 0 || ms > MinHoldRequest.MS_MAX) {
            throw ProblemException.badRequest(
                    "\"minHoldMs\" must be a whole number from 0 to " + MinHoldRequest.MS_MAX);
        } else if (ms > 0 && kind != QueueKind.LOCK) {
            throw ProblemException.badRequest("an election must not have \"minHoldMs\"; remove it, or use a lock");
        }
        return ms;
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
