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
 * What a leader proclaims. It is the data of the election's node, behind the epoch of the term. It is written on
 * condition that the leader's entry exists, so a former leader can't write. What a former leader has left there is
 * recognized by its epoch.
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

    /** Completes on the loop. Any thread. */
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

    /** What the leader of that epoch has proclaimed, according to these data; null if nothing. */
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

    /** Sends one value at a time, so that a value that is sent again never overwrites a later one. */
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
            send(); // sent again: a repetition changes nothing, and the guard still stops it when the term is over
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
