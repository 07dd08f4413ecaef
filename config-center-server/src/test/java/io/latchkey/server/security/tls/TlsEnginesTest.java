package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.certificates.ReloadingKeyManager;
import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.CheckedHttpClient;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.RSAPrivateKeySpec;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The choice between BoringSSL and the JDK, and the behavior that they share. */
@Tag("e2e")
class TlsEnginesTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private static Path dir;

    private static final Vertx vertx = Vertx.vertx();
    private static TestCertificate ecdsa;
    private static TestCertificate other;
    private static TestCertificate ed25519;

    @BeforeAll
    static void createCertificates() throws Exception {
        ecdsa = TestCertificate.create(dir, "ecdsa", "ip:" + HOST);
        other = TestCertificate.create(dir, "other", "ip:" + HOST);
        ed25519 = TestCertificate.create(dir, "ed25519", "ip:" + HOST, 90, Algorithm.ed25519);
    }

    @AfterAll
    static void stop() throws Exception {
        Waiting.get(vertx.close().toCompletionStage());
    }

    @Test
    void reload_selects_the_engine_for_the_new_key_and_keeps_open_connections(@TempDir Path own) throws Exception {
        Path file = install(ecdsa, own);
        ServerTls tls = load(new KeyStoreSource(file), null, true);
        int port = listen(tls);
        try (LogCapture log = new LogCapture(ServerTls.class);
                SSLSocket first = socket(port, trusting(ecdsa))) {
            expectEcho(first);
            for (TestCertificate next : List.of(ed25519, other)) {
                install(next, own);
                tls.refresh();
                try (SSLSocket later = socket(port, trusting(next))) {
                    expectEcho(later);
                }
                expectEcho(first);
            }
            assertThat(log.messages())
                    .filteredOn(line -> line.contains("now uses"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("the JDK, because the key of CN=ed25519"),
                            line -> assertThat(line).endsWith("BoringSSL"));
        }
    }

    @Test
    void clients_of_an_ed25519_ca_are_served_by_the_jdk() throws Exception {
        int port = listen(load(ecdsa.inPem(), ed25519, true));
        try (SSLSocket socket = socket(port, SslContextFactory.trusting(ecdsa.certificate(), ed25519.inPem()))) {
            expectEcho(socket);
        }
    }

    @Test
    void key_that_boringssl_cannot_parse_is_served_by_the_jdk(@TempDir Path own) throws Exception {
        TestCertificate rsa = TestCertificate.create(own, "rsa", "ip:" + HOST, 90, Algorithm.rsa2048);
        assertThat(usesBoringSsl(load(rsa.inPem(), null, true))).isTrue();
        char[] password = TestCertificate.PASSWORD.toCharArray();
        RSAPrivateKey key = (RSAPrivateKey)
                KeyStore.getInstance(rsa.store().toFile(), password).getKey("rsa", password);
        byte[] withoutPrimes = KeyFactory.getInstance("RSA")
                .generatePrivate(new RSAPrivateKeySpec(key.getModulus(), key.getPrivateExponent()))
                .getEncoded();
        Files.writeString(
                rsa.key(),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(withoutPrimes)
                        + "\n-----END PRIVATE KEY-----\n");
        try (SSLSocket socket = socket(listen(load(rsa.inPem(), null, true)), trusting(rsa))) {
            expectEcho(socket);
        }
    }

    @Test
    void cipher_suites_that_boringssl_cannot_apply_select_the_jdk() throws Exception {
        String dhe = "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256";
        String ecdhe = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
        assertThat(obstacle(ecdhe)).isNull();
        assertThat(obstacle(ecdhe, dhe)).contains(dhe);
        assertThat(obstacle(ecdhe, "TLS_AES_256_GCM_SHA384")).contains("TLS 1.3");
    }

    private static @Nullable String obstacle(String... suites) throws IOException {
        TlsPolicy policy = new TlsPolicy(List.of("TLSv1.2", "TLSv1.3"), List.of(suites), true, List.of());
        return BoringSsl.obstacle(policy, ReloadingKeyManager.of(ecdsa.inPem()), List.of(ecdsa.x509()));
    }

    @Test
    void replaced_context_is_freed_with_its_last_abandoned_handshake(@TempDir Path own) throws Exception {
        ServerTls tls = load(new KeyStoreSource(install(ecdsa, own)), null, true);
        SslHandler handler = tls.handler(Runnable::run);
        ReferenceCountedOpenSslEngine engine = (ReferenceCountedOpenSslEngine) handler.engine();
        EmbeddedChannel connection = new EmbeddedChannel(handler);
        OpenSslSessionContext context =
                (OpenSslSessionContext) engine.getSession().getSessionContext();
        assertThat(context.isSessionCacheEnabled()).isFalse();
        install(other, own);
        tls.refresh();
        assertThat(context.isSessionCacheEnabled()).isFalse();
        connection.finishAndReleaseAll();
        assertThat(engine.refCnt()).isZero();
        assertThatThrownBy(context::isSessionCacheEnabled)
                .as("the native context is gone")
                .isInstanceOf(NullPointerException.class);
    }

    /** The response contains the key exchange and the signature, which must not run on an event loop. */
    @Test
    void boringssl_computes_its_response_in_the_delegated_task() throws Exception {
        Queue<Runnable> tasks = new ArrayDeque<>();
        SslHandler handler = load(ecdsa.inPem(), null, true).handler(tasks::add);
        SSLEngine server = handler.engine();
        EmbeddedChannel connection = new EmbeddedChannel(handler);
        SSLEngine dialer = trusting(ecdsa).createSSLEngine(HOST, 1);
        dialer.setUseClientMode(true);
        Object hello = new Side(new SslHandler(dialer)).channel.readOutbound();
        connection.writeInbound(hello);
        assertThat(server.getHandshakeStatus()).isEqualTo(HandshakeStatus.NEED_TASK);
        tasks.remove().run();
        assertThat(server.getHandshakeStatus()).isEqualTo(HandshakeStatus.NEED_WRAP);
        connection.finishAndReleaseAll();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void http2_is_negotiated_and_the_client_certificate_names_the_user(boolean nativeTls) throws Exception {
        ServerTls tls = load(ecdsa.inPem(), other, nativeTls);
        assertThat(usesBoringSsl(tls)).isEqualTo(nativeTls);
        int port = Waiting.get(vertx.createHttpServer(tls.configureServer(new HttpServerOptions().setUseAlpn(true)))
                        .requestHandler(request -> request.response()
                                .end(tls.namesOf(request.sslSession()).toString()))
                        .listen(0, HOST)
                        .toCompletionStage())
                .actualPort();
        SSLContext context = SslContextFactory.trusting(ecdsa.certificate(), other.inPem());
        HttpResponse<String> response = CheckedHttpClient.create(options -> options.sslContext(context))
                .send(
                        HttpRequest.newBuilder(URI.create("https://" + HOST + ":" + port + "/"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(response.body()).isEqualTo("[other]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void both_sides_can_explain_a_failed_handshake(boolean nativeTls, @TempDir Path own) throws Exception {
        ServerTls tls = load(ecdsa.inPem(), other, nativeTls);
        String distrusted = "the peer does not trust the certificate presented to it";

        Reasons unknownServer = fail(tls, trusting(other));
        assertThat(unknownServer.client()).contains("not signed by a trusted CA");
        assertThat(unknownServer.server()).startsWith(distrusted);

        Reasons anonymous = fail(tls, trusting(ecdsa));
        assertThat(anonymous.client()).contains("Received fatal alert");
        assertThat(anonymous.server()).startsWith("the peer presented no certificate from a trusted CA");

        TestCertificate forged = TestCertificate.create(own, "other", "ip:" + HOST);
        Reasons unknownClient = fail(tls, SslContextFactory.trusting(ecdsa.certificate(), forged.inPem()));
        assertThat(unknownClient.client()).startsWith(distrusted);
        assertThat(unknownClient.server()).containsPattern("(?i)signature|trusted CA");
    }

    private record Reasons(String client, String server) {}

    /** Runs in memory, because over TCP a reset can overtake the alert. */
    private static Reasons fail(ServerTls tls, SSLContext context) {
        SSLEngine dialer = context.createSSLEngine(HOST, 1);
        dialer.setUseClientMode(true);
        Side client = new Side(new SslHandler(dialer));
        Side server = new Side(tls.handler(Runnable::run));
        while (!client.channel.outboundMessages().isEmpty()) {
            client.sendTo(server);
            server.sendTo(client);
        }
        return new Reasons(client.reason, server.reason);
    }

    private static final class Side {
        private final EmbeddedChannel channel;
        private String reason = "";

        Side(SslHandler handler) {
            channel = new EmbeddedChannel(handler, new ChannelInboundHandlerAdapter() {
                @Override
                public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                    reason = reason.isEmpty() ? TlsErrorFormatter.describe(cause) : reason;
                }
            });
        }

        void sendTo(Side receiver) {
            while (!channel.outboundMessages().isEmpty()) {
                Object bytes = channel.readOutbound();
                if (receiver.channel.isOpen()) {
                    receiver.channel.writeInbound(bytes);
                } else {
                    ReferenceCountUtil.release(bytes);
                }
            }
        }
    }

    private static Path install(TestCertificate certificate, Path own) throws IOException {
        return Files.writeString(
                own.resolve("server.pem"),
                Files.readString(certificate.certificate()) + Files.readString(certificate.key()));
    }

    private static ServerTls load(KeyStoreSource own, @Nullable TestCertificate ca, boolean nativeTls)
            throws IOException {
        return ServerTls.load(new ServerTls.Config(
                own,
                ca == null ? null : new KeyStoreSource(ca.certificate()),
                null,
                ca == null ? ClientAuth.NONE : ClientAuth.REQUIRED,
                CertificateNameMapping.COMMON_NAME,
                nativeTls ? NativeTls.TRUE : NativeTls.FALSE));
    }

    private static boolean usesBoringSsl(ServerTls tls) {
        SSLEngine engine = tls.handler(Runnable::run).engine();
        ReferenceCountUtil.release(engine);
        return engine instanceof ReferenceCountedOpenSslEngine;
    }

    private static int listen(ServerTls tls) throws Exception {
        return Waiting.get(vertx.createNetServer(tls.configureServer(new NetServerOptions()))
                        .connectHandler(socket -> socket.handler(socket::write))
                        .listen(0, HOST)
                        .toCompletionStage())
                .actualPort();
    }

    private static SSLContext trusting(TestCertificate server) {
        return SslContextFactory.trusting(server.certificate());
    }

    private static SSLSocket socket(int port, SSLContext client) throws IOException {
        return (SSLSocket) client.getSocketFactory().createSocket(HOST, port);
    }

    private static void expectEcho(SSLSocket socket) throws IOException {
        socket.getOutputStream().write(7);
        assertThat(socket.getInputStream().read()).isEqualTo(7);
    }
}
