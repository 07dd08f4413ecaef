package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.internal.session.SslContextFactory;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A resumed TLS session presents no certificate, so it must not survive the removal of the CA. */
class SessionResumptionTest {
    private static final String HOST = "127.0.0.1";
    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";

    @TempDir
    private static Path dir;

    private static final Vertx vertx = Vertx.vertx();
    private static TestCertificate server;
    private static TestCertificate client;

    /** The ways in which ports use {@link ServerTls}. The Nacos gRPC port is an HTTP port. */
    enum Port {
        CLIENT,
        HTTP,
        PEER
    }

    @BeforeAll
    static void createCertificates() throws Exception {
        server = TestCertificate.create(dir, "server", "ip:" + HOST);
        client = TestCertificate.create(dir, "client", "dns:client");
    }

    @AfterAll
    static void stop() {
        join(vertx.close());
    }

    @ParameterizedTest
    @CsvSource({
        "CLIENT, TLSv1.2, true",
        "CLIENT, TLSv1.3, true",
        "HTTP, TLSv1.2, true",
        "HTTP, TLSv1.3, true",
        "PEER, TLSv1.2, true",
        "PEER, TLSv1.3, true",
        "CLIENT, TLSv1.3, false",
        "HTTP, TLSv1.2, false"
    })
    @Tag("e2e")
    void a_listener_rejects_a_session_whose_ca_was_removed(
            Port kind, String protocol, boolean nativeTls, @TempDir Path own) throws Exception {
        expectRejectionAfterRemoval(kind, protocol, nativeTls, server, client, own);
    }

    @ParameterizedTest
    @EnumSource(names = {"rsa2048", "ecp256", "ecp384", "ed25519"})
    @Tag("long")
    void every_key_type_works_with_every_port_protocol_and_engine(Algorithm key, @TempDir Path own) throws Exception {
        TestCertificate listener = TestCertificate.create(own, "server", "ip:" + HOST, 90, key);
        TestCertificate caller = TestCertificate.create(own, "client", "dns:client", 90, key);
        for (Port kind : Port.values()) {
            for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
                expectRejectionAfterRemoval(kind, protocol, true, listener, caller, own);
                expectRejectionAfterRemoval(kind, protocol, false, listener, caller, own);
            }
        }
    }

    private static void expectRejectionAfterRemoval(
            Port kind, String protocol, boolean nativeTls, TestCertificate listener, TestCertificate caller, Path own)
            throws Exception {
        Path authorities = Files.write(own.resolve("ca.crt"), Files.readAllBytes(caller.certificate()));
        ServerTls tls = load(listener, authorities, nativeTls);
        int port = listen(kind, tls);
        SSLContext context = SslContextFactory.trusting(listener.certificate(), caller.inPem());
        long created = connect(context, port, protocol);
        tls.refresh();
        assertThat(connect(context, port, protocol))
                .as("the session is resumed while the files are unchanged")
                .isEqualTo(created);

        Files.write(authorities, Files.readAllBytes(listener.certificate()));
        tls.refresh();
        assertThatThrownBy(() -> connect(context, port, protocol)).isInstanceOf(IOException.class);
        connect(SslContextFactory.trusting(listener.certificate(), listener.inPem()), port, protocol);
    }

    @Test
    @Tag("e2e")
    void a_resumed_session_keeps_its_certificate_and_is_discarded_after_a_day() throws Exception {
        ServerTls tls = load(server, client.certificate(), true);
        List<List<String>> names = new CopyOnWriteArrayList<>();
        int port = join(vertx.createNetServer(tls.configureServer(new NetServerOptions()))
                        .connectHandler(socket -> {
                            names.add(tls.namesOf(socket.sslSession()));
                            respond(socket);
                        })
                        .listen(0, HOST))
                .actualPort();
        SSLContext context = SslContextFactory.trusting(server.certificate(), client.inPem());
        long created = connect(context, port, "TLSv1.3");
        assertThat(connect(context, port, "TLSv1.3")).isEqualTo(created);
        tls.refresh(System.nanoTime() + TimeUnit.DAYS.toNanos(1));
        assertThat(connect(context, port, "TLSv1.3")).isNotEqualTo(created);
        assertThat(names).hasSize(3).containsOnly(List.of("client"));
    }

    @Test
    void a_dialer_does_not_resume_a_session_whose_ca_was_removed(@TempDir Path own) throws Exception {
        int port = listen(Port.PEER, load(server, client.certificate(), true));
        Path authorities = Files.copy(server.certificate(), own.resolve("ca.crt"));
        ServerTls tls = load(client, authorities, true);
        NetClient dialer = vertx.createNetClient(tls.configureClient(new NetClientOptions()));
        join(dial(dialer, port));

        Files.write(authorities, Files.readAllBytes(client.certificate()));
        tls.refresh();
        assertThatThrownBy(() -> join(dial(dialer, port))).hasCauseInstanceOf(SSLException.class);
    }

    private static ServerTls load(TestCertificate own, Path authorities, boolean nativeTls) throws IOException {
        return ServerTls.load(new ServerTls.Config(
                own.inPem(),
                new KeyStoreSource(authorities, null, null),
                null,
                ClientAuth.REQUIRED,
                CertificateNameMapping.COMMON_NAME,
                nativeTls ? NativeTls.TRUE : NativeTls.FALSE));
    }

    private static int listen(Port kind, ServerTls tls) {
        return switch (kind) {
            case CLIENT ->
                join(vertx.createNetServer()
                                .connectHandler(socket -> {
                                    ((NetSocketInternal) socket)
                                            .channelHandlerContext()
                                            .pipeline()
                                            .addFirst(tls.handler(Runnable::run));
                                    socket.exceptionHandler(rejected -> socket.close());
                                    respond(socket);
                                })
                                .listen(0, HOST))
                        .actualPort();
            case HTTP ->
                join(vertx.createHttpServer(tls.configureServer(new HttpServerOptions().setUseAlpn(true)))
                                .requestHandler(request -> request.response().end())
                                .listen(0, HOST))
                        .actualPort();
            case PEER ->
                join(vertx.createNetServer(tls.configureServer(new NetServerOptions()))
                                .connectHandler(SessionResumptionTest::respond)
                                .listen(0, HOST))
                        .actualPort();
        };
    }

    private static void respond(NetSocket socket) {
        socket.handler(request -> socket.end(request));
    }

    /** Returns the creation time of the TLS session, which a resumed session retains. */
    private static long connect(SSLContext context, int port, String protocol) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(HOST, port)) {
            socket.setEnabledProtocols(new String[] {protocol});
            socket.getOutputStream().write(REQUEST.getBytes(StandardCharsets.US_ASCII));
            if (socket.getInputStream().readAllBytes().length == 0) {
                throw new IOException("closed without a response");
            }
            return socket.getSession().getCreationTime();
        }
    }

    /** Completes when the response has arrived, and with it the session ticket. */
    private static Future<Void> dial(NetClient dialer, int port) {
        return dialer.connect(port, HOST).compose(socket -> {
            Promise<Void> responded = Promise.promise();
            socket.handler(response -> responded.tryComplete());
            return socket.write(REQUEST).compose(written -> responded.future());
        });
    }

    private static <T> T join(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
