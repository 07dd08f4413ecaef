package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An exchange with the peers that must finish before the engine starts. Afterwards the engine receives each link as a
 * new one, because its messages on the old link were ignored. The abstract methods run with the lock held.
 */
public abstract class StartupExchange implements PeerTransport.Listener {
    private static final Logger log = LoggerFactory.getLogger(StartupExchange.class);

    final PeerTransport transport;
    final Map<Integer, Long> links = new TreeMap<>(); // By peer id.
    final ReentrantLock lock = new ReentrantLock();
    final Condition change = lock.newCondition();
    boolean closed;
    private volatile String waitsFor;
    private volatile PeerTransport.@Nullable Listener nextListener;

    StartupExchange(PeerTransport transport, String waitsFor) {
        this.transport = transport;
        this.waitsFor = waitsFor;
    }

    abstract void connected(int peer);

    abstract void disconnected(int peer);

    abstract void read(int peer, long link, PeerFrame frame);

    /** Frees the memory that only the exchange needed. */
    abstract void release();

    /** Returns a human-readable description of the wait. Thread-safe. */
    public String waitsFor() {
        return waitsFor;
    }

    void logWaiting(String what) {
        log.warn("{}", what);
        waitsFor = what;
    }

    /** Thread-safe. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            change.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Redirects all peer traffic to {@code next}, each peer on a new link. */
    public void redirectTo(PeerTransport.Listener next) {
        lock.lock();
        try {
            nextListener = next;
            links.forEach(transport::reset);
            links.clear();
            release();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onLinkUp(int peer, long link) {
        dispatch(next -> next.onLinkUp(peer, link), () -> {
            links.put(peer, link);
            connected(peer);
        });
    }

    @Override
    public void onLinkDown(int peer, long link) {
        dispatch(next -> next.onLinkDown(peer, link), () -> {
            if (links.remove(peer, link)) {
                disconnected(peer);
            }
        });
    }

    @Override
    public void onFrame(int peer, long link, byte[] frame) {
        dispatch(next -> next.onFrame(peer, link, frame), () -> {
            try {
                read(peer, link, PeerCodec.decode(frame));
            } catch (FormatException e) {
                log.warn("resetting the link to server {}: malformed frame: {}", peer, e.getMessage());
                transport.reset(peer, link);
            }
        });
    }

    private void dispatch(Consumer<PeerTransport.Listener> event, Runnable own) {
        PeerTransport.Listener next = nextListener;
        if (next == null) {
            lock.lock();
            try {
                next = nextListener;
                if (next == null) {
                    own.run();
                    change.signalAll();
                    return;
                }
            } finally {
                lock.unlock();
            }
        }
        event.accept(next);
    }
}
