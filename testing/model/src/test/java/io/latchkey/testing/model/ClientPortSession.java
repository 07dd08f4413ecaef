package io.latchkey.testing.model;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;

/** A blocking session on the client port. The stock client pauses for 100 ms whenever it closes. */
final class ClientPortSession implements AutoCloseable {
    private static final int AUTH_XID = -4;
    private static final int SESSION_MS = 40_000;

    private final Socket socket;
    private final DataInputStream in;
    private int xid;

    record Reply(ErrorCode error, BinaryInputArchive body) {}

    ClientPortSession(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(ModelServer.TIMEOUT_SECONDS));
        in = new DataInputStream(socket.getInputStream());
        exchange(new ConnectRequest(0, 0, SESSION_MS, 0, new byte[16], false));
    }

    /** Authenticates with an access token. */
    boolean authenticate(String token) throws IOException {
        AuthPacket packet = new AuthPacket(0, "latchkey", token.getBytes(StandardCharsets.UTF_8));
        return reply(exchange(new RequestHeader(AUTH_XID, OpCode.AUTH.type()), packet))
                        .error()
                == ErrorCode.OK;
    }

    Reply call(OpCode operation, Record request) throws IOException {
        return reply(exchange(new RequestHeader(++xid, operation.type()), request));
    }

    private static Reply reply(BinaryInputArchive frame) throws IOException {
        ReplyHeader header = new ReplyHeader();
        header.deserialize(frame, "");
        return new Reply(
                Arrays.stream(ErrorCode.values())
                        .filter(error -> error.code() == header.getErr())
                        .findFirst()
                        .orElseThrow(),
                frame);
    }

    private BinaryInputArchive exchange(Record... parts) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (Record part : parts) {
            part.serialize(BinaryOutputArchive.getArchive(body), "");
        }
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + body.size())
                        .putInt(body.size())
                        .put(body.toByteArray())
                        .array());
        return BinaryInputArchive.getArchive(new ByteArrayInputStream(in.readNBytes(in.readInt())));
    }

    /** Closes the session, unless the server has already closed the connection. */
    void closeSession() throws IOException {
        exchange(new RequestHeader(++xid, OpCode.CLOSE_SESSION.type()));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
