package io.latchkey.client.internal.election;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LeaderInfo;
import io.latchkey.client.LockInfo;
import io.latchkey.client.internal.lock.DistributedLock;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the current leader: the head of the queue, and the value proclaimed in its epoch. Confined to the event loop.
 */
final class LeaderQuery {
    private static final int ROUNDS_MAX = 16;

    private final SharedClientState core;
    private final DistributedLock lock;
    private final CompletableFuture<Optional<LeaderInfo>> result = new CompletableFuture<>();
    private int rounds;

    private LeaderQuery(SharedClientState core, DistributedLock lock) {
        this.core = core;
        this.lock = lock;
    }

    /** Completes on the event loop. */
    static CompletableFuture<Optional<LeaderInfo>> start(SharedClientState core, DistributedLock lock) {
        LeaderQuery look = new LeaderQuery(core, lock);
        look.sync();
        return look.result;
    }

    private void sync() {
        if (++rounds > ROUNDS_MAX) {
            fail(new LatchkeyException(
                    "election " + lock.name() + ": giving up because the leader changed during each read"));
            return;
        }
        core.session().submit(ZkRequest.sync(lock.path()), null, outcome -> {});
        var unused = lock.head().whenComplete((queue, failure) -> {
            if (failure != null) {
                fail(failure);
            } else if (queue.size() == 0) {
                result.complete(Optional.empty());
            } else if (queue.holder().isEmpty()) {
                sync(); // The entry was deleted between the listing and this read.
            } else {
                readValue(queue.holder().get());
            }
        });
    }

    private void readValue(LockInfo.Entry head) {
        core.session().submit(ZkRequest.readNode(lock.path(), null), null, outcome -> {
            if (outcome.ok()) {
                FencingToken epoch = head.token();
                byte[] value = LeaderAnnouncement.read(outcome.get().data(), epoch);
                result.complete(Optional.of(new LeaderInfo(head.owner(), epoch, head.since(), value)));
            } else if (outcome.code() == ResultCode.NO_NODE || outcome.code() == ResultCode.CONNECTION_LOST) {
                sync();
            } else {
                fail(ClientExceptions.of(core, "election " + lock.name(), outcome.code()));
            }
        });
    }

    private void fail(Throwable failure) {
        result.completeExceptionally(failure);
    }
}
