package io.latchkey.bench;

import java.io.IOException;
import java.util.List;

/** The first client repeatedly writes a znode, and all others are notified. */
abstract class FanOutWorkload implements Workload {
    final FanOut fanOut;
    private List<BenchConnection> all = List.of();
    private String path = "";

    FanOutWorkload(FanOut fanOut) {
        this.fanOut = fanOut;
    }

    /** Creates the znode and returns its path. */
    abstract String createNode(ZkLoadGenerator loop, BenchConnection writer) throws IOException;

    /** Returns the request with which a client subscribes to the znode. */
    abstract byte[] subscribeRequest(BenchConnection client, String znode);

    /** Returns the next value to write. */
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
        path = createNode(loop, clients.get(0));
        for (BenchConnection c : clients.subList(1, clients.size())) {
            loop.call(c, ZkRequestFrames.sync(path)); // Otherwise it may also be notified of the creation.
            loop.call(c, subscribeRequest(c, path));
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
        continueIfComplete(loop);
    }

    final void received(ZkLoadGenerator loop) throws IOException {
        if (fanOut.receive()) {
            loop.record(fanOut.startedNanos());
        }
        continueIfComplete(loop);
    }

    private void continueIfComplete(ZkLoadGenerator loop) throws IOException {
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
}
