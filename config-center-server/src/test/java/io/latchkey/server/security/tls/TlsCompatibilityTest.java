package io.latchkey.server.security.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmConstraints;
import java.security.AlgorithmParameters;
import java.security.CryptoPrimitive;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the default settings, a port accepts the clients that only the JDK's engine supports. */
@Tag("e2e")
class TlsCompatibilityTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private static Path dir;

    private static TestCertificate rsa;
    private static TestCertificate ecdsa;
    private static EmbeddedNodes nodes;

    @BeforeAll
    static void start() throws Exception {
        rsa = TestCertificate.create(dir, "rsa", "ip:" + HOST, 90, Algorithm.rsa2048);
        ecdsa = TestCertificate.create(dir, "ecdsa", "ip:" + HOST);
        Map<Setting<?>, String> settings = new HashMap<>(rsa.forHttp());
        settings.put(Settings.CLIENT_TLS_PORT, "0");
        nodes = EmbeddedNodes.standalone();
        nodes.start(1, settings);
    }

    @AfterAll
    static void stop() throws Exception {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource({"Ed25519, 255", "Ed448, 448", "EC, 521", "RSASSA-PSS, 2048"})
    void optional_client_certificate_names_the_user_whatever_its_key(String type, int bits, @TempDir Path own)
            throws Exception {
        X509Bundle ca = new CertificateBuilder()
                .ecp256()
                .subject("CN=ca")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
        generator.initialize(bits);
        KeyPair key = generator.generateKeyPair();
        X509Bundle issued = new CertificateBuilder()
                .subject("CN=billing")
                .publicKey(key.getPublic())
                .buildIssuedBy(ca);
        char[] password = TestCertificate.PASSWORD.toCharArray();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, password);
        keys.setKeyEntry("billing", key.getPrivate(), password, issued.getCertificatePath());
        Path store = own.resolve("billing.p12");
        try (var out = Files.newOutputStream(store)) {
            keys.store(out, password);
        }

        KeyStoreSource trusted = new KeyStoreSource(Files.writeString(own.resolve("ca.crt"), ca.getCertificatePEM()));
        ServerTls tls = ServerTls.load(new ServerTls.Config(ecdsa.inPem(), trusted, ClientAuth.REQUEST));
        int port = Waiting.get(nodes.vertx(1)
                        .createNetServer(tls.configureServer(new NetServerOptions()))
                        .connectHandler(socket -> socket.write(
                                        tls.namesOf(socket.sslSession()).toString())
                                .onComplete(sent -> socket.close()))
                        .listen(0, HOST)
                        .toCompletionStage())
                .actualPort();
        SSLContext client = SslContextFactory.trusting(
                ecdsa.certificate(), new KeyStoreSource(store, null, TestCertificate.PASSWORD));
        try (var socket = client.getSocketFactory().createSocket(HOST, port)) {
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(US_ASCII)
                    .isEqualTo("[billing]");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384, none",
        "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384, none",
        "TLS_AES_128_GCM_SHA256, secp.*|x25519|ffdhe.*",
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, rsa_(pss|pkcs1)_.*"
    })
    void both_ports_serve_a_client_that_shares_no_algorithm_with_boringssl(String suites, String disabled)
            throws Exception {
        SSLParameters offer = new SSLParameters(suites.split(" ", -1));
        offer.setAlgorithmConstraints(new Without(disabled));
        assertThat(exchange(nodes.node(1).clientTlsPort(), offer, "srvr")).contains("Mode: standalone");
        assertThat(exchange(
                        nodes.node(1).httpPort(),
                        offer,
                        "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 ");
        offer.setApplicationProtocols(new String[] {"h2"});
        try (SSLSocket socket = connect(nodes.node(1).httpPort(), offer)) {
            assertThat(socket.getApplicationProtocol()).isEqualTo("h2");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "rsa, TLS_AES_256_GCM_SHA384, true",
        "rsa, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, true",
        "ecdsa, TLS_AES_128_GCM_SHA256, true",
        "ecdsa, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, true",
        "ecdsa, TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384, false"
    })
    void hello_that_arrives_byte_by_byte_selects_the_engine(String key, String suite, boolean boringSsl)
            throws Exception {
        TestCertificate own = key.equals("rsa") ? rsa : ecdsa;
        SslHandler handler = ServerTls.load(new ServerTls.Config(own.inPem(), null, ClientAuth.NONE))
                .handler(Runnable::run);
        ReferenceCountedOpenSslEngine initial = (ReferenceCountedOpenSslEngine) handler.engine();
        EmbeddedChannel server = new EmbeddedChannel(handler);
        SSLEngine dialer = SslContextFactory.trusting(own.certificate()).createSSLEngine(HOST, 1);
        dialer.setUseClientMode(true);
        dialer.setEnabledCipherSuites(new String[] {suite});
        EmbeddedChannel client = new EmbeddedChannel(new SslHandler(dialer));
        while (!client.outboundMessages().isEmpty()) {
            transfer(client, server);
            transfer(server, client);
        }
        assertThat(handler.handshakeFuture().isSuccess()).isTrue();
        assertThat(handler.engine().getSession().getCipherSuite()).isEqualTo(suite);
        assertThat(initial.refCnt()).as("BoringSSL's engine is in use or freed").isEqualTo(boringSsl ? 1 : 0);
        server.finishAndReleaseAll();
        client.finishAndReleaseAll();
    }

    private static void transfer(EmbeddedChannel from, EmbeddedChannel to) {
        for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            while (bytes.isReadable()) {
                to.writeInbound(bytes.readBytes(1));
            }
            bytes.release();
        }
    }

    private static String exchange(int port, SSLParameters offer, String request) throws IOException {
        try (SSLSocket socket = connect(port, offer)) {
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    private static SSLSocket connect(int port, SSLParameters offer) throws IOException {
        SSLSocket socket = (SSLSocket)
                SslContextFactory.trusting(rsa.certificate()).getSocketFactory().createSocket(HOST, port);
        socket.setSSLParameters(offer);
        socket.startHandshake();
        return socket;
    }

    /** Disables the groups and signature algorithms whose names match. */
    private record Without(String pattern) implements AlgorithmConstraints {
        @Override
        public boolean permits(Set<CryptoPrimitive> uses, String algorithm, AlgorithmParameters parameters) {
            return !algorithm.matches(pattern);
        }

        @Override
        public boolean permits(Set<CryptoPrimitive> uses, Key key) {
            return true;
        }

        @Override
        public boolean permits(Set<CryptoPrimitive> uses, String algorithm, Key key, AlgorithmParameters parameters) {
            return permits(uses, algorithm, parameters);
        }
    }
}
