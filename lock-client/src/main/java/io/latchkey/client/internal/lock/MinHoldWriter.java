package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.session.LockRequest;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and changes the minimum hold of one granted entry. Confined to the event loop. */
final class MinHoldWriter {
    private static final Logger LOG = LoggerFactory.getLogger(MinHoldWriter.class);
    private static final long RETRY_MILLIS = 50;

    private final SharedClientState core;
    private final String entry;
    private final String key;

    /** Retries send the latest duration, so that they cannot undo a later change. */
    private long millis;

    MinHoldWriter(SharedClientState core, String entry, Duration minHold) {
        this.core = core;
        this.entry = entry;
        this.key = core.newId().toString();
        this.millis = PendingOperation.millis(minHold);
    }

    /** Starts the minimum hold, retrying for as long as the entry's session lives. */
    void start(ServerSession session, Consumer<ResultCode> done) {
        core.session()
                .submit(
                        request(entry),
                        session,
                        outcome -> core.retryIfTransient(outcome.code(), () -> start(session, done), done));
    }

    /** Changes the duration, retrying in any session. Reports {@link ResultCode#NO_NODE} if the hold has ended. */
    void change(Duration minHold, Consumer<ResultCode> done) {
        millis = PendingOperation.millis(minHold);
        write(entry, code -> {
            if (code == ResultCode.NO_NODE) {
                write(LockDelay.tombstone(entry), done);
            } else {
                done.accept(code);
            }
        });
    }

    /** Ends a minimum hold whose grant never reached the application. */
    void cancel() {
        change(Duration.ZERO, code -> LOG.debug("cancelling the minimum hold of {} returned {}", entry, code));
    }

    private void write(String path, Consumer<ResultCode> done) {
        core.session().submit(request(path), null, outcome -> {
            if (outcome.code() == ResultCode.SESSION_EXPIRED) {
                core.session().retryAfter(RETRY_MILLIS, () -> write(path, done));
            } else {
                core.retryIfTransient(outcome.code(), () -> write(path, done), done);
            }
        });
    }

    private ZkRequest<Boolean> request(String path) {
        return LockRequest.setMinHold(path, new MinHoldRequest(millis, key));
    }
}
