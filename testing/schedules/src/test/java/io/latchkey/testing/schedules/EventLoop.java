package io.latchkey.testing.schedules;

import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.storage.AsyncFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A stand-in for a Vert.x event loop: a task queue, which also holds the engine turns that the loop has promised. */
final class EventLoop implements ZabServer.Subscriber, AsyncDiskIo {
    /** Lincheck switches to another thread after ten iterations of a loop. */
    private static final int STALL_ITERATIONS = 12;

    private final boolean stalls;
    private int stalled;
    private @Nullable Thread thread;
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    EventLoop(boolean stalls) {
        this.stalls = stalls;
    }

    /** Forces a thread switch, if this loop stalls and is the caller. Lincheck's own preemptions come in addition. */
    void stall() {
        if (stalls && isCurrentThread()) {
            for (int i = 0; i < STALL_ITERATIONS; i++) {
                stalled++;
            }
        }
    }

    /** Makes the calling thread the event loop. */
    void attach() {
        thread = Thread.currentThread();
    }

    synchronized void execute(Runnable task) {
        tasks.add(task);
        notifyAll();
    }

    /** Runs tasks on the attached thread. After a lost wake-up it waits indefinitely. */
    void runUntil(BooleanSupplier done) throws InterruptedException {
        while (!done.getAsBoolean()) {
            next().run();
        }
    }

    private synchronized Runnable next() throws InterruptedException {
        while (tasks.isEmpty()) {
            wait();
        }
        return tasks.remove();
    }

    @Override
    public boolean defer(Runnable turn) {
        boolean accepted = isCurrentThread();
        if (accepted) {
            execute(turn);
        }
        return accepted;
    }

    @Override
    public boolean isCurrentThread() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void onBatch(ZabServer.Batch batch) {
        throw new UnsupportedOperationException("no scenario publishes batches");
    }

    @Override
    public AsyncFile open(Path path) {
        throw new UnsupportedOperationException("the journal has no files");
    }
}
