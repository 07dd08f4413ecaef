package io.latchkey.bench;

import io.latchkey.client.SignIn;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.jspecify.annotations.Nullable;

/**
 * Builds the length-prefixed request frames that the load generator sends. The sender fills in the xid, so frames can
 * be reused.
 */
final class ZkRequestFrames {
    /** The offset of the xid in a frame. */
    static final int XID_OFFSET = 4;

    private ZkRequestFrames() {}

    /** Returns a top-level path that is unique to this run. */
    static String newPath(String kind) {
        return "/latchkey-bench-" + kind + "-" + Long.toHexString(System.nanoTime());
    }

    /** Reads a string from a response. */
    static String string(ByteBuffer body) {
        byte[] bytes = new byte[body.getInt()];
        body.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Writes the body of a frame. */
    private interface Body {
        void writeTo(OutputArchive out) throws IOException;
    }

    private static byte[] frame(Body body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(new byte[4]);
        try {
            body.writeTo(BinaryOutputArchive.getArchive(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] frame = bytes.toByteArray();
        ByteBuffer.wrap(frame).putInt(frame.length - 4);
        return frame;
    }

    private static byte[] request(OpCode op, Record request) {
        return frame(out -> {
            new RequestHeader(0, op.type()).serialize(out, "header");
            request.serialize(out, "request");
        });
    }

    /** @param extended whether to request Latchkey's protocol extension */
    static byte[] connect(int timeoutMs, long session, byte[] password, boolean extended) {
        return frame(out -> {
            new ConnectRequest(0, 0, timeoutMs, session, password, false).serialize(out, "connect");
            if (extended) {
                out.writeInt(ProtocolExtension.MAGIC, "magic");
                out.writeInt(ProtocolExtension.VERSION, "version");
                out.writeInt(0, "more");
            }
        });
    }

    static byte[] auth(SignIn credentials) {
        return request(OpCode.AUTH, new AuthPacket(0, credentials.scheme(), credentials.proof()));
    }

    /** Subscribes to the configuration under a path. */
    static byte[] subscribe(String path, long client) {
        return frame(out -> {
            new RequestHeader(0, OpCode.FOLLOW.type()).serialize(out, "header");
            out.writeInt(1, "paths");
            out.writeString(path, "path");
            out.writeLong(-1, "zxid");
            out.writeLong(client, "client");
            out.writeString("bench", "application");
            out.writeString("bench-" + client, "instance");
            out.writeInt(0, "labels");
            out.writeBool(false, "reload");
            out.writeInt(0, "heldKeys");
            out.writeString("", "cursor");
        });
    }

    /** Creates a persistent znode. */
    static byte[] create(String path, byte @Nullable [] data) {
        return create(path, data, CreateMode.PERSISTENT);
    }

    static byte[] create(String path, byte @Nullable [] data, CreateMode mode) {
        return request(OpCode.CREATE, new CreateRequest(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode.toFlag()));
    }

    static byte[] delete(String path) {
        return request(OpCode.DELETE, new DeleteRequest(path, -1));
    }

    static byte[] setData(String path, byte[] data) {
        return request(OpCode.SET_DATA, new SetDataRequest(path, data, -1));
    }

    static byte[] getData(String path) {
        return request(OpCode.GET_DATA, new GetDataRequest(path, false));
    }

    static byte[] watchData(String path) {
        return request(OpCode.GET_DATA, new GetDataRequest(path, true));
    }

    static byte[] getChildren(String path) {
        return request(OpCode.GET_CHILDREN, new GetChildrenRequest(path, false));
    }

    static byte[] addPersistentWatch(String path) {
        return request(OpCode.ADD_WATCH, new AddWatchRequest(path, 0));
    }

    /** Completes once the client's server has applied all earlier writes. */
    static byte[] sync(String path) {
        return request(OpCode.SYNC, new SyncRequest(path));
    }

    /** Builds a request without a body. */
    static byte[] of(OpCode op) {
        return frame(out -> new RequestHeader(0, op.type()).serialize(out, "header"));
    }
}
