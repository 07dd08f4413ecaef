package io.latchkey.client.internal.recipe;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.NodeState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Waits, across connections and sessions, until a node satisfies a condition. Completes with true if it did in time.
 */
public final class NodeConditionWait extends PendingOperation<Boolean> {
    private final NodeWatches watches;
    private final String what;
    private final String path;
    private final Predicate<NodeState> condition;
    private final long millis;
    private final Consumer<NodeState> listener = this::onNodeState;

    /**
     * Thread-safe.
     *
     * @param what the subject, for error messages
     * @param condition the condition, evaluated on the event loop; may throw {@link LatchkeyException}
     */
    public NodeConditionWait(
            NodeWatches watches, String what, String path, Predicate<NodeState> condition, Duration atMost) {
        super(watches.core());
        this.watches = watches;
        this.what = what;
        this.path = path;
        this.condition = condition;
        this.millis = millis(atMost);
    }

    @Override
    public void start() {
        if (core.session().state() == ConnectionState.CLOSED) {
            fail(ClientExceptions.of(core, what, ResultCode.CLOSED));
            return;
        }
        after(millis, this::onTimeUp);
        // Sync first, so that a lagging server does not return stale data.
        core.session().submit(ZkRequest.sync(path), null, outcome -> {});
        watches.add(path, listener);
    }

    private void onNodeState(NodeState observed) {
        if (isDone()) {
            return;
        }
        try {
            if (observed.node() == null && !observed.absent()) {
                throw ClientExceptions.of(core, what, observed.code());
            } else if (condition.test(observed)) {
                succeed(true);
            }
        } catch (LatchkeyException e) {
            fail(e);
        }
    }

    private void onTimeUp() {
        if (core.session().state() == ConnectionState.CONNECTED) {
            succeed(false);
        } else {
            fail(ClientExceptions.disconnected(core, what, "timed out while disconnected"));
        }
    }

    @Override
    public void withdraw() {
        succeed(false);
    }

    @Override
    protected void onEnd() {
        watches.remove(path, listener);
    }
}
