package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** A scripted peer on a plain socket. */
final class FakePeer implements AutoCloseable {
    private final Socket socket;
    final DataInputStream in;
    final DataOutputStream out;

    FakePeer(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(300_000);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(socket.getOutputStream());
    }

    static FakePeer connect(int port) throws IOException {
        return new FakePeer(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Returns a hello for the unnamed cluster. */
    static HandshakeMessage.Hello hello(ProtocolVersions versions, int from, int to, boolean secret) {
        return new HandshakeMessage.Hello(versions, from, to, secret, new byte[HandshakeMessage.NONCE_BYTES], "");
    }

    void send(HandshakeMessage message) throws IOException {
        send(HandshakeCodec.encode(message));
    }

    void send(byte[] frame) throws IOException {
        out.writeInt(frame.length);
        out.write(frame);
    }

    byte[] receiveBytes() throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }

    HandshakeMessage receive() throws IOException, ProtocolException {
        return HandshakeCodec.decode(receiveBytes());
    }

    void handshake(int from, int to) throws IOException, ProtocolException {
        send(hello(ProtocolVersions.SUPPORTED, from, to, false));
        assertThat(receive()).isInstanceOf(HandshakeMessage.Welcome.class);
        send(new HandshakeMessage.Ready(new byte[0]));
    }

    void expectClosed() throws IOException {
        assertThat(in.read()).isEqualTo(-1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
