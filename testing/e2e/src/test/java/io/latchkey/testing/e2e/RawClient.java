package io.latchkey.testing.e2e;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.RequestHeader;

/** Sends requests that the ZooKeeper client would reject locally. */
final class RawClient {
    private RawClient() {}

    /** Tries to create a znode, and returns the response's error code. */
    static int create(int port, String path) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) Waiting.DEADLINE.toMillis());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            requestSession(socket);
            in.readFully(new byte[in.readInt()]);
            send(out, archive -> {
                new RequestHeader(1, ZooDefs.OpCode.create).serialize(archive, "header");
                new CreateRequest(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0).serialize(archive, "request");
            });
            in.readInt(); // length
            in.readInt(); // xid
            in.readLong(); // zxid
            return in.readInt();
        }
    }

    /** Requests a session without waiting for the response. */
    static void requestSession(Socket socket) throws IOException {
        send(
                new DataOutputStream(socket.getOutputStream()),
                archive -> new ConnectRequest(0, 0, 60_000, 0, new byte[16], false).serialize(archive, "connect"));
    }

    /** Writes a frame's content. */
    @FunctionalInterface
    private interface Content {
        void writeTo(BinaryOutputArchive archive) throws IOException;
    }

    private static void send(DataOutputStream out, Content content) throws IOException {
        java.io.ByteArrayOutputStream bytes = new java.io.ByteArrayOutputStream();
        content.writeTo(BinaryOutputArchive.getArchive(bytes));
        out.writeInt(bytes.size());
        out.write(bytes.toByteArray());
        out.flush();
    }
}
