package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.netty.channel.Channel;
import io.vertx.core.internal.VertxInternal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More TLS connections arrive than the event loops can start. */
class ConnectionBurstTest {
    private static final int BURST = 200;

    @Test
    void burst_waits_for_the_event_loops_and_silent_clients_do_not_delay_the_last(@TempDir Path dir) throws Exception {
        TestCertificate certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1,dns:localhost");
        Map<Setting<?>, String> settings = new HashMap<>(certificate.forClients());
        settings.putAll(certificate.forHttp());
        settings.put(Settings.CLIENT_MAX_PER_ADDRESS, "0");
        SSLSocketFactory tls =
                SslContextFactory.trusting(certificate.certificate()).getSocketFactory();
        List<Socket> sockets = new ArrayList<>();
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, settings);
            AcceptedConnections accepted = AcceptedConnections.of(nodes.vertx(1));
            for (int port : List.of(nodes.node(1).clientTlsPort(), nodes.node(1).httpPort())) {
                CountDownLatch busy = new CountDownLatch(1);
                ((VertxInternal) nodes.vertx(1))
                        .nettyEventLoopGroup()
                        .forEach(loop -> loop.execute(() -> Waiting.awaitUninterruptibly(busy)));
                try {
                    for (int i = 0; i < BURST; i++) {
                        sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
                    }
                    Waiting.until("most connections wait", () -> accepted.queued() >= BURST / 2);
                } finally {
                    busy.countDown();
                }

                Socket last = sockets.getLast();
                SSLSocket secure = (SSLSocket) tls.createSocket(last, "127.0.0.1", port, true);
                assertThat(secure.getSession().getPeerCertificates()).containsExactly(certificate.x509());
                Waiting.until("no connection waits", () -> accepted.queued() == 0);
                assertQueueSeesTheEndOfAHandshake(accepted, port, tls);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Otherwise, each connection would keep its place for the maximum number of turns, which no client could notice. */
    private static void assertQueueSeesTheEndOfAHandshake(AcceptedConnections accepted, int port, SSLSocketFactory tls)
            throws Exception {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            CompletableFuture<Channel> admitted = new CompletableFuture<>();
            accepted.guard(
                    port,
                    channel -> socket.getLocalSocketAddress().equals(channel.remoteAddress())
                            && admitted.complete(channel));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            Waiting.until("the connection is admitted", admitted::isDone);
            assertThat(AcceptQueue.hasCompletedHandshake(admitted.get())).isFalse();

            try (SSLSocket secure = (SSLSocket) tls.createSocket(socket, "127.0.0.1", port, true)) {
                secure.startHandshake();

                Waiting.until("the handshake is complete", () -> AcceptQueue.hasCompletedHandshake(admitted.join()));
            }
        }
    }
}
