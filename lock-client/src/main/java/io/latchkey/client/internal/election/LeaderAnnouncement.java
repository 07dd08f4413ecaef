package io.latchkey.client.internal.election;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockGuard;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a leader's proclaimed value as the data of the election's znode, prefixed with the term's epoch. The write
 * requires the leader's entry to exist, so a former leader cannot write. A value left by a former leader is recognized
 * by its epoch.
 */
final class LeaderAnnouncement {
    private static final int VALUE_BYTES_MAX = 1_000_000;

    private final SharedClientState core;
    private final String path;
    private final FencingToken epoch;
    private final LockGuard guard;
    private final Deque<Proclamation> waiting = new ArrayDeque<>();

    private record Proclamation(byte[] data, CompletableFuture<Void> done) {}

    LeaderAnnouncement(SharedClientState core, String path, FencingToken epoch, LockGuard guard) {
        this.core = core;
        this.path = path;
        this.epoch = epoch;
        this.guard = guard;
    }

    /** Completes on the event loop. Thread-safe. */
    CompletableFuture<Void> add(byte[] value) {
        if (value.length > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the leader's value has " + value.length + " bytes, which exceeds the limit of " + VALUE_BYTES_MAX);
        }
        byte[] data = ByteBuffer.allocate(Long.BYTES + value.length)
                .putLong(epoch.zxid())
                .put(value)
                .array();
        Proclamation added = new Proclamation(data, new CompletableFuture<>());
        core.onLoop(() -> {
            waiting.add(added);
            if (waiting.size() == 1) {
                send();
            }
        });
        return added.done();
    }

    /** Extracts the value proclaimed in the given epoch, or returns null if there is none. */
    static byte @Nullable [] read(byte @Nullable [] data, FencingToken epoch) {
        if (data == null || data.length < Long.BYTES) {
            return null;
        }
        ByteBuffer parts = ByteBuffer.wrap(data);
        if (parts.getLong() != epoch.zxid()) {
            return null;
        }
        byte[] value = new byte[parts.remaining()];
        parts.get(value);
        return value;
    }

    /** Sends one value at a time, so that a retry never overwrites a later value. */
    private void send() {
        Proclamation first = waiting.peek();
        if (first != null) {
            ZkRequest<NodeStat> write = ZkRequest.writeNode(path, first.data(), -1);
            core.session()
                    .submit(
                            Transaction.guarded(List.of(new Transaction.Guard(guard.path(), -1)), write),
                            null,
                            outcome -> end(first, outcome));
        }
    }

    private void end(Proclamation sent, RequestResult<? extends Transaction.GuardedReply<?>> outcome) {
        ResultCode code = outcome.ok() ? outcome.get().code() : outcome.code();
        if (code == ResultCode.CONNECTION_LOST) {
            send(); // Retrying is safe: the write is idempotent, and the guard rejects it once the term has ended.
            return;
        }
        waiting.remove();
        if (code == ResultCode.OK) {
            sent.done().complete(null);
        } else if (code == ResultCode.UNGUARDED) {
            sent.done()
                    .completeExceptionally(
                            new LeaseLostException("election " + epoch.lock() + ": the leadership term has ended"));
        } else {
            sent.done().completeExceptionally(ClientExceptions.of(core, "election " + epoch.lock(), code));
        }
        send();
    }
}
