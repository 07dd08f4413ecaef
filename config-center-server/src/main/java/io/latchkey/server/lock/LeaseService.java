package io.latchkey.server.lock;

import io.latchkey.server.replica.SessionIds;
import java.util.concurrent.Semaphore;

/**
 * What one server grants to clients of the HTTP API that want locks. Any thread.
 *
 * @param ttlMsMin shortest time that a lease may be silent
 * @param ttlMsMax longest time that a lease may be silent
 * @param waitsMax requests for locks that may be under way at a time; they include those whose client has gone and
 *     whose entry is still kept
 * @param freeWaits how many more of them there may be now
 */
public record LeaseService(SessionIds ids, int ttlMsMin, int ttlMsMax, int waitsMax, Semaphore freeWaits) {

    public LeaseService(SessionIds ids, int ttlMsMin, int ttlMsMax, int waitsMax) {
        this(ids, ttlMsMin, ttlMsMax, waitsMax, new Semaphore(waitsMax));
    }

    /** Credentials for a new lease. */
    public LeaseCredentials next() {
        return new LeaseCredentials(ids.newId(), ids.newPassword());
    }
}
