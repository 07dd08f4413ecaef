package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.PeerTransport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One server's end of a {@link MemoryNetwork}. */
final class MemoryTransport implements PeerTransport {
    /** An event to deliver to the listener on this transport's thread. */
    interface Event {
        void deliverTo(Listener listener);
    }

    private final MemoryNetwork network;
    private final int id;
    private final ExecutorService wire;
    private volatile @Nullable Listener listener;
    private volatile @Nullable Thread thread;

    MemoryTransport(MemoryNetwork network, int id) {
        this.network = network;
        this.id = id;
        wire = Executors.newSingleThreadExecutor(work -> {
            Thread created = new Thread(work, "wire-" + id);
            created.setDaemon(true);
            thread = created;
            return created;
        });
    }

    int id() {
        return id;
    }

    @Override
    public void start(Listener newListener) {
        listener = newListener;
        network.start(this);
    }

    void run(Event event) {
        Listener to = listener;
        if (to != null) {
            try {
                wire.execute(() -> event.deliverTo(to));
            } catch (RejectedExecutionException e) {
                listener = null; // closed
            }
        }
    }

    /** Defers the turn like an event loop. */
    @Override
    public boolean defer(Runnable turn) {
        if (Thread.currentThread() != thread || wire.isShutdown()) {
            return false;
        }
        try {
            wire.execute(turn);
            return true;
        } catch (RejectedExecutionException e) {
            return false; // closed
        }
    }

    /** Ignored, because this network is fully connected. */
    @Override
    public void peersChanged(Map<Integer, String> addressById) {}

    @Override
    public void send(int peer, long link, List<byte[]> frames) {
        network.send(id, peer, link, frames);
    }

    @Override
    public void reset(int peer, long link) {
        network.reset(id, peer, link);
    }

    @Override
    public void close() {
        network.stop(this);
        wire.shutdownNow();
        try {
            if (!wire.awaitTermination(300, TimeUnit.SECONDS)) {
                throw new AssertionError("the transport thread of server " + id + " did not terminate");
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
