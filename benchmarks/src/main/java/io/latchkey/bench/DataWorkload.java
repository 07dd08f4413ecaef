package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Reads and writes existing znodes. Each client has dedicated znodes. */
class DataWorkload implements Workload {
    private static final int READ = 0;
    private static final int WRITE = 1;

    private final String kind;
    private final int clients;
    private final int depth;
    private final double readShare;

    /** The payload of each write. */
    final byte[] data;

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<byte[]> reads = new ArrayList<>();
    private final List<byte[]> writes = new ArrayList<>();
    private String base = "";

    /** @param readShare from 0 (only writes) to 1 (only reads) */
    DataWorkload(String kind, int clients, int depth, int size, double readShare) {
        this.kind = kind;
        this.clients = clients;
        this.depth = depth;
        this.readShare = readShare;
        this.data = new byte[size];
        random.nextBytes(data);
    }

    boolean isOnlyWrites() {
        return readShare <= 0;
    }

    @Override
    public String name() {
        return "%s, %d client%s x %d, %s"
                .formatted(
                        kind,
                        clients,
                        clients == 1 ? "" : "s",
                        depth,
                        data.length % 1024 == 0 ? data.length / 1024 + " KB" : data.length + " B");
    }

    @Override
    public int clients() {
        return clients;
    }

    @Override
    public int depth() {
        return depth;
    }

    @Override
    public void prepare(ZkLoadGenerator loop, List<BenchConnection> all) throws IOException {
        base = ZkRequestFrames.newPath("data");
        BenchConnection first = all.get(0);
        loop.call(first, ZkRequestFrames.create(base, new byte[0]));
        for (BenchConnection c : all) {
            String path = base + "/" + c.id;
            loop.call(c, ZkRequestFrames.create(path, data));
            reads.add(ZkRequestFrames.getData(path));
            writes.add(ZkRequestFrames.setData(path, data));
        }
    }

    @Override
    public void issue(ZkLoadGenerator loop, BenchConnection c) {
        boolean read = readShare >= 1 || (readShare > 0 && random.nextDouble() < readShare);
        // Reuse the frame except for its xid, to keep the tool's overhead small relative to the server's work.
        c.send(read ? READ : WRITE, (read ? reads : writes).get(c.id));
    }

    @Override
    public void onReply(ZkLoadGenerator loop, BenchConnection c, BenchConnection.Request request, ByteBuffer body)
            throws IOException {
        if (request.tag() == READ && body.getInt() != data.length) {
            throw new IOException("a read gave other data than was written");
        }
        loop.record(request.sentNanos());
    }

    @Override
    public void cleanUp(ZkLoadGenerator loop, List<BenchConnection> all) throws IOException {
        BenchConnection first = all.get(0);
        for (BenchConnection c : all) {
            loop.call(first, ZkRequestFrames.delete(base + "/" + c.id));
        }
        loop.call(first, ZkRequestFrames.delete(base));
    }
}
