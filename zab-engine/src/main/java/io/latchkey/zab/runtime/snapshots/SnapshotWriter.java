package io.latchkey.zab.runtime.snapshots;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.tree.DataTree;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Writes snapshots in the background, one at a time, on a dedicated thread. */
public final class SnapshotWriter {
    private final SnapshotStore store;
    private final Inbox inbox;
    private final RateLimit pace;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrival = lock.newCondition();
    private @Nullable DataTree next;
    private volatile boolean closed;
    private volatile boolean unthrottled;

    public SnapshotWriter(String name, SnapshotStore store, Inbox inbox, RateLimit pace) {
        this.store = store;
        this.pace = pace;
        this.inbox = inbox;
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Starts writing a snapshot and reports the outcome to the inbox. Must not be called again until then. */
    void write(DataTree tree) {
        lock.lock();
        try {
            if (next != null) {
                throw new IllegalStateException("a snapshot is already being written");
            }
            next = tree;
            arrival.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Lifts the rate limit for the current snapshot. */
    void unthrottle() {
        unthrottled = true;
    }

    private void run() {
        boolean open = true;
        while (open) {
            open = writeNext();
        }
    }

    /** Returns false once closed. A variable in the loop would retain the last tree, and its deleted data, while waiting. */
    private boolean writeNext() {
        DataTree tree = await();
        if (tree == null) {
            return false;
        }
        unthrottled = false;
        Throwable problem = tryWrite(tree);
        forget();
        inbox.snapshotEnded(tree.zxid(), problem);
        return true;
    }

    private void forget() {
        lock.lock();
        try {
            next = null;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable DataTree await() {
        lock.lock();
        try {
            while (next == null && !closed) {
                arrival.awaitUninterruptibly();
            }
            return closed ? null : next;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the failure, or null on success. */
    private @Nullable Throwable tryWrite(DataTree tree) {
        try {
            store.write(tree.zxid(), out -> TreeFormat.write(tree, new AbortableOutputStream(out)));
            return null;
        } catch (IOException | RuntimeException | Error e) {
            return e;
        }
    }

    /** Aborts the current snapshot and waits for the thread to exit. Idempotent. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            arrival.signal();
        } finally {
            lock.unlock();
        }
        EngineThreads.join(thread);
    }

    /** Aborts a long-running snapshot once the server is closed. */
    private final class AbortableOutputStream extends FilterOutputStream {
        AbortableOutputStream(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            if (closed) {
                throw new IOException("the server is shutting down");
            }
            out.write(bytes, from, length);
            if (!unthrottled) {
                pace.throttle(length);
            }
        }
    }
}
