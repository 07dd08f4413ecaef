package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.protocol.PauseEntry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs that a wait is due to a restore of the cluster. Confined to the event loop. */
final class PauseLogger {
    private static final Logger LOG = LoggerFactory.getLogger(PauseLogger.class);

    private final LockQueues queues;
    private @Nullable ServerSession checked;

    PauseLogger(LockQueues queues) {
        this.queues = queues;
    }

    /** Examines only the first wait of a session, because the pause starts before any session. */
    @SuppressWarnings("ReferenceEquality")
    void onBlocked(QueuePath path, long czxid, ServerSession session) {
        if (session == checked || !PauseEntry.mayPrecede(czxid)) {
            return;
        }
        checked = session;
        queues.listings.list(path.path(), session, outcome -> {
            if (outcome.ok() && outcome.get().isPaused()) {
                LOG.warn("waiting for {}: {}", path.name(), PauseEntry.REASON);
            }
        });
    }
}
