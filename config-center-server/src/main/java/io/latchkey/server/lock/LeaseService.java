package io.latchkey.server.lock;

import io.latchkey.server.common.ClientShares;
import io.latchkey.server.replica.SessionIds;
import java.util.concurrent.Semaphore;

/**
 * Issues leases to HTTP lock clients and holds one server's limits for them. Thread-safe.
 *
 * @param ttlMsMin the minimum lease TTL
 * @param ttlMsMax the maximum lease TTL
 * @param waitsMax the maximum number of concurrent lock requests, including those whose entry is retained after a
 *     disconnect
 * @param freeWaits the remaining permits
 */
public record LeaseService(SessionIds ids, int ttlMsMin, int ttlMsMax, int waitsMax, Semaphore freeWaits) {

    public LeaseService(SessionIds ids, int ttlMsMin, int ttlMsMax, int waitsMax) {
        this(ids, ttlMsMin, ttlMsMax, waitsMax, new Semaphore(waitsMax));
    }

    /** Returns whether the lock requests are about to reach their limit. */
    public boolean isNearlyFull() {
        return ClientShares.isNearlyFull(waitsMax - freeWaits.availablePermits() + 1, waitsMax);
    }

    /** Returns credentials for a new lease. */
    public LeaseCredentials newCredentials() {
        return new LeaseCredentials(ids.newId(), ids.newPassword());
    }
}
