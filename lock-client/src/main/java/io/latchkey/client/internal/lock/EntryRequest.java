package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.session.EntryStatus;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests queue entries with Latchkey's protocol extension. The request is idempotent, and is resent after a lost
 * response for as long as the session lives. Giving up earlier could leak entries. Confined to the event loop.
 */
final class EntryRequest {
    /** The attempt that requests the entries. */
    interface Requester {
        /** @param retried whether the request may already have been sent in this session */
        ZkRequest<List<EntryStatus>> request(boolean retried);

        /** Receives the created entries, which must be removed if the attempt has ended. */
        void onEntries(List<EntryStatus> entries, RequestResult<?> outcome);

        /** Creates the queue's ancestors, then continues unless the attempt has ended. */
        void createParents(Runnable then);

        /** Falls back to standard ZooKeeper requests because the servers do not support the extension. */
        void useZooKeeperProtocol();

        /**
         * Falls back after the request may have taken effect in that session. Its entries must be removed if the
         * attempt has ended.
         */
        void recover(ServerSession session);
    }

    private final LockQueues queues;
    private final AcquireAttempt<?> wait;
    private final Requester requester;
    /** The session in which the request was previously sent. */
    private @Nullable ServerSession session;

    EntryRequest(LockQueues queues, AcquireAttempt<?> wait, Requester requester) {
        this.queues = queues;
        this.wait = wait;
        this.requester = requester;
    }

    void send() {
        if (wait.countRetry()) {
            submit();
        }
    }

    private void submit() {
        queues.session().submit(requester.request(session != null), session, this::onResponse);
    }

    private void onResponse(RequestResult<List<EntryStatus>> outcome) {
        switch (outcome.code()) {
            case OK -> requester.onEntries(outcome.get(), outcome);
            case NOT_EMPTY -> wait.withdraw();
            case NO_NODE -> requester.createParents(this::send);
            case UNIMPLEMENTED -> onUnimplemented();
            case CONNECTION_LOST -> onLost(outcome.serverSession());
            default -> onRejected(outcome.code());
        }
    }

    private void onUnimplemented() {
        if (queues.session().maySupportExtension()) {
            onRejected(ResultCode.UNIMPLEMENTED);
        } else if (session != null) {
            requester.recover(session);
        } else if (!wait.isDone()) {
            requester.useZooKeeperProtocol();
        }
    }

    private void onLost(@Nullable ServerSession sentIn) {
        session = sentIn;
        if (sentIn == null || !sentIn.alive()) {
            wait.fail(ResultCode.SESSION_EXPIRED);
        } else if (wait.isDone()) {
            requester.recover(sentIn);
        } else {
            submit();
        }
    }

    private void onRejected(ResultCode code) {
        wait.fail(code);
        if (session != null) {
            requester.recover(session);
        }
    }
}
