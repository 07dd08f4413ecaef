package io.latchkey.client.internal.counter;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A znode that many clients update, each update exactly once. Updates that arrive during a write are batched into the
 * next one.
 *
 * <p>Each write reads the data, applies the updates, and stores the result with a version check, retrying on conflict.
 * All state is confined to the event loop.
 */
final class AtomicNode {
    private static final int BATCH_MAX = 1_000;
    private static final int ROUNDS_MAX = 100;
    private static final int PAUSE_DOUBLINGS_MAX = 7;
    private static final int SENDS_MAX = 1_000;
    private static final long RETRY_MILLIS = 50;
    private static final int MARKER_INDEX = 1;

    private final SharedClientState core;
    private final String what;
    private final RecipePath recipePath;
    private final WriteMarkers markers;
    private final Deque<PendingUpdate<?>> waiting = new ArrayDeque<>();
    private boolean busy;

    /** The observed node. Its version can be negative if ZooKeeper or an earlier release wrote it. */
    record NodeSnapshot(byte @Nullable [] data, int version, boolean exists) {
        static final NodeSnapshot NOTHING = new NodeSnapshot(null, -1, false);
    }

    /** A pending update. */
    private static final class PendingUpdate<T> {
        private final NodeUpdate<T> change;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private @Nullable Runnable answer;

        PendingUpdate(NodeUpdate<T> change) {
            this.change = change;
        }

        /** Applies this update to the result of the preceding ones. */
        byte @Nullable [] decide(byte @Nullable [] data) {
            try {
                NodeUpdate.UpdateResult<T> step = change.apply(data);
                answer = () -> result.complete(step.result());
                return step.write();
            } catch (LatchkeyException | ArithmeticException e) {
                answer = () -> result.completeExceptionally(e);
                return null;
            }
        }

        void answer() {
            if (answer != null) {
                answer.run();
            }
        }
    }

    /** @param what a description for error messages */
    AtomicNode(SharedClientState core, String what, RecipePath recipePath, WriteMarkers markers) {
        this.core = core;
        this.what = what;
        this.recipePath = recipePath;
        this.markers = markers;
    }

    /** Applies an update. Completes on the event loop. Thread-safe. */
    <T> CompletableFuture<T> change(NodeUpdate<T> change) {
        PendingUpdate<T> ticket = new PendingUpdate<>(change);
        core.onLoop(() -> {
            waiting.add(ticket);
            if (!busy) {
                busy = true;
                next(null);
            }
        });
        return ticket.result;
    }

    /** Deletes the node unconditionally. Completes on the event loop. Thread-safe. */
    CompletableFuture<Void> delete() {
        return recipePath.remove(core, what);
    }

    /** @param seen the node after the last write, or null to read it */
    private void next(@Nullable NodeSnapshot seen) {
        if (waiting.isEmpty()) {
            busy = false;
            return;
        }
        List<PendingUpdate<?>> batch = new ArrayList<>();
        while (!waiting.isEmpty() && batch.size() < BATCH_MAX) {
            batch.add(waiting.remove());
        }
        UpdateBatch round = new UpdateBatch(batch);
        if (seen != null) {
            round.decide(seen);
        } else {
            round.readNode();
        }
    }

    /** A batch of updates that are written together. */
    private final class UpdateBatch {
        private final List<PendingUpdate<?>> batch;
        private int rounds;

        UpdateBatch(List<PendingUpdate<?>> batch) {
            this.batch = batch;
        }

        /** Reads the node after a sync, because the caller's result may depend on this read alone. */
        void readNode() {
            if (++rounds > ROUNDS_MAX) {
                fail(new LatchkeyException(what + ": giving up after " + ROUNDS_MAX
                        + " attempts because of concurrent updates or connection loss"));
                return;
            }
            core.session().submit(ZkRequest.sync(recipePath.path()), null, outcome -> {});
            core.session().submit(ZkRequest.readNode(recipePath.path(), null), null, this::onRead);
        }

        private void onRead(RequestResult<ZkRequest.NodeData> outcome) {
            switch (outcome.code()) {
                case OK ->
                    decide(new NodeSnapshot(
                            outcome.get().data(), outcome.get().stat().version(), true));
                case NO_NODE -> decide(NodeSnapshot.NOTHING);
                case CONNECTION_LOST -> readNode();
                case THROTTLED -> retry();
                default -> fail(ClientExceptions.of(core, what, outcome.code()));
            }
        }

        void decide(NodeSnapshot seen) {
            byte @Nullable [] data = seen.data();
            boolean changed = false;
            for (PendingUpdate<?> ticket : batch) {
                byte @Nullable [] write = ticket.decide(data);
                if (write != null) {
                    data = write;
                    changed = true;
                }
            }
            if (changed && data != null) {
                new ConditionalWrite(seen, data).start();
            } else {
                succeed(seen);
            }
        }

        /** Retries the batch after a conflict or an unapplied write. */
        private void retry() {
            long millis = core.random().nextLong(1L << Math.min(rounds, PAUSE_DOUBLINGS_MAX));
            if (millis == 0) {
                readNode();
            } else {
                core.session().retryAfter(millis, this::readNode);
            }
        }

        private void succeed(@Nullable NodeSnapshot seen) {
            batch.forEach(PendingUpdate::answer);
            next(seen);
        }

        private void fail(LatchkeyException reason) {
            batch.forEach(ticket -> ticket.result.completeExceptionally(reason));
            next(null);
        }

        /**
         * An exactly-once conditional write. The same transaction writes a mark to a marker node. After a lost response
         * the write is resent, and the version check prevents it from applying twice. If it is then rejected, the
         * marker shows whether the earlier attempt succeeded.
         */
        private final class ConditionalWrite {
            private final NodeSnapshot base;
            private final byte[] data;
            private final byte[] mark = core.newId().toString().getBytes(StandardCharsets.US_ASCII);
            private WriteMarkers.@Nullable Slot slot;
            private int sends;
            private boolean mayHaveHappened;
            private boolean createdParents;

            ConditionalWrite(NodeSnapshot base, byte[] data) {
                this.base = base;
                this.data = data;
            }

            void start() {
                markers.acquire((code, taken) -> {
                    slot = taken;
                    if (taken != null) {
                        send(taken);
                    } else if (code == ResultCode.CONNECTION_LOST || code == ResultCode.SESSION_EXPIRED) {
                        retry(); // Nothing was written.
                    } else {
                        fail(ClientExceptions.of(core, what, code));
                    }
                });
            }

            private void send(WriteMarkers.Slot into) {
                if (++sends > SENDS_MAX) {
                    end(() -> fail(
                            ClientExceptions.outcomeUnknown(what, "the connection was lost before each response")));
                    return;
                }
                ZkRequest<?> write = !base.exists()
                        ? ZkRequest.createNode(recipePath.path(), data, ZkRequest.NodeMode.PERSISTENT)
                        : ZkRequest.writeNode(recipePath.path(), data, base.version());
                List<ZkRequest<?>> requests =
                        new ArrayList<>(List.of(write, ZkRequest.writeNode(into.path(), mark, -1)));
                if (base.exists() && base.version() == -1) {
                    // This version matches any other, so the condition is on the version that the write produces.
                    requests.add(ZkRequest.checkNode(recipePath.path(), 0));
                }
                core.session()
                        .submit(Transaction.multi(requests), into.ownerSession(), outcome -> onAnswer(into, outcome));
            }

            private void onAnswer(WriteMarkers.Slot into, RequestResult<Transaction.MultiReply> outcome) {
                switch (outcome.code()) {
                    case OK -> onDecided(into, outcome.get());
                    case CONNECTION_LOST -> {
                        mayHaveHappened = true;
                        send(into);
                    }
                    case THROTTLED, UNAVAILABLE -> core.session().retryAfter(RETRY_MILLIS, () -> send(into));
                    case SESSION_EXPIRED -> resolveAfterExpiry(into); // An earlier attempt may have succeeded.
                    case CLOSED ->
                        end(() -> fail(ClientExceptions.outcomeUnknown(
                                what, "the client was closed before the response arrived")));
                    default -> end(() -> fail(ClientExceptions.of(core, what, outcome.code())));
                }
            }

            private void onDecided(WriteMarkers.Slot into, Transaction.MultiReply reply) {
                if (reply.code() == ResultCode.OK) {
                    int version = reply.replies().get(0) instanceof NodeStat stat ? stat.version() : 0;
                    end(() -> succeed(new NodeSnapshot(data, version, true)));
                } else if (mayHaveHappened) {
                    readMarker(into);
                } else if (reply.failedIndex() == 0
                        && reply.code() == ResultCode.NO_NODE
                        && !base.exists()
                        && !createdParents) {
                    createdParents = true;
                    recipePath.createParents(core.session(), code -> {
                        if (code == ResultCode.OK || code == ResultCode.CONNECTION_LOST) {
                            send(into);
                        } else {
                            end(() -> fail(ClientExceptions.of(core, what, code)));
                        }
                    });
                } else if (reply.failedIndex() != MARKER_INDEX && isConflict(reply.code())) {
                    end(UpdateBatch.this::retry);
                } else if (reply.code() == ResultCode.NO_NODE) {
                    slot = null; // The marker node was deleted externally.
                    end(UpdateBatch.this::retry);
                } else {
                    end(() -> fail(ClientExceptions.of(core, what, reply.code())));
                }
            }

            private static boolean isConflict(ResultCode code) {
                return code == ResultCode.BAD_VERSION || code == ResultCode.NODE_EXISTS || code == ResultCode.NO_NODE;
            }

            /**
             * Checks whether a rejected write had already succeeded. This read is ordered after the rejection, so it
             * sees the earlier attempt's mark.
             */
            private void readMarker(WriteMarkers.Slot into) {
                core.session().submit(ZkRequest.readNode(into.path(), null), into.ownerSession(), outcome -> {
                    switch (outcome.code()) {
                        case OK -> {
                            if (Arrays.equals(outcome.get().data(), mark)) {
                                end(() -> succeed(null));
                            } else {
                                end(UpdateBatch.this::retry);
                            }
                        }
                        case CONNECTION_LOST -> readMarker(into);
                        case THROTTLED, UNAVAILABLE -> core.session().retryAfter(RETRY_MILLIS, () -> readMarker(into));
                        default -> resolveAfterExpiry(into);
                    }
                });
            }

            /**
             * Resolves the outcome after session expiry. First confirms that the marker node is gone, after which the
             * write can no longer apply. The node itself may then show whether it did.
             */
            private void resolveAfterExpiry(WriteMarkers.Slot into) {
                slot = null;
                core.session().submit(ZkRequest.deleteNode(into.path(), -1), null, gone -> {
                    if (gone.ok() || gone.code() == ResultCode.NO_NODE) {
                        core.session()
                                .submit(ZkRequest.readNode(recipePath.path(), null), null, seen -> judge(into, seen));
                    } else if (gone.code() == ResultCode.CONNECTION_LOST && ++sends <= SENDS_MAX) {
                        resolveAfterExpiry(into);
                    } else {
                        end(() -> fail(ClientExceptions.outcomeUnknown(
                                what, "the session expired before the response arrived")));
                    }
                });
            }

            private void judge(WriteMarkers.Slot into, RequestResult<ZkRequest.NodeData> outcome) {
                if (outcome.code() == ResultCode.CONNECTION_LOST && ++sends <= SENDS_MAX) {
                    resolveAfterExpiry(into);
                    return;
                }
                boolean absent = outcome.code() == ResultCode.NO_NODE;
                boolean never = absent && !base.exists();
                if (outcome.ok()) {
                    int version = outcome.get().stat().version();
                    boolean another = version == base.version() + 1
                            && !Arrays.equals(outcome.get().data(), data);
                    never = version == base.version() || another;
                }
                if (never) {
                    end(UpdateBatch.this::retry);
                } else {
                    end(() -> fail(
                            ClientExceptions.outcomeUnknown(what, "the session expired before the response arrived")));
                }
            }

            private void end(Runnable then) {
                markers.release(slot);
                then.run();
            }
        }
    }

    /**
     * An update of a node's data, which is reapplied after each conflict.
     *
     * @param <T> the result type
     */
    @FunctionalInterface
    interface NodeUpdate<T> {

        /** The data to write, or null to leave it unchanged, and the caller's result. */
        record UpdateResult<T>(byte @Nullable [] write, T result) {}

        /**
         * Computes the update.
         *
         * @param data null if the node does not exist
         */
        UpdateResult<T> apply(byte @Nullable [] data);
    }
}
