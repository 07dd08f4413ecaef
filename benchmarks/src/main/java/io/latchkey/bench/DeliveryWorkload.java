package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One client publishes a value that many clients receive. An operation lasts from the write until one receiver, or the
 * last one, has the value. Servers with push support send it; otherwise clients watch and read the znode. {@link
 * EtcdServers.EtcdDelivery} is the etcd equivalent.
 */
final class DeliveryWorkload extends FanOutWorkload {
    static final int VALUE_BYTES = 1_024;

    private final String name;
    private String folder = "";
    private boolean pushed;
    private byte round;

    DeliveryWorkload(int followers, FanOut.CompletionMode until) {
        super(new FanOut(followers, until));
        name = (until == FanOut.CompletionMode.EACH_HAS_IT ? "publish 1 KB to %,d" : "publish 1 KB to the last of %,d")
                .formatted(followers);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean extended() {
        return true;
    }

    @Override
    byte[] value() {
        byte[] value = new byte[VALUE_BYTES];
        value[0] = round++; // Repeating a value would not be a change.
        return value;
    }

    @Override
    String createNode(ZkLoadGenerator loop, BenchConnection writer) throws IOException {
        pushed = writer.supportsPush();
        loop.callIgnoringErrors(writer, ZkRequestFrames.create("/config", new byte[0]));
        folder = "/config" + ZkRequestFrames.newPath("delivery");
        String znode = folder + "/pool.max";
        loop.call(writer, ZkRequestFrames.create(folder, null));
        loop.call(writer, ZkRequestFrames.create(znode, value()));
        return znode;
    }

    @Override
    byte[] subscribeRequest(BenchConnection client, String znode) {
        return pushed ? ZkRequestFrames.subscribe(folder, client.id) : ZkRequestFrames.addPersistentWatch(znode);
    }

    @Override
    public void onReply(ZkLoadGenerator loop, BenchConnection c, BenchConnection.Request request, ByteBuffer body)
            throws IOException {
        if (c.id == 0) {
            acknowledged(loop);
        } else {
            received(loop);
        }
    }

    @Override
    public void onEvent(ZkLoadGenerator loop, BenchConnection c) throws IOException {
        if (!fanOut.isAwaited()) {
            return; // The initial values.
        } else if (pushed) {
            received(loop);
        } else {
            c.send(0, ZkRequestFrames.getData(path()));
            c.flush();
        }
    }

    @Override
    public void cleanUp(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException {
        super.cleanUp(loop, clients);
        BenchConnection writer = clients.get(0);
        loop.call(writer, ZkRequestFrames.delete(folder));
    }
}
