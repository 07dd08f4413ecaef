package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.session.LockRequest.EntryStatus;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks servers that know Latchkey's own requests for entries. When an answer is lost, the same request is sent again,
 * as long as the session lives: it takes effect only once. It must not give up before, since that could leave entries
 * behind. Loop only.
 */
final class EntryRequest {
    /** Who wants the entries. */
    interface Asker {
        /** @param retried whether the same may have been asked for before in this session */
        ZkRequest<List<EntryStatus>> request(boolean retried);

        /** The entries exist. If the wait is over, they must be removed again. */
        void onEntries(List<EntryStatus> entries, RequestResult<?> outcome);

        /** Makes the nodes above the queue. Then goes on, unless the wait is over. */
        void makeParents(Runnable then);

        /** These servers don't know the request: goes on with requests that every ZooKeeper knows. */
        void useZooKeeperProtocol();

        /**
         * The same, but the request may have taken effect in that session. If the wait is over, its entries must be
         * removed.
         */
        void recover(ServerSession session);
    }

    private final LockQueues queues;
    private final AcquireAttempt<?> wait;
    private final Asker asker;
    /** The session in which the request was sent before. */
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
            queues.avoidServers(); // our server knows the request, but its leader does not yet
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
