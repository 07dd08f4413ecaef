package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * In-process links between servers, which the test can break. Frames are delivered on the receiving transport's thread.
 * Thread-safe.
 */
public final class MemoryNetwork {
    private final ReentrantLock lock = new ReentrantLock();
    private final TreeMap<Integer, MemoryTransport> started = new TreeMap<>();
    private final TreeMap<Pair, Long> links = new TreeMap<>();
    private final Set<Pair> cuts = new HashSet<>();
    private final List<Tap> taps = new ArrayList<>();
    private long lastLink;

    /** Observes every frame that is sent. */
    public interface Tap {
        void onFrame(int from, int to, byte[] frame);
    }

    /** Two servers, the lower id first. */
    record Pair(int low, int high) implements Comparable<Pair> {
        static Pair of(int a, int b) {
            return new Pair(Math.min(a, b), Math.max(a, b));
        }

        boolean has(int id) {
            return low == id || high == id;
        }

        int other(int id) {
            return low == id ? high : low;
        }

        @Override
        public int compareTo(Pair that) {
            return low != that.low ? Integer.compare(low, that.low) : Integer.compare(high, that.high);
        }
    }

    /** Creates a transport for one run of a server. */
    public PeerTransport transport(int id) {
        return new MemoryTransport(this, id);
    }

    public void tap(Tap tap) {
        lock.lock();
        try {
            taps.add(tap);
        } finally {
            lock.unlock();
        }
    }

    /** Breaks the link between two servers and keeps it down until {@link #heal}. */
    public void cut(int a, int b) {
        lock.lock();
        try {
            cuts.add(Pair.of(a, b));
            breakLink(Pair.of(a, b));
        } finally {
            lock.unlock();
        }
    }

    /** Partitions a server from all running servers. */
    public void isolate(int id) {
        lock.lock();
        try {
            for (int other : started.keySet()) {
                if (other != id) {
                    cut(id, other);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Heals all partitions of a server. */
    public void heal(int id) {
        lock.lock();
        try {
            cuts.removeIf(pair -> pair.has(id));
            connect();
        } finally {
            lock.unlock();
        }
    }

    /** Breaks the link between two servers, which reconnect immediately. */
    public void flap(int a, int b) {
        lock.lock();
        try {
            breakLink(Pair.of(a, b));
            connect();
        } finally {
            lock.unlock();
        }
    }

    /** Delivers a frame as if {@code from} had sent it to {@code to}. */
    public void inject(int from, int to, byte[] frame) {
        lock.lock();
        try {
            Long link = links.get(Pair.of(from, to));
            if (link == null) {
                throw new IllegalStateException("no link between " + from + " and " + to);
            }
            send(from, to, link, List.of(frame));
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of links so far, including broken ones. */
    public long linkCount() {
        lock.lock();
        try {
            return lastLink;
        } finally {
            lock.unlock();
        }
    }

    void start(MemoryTransport transport) {
        lock.lock();
        try {
            started.put(transport.id(), transport);
            connect();
        } finally {
            lock.unlock();
        }
    }

    void stop(MemoryTransport transport) {
        lock.lock();
        try {
            if (started.get(transport.id()) == transport) {
                List.copyOf(links.keySet()).stream()
                        .filter(pair -> pair.has(transport.id()))
                        .forEach(this::breakLink);
                started.remove(transport.id());
            }
        } finally {
            lock.unlock();
        }
    }

    void reset(int from, int to, long link) {
        lock.lock();
        try {
            if (isLink(from, to, link)) {
                flap(from, to);
            }
        } finally {
            lock.unlock();
        }
    }

    void send(int from, int to, long link, List<byte[]> frames) {
        lock.lock();
        try {
            MemoryTransport target = started.get(to);
            if (target == null || !isLink(from, to, link)) {
                return;
            }
            for (byte[] frame : frames) {
                if (PeerCodec.numbersOf(PeerCodec.IDENTITY, frame) == null) { // taps observe the frames of the engine
                    taps.forEach(tap -> tap.onFrame(from, to, frame));
                }
                target.run(listener -> {
                    if (isLink(from, to, link)) { // frames in flight are lost with their link
                        listener.onFrame(from, link, frame);
                    }
                });
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isLink(int a, int b, long link) {
        lock.lock();
        try {
            Long now = links.get(Pair.of(a, b));
            return now != null && now == link;
        } finally {
            lock.unlock();
        }
    }

    private void connect() {
        for (int low : started.keySet()) {
            for (int high : started.tailMap(low, false).keySet()) {
                Pair pair = new Pair(low, high);
                if (!cuts.contains(pair) && !links.containsKey(pair)) {
                    long link = ++lastLink;
                    links.put(pair, link);
                    notifyListener(pair, low, listener -> listener.onLinkUp(high, link));
                    notifyListener(pair, high, listener -> listener.onLinkUp(low, link));
                }
            }
        }
    }

    private void breakLink(Pair pair) {
        Long link = links.remove(pair);
        if (link != null) {
            notifyListener(pair, pair.low(), listener -> listener.onLinkDown(pair.high(), link));
            notifyListener(pair, pair.high(), listener -> listener.onLinkDown(pair.low(), link));
        }
    }

    private void notifyListener(Pair pair, int id, MemoryTransport.Event event) {
        MemoryTransport transport = started.get(id);
        if (transport != null && pair.has(id)) {
            transport.run(event);
        }
    }
}
