package io.latchkey.bench;

import java.io.IOException;
import java.util.List;

/** The first client writes a znode again and again, and all others hear of it. */
abstract class FanOutWorkload implements Workload {
    final FanOut fanOut;
    private List<BenchConnection> all = List.of();
    private String path = "";

    FanOutWorkload(FanOut fanOut) {
        this.fanOut = fanOut;
    }

    /** Makes the znode and tells its path. */
    abstract String make(ZkLoadGenerator loop, BenchConnection writer) throws IOException;

    /** The request by which a client asks to hear of it. */
    abstract byte[] listen(BenchConnection client, String znode);

    /** What to write next. */
    abstract byte[] value();

    final String path() {
        return path;
    }

    @Override
    public int clients() {
        return fanOut.receivers + 1;
    }

    @Override
    public void prepare(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException {
        all = clients;
        path = make(loop, clients.get(0));
        for (BenchConnection c : clients.subList(1, clients.size())) {
            loop.call(c, ZkRequestFrames.sync(path)); // or it may hear of the creation too
            loop.call(c, listen(c, path));
        }
    }

    @Override
    public void issue(ZkLoadGenerator loop, BenchConnection c) {
        if (c.id == 0 && fanOut.isOver()) {
            fanOut.begin();
            c.send(0, ZkRequestFrames.setData(path, value()));
        }
    }

    final void acknowledged(ZkLoadGenerator loop) throws IOException {
        fanOut.acknowledge();
        goOn(loop);
    }

    final void received(ZkLoadGenerator loop) throws IOException {
        if (fanOut.receive()) {
            loop.record(fanOut.startedNanos());
        }
        goOn(loop);
    }

    private void goOn(ZkLoadGenerator loop) throws IOException {
        if (fanOut.isOver()) {
            loop.wake(all.get(0));
        }
    }

    @Override
    public boolean isOver() {
        return fanOut.isOver();
    }

    @Override
    public void cleanUp(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException {
        BenchConnection writer = clients.get(0);
        loop.call(writer, ZkRequestFrames.delete(path));
    }

    /** One write after the other, each for many receivers. A write is over when it is acknowledged and all have it. */
    static final class FanOut {
        /** What counts as an operation. */
        enum Until {
            /** From the write until one receiver has it: as many operations as there are receivers. */
            EACH_HAS_IT,
            /** From the write until the last receiver has it. */
            LAST_HAS_IT
        }

        final int receivers;
        private final Until until;
        private long startedNanos;
        private int waiting;
        private boolean acknowledged = true;

        FanOut(int receivers, Until until) {
            this.receivers = receivers;
            this.until = until;
        }

        /** Call this before the write is made. */
        void begin() {
            waiting = receivers;
            acknowledged = false;
            startedNanos = System.nanoTime();
        }

        void acknowledge() {
            acknowledged = true;
        }

        /** One more receiver has the write. Tells whether this ends an operation. */
        boolean receive() {
            waiting--;
            return until == Until.EACH_HAS_IT || waiting == 0;
        }

        long startedNanos() {
            return startedNanos;
        }

        /** Whether some receivers don't have the last write yet. */
        boolean isAwaited() {
            return waiting > 0;
        }

        boolean isOver() {
            return waiting == 0 && acknowledged;
        }
    }
}
