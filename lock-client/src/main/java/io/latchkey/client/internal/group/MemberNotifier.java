package io.latchkey.client.internal.group;

import io.latchkey.client.GroupListener;
import io.latchkey.client.internal.session.SerialExecutor;
import io.latchkey.client.internal.session.SharedClientState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Notifies a listener of the difference between the current members and those last reported. Only the latest state is
 * queued, however slow the listener is.
 */
final class MemberNotifier {
    private final SharedClientState core;
    private final GroupListener listener;
    private final Executor executor;
    private final AtomicReference<@Nullable Map<String, byte[]>> newest = new AtomicReference<>();
    private volatile boolean closed;
    /** Accessed only by executor tasks, which never overlap. */
    private final Map<String, byte[]> reported = new HashMap<>();

    MemberNotifier(SharedClientState core, GroupListener listener, Executor executor) {
        this.core = core;
        this.listener = listener;
        this.executor = new SerialExecutor(executor);
    }

    void submit(Map<String, byte[]> members) {
        if (newest.getAndSet(members) == null) {
            core.callbacks().dispatchTo(executor, this::deliverLatest);
        }
    }

    private void deliverLatest() {
        Map<String, byte[]> members = newest.getAndSet(null);
        if (members == null) {
            return;
        }
        for (String id : Map.copyOf(reported).keySet()) {
            if (!closed && !members.containsKey(id)) {
                reported.remove(id);
                listener.onRemoved(id);
            }
        }
        members.forEach((id, data) -> {
            byte[] before = closed ? data : reported.put(id, data);
            if (before == null) {
                listener.onAdded(id, data.clone());
            } else if (!closed && !Arrays.equals(before, data)) {
                listener.onUpdated(id, data.clone());
            }
        });
    }

    void close() {
        closed = true;
    }
}
