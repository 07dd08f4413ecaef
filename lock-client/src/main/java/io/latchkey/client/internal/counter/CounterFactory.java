package io.latchkey.client.internal.counter;

import io.latchkey.client.DCounter;
import io.latchkey.client.DLatch;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.internal.recipe.NodeConditionWait;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.NodeState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates the counters and latches of one client. Thread-safe. */
public final class CounterFactory {
    private final SharedClientState core;
    private final NodeWatches watches;
    private final WriteMarkers markers;
    private final String root;

    /** Stores them under the lock root. */
    public CounterFactory(SharedClientState core, NodeWatches watches) {
        this.core = core;
        this.watches = watches;
        this.root = core.options().lockRoot();
        this.markers = new WriteMarkers(core, root);
    }

    public DCounter counter(String name) {
        RecipePath recipePath = new RecipePath(root, "_counters", name);
        return new NodeCounter(name, new AtomicNode(core, "counter " + name, recipePath, markers), core);
    }

    public DLatch latch(String name) {
        RecipePath recipePath = new RecipePath(root, "_latches", name);
        return new NodeLatch(recipePath, new AtomicNode(core, "latch " + name, recipePath, markers), watches, core);
    }

    /** A counter stored as 8 bytes in a znode. */
    private static final class NodeCounter implements DCounter {
        private final String name;
        private final AtomicNode cell;
        private final SharedClientState core;

        NodeCounter(String name, AtomicNode cell, SharedClientState core) {
            this.name = name;
            this.cell = cell;
            this.core = core;
        }

        @Override
        public String name() {
            return name;
        }

        private long read(byte @Nullable [] data) {
            if (data == null || data.length == 0) {
                return 0;
            }
            if (data.length != Long.BYTES) {
                throw new LatchkeyException("counter " + name + ": the znode contains " + data.length
                        + " bytes, but a counter must have 8");
            }
            return ByteBuffer.wrap(data).getLong();
        }

        private static byte[] write(long value) {
            return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        }

        private CompletableFuture<Long> value() {
            return cell.change(data -> new AtomicNode.NodeUpdate.UpdateResult<>(null, read(data)));
        }

        private CompletableFuture<Long> sum(long delta) {
            return cell.change(data -> {
                long sum = Math.addExact(read(data), delta);
                return new AtomicNode.NodeUpdate.UpdateResult<>(delta == 0 ? null : write(sum), sum);
            });
        }

        private CompletableFuture<Boolean> swap(long expected, long value) {
            return cell.change(data -> {
                boolean met = read(data) == expected;
                return new AtomicNode.NodeUpdate.UpdateResult<>(met && expected != value ? write(value) : null, met);
            });
        }

        @Override
        public CompletionStage<Long> getAsync() {
            return core.callbacks().publish(value());
        }

        @Override
        public CompletionStage<Long> addAsync(long delta) {
            return core.callbacks().publish(sum(delta));
        }

        @Override
        public CompletionStage<Boolean> compareAndSetAsync(long expected, long value) {
            return core.callbacks().publish(swap(expected, value));
        }

        @Override
        public CompletionStage<Void> deleteAsync() {
            return core.callbacks().publish(cell.delete());
        }

        @Override
        public long get() throws InterruptedException {
            return core.await(this::value);
        }

        @Override
        public long add(long delta) throws InterruptedException {
            return core.await(() -> sum(delta));
        }

        @Override
        public boolean compareAndSet(long expected, long value) throws InterruptedException {
            return core.await(() -> swap(expected, value));
        }

        @Override
        public void delete() throws InterruptedException {
            Void unused = core.await(cell::delete);
        }

        @Override
        public String toString() {
            return "DCounter[" + name + "]";
        }
    }

    /** A latch stored in a znode as two numbers: how often it was set, and the remaining count. */
    private static final class NodeLatch implements DLatch {
        private final RecipePath recipePath;
        private final AtomicNode cell;
        private final NodeWatches watches;
        private final SharedClientState core;

        NodeLatch(RecipePath recipePath, AtomicNode cell, NodeWatches watches, SharedClientState core) {
            this.recipePath = recipePath;
            this.cell = cell;
            this.watches = watches;
            this.core = core;
        }

        /**
         * The latch's stored state.
         *
         * @param round how often it was set
         * @param remaining the remaining count
         */
        private record LatchState(long round, long remaining) {
            private static final LatchState OPEN = new LatchState(0, 0);

            byte[] bytes() {
                return ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(round)
                        .putLong(remaining)
                        .array();
            }
        }

        private LatchState read(byte @Nullable [] data) {
            if (data == null) {
                return LatchState.OPEN;
            }
            if (data.length != 2 * Long.BYTES) {
                throw new LatchkeyException(
                        "latch " + name() + ": the znode contains " + data.length + " bytes, but a latch must have 16");
            }
            ByteBuffer numbers = ByteBuffer.wrap(data);
            return new LatchState(numbers.getLong(), numbers.getLong());
        }

        @Override
        public String name() {
            return recipePath.name();
        }

        private CompletableFuture<Boolean> set(long count) {
            if (count < 1) {
                throw new IllegalArgumentException("the latch count must be at least 1, but is " + count);
            }
            return cell.change(data -> {
                LatchState now = read(data);
                return now.remaining() == 0
                        ? new AtomicNode.NodeUpdate.UpdateResult<>(new LatchState(now.round() + 1, count).bytes(), true)
                        : new AtomicNode.NodeUpdate.UpdateResult<>(null, false);
            });
        }

        private CompletableFuture<Long> decrement() {
            return cell.change(data -> {
                LatchState now = read(data);
                return now.remaining() == 0
                        ? new AtomicNode.NodeUpdate.UpdateResult<>(null, 0L)
                        : new AtomicNode.NodeUpdate.UpdateResult<>(
                                new LatchState(now.round(), now.remaining() - 1).bytes(), now.remaining() - 1);
            });
        }

        private CompletableFuture<Long> remaining() {
            return cell.change(data ->
                    new AtomicNode.NodeUpdate.UpdateResult<>(null, read(data).remaining()));
        }

        /** Matches if the latch is open, or is in a later round and so must have opened in between. */
        private final class OpenedCondition implements Predicate<NodeState> {
            private @Nullable LatchState first;

            @Override
            public boolean test(NodeState observed) {
                ZkRequest.NodeData node = observed.node();
                LatchState now = read(node == null ? null : node.data());
                LatchState before = first == null ? now : first;
                first = before;
                return now.remaining() == 0 || now.round() != before.round();
            }
        }

        private NodeConditionWait opening(Duration atMost) {
            return new NodeConditionWait(watches, "latch " + name(), recipePath.path(), new OpenedCondition(), atMost);
        }

        @Override
        public CompletionStage<Boolean> trySetCountAsync(long count) {
            return core.callbacks().publish(set(count));
        }

        @Override
        public CompletionStage<Long> countDownAsync() {
            return core.callbacks().publish(decrement());
        }

        @Override
        public CompletionStage<Long> getCountAsync() {
            return core.callbacks().publish(remaining());
        }

        @Override
        public CompletionStage<Boolean> awaitAsync(Duration wait) {
            return opening(wait).async();
        }

        @Override
        public CompletionStage<Void> deleteAsync() {
            return core.callbacks().publish(cell.delete());
        }

        @Override
        public boolean trySetCount(long count) throws InterruptedException {
            return core.await(() -> set(count));
        }

        @Override
        public long countDown() throws InterruptedException {
            return core.await(this::decrement);
        }

        @Override
        public long getCount() throws InterruptedException {
            return core.await(this::remaining);
        }

        @Override
        public boolean await(Duration wait) throws InterruptedException {
            return opening(wait).await();
        }

        @Override
        public void delete() throws InterruptedException {
            Void unused = core.await(cell::delete);
        }

        @Override
        public String toString() {
            return "DLatch[" + name() + "]";
        }
    }
}
