package io.latchkey.testing.faults.cluster;

import io.latchkey.client.testing.FaultProxy;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens at one server's advertised peer address, and passes each connection to the proxy for the server that dialed.
 * A separate address per dialer would not work: a membership change replicates the leader's list of addresses to all
 * servers, whose connections would then bypass the partitions.
 */
final class PeerRouter implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(PeerRouter.class);

    /** A server listens on the port of its advertised address, so the router uses another loopback address. */
    private static final String HOST = "127.0.0.2";

    /** The dialer's ID follows the frame length, magic number, message type and two protocol versions. */
    private static final int DIALER_OFFSET = 13;

    private final ServerSocket listener = new ServerSocket();
    private final Map<Integer, FaultProxy> proxies;

    /** @param proxies by the ID of the dialer */
    PeerRouter(int port, Map<Integer, FaultProxy> proxies) throws IOException {
        this.proxies = proxies;
        listener.bind(new InetSocketAddress(HOST, port));
        daemon(this::acceptAll);
    }

    String address() {
        return HOST + ":" + listener.getLocalPort();
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "peer-router");
        thread.setDaemon(true);
        thread.start();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                daemon(() -> route(socket)); // The dialer may be paused before it sends anything.
            } catch (IOException e) {
                log.debug("cannot accept a connection at {}", address(), e);
            }
        }
    }

    private void route(Socket socket) {
        try {
            FaultProxy proxy = null;
            try {
                byte[] head = socket.getInputStream().readNBytes(DIALER_OFFSET + Integer.BYTES);
                if (head.length == DIALER_OFFSET + Integer.BYTES) {
                    proxy = proxies.get(ByteBuffer.wrap(head).getInt(DIALER_OFFSET));
                }
                if (proxy != null) {
                    proxy.forward(socket, head);
                }
            } finally {
                if (proxy == null) {
                    socket.close();
                }
            }
        } catch (IOException e) {
            log.debug("cannot forward a connection to {}", address(), e); // One of the two servers is down.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
