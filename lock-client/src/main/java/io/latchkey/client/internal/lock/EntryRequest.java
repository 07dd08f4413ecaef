package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.session.LockRequest.EntryStatus;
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
    interface Asker {
        /** @param retried whether the request may already have been sent in this session */
        ZkRequest<List<EntryStatus>> request(boolean retried);

        /** Receives the created entries, which must be removed if the attempt has ended. */
        void onEntries(List<EntryStatus> entries, RequestResult<?> outcome);

        /** Creates the queue's ancestors, then continues unless the attempt has ended. */
        void makeParents(Runnable then);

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
    private final Asker asker;
    /** The session in which the request was previously sent. */
    private @Nullable ServerSession session;

    EntryRequest(LockQueues queues, AcquireAttempt<?> wait, Asker asker) {
        this.queues = queues;
        this.wait = wait;
        this.asker = asker;
    }

    void ask() {
        if (wait.mayTryAgain()) {
            submit();
        }
    }

    private void submit() {
        queues.session().submit(asker.request(session != null), session, this::onAnswer);
    }

    private void onAnswer(RequestResult<List<EntryStatus>> outcome) {
        switch (outcome.code()) {
            case OK -> asker.onEntries(outcome.get(), outcome);
            case NOT_EMPTY -> wait.withdraw();
            case NO_NODE -> asker.makeParents(this::ask);
            case UNIMPLEMENTED -> onUnimplemented();
            case CONNECTION_LOST -> onLost(outcome.serverSession());
            default -> onRefused(outcome.code());
        }
    }

    private void onUnimplemented() {
        if (queues.session().mayBeExtended()) {
            queues.avoidServers(); // The connected server supports the request, but its leader does not yet.
        }
        if (session != null) {
            asker.recover(session);
        } else if (!wait.isDone()) {
            asker.useZooKeeperProtocol();
        }
    }

    private void onLost(@Nullable ServerSession sentIn) {
        session = sentIn;
        if (sentIn == null || !sentIn.alive()) {
            wait.fail(ResultCode.SESSION_EXPIRED);
        } else if (wait.isDone()) {
            asker.recover(sentIn);
        } else {
            submit();
        }
    }

    private void onRefused(ResultCode code) {
        wait.fail(code);
        if (session != null) {
            asker.recover(session);
        }
    }
}
