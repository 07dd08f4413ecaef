package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A TLS port whose files are replaced while clients are connected. */
@Tag("e2e")
class ServerTlsTest {
    @TempDir
    private Path dir;

    /**
     * Connects a client that trusts only this certificate, so that the handshake proves which one the server presented.
     */
    private static SSLSocket connect(int port, TestCertificate expected) throws Exception {
        SSLSocket socket = socket(port, expected);
        socket.startHandshake();
        return socket;
    }

    private static SSLSocket socket(int port, TestCertificate expected) throws Exception {
        return (SSLSocket) SslContextFactory.trusting(expected.certificate())
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port);
    }

    private static void expectEcho(SSLSocket socket) throws IOException {
        socket.getOutputStream().write(7);
        assertThat(socket.getInputStream().read()).isEqualTo(7);
    }

    @Test
    @Tag("access-37")
    void reloaded_certificate_applies_to_new_connections_and_keeps_open_ones() throws Exception {
        TestCertificate one = TestCertificate.create(dir, "one", "ip:127.0.0.1");
        TestCertificate two = TestCertificate.create(dir, "two", "ip:127.0.0.1");
        Path certificate = Files.copy(one.certificate(), dir.resolve("shown.crt"));
        Path key = Files.copy(one.key(), dir.resolve("shown.key"));
        ServerTls tls =
                ServerTls.load(new ServerTls.Config(new KeyStoreSource(certificate, key, null), null, ClientAuth.NONE));
        Vertx vertx = Vertx.vertx();
        try (LogCapture log = new LogCapture(ServerTls.class)) {
            NetServer server = vertx.createNetServer(tls.configureServer(new NetServerOptions().setHost("127.0.0.1")))
                    .connectHandler(socket -> socket.handler(socket::write));
            int port = Waiting.get(server.listen(0).toCompletionStage()).actualPort();
            try (SSLSocket open = connect(port, one)) {
                Files.copy(two.certificate(), certificate, StandardCopyOption.REPLACE_EXISTING);
                tls.refresh();
                assertThat(log.messages())
                        .singleElement()
                        .asString()
                        .contains("cannot load a changed TLS file", "private key");
                connect(port, one).close();

                Files.copy(two.key(), key, StandardCopyOption.REPLACE_EXISTING);
                tls.refresh();
                connect(port, two).close();
                expectEcho(open);
            }
        } finally {
            Waiting.get(vertx.close().toCompletionStage());
        }
    }

    @Test
    @Tag("access-69")
    void cipher_suite_without_forward_secrecy_is_rejected() throws Exception {
        TestCertificate one = TestCertificate.create(dir, "one", "ip:127.0.0.1");
        ServerTls tls = ServerTls.load(
                new ServerTls.Config(new KeyStoreSource(one.certificate(), one.key(), null), null, ClientAuth.NONE));
        assertThat(tls.handler(Runnable::run).engine().getEnabledProtocols())
                .filteredOn(name -> !name.equals("SSLv2Hello")) // A message format, which Netty always lists.
                .containsExactlyInAnyOrder("TLSv1.2", "TLSv1.3");
        Vertx vertx = Vertx.vertx();
        try {
            NetServer server = vertx.createNetServer(tls.configureServer(new NetServerOptions().setHost("127.0.0.1")))
                    .connectHandler(socket -> socket.handler(socket::write));
            int port = Waiting.get(server.listen(0).toCompletionStage()).actualPort();
            try (SSLSocket old = socket(port, one)) {
                old.setEnabledProtocols(new String[] {"TLSv1.2"});
                old.setEnabledCipherSuites(new String[] {"TLS_RSA_WITH_AES_256_GCM_SHA384"});
                assertThatThrownBy(old::startHandshake).isInstanceOf(SSLException.class);
            }
            try (SSLSocket older = socket(port, one)) {
                older.setEnabledProtocols(new String[] {"TLSv1.2"});
                older.startHandshake();
                expectEcho(older);
            }
        } finally {
            Waiting.get(vertx.close().toCompletionStage());
        }
    }
}
