package io.latchkey.testing.e2e;

import io.latchkey.testing.e2e.RequestType.Sample;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.function.IntFunction;

/** Sends requests of one type over many connections, which stay open until the flood is closed. One thread. */
final class Flood implements AutoCloseable {

    /** How the clients behave. */
    enum Style {
        /** A few clients send many requests and read the responses. */
        VOLUME(4, 600),
        /** Many clients read the responses. */
        CROWD(600, 3),
        /** Many clients never read. */
        STALLED(300, 2),
        /** Many clients withhold the last bytes of their request. */
        PARTIAL(300, 1);

        final int connections;
        final int requestsEach;

        Style(int connections, int requestsEach) {
            this.connections = connections;
            this.requestsEach = requestsEach;
        }

        boolean reads() {
            return this == VOLUME || this == CROWD;
        }
    }

    /** A flood ends when the server has neither read nor written for this long. No assertion depends on it. */
    private static final int QUIET_MS = 300;

    private static final int WITHHELD_BYTES = 3;
    private static final int SOCKET_BUFFER_BYTES = 64 << 10;

    private final Selector selector = Selector.open();
    private final ByteBuffer discarded = ByteBuffer.allocateDirect(1 << 20);
    private final RequestType type;
    private final Style style;
    private final IntFunction<Sample> samples;
    private int sent;
    private long transferredBytes;

    private static final class Client {
        ByteBuffer unsent = ByteBuffer.allocate(0);
        int requests;
    }

    Flood(RequestType type, Style style, IntFunction<Sample> samples) throws IOException {
        this.type = type;
        this.style = style;
        this.samples = samples;
    }

    void connect(int port) throws IOException {
        for (int i = 0; i < style.connections; i++) {
            SocketChannel channel = SocketChannel.open();
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            if (!style.reads()) { // so that the output stays in the server, not in the kernel
                channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES);
            }
            channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            Client client = new Client();
            if (!type.http()) {
                ByteArrayOutputStream opening = new ByteArrayOutputStream();
                opening.write(ProtocolRequests.handshake());
                opening.write(ProtocolRequests.prerequisite(type, samples.apply(i)));
                client.unsent = ByteBuffer.wrap(opening.toByteArray());
            }
            channel.configureBlocking(false)
                    .register(selector, SelectionKey.OP_WRITE | (style.reads() ? SelectionKey.OP_READ : 0), client);
        }
    }

    /**
     * Sends and receives until the requests are sent, this many more bytes are transferred, or nothing moves.
     *
     * @param observer runs between the steps
     */
    void run(long bytes, Runnable observer) throws IOException {
        long end = transferredBytes + bytes;
        while (transferredBytes < end && selector.select(QUIET_MS) > 0) {
            for (SelectionKey key : selector.selectedKeys()) {
                try {
                    step(key);
                } catch (IOException closedByServer) {
                    key.channel().close();
                }
            }
            selector.selectedKeys().clear();
            observer.run();
        }
    }

    private void step(SelectionKey key) throws IOException {
        SocketChannel channel = (SocketChannel) key.channel();
        Client client = (Client) key.attachment();
        if (key.isReadable()) {
            int read = channel.read(discarded.clear());
            if (read < 0) {
                throw new EOFException();
            }
            transferredBytes += read;
        }
        while (key.isWritable()) {
            if (!client.unsent.hasRemaining() && client.requests++ >= style.requestsEach) {
                key.interestOpsAnd(~SelectionKey.OP_WRITE);
                return;
            } else if (!client.unsent.hasRemaining()) {
                byte[] request = type.encoder().encode(samples.apply(sent++));
                client.unsent =
                        ByteBuffer.wrap(request, 0, request.length - (style == Style.PARTIAL ? WITHHELD_BYTES : 0));
            }
            int written = channel.write(client.unsent);
            transferredBytes += written;
            if (client.unsent.hasRemaining() || written > SOCKET_BUFFER_BYTES) {
                return;
            }
        }
    }

    @Override
    public String toString() {
        return type + " " + style;
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}
