package io.latchkey.client.internal.barrier;

import io.latchkey.client.Attendance;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LossReason;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.watch.NodeState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member that has entered, until it leaves or its node is deleted. */
final class EnteredMember implements Attendance {
    private enum State {
        IN,
        LEAVING,
        LOST
    }

    private final SharedClientState core;
    private final NodeWatches watches;
    private final RecipePath recipePath;
    private final String ownNodeName;
    private final ServerSession ownerSession;
    private final AtomicReference<State> state = new AtomicReference<>(State.IN);
    private final CompletableFuture<LossReason> lost = new CompletableFuture<>();
    private final LeaveAttempt leaving;
    private final Consumer<NodeState> nodeListener = this::onNodeState;
    private final SessionListener sessionListener = this::onSession;

    /** Wraps a member that is known to have entered. */
    EnteredMember(
            NodeWatches watches, RecipePath recipePath, String ownNodeName, ServerSession ownerSession, long ready) {
        this.core = watches.core();
        this.watches = watches;
        this.recipePath = recipePath;
        this.ownNodeName = ownNodeName;
        this.ownerSession = ownerSession;
        this.leaving = new LeaveAttempt(watches, recipePath, ownNodeName, ownerSession, ready);
    }

    // Event loop methods.

    /** Starts watching for the node's deletion. */
    void startWatching() {
        core.session().addListener(sessionListener);
        watches.add(recipePath.path() + "/" + ownNodeName, nodeListener);
    }

    private void forget() {
        core.session().removeListener(sessionListener);
        watches.remove(recipePath.path() + "/" + ownNodeName, nodeListener);
    }

    private void onNodeState(NodeState observed) {
        if (observed.absent()) {
            lose(LossReason.ENTRY_REMOVED);
        }
    }

    private void onSession(ConnectionState now, @Nullable ServerSession serverSession) {
        if (now == ConnectionState.EXPIRED && serverSession == ownerSession) {
            lose(LossReason.SESSION_EXPIRED);
        } else if (now == ConnectionState.CLOSED) {
            lose(LossReason.CLIENT_CLOSED);
        }
    }

    private void lose(LossReason reason) {
        if (state.compareAndSet(State.IN, State.LOST)) {
            forget();
            leaving.failLost();
            lost.complete(reason);
        }
    }

    // Application methods.

    @Override
    public boolean isValid() {
        return state.get() == State.IN && ownerSession.alive();
    }

    @Override
    public CompletionStage<LossReason> lost() {
        return core.callbacks().publishLoss(lost);
    }

    @Override
    public void onLost(Consumer<LossReason> callback, Executor executor) {
        Objects.requireNonNull(callback, "callback");
        Objects.requireNonNull(executor, "executor");
        var unused = lost.thenAccept(reason -> core.callbacks().dispatchTo(executor, () -> callback.accept(reason)));
    }

    private LeaveAttempt leaving(long millis) {
        if (state.get() == State.IN && !ownerSession.alive()) {
            core.onLoop(() -> lose(LossReason.SESSION_EXPIRED)); // The event loop has not processed the expiry yet.
        } else if (state.compareAndSet(State.IN, State.LEAVING)) {
            core.onLoop(() -> {
                forget();
                leaving.setTimeout(millis);
            });
        }
        return leaving;
    }

    @Override
    public CompletionStage<Boolean> leaveAsync(Duration wait) {
        return leaving(PendingOperation.millis(wait)).async();
    }

    @Override
    public boolean leave(Duration wait) throws InterruptedException {
        long millis = PendingOperation.millis(wait);
        core.checkMayWait();
        return leaving(millis).await();
    }

    @Override
    public void close() {
        core.onLoop(leaving(0)::start);
    }

    @Override
    public String toString() {
        return "Attendance[" + recipePath.name() + ", " + ownNodeName + (isValid() ? ", in]" : ", not in]");
    }
}
