package io.latchkey.client.internal.session;

import io.latchkey.protocol.ArrayFieldWriter;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The Java client's encoders and decoders, for the fuzz target of the client protocol. */
public final class ClientFrames {
    private static final Chroot CHROOT = new Chroot("");
    private static final int PUSH_READER = 1;
    private static final byte[] DATA = {1};
    private static final LockRequest.NewEntry ENTRY = new LockRequest.NewEntry("/locks/a", 1, "_c_2-lock-", DATA);
    private static final List<ZkRequest<?>> REQUESTS = List.of(
            ZkRequest.createNode("/a/n", DATA, ZkRequest.NodeMode.EPHEMERAL_SEQUENTIAL),
            ZkRequest.withMetadata("ann", "why", ZkRequest.writeNode("/a", DATA, -1)),
            ZkRequest.readNode("/a", null),
            ZkRequest.listChildren("/a", null),
            ZkRequest.watchTree("/a", event -> {}),
            ZkRequest.removeWatches("/a"),
            Transaction.guarded(List.of(new Transaction.Guard("/a", 0)), ZkRequest.deleteNode("/a/e", -1)),
            Transaction.readKey("/a", "/b"),
            LockRequest.acquire(List.of(ENTRY), true, false),
            LockRequest.takePermits(
                    new LockRequest.NewEntry("/locks/s/locks", 2, "_c_2-lock-", DATA), 2, 3, false, true),
            LockRequest.rejoin(List.of("/locks/a/_c_1-lock-0000000000")),
            LockRequest.ownedPaths("/"),
            TreeCopyRequest.readListing("/a", null),
            TreeCopyRequest.readAcl("/a"),
            TreeCopyRequest.writeAcl("/a", List.of(new TreeCopyRequest.AclEntry(31, "ip", "10.0.0.0/8"))),
            SubscribeRequest.subscribe(
                    1,
                    "/config/shop",
                    -1,
                    new SubscribeRequest.SubscriberIdentity(2, "shop", "shop-1", Map.of("zone", "a")),
                    false,
                    List.of("owner"),
                    ""),
            SubscribeRequest.acknowledge(1, 2, List.of(DeliveryRemark.decode("owner", 3, "why"))));
    private static final List<ZkRequest.ResponseReader<?>> READERS = readers();

    private ClientFrames() {}

    private static List<ZkRequest.ResponseReader<?>> readers() {
        List<ZkRequest.ResponseReader<?>> readers = new ArrayList<>();
        readers.add((in, chroot) -> HandshakeReply.read(in));
        readers.add((in, chroot) -> new PushAssembler(() -> {}).read(in, 1));
        REQUESTS.forEach(request -> readers.add(request::read));
        return readers;
    }

    /** Returns requests of many types, each as its type and its body. */
    public static List<byte[]> requests() {
        return REQUESTS.stream()
                .map(request -> {
                    ArrayFieldWriter out = new ArrayFieldWriter();
                    out.writeInt(request.op().type());
                    request.write(out, CHROOT);
                    return out.take();
                })
                .toList();
    }

    /** Returns the first bytes that a client sends on a connection: its handshake and a request. */
    public static byte[] connection() {
        ArrayFieldWriter out = new ArrayFieldWriter();
        HandshakeReply.writeRequest(out, 1, 10_000, 0, new byte[0], RequestedFeatures.LEADER);
        int frame = out.beginFrame();
        out.writeInt(Xid.PING);
        out.writeInt(OpCode.PING.type());
        out.endFrame(frame);
        return out.take();
    }

    /** Returns an input of {@link #readResponses} for each decoder. */
    public static List<byte[]> responses() {
        return IntStream.range(0, READERS.size())
                .mapToObj(reader -> {
                    ByteBuffer frame =
                            ByteBuffer.allocate(204).putInt(200).putInt(reader).putInt(1);
                    if (reader == PUSH_READER) { // One fragment, which has no keys.
                        frame.putInt(ProtocolExtension.FRAGMENT).putInt(0).putInt(Integer.BYTES);
                    }
                    return frame.array();
                })
                .toList();
    }

    /** Decodes frames whose first field selects the decoder. Returns false if one is malformed. */
    public static boolean readResponses(byte[] stream) {
        ServerConnection.FrameSplitter splitter = new ServerConnection.FrameSplitter(
                in -> READERS.get(Math.floorMod(in.readInt(), READERS.size())).read(in, CHROOT));
        try {
            for (int at = 0; at < stream.length; at += 100) {
                splitter.accept(Arrays.copyOfRange(stream, at, Math.min(stream.length, at + 100)));
            }
            return true;
        } catch (MalformedFrameException e) {
            return false;
        }
    }
}
