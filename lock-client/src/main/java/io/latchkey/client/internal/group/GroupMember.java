package io.latchkey.client.internal.group;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.Membership;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.recipe.NodeRemoval;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SerialExecutor;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's ephemeral node, which is re-created in each new session. The fields hold the desired state, which is
 * reconciled one request at a time. Requests are idempotent and are resent after a lost response. Everything but the
 * state is confined to the event loop.
 */
final class GroupMember extends PendingOperation<Membership> implements Membership {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);
    private static final int DATA_BYTES_MAX = 1_000_000;
    private static final long RETRY_MILLIS = 200;

    private final RecipePath recipePath;
    private final boolean rejoins;
    private final String id;
    private final AtomicReference<State> state = new AtomicReference<>(State.REJOINING);
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private final List<Consumer<State>> listeners = new ArrayList<>(1);
    private final List<CompletableFuture<Void>> writes = new ArrayList<>(1);
    private final SessionListener sessionListener = this::onSession;
    private byte[] desiredData;
    private byte @Nullable [] written;
    private @Nullable ServerSession ownerSession;
    private boolean leaving;
    private boolean busy;

    /** The session in which a create lost its response, so that the node may exist there. */
    private @Nullable ServerSession unconfirmedIn;

    GroupMember(SharedClientState core, RecipePath recipePath, byte[] data, boolean rejoins) {
        super(core);
        this.recipePath = recipePath;
        this.id = core.newId().toString();
        this.desiredData = data;
        this.rejoins = rejoins;
    }

    static byte[] check(byte[] data) {
        if (data.length > DATA_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the member data has " + data.length + " bytes, which exceeds the limit of " + DATA_BYTES_MAX);
        }
        return data.clone();
    }

    private String path() {
        return recipePath.path() + "/" + id;
    }

    @Override
    public void start() {
        core.session().addListener(sessionListener);
        reconcile();
    }

    @Override
    public void withdraw() {
        close();
    }

    @Override
    protected void onEnd() {
        // Joining, or failing to, only ends the wait.
    }

    private void onSession(ConnectionState now, @Nullable ServerSession serverSession) {
        if (now == ConnectionState.EXPIRED && ownerSession != null && ownerSession == serverSession) {
            ownerSession = null;
            written = null;
            if (leaving || !rejoins) {
                finish();
            } else {
                transitionTo(State.REJOINING);
                reconcile();
            }
        } else if (now == ConnectionState.CLOSED) {
            finish();
        }
    }

    /** Sends the next required request, if any. */
    @SuppressWarnings("ReferenceEquality")
    private void reconcile() {
        if (busy || left.isDone()) {
            return;
        }
        ServerSession session = ownerSession;
        if (leaving && session == null) {
            finish();
        } else if (session == null) {
            create();
        } else if (leaving) {
            busy = true;
            NodeRemoval.tryOnce(core, path(), session, this::onResponse);
        } else if (written != desiredData) {
            byte[] data = desiredData;
            busy = true;
            core.session().submit(ZkRequest.writeNode(path(), data, -1), session, outcome -> {
                if (outcome.ok()) {
                    written = data;
                } else if (outcome.code() == ResultCode.NO_NODE) {
                    ownerSession = null; // The node was deleted externally, so re-create it.
                    written = null;
                }
                onResponse(outcome.code() == ResultCode.NO_NODE ? ResultCode.OK : outcome.code());
            });
        } else {
            writes.forEach(write -> write.complete(null));
            writes.clear();
        }
    }

    private void create() {
        byte[] data = desiredData;
        busy = true;
        core.session().submit(ZkRequest.createNode(path(), data, ZkRequest.NodeMode.EPHEMERAL), null, outcome -> {
            if (outcome.code() == ResultCode.CONNECTION_LOST) {
                unconfirmedIn = outcome.serverSession();
            }
            if (outcome.ok()) {
                enter(outcome.serverSession(), data);
            } else if (outcome.code() == ResultCode.NODE_EXISTS) {
                adopt();
            } else if (outcome.code() == ResultCode.NO_NODE) {
                recipePath.createContainer(core.session(), this::onResponse);
            } else {
                onResponse(outcome.code());
            }
        });
    }

    /** Handles a node that an earlier attempt created, in this session or an expired one. */
    private void adopt() {
        core.session().submit(ZkRequest.nodeExists(path(), null), null, outcome -> {
            ServerSession session = outcome.serverSession();
            if (outcome.ok() && session != null && outcome.get().ephemeralOwner() == session.id()) {
                enter(session, null);
            } else if (outcome.ok()) {
                core.session().submit(ZkRequest.deleteNode(path(), -1), null, gone -> onResponse(gone.code()));
            } else {
                onResponse(outcome.code());
            }
        });
    }

    private void enter(@Nullable ServerSession session, byte @Nullable [] data) {
        if (session != null && session == core.session().serverSession()) {
            ownerSession = session;
            unconfirmedIn = null;
            written = data;
        }
        busy = false;
        if (ownerSession != null && !leaving) {
            transitionTo(State.JOINED);
            succeed(this);
        }
        reconcile();
    }

    private void onResponse(ResultCode code) {
        busy = false;
        switch (code) {
            case OK, NO_NODE -> {
                if (leaving) {
                    ownerSession = null;
                }
                reconcile();
            }
            case CONNECTION_LOST, SESSION_EXPIRED -> reconcile();
            case CLOSED -> finish();
            default -> onError(ClientExceptions.of(core, "group " + recipePath.name(), code));
        }
    }

    /** Fails a member that has not joined yet. A member that had joined keeps retrying. */
    private void onError(LatchkeyException reason) {
        writes.forEach(write -> write.completeExceptionally(reason));
        writes.clear();
        if (!isDone()) {
            fail(reason);
            leaving = true;
            finish();
            return;
        }
        LOG.warn("member {}: {}; retrying", id, reason.getMessage());
        if (core.session().state() != ConnectionState.CLOSED) {
            core.loop().after(RETRY_MILLIS, this::reconcile);
        }
    }

    private void finish() {
        if (left.isDone()) {
            return;
        }
        transitionTo(State.LEFT); // First, so that callers waiting on the futures below see this state.
        core.session().removeListener(sessionListener);
        if (unconfirmedIn != null) {
            var unused = NodeRemoval.of(core, path(), unconfirmedIn);
        }
        LatchkeyException over = ended();
        writes.forEach(write -> write.completeExceptionally(over));
        writes.clear();
        fail(over);
        left.complete(null);
    }

    private LatchkeyException ended() {
        String reason = core.session().state() == ConnectionState.CLOSED
                ? "the client has been closed"
                : "the membership has ended";
        return new LatchkeyException("group " + recipePath.name() + ": " + reason);
    }

    private void transitionTo(State next) {
        if (state.getAndSet(next) != next) {
            listeners.forEach(listener -> listener.accept(next));
        }
    }

    // Application methods.

    @Override
    public String id() {
        return id;
    }

    @Override
    public State state() {
        return Objects.requireNonNull(state.get());
    }

    @Override
    public CompletionStage<Void> setData(byte[] data) {
        byte[] copy = check(data);
        CompletableFuture<Void> done = new CompletableFuture<>();
        core.onLoop(() -> {
            if (leaving || left.isDone()) {
                done.completeExceptionally(ended());
                return;
            }
            desiredData = copy;
            writes.add(done);
            reconcile();
        });
        return core.callbacks().publish(done);
    }

    @Override
    public void onState(Consumer<State> callback, Executor executor) {
        Objects.requireNonNull(callback, "callback");
        Objects.requireNonNull(executor, "executor");
        SerialExecutor serial = new SerialExecutor(task -> core.callbacks().dispatchTo(executor, task));
        core.onLoop(() -> listeners.add(next -> serial.execute(() -> callback.accept(next))));
    }

    @Override
    public CompletionStage<Void> leave() {
        close();
        return core.callbacks().publish(left);
    }

    @Override
    public void close() {
        core.onLoop(() -> {
            leaving = true;
            reconcile();
        });
    }

    @Override
    public String toString() {
        return "Membership[" + recipePath.name() + ", " + id + ", " + state() + "]";
    }
}
