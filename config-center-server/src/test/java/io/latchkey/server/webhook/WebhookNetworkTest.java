package io.latchkey.server.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.security.tls.ClientTls;
import io.latchkey.server.security.tls.TestCertificate;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.PfxOptions;
import io.vertx.core.net.TrustOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses and proxies. Names are resolved by the test, and every address leads to a socket that the test owns. */
@Tag("e2e")
class WebhookNetworkTest {
    private static final String NAME = "receiver.test";
    private static final String PROXY_AUTHORIZATION =
            "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(UTF_8));

    private static TestCertificate certificate;
    private static TrustOptions trust;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient tunnels = vertx.createNetClient();

    /** The {@code Host} header of each request that reached the receiver. */
    private final List<String> received = new CopyOnWriteArrayList<>();

    /** The method, target and {@code Host} header of each request that the proxy accepted. */
    private final List<String> proxied = new CopyOnWriteArrayList<>();

    private List<String> addresses = List.of("127.0.0.1");
    private int port;

    /** Outlives Vert.x, whose close can hang if a pending connection fails at the same moment. */
    private ServerSocket unresponsive;

    @BeforeAll
    static void createCertificate(@TempDir Path dir) throws Exception {
        certificate = TestCertificate.create(dir, "receiver", "dns:" + NAME + ",ip:::1");
        trust = ClientTls.jvmTrustAnd(new KeyStoreSource(certificate.certificate()));
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
        if (unresponsive != null) {
            unresponsive.close();
        }
    }

    private static <T> T await(Future<T> future) throws Exception {
        return Waiting.get(future.toCompletionStage());
    }

    private void listen(String address, boolean tls) throws Exception {
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(tls)
                .setKeyCertOptions(
                        new PfxOptions().setPath(certificate.store().toString()).setPassword(TestCertificate.PASSWORD));
        port = await(vertx.createHttpServer(options)
                        .requestHandler(request -> {
                            received.add(request.getHeader("host"));
                            boolean valid = "Bearer sesame".equals(request.getHeader("authorization"))
                                    && request.getHeader("proxy-authorization") == null;
                            request.response().setStatusCode(valid ? 204 : 401).end();
                        })
                        .listen(0, address))
                .actualPort();
    }

    private WebhookNetwork.Proxy proxy(String password, boolean resolves, String... excluded) throws Exception {
        int proxyPort = await(
                        vertx.createHttpServer().requestHandler(this::forward).listen(0, "127.0.0.1"))
                .actualPort();
        return new WebhookNetwork.Proxy(
                new PeerAddress("127.0.0.1", proxyPort), "ann", password, Set.of(excluded), resolves);
    }

    /** Tunnels to the test's receiver whatever the target is, and responds to other requests itself. */
    private void forward(HttpServerRequest request) {
        if (!PROXY_AUTHORIZATION.equals(request.getHeader("proxy-authorization"))) {
            request.response().setStatusCode(407).end();
        } else if (request.method().equals(HttpMethod.CONNECT)) {
            proxied.add("CONNECT " + request.uri() + (request.headers().contains("authorization") ? " leak" : ""));
            tunnels.connect(port, "127.0.0.1")
                    .onSuccess(upstream -> request.toNetSocket().onSuccess(downstream -> {
                        downstream.pipeTo(upstream);
                        upstream.pipeTo(downstream);
                    }));
        } else {
            proxied.add(request.method() + " " + request.uri() + " " + request.getHeader("host"));
            request.response().end();
        }
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        if (addresses.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return addresses.stream()
                .map(NetUtil::createInetAddressFromIpAddressString)
                .toArray(InetAddress[]::new);
    }

    private String send(String origin, WebhookNetwork.Proxy proxy, int failures) throws Exception {
        Webhook webhook = Webhook.create(
                "ci",
                origin + ":" + port + "/hook?a=1",
                List.of(),
                List.of(),
                WebhookFormat.STANDARD,
                new WebhookCredentials("Bearer sesame", null),
                new SecureRandom());
        WebhookSender sender =
                new WebhookSender(vertx, new WebhookNetwork(proxy, trust), this::lookUp, Waiting.BOUND.toMillis());
        return await(sender.send(webhook, "msg_1", "{}".getBytes(UTF_8), failures))
                .error();
    }

    private static void assumeAddress(String address) throws Exception {
        InetAddress wanted = NetUtil.createInetAddressFromIpAddressString(address);
        assumeTrue(NetworkInterface.getByInetAddress(wanted) != null, "this host has no address " + address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[::1]", "[0:0:0:0:0:0:0:1]"})
    void event_is_delivered_to_an_ipv6_address(String host) throws Exception {
        assumeAddress("::1");
        listen("::1", false);

        assertThat(send("http://" + host, null, 0)).isEmpty();
        assertThat(received).containsExactly(host + ":" + port);
    }

    @Test
    void https_to_an_ipv6_address_works_directly_and_through_a_proxy() throws Exception {
        assumeAddress("::1");
        listen("::1", true);
        assertThat(send("https://[::1]", null, 0)).isEmpty();

        listen("127.0.0.1", true);
        assertThat(send("https://[::1]", proxy("secret", true), 0)).isEmpty();
        assertThat(proxied).containsExactly("CONNECT [::1]:" + port);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://[::ffff:127.0.0.1]", "HTTPS://RECEIVER.TEST", "https://receiver.test.", "http://a"})
    void event_is_delivered_to_mapped_uppercase_trailing_dot_and_single_label_hosts(String origin) throws Exception {
        listen("127.0.0.1", origin.regionMatches(true, 0, "https", 0, 5));

        assertThat(send(origin, null, 0)).isEmpty();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "requires a port that is only bound to reject connections")
    void an_address_that_rejects_connections_is_skipped() throws Exception {
        assumeAddress("::1");
        listen("127.0.0.1", false);
        addresses = List.of("::1", "127.0.0.1");
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("::1", port));

            assertThat(send("http://" + NAME, null, 0)).isEmpty();
            addresses = List.of("::1");
            assertThat(send("http://" + NAME, null, 0)).isEqualTo("cannot connect");
        }
        assertThat(received).containsExactly(NAME + ":" + port);
    }

    @Test
    void an_unresponsive_address_does_not_use_up_the_timeout() throws Exception {
        assumeAddress("::1");
        listen("127.0.0.1", true);
        addresses = List.of("::1", "127.0.0.1");
        unresponsive = new ServerSocket();
        unresponsive.bind(new InetSocketAddress("::1", port));

        assertThat(send("https://" + NAME, null, 0)).isEmpty();
        assertThat(received).hasSize(1);
    }

    /** The wildcard address stands for all forbidden ones, because it would lead to this test's receiver. */
    @Test
    void a_forbidden_address_is_never_used() throws Exception {
        listen("127.0.0.1", true);
        WebhookNetwork.Proxy proxy = proxy("secret", false);
        addresses = List.of("0.0.0.0");

        assertThat(send("https://" + NAME, null, 0)).startsWith("the host resolves to");
        assertThat(send("https://" + NAME, proxy, 0)).startsWith("the host resolves to");
        addresses = List.of("0.0.0.0", "127.0.0.1");
        assertThat(send("https://" + NAME, proxy, 0)).isEmpty();

        assertThat(proxied).containsExactly("CONNECT 127.0.0.1:" + port);
        assertThat(received).containsExactly(NAME + ":" + port);
    }

    @Test
    void plaintext_request_through_a_proxy_targets_the_validated_ip_address() throws Exception {
        listen("127.0.0.1", false);
        WebhookNetwork.Proxy proxy = proxy("secret", false);
        addresses = List.of("127.0.0.1", "::1");

        assertThat(send("http://" + NAME, proxy, 0)).isEmpty();
        assertThat(send("http://" + NAME, proxy, 1)).isEmpty();

        // A slow connection to the proxy can let the other address win, so only the set of targets is certain.
        assertThat(proxied)
                .hasSize(2)
                .isSubsetOf(Stream.of("127.0.0.1", "[::1]")
                        .map(host -> "POST http://" + host + ":" + port + "/hook?a=1 " + NAME + ":" + port)
                        .toList());
        assertThat(received).isEmpty();
    }

    @Test
    void the_proxy_resolves_names_only_if_it_is_configured_to() throws Exception {
        listen("127.0.0.1", true);
        addresses = List.of();

        assertThat(send("https://" + NAME, proxy("secret", false), 0)).contains("http.webhookProxyResolves");
        assertThat(send("https://" + NAME, proxy("secret", true), 0)).isEmpty();
        assertThat(send("http://" + NAME, proxy("secret", true), 0)).isEmpty();

        String authority = NAME + ":" + port;
        assertThat(proxied)
                .containsExactly("CONNECT " + authority, "POST http://" + authority + "/hook?a=1 " + authority);
    }

    @Test
    void an_excluded_domain_bypasses_the_proxy() throws Exception {
        listen("127.0.0.1", true);

        assertThat(send("https://" + NAME, proxy("wrong", false, "test"), 0)).isEmpty();
        assertThat(send("https://" + NAME, proxy("wrong", false, "ver.test"), 0))
                .isEqualTo("the proxy rejected the connection with HTTP 407");
    }

    @Test
    void the_certificate_is_verified_through_the_proxy() throws Exception {
        listen("127.0.0.1", true);

        assertThat(send("https://other.test", proxy("secret", false), 0)).startsWith("TLS handshake failed");
        assertThat(received).isEmpty();
    }
}
