package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Requests that a lock's holder release it by writing a marker to its entry, like Curator's {@code Revoker}. */
final class RevocationRequest {
    private static final byte[] TEXT = "__REVOKE__".getBytes(StandardCharsets.UTF_8);
    /** The maximum number of retries when holders leave concurrently. */
    private static final int ROUNDS_MAX = 16;

    private final LockQueues queues;
    private final QueuePath path;
    /** Completes on the event loop with whether a holder was notified. */
    final CompletableFuture<Boolean> result = new CompletableFuture<>();

    private int rounds;
    private int awaited;
    private boolean notified;
    private boolean missed;

    RevocationRequest(LockQueues queues, QueuePath path) {
        this.queues = queues;
        this.path = path;
    }

    /** Returns whether an entry's data is a release request. */
    static boolean isRevocation(byte @Nullable [] data) {
        return Arrays.equals(TEXT, data);
    }

    void start() {
        if (++rounds > ROUNDS_MAX) {
            fail(ResultCode.CONNECTION_LOST);
        } else {
            missed = false;
            queues.listings.list(path.path(), null, this::onListed);
        }
    }

    private void onListed(RequestResult<QueueSnapshot> outcome) {
        switch (outcome.code()) {
            case OK -> requestRelease(outcome.get().holders());
            case NO_NODE -> result.complete(false);
            case CONNECTION_LOST -> start();
            default -> fail(outcome.code());
        }
    }

    private void requestRelease(List<EntryName> holders) {
        awaited = 1;
        for (EntryName holder : holders) {
            if (holder.mayBeRevocable()) {
                awaited++;
                requestRelease(path.entry(holder.name()));
            }
        }
        finishOne();
    }

    private void requestRelease(String entry) {
        queues.session().submit(ZkRequest.writeNode(entry, TEXT, -1), null, outcome -> onRequested(entry, outcome));
    }

    private void onRequested(String entry, RequestResult<NodeStat> outcome) {
        switch (outcome.code()) {
            case OK -> notified = true;
            case NO_NODE -> missed = true;
            case CONNECTION_LOST -> {
                requestRelease(entry); // The request is idempotent.
                return;
            }
            default -> fail(outcome.code());
        }
        finishOne();
    }

    private void finishOne() {
        if (--awaited > 0) {
            return;
        }
        if (missed && !notified) {
            start(); // The lock has a new holder.
        } else {
            result.complete(notified);
        }
    }

    private void fail(ResultCode code) {
        result.completeExceptionally(
                ClientExceptions.unavailable(queues.core, "cannot request the release of lock " + path.name(), code));
    }
}
