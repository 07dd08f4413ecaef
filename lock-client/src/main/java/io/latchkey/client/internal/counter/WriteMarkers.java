package io.latchkey.client.internal.counter;

import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A pool of ephemeral marker nodes. A write stores a unique mark in one within the same transaction, which shows
 * whether it was applied if the response is lost. Each marker serves one node at a time. Confined to the event loop.
 */
final class WriteMarkers {
    private static final int SLOTS_MAX = 64;

    /** A marker node and its session. */
    record Slot(String path, ServerSession ownerSession) {}

    /** Receives a slot, or the reason why none is available. */
    @FunctionalInterface
    interface SlotCallback {
        void acquire(ResultCode code, @Nullable Slot slot);
    }

    private final SharedClientState core;
    private final String root;
    private final Deque<Slot> free = new ArrayDeque<>();
    private final Deque<SlotCallback> waiting = new ArrayDeque<>();
    private int used;

    WriteMarkers(SharedClientState core, String root) {
        this.core = core;
        this.root = root;
    }

    void acquire(SlotCallback callback) {
        if (used >= SLOTS_MAX) {
            waiting.add(callback);
            return;
        }
        used++;
        Slot slot = free.poll();
        dispatch(slot, callback);
    }

    private void dispatch(@Nullable Slot slot, SlotCallback callback) {
        if (slot != null && slot.ownerSession() == core.session().serverSession()) {
            callback.acquire(ResultCode.OK, slot);
        } else {
            createSlot(callback, true);
        }
    }

    private void createSlot(SlotCallback callback, boolean mayMakeParents) {
        RecipePath at = new RecipePath(root, "_receipts", core.newId().toString());
        core.session().submit(ZkRequest.createNode(at.path(), null, ZkRequest.NodeMode.EPHEMERAL), null, outcome -> {
            ServerSession ownerSession = outcome.serverSession();
            if (outcome.ok() && ownerSession != null) {
                callback.acquire(ResultCode.OK, new Slot(at.path(), ownerSession));
            } else if (outcome.code() == ResultCode.NO_NODE && mayMakeParents) {
                at.createParents(core.session(), code -> {
                    if (code == ResultCode.OK || code == ResultCode.CONNECTION_LOST) {
                        createSlot(callback, false);
                    } else {
                        release(null);
                        callback.acquire(code, null);
                    }
                });
            } else {
                release(null);
                callback.acquire(outcome.code(), null);
            }
        });
    }

    /** Returns a slot to the pool. Pass null if the slot is no longer usable. */
    void release(@Nullable Slot slot) {
        SlotCallback next = waiting.poll();
        if (next != null) {
            dispatch(slot, next);
            return;
        }
        used--;
        if (slot != null && slot.ownerSession() == core.session().serverSession()) {
            free.push(slot);
        }
    }
}
