package io.latchkey.bench;

import java.nio.ByteBuffer;
import java.util.List;

/** Syncs with the leader, as linearizable reads and heartbeats do. Each client has one outstanding request. */
final class SyncWorkload implements Workload {
    private final int clients;
    private final byte[] sync = ZkRequestFrames.sync("/");

    SyncWorkload(int clients) {
        this.clients = clients;
    }

    @Override
    public String name() {
        return "syncs, " + clients + " clients";
    }

    @Override
    public int clients() {
        return clients;
    }

    @Override
    public void prepare(ZkLoadGenerator loop, List<BenchConnection> all) {
        // A sync needs no data.
    }

    @Override
    public void issue(ZkLoadGenerator loop, BenchConnection client) {
        client.send(0, sync);
    }

    @Override
    public void onReply(
            ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body) {
        loop.record(request.sentNanos());
    }
}
