package io.latchkey.client.internal.barrier;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.recipe.NodeRemoval;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.NodeState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A reconciliation loop over the children of a node that other clients change concurrently. {@link #next} decides from
 * the observed state whether to wait, write or finish, and the state is reread after each write. Lost responses are
 * therefore harmless: an applied write is observed, and an unapplied one is repeated. Each write must be idempotent, by
 * checking a version or using a unique node name.
 *
 * <p>The member's own child is such a node. After a timeout or cancellation, the recipe continues until that node is
 * deleted, so nothing is leaked. Confined to the event loop.
 */
abstract class BarrierAttempt<T> extends PendingOperation<T> {
    /** How long to wait after the deadline for responses to earlier requests. */
    private static final long GRACE_MILLIS = 2_000;

    protected final String what;
    protected final RecipePath at;
    /** The name of the member's own child. */
    protected final String own;
    /** The session that owns the child, or null before the first response. */
    protected @Nullable ServerSession home;

    protected final NodeWatches watches;
    private final List<String> observedChildren;
    private final T emptyResult;
    private final SessionListener sessionListener = this::onSession;
    private final Consumer<NodeState> nodeListener = this::onNodeState;
    /** Whether session expiry ends the recipe, rather than only deleting its child. */
    private boolean sessionBound;

    private long millis;
    private boolean started;
    private boolean timedOut;
    /** Whether the response to a write was lost. */
    private boolean responseLost;
    /** The result, once only the own child remains to be deleted. */
    private @Nullable T resultAfterLeave;

    private @Nullable AwaitChange<T> awaited;

    // The observed state, accumulated until all responses have arrived.
    private ZkRequest.@Nullable NodeData node;
    private Map<String, @Nullable NodeStat> children = new HashMap<>();
    private List<String> names = List.of();
    private ResultCode lastError = ResultCode.OK;
    private int pendingResponses;

    /**
     * Thread-safe.
     *
     * @param what the subject, for error messages
     * @param observedChildren the children to read each time, in order, starting with the member's own
     * @param emptyResult the result for a caller that has stopped waiting
     */
    protected BarrierAttempt(
            NodeWatches watches, String what, RecipePath at, List<String> observedChildren, T emptyResult) {
        super(watches.core());
        this.watches = watches;
        this.what = what;
        this.at = at;
        this.own = observedChildren.get(0);
        this.observedChildren = observedChildren;
        this.emptyResult = emptyResult;
    }

    /**
     * The observed state. The components are read in order, so a later one may be newer than an earlier one but never
     * older.
     *
     * @param node null if it does not exist
     * @param children the children that were read, with null for missing ones
     * @param names the sorted names of all children
     * @param timedOut whether the deadline has passed, so that the member must stop waiting
     * @param cancelled whether the caller has stopped waiting for the result
     */
    record ObservedState(
            ZkRequest.@Nullable NodeData node,
            Map<String, @Nullable NodeStat> children,
            List<String> names,
            boolean timedOut,
            boolean cancelled) {

        /** Returns a child's creation zxid, or 0 if it is missing or was not read. */
        long czxid(String name) {
            NodeStat stat = children.get(name);
            return stat == null ? 0 : stat.czxid();
        }

        /** Returns a child's version. */
        int version(String name) {
            NodeStat stat = children.get(name);
            return stat == null ? 0 : stat.version();
        }
    }

    /** The next action. */
    sealed interface Step<T> {}

    /** Reads more children before deciding. */
    record ReadChildren<T>(List<String> children) implements Step<T> {}

    /** Waits until the named child's creation zxid differs from this one, where 0 means absent. */
    record AwaitChange<T>(String child, long czxid) implements Step<T> {}

    /** Writes atomically. */
    record Write<T>(List<ZkRequest<?>> parts) implements Step<T> {
        /** Creates a write of a single request. */
        Write(ZkRequest<?> request) {
            this(List.of(request));
        }
    }

    /** Completes with this result and keeps the own child. */
    record Done<T>(T result) implements Step<T> {}

    /** Completes with this result once the own child is confirmed deleted. */
    record Leave<T>(T result) implements Step<T> {}

    /**
     * Decides the next step. Any state that it keeps must be valid regardless of the step's outcome.
     *
     * @throws LatchkeyException to fail the recipe
     */
    protected abstract Step<T> next(ObservedState seen);

    /** Releases a result that the caller is no longer waiting for. */
    protected abstract void releaseUnclaimed(T result);

    // Helpers for steps.

    /** Returns the path of a child. */
    protected final String path(String child) {
        return at.path() + "/" + child;
    }

    /** Returns the own child's data, which identifies the member. */
    protected final byte[] owner() {
        return core.owner().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a check that the node's data is unchanged since it was observed. */
    protected final ZkRequest<?> checkUnchanged(ObservedState seen) {
        return ZkRequest.checkNode(at.path(), version(seen));
    }

    /** Returns the same check as a write, which fails all other transactions that make that check. */
    protected final ZkRequest<?> bumpVersion(ObservedState seen) {
        return ZkRequest.writeNode(
                at.path(), seen.node() == null ? null : seen.node().data(), version(seen));
    }

    private static int version(ObservedState seen) {
        return seen.node() == null ? 0 : seen.node().stat().version();
    }

    /** Sets the timeout. Must be called before the start. */
    public final void setTimeout(long atMostMillis) {
        millis = atMostMillis;
    }

    /** Starts the recipe unless it has already started or ended. */
    @Override
    public final void start() {
        if (started || isDone()) {
            return;
        }
        started = true;
        core.session().addListener(sessionListener);
        after(millis, this::onTimeUp);
        sessionBound = home == null;
        if (sessionBound) {
            decide(); // This member cannot have created anything yet.
        } else {
            observe();
        }
    }

    // Reading.

    private void observe() {
        unwatch();
        children = new HashMap<>();
        lastError = ResultCode.OK;
        pendingResponses = 1;
        if (responseLost) { // This server may not have applied what the previous one forwarded.
            responseLost = false;
            submitRead(ZkRequest.sync(at.path()), done -> {});
        }
        submitRead(ZkRequest.readNode(at.path(), null), data -> node = data);
        observedChildren.forEach(this::readChildren);
        submitRead(
                ZkRequest.listChildren(at.path(), null),
                list -> names =
                        list == null ? List.of() : list.stream().sorted().toList());
        onResponse();
    }

    private void readChildren(String child) {
        submitRead(ZkRequest.nodeExists(path(child), null), stat -> children.put(child, stat));
    }

    private <R> void submitRead(ZkRequest<R> request, Consumer<@Nullable R> response) {
        pendingResponses++;
        core.session().submit(request, sessionBound ? home : null, outcome -> {
            if (outcome.ok() || outcome.code() == ResultCode.NO_NODE) {
                response.accept(outcome.reply());
            } else if (lastError == ResultCode.OK) {
                lastError = outcome.code();
            }
            onResponse();
        });
    }

    private void onResponse() {
        if (--pendingResponses > 0) {
            return;
        }
        if (lastError == ResultCode.OK) {
            decide();
        } else {
            core.retryIfTransient(lastError, this::observe, this::stop);
        }
    }

    // Executing steps.

    private void decide() {
        Step<T> step;
        try {
            step = next(new ObservedState(node, Collections.unmodifiableMap(children), names, timedOut, isDone()));
        } catch (LatchkeyException e) {
            stop(e);
            return;
        }
        switch (step) {
            case ReadChildren<T>(List<String> more) -> {
                pendingResponses = 1;
                more.forEach(this::readChildren);
                onResponse();
            }
            case AwaitChange<T> until -> {
                awaited = until;
                watches.add(path(until.child()), nodeListener);
            }
            case Write<T> write -> write(write.parts());
            case Leave<T> leave -> {
                if (home == null) {
                    finish(leave.result());
                } else {
                    resultAfterLeave = leave.result();
                    // A rejected removal counts as done, since it can only be retried in the background.
                    var unused = NodeRemoval.of(core, path(own), home).whenComplete((_, _) -> finish(leave.result()));
                }
            }
            case Done<T> done -> finish(done.result());
        }
    }

    private void write(List<ZkRequest<?>> parts) {
        ServerSession session = sessionBound || (home != null && home.alive()) ? home : null;
        if (parts.size() == 1) {
            core.session().submit(parts.get(0), session, outcome -> onWritten(outcome, outcome.code()));
        } else {
            core.session()
                    .submit(
                            Transaction.multi(parts),
                            session,
                            outcome -> onWritten(
                                    outcome, outcome.ok() ? outcome.get().code() : outcome.code()));
        }
    }

    private void onWritten(RequestResult<?> outcome, ResultCode code) {
        if (home == null) {
            home = outcome.serverSession();
        }
        if (code == ResultCode.NO_NODE && node == null) {
            at.createContainer(core.session(), result -> {
                if (result == ResultCode.OK || result == ResultCode.CONNECTION_LOST) {
                    observe();
                } else {
                    stop(result);
                }
            });
        } else if (code == ResultCode.UNAVAILABLE && home == null) { // No server is reachable.
            stop(code);
        } else {
            switch (code) {
                // The next read reveals the outcome, including concurrent updates.
                case OK, NO_NODE, NODE_EXISTS, BAD_VERSION, SESSION_EXPIRED -> observe();
                case CONNECTION_LOST -> {
                    responseLost = true;
                    observe();
                }
                default -> core.retryIfTransient(code, this::observe, this::stop);
            }
        }
    }

    // Waiting.

    private void onNodeState(NodeState observed) {
        AwaitChange<T> until = awaited;
        if (until == null) {
            return;
        }
        NodeStat stat = observed.node() == null ? null : observed.node().stat();
        if (stat == null && !observed.absent()) {
            stop(observed.code());
        } else if ((stat == null ? 0 : stat.czxid()) != until.czxid()) {
            unwatch();
            children.put(until.child(), stat);
            decide();
        }
    }

    private void unwatch() {
        if (awaited != null) {
            watches.remove(path(awaited.child()), nodeListener);
            awaited = null;
        }
    }

    private void onSession(ConnectionState state, @Nullable ServerSession session) {
        if (state == ConnectionState.EXPIRED && awaited != null) {
            observe();
        }
    }

    // Completion.

    private void onTimeUp() {
        if (core.session().state() == ConnectionState.CONNECTED) {
            after(GRACE_MILLIS, this::onNoResponse);
        } else {
            onNoResponse();
        }
        hurry();
    }

    private void onNoResponse() {
        if (resultAfterLeave != null) {
            succeed(resultAfterLeave);
        } else {
            fail(ClientExceptions.disconnected(core, what, "timed out waiting for a response"));
        }
    }

    @Override
    public void withdraw() {
        if (!succeed(emptyResult)) {
            var unused = result().thenAccept(this::releaseUnclaimed);
        }
        hurry();
    }

    private void hurry() {
        timedOut = true;
        if (awaited != null) {
            observe();
        }
    }

    private void finish(T result) {
        core.session().removeListener(sessionListener);
        if (!succeed(result)) {
            releaseUnclaimed(result);
        }
    }

    private void stop(ResultCode code) {
        stop(ClientExceptions.of(core, what, code));
    }

    private void stop(LatchkeyException reason) {
        unwatch();
        core.session().removeListener(sessionListener);
        if (home != null) {
            var unused = NodeRemoval.of(core, path(own), home);
        }
        fail(reason);
    }

    @Override
    protected void onEnd() {
        // The recipe ends on its own, possibly later.
    }
}
