package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes committed transactions and the server state to subscribers. Confined to the engine's turn, except for
 * {@link #remove}.
 */
final class BatchPublisher {
    private static final Logger log = LoggerFactory.getLogger(BatchPublisher.class);

    /** Bounds a batch, because each transaction retains its resulting tree. */
    private static final int BATCH_MAX = 1_000;

    private static final long BATCH_BYTES_MAX = 1 << 20;

    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private final List<Committed> committed = new ArrayList<>();
    private long bytes;
    private final List<ReplyTo> synced = new ArrayList<>();
    private volatile DataTree tree;
    private ServerState state;
    private boolean changed;
    private volatile boolean servingPublished;

    BatchPublisher(DataTree tree, ServerState state) {
        this.tree = tree;
        this.state = state;
    }

    /** Adds a subscriber and sends it the current state. */
    void add(Subscriber subscriber) {
        flush(); // Flush first, so that the new subscriber receives nothing twice.
        subscribers.add(subscriber);
        offer(subscriber, new Batch(tree, List.of(), state));
        signal(subscriber);
    }

    /** Removes a subscriber, which may still receive a batch in flight. Thread-safe. */
    void remove(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }

    /** Returns whether any subscriber is waiting for commits. */
    boolean isAwaited() {
        for (Subscriber subscriber : subscribers) {
            if (subscriber.isAwaited()) {
                return true;
            }
        }
        return false;
    }

    ServerState state() {
        return state;
    }

    /** Returns whether all subscribers have received a serving state. Thread-safe. */
    boolean isServingPublished() {
        return servingPublished;
    }

    /** Thread-safe. */
    DataTree tree() {
        return tree;
    }

    void committed(Committed one, int txnBytes) {
        committed.add(one);
        bytes += txnBytes;
        tree = one.tree();
        if (committed.size() >= BATCH_MAX || bytes >= BATCH_BYTES_MAX) {
            flush();
        }
    }

    void synced(ReplyTo one) {
        synced.add(one);
    }

    void restored(DataTree newTree) {
        tree = newTree;
        changed = true;
    }

    /** Publishes the new state immediately, after any earlier commits, so that no state is skipped. */
    void stateChanged(ServerState newState) {
        flush();
        if (!newState.equals(state)) {
            state = newState;
            changed = true;
            flush();
            servingPublished = newState.serving();
        }
    }

    /** Publishes the changes since the last batch, if any. */
    void flush() {
        if (committed.isEmpty() && synced.isEmpty() && !changed) {
            return;
        }
        Batch batch = new Batch(tree, List.copyOf(committed), bytes, List.copyOf(synced), state);
        committed.clear();
        bytes = 0;
        synced.clear();
        changed = false;
        for (Subscriber subscriber : subscribers) {
            offer(subscriber, batch);
        }
        for (Subscriber subscriber : subscribers) {
            signal(subscriber);
        }
    }

    private static void offer(Subscriber subscriber, Batch batch) {
        try {
            subscriber.offer(batch);
        } catch (RuntimeException e) {
            log.error("a subscriber failed to process a batch; it will still receive the next one", e);
        }
    }

    private static void signal(Subscriber subscriber) {
        try {
            subscriber.signal();
        } catch (RuntimeException e) {
            log.error("a subscriber could not be woken; it will still receive the next batch", e);
        }
    }
}
