package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Setting;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** No logger repeats the content of a request, however malformed it is and whichever port receives it. */
@Tag("e2e")
class SecretsInLogsTest {
    private static final AtomicInteger COUNT = new AtomicInteger();
    /** The level at which a server logs library messages. */
    private static final Level SERVER_LEVEL = Level.WARN;

    @TempDir
    Path dir;

    private final String secret = "hunter2-" + COUNT.incrementAndGet() + "-of-this-test";
    private final Logger root = root();
    private final Level before = root.getLevel();
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            StringBuilder text =
                    new StringBuilder(event.getLoggerName()).append(' ').append(event.getFormattedMessage());
            for (IThrowableProxy each = event.getThrowableProxy(); each != null; each = each.getCause()) {
                text.append(" | ").append(each.getClassName()).append(": ").append(each.getMessage());
            }
            logged.add(text.toString());
        }
    };

    private static Logger root() {
        synchronized (
                LoggerFactory.class) { // while another thread initializes logging, SLF4J returns substitute loggers
            return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        }
    }

    @BeforeEach
    void listen() {
        log.start();
        root.addAppender(log);
        root.setLevel(SERVER_LEVEL);
    }

    @AfterEach
    void stop() {
        root.setLevel(before);
        root.detachAppender(log);
    }

    /** Returns requests as a client sends them that uses the wrong port or has a bug. */
    private List<byte[]> malformedRequests() {
        String headers = "Host: localhost\r\nAuthorization: Bearer " + secret + "\r\n";
        byte[] record = bytes("....." + secret);
        record[0] = 22; // a TLS record header
        record[1] = 3;
        record[2] = 3;
        record[3] = 0;
        record[4] = 8;
        byte[] frame = bytes("...-" + secret.repeat(3));
        frame[0] = 0;
        frame[1] = 0;
        frame[2] = 0;
        return List.of(
                bytes("GET /api/v1/namespaces?token=" + secret + " HTTP/1.1\r\n" + headers + "\r\n"),
                bytes("PUT /api/v1/namespaces/a/keys/b HTTP/1.1\r\n" + headers + "Content-Length: 20\r\n\r\n" + secret),
                bytes("PUT /api/v1/access/users/ann HTTP/1.1\r\n" + headers + "Content-Type: application/json\r\n"
                        + "Content-Length: " + (secret.length() + 14) + "\r\nConnection: close\r\n\r\n{\"password\": \""
                        + secret),
                bytes("POST /api/v1/access/sign-in HTTP/1.1\r\n" + headers + "Content-Type: application/json\r\n"
                        + "Content-Length: " + secret.length() + "\r\nConnection: close\r\n\r\n" + secret),
                bytes("GET /?token=" + secret + " HTTP/one\r\n" + headers + "\r\n"),
                bytes("GET / HTTP/1.1\r\n" + secret + "\u0001: x\r\n\r\n"),
                bytes("GET / HTTP/1.1\r\n" + headers + "Content-Length: " + secret + "\r\n\r\n"),
                bytes("GET /%zz" + secret + " HTTP/1.1\r\n" + headers + "\r\n"),
                bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + secret),
                bytes("PRI * HTTP/2.0\r\n\r\n" + secret),
                bytes("password=" + secret + "\r\n\r\n"),
                bytes(secret),
                record,
                frame);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Sends the bytes and waits until the server closes the connection. */
    private static void send(int port, byte[] payload) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(payload);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            // the server has reset the connection with unread data
        }
    }

    /** @param httpOverTls whether the HTTP port uses TLS; both client ports are always open */
    private void sendAll(boolean httpOverTls) throws Exception {
        TestCertificate certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1");
        Map<Setting<?>, String> settings = new HashMap<>(certificate.forClients());
        if (httpOverTls) {
            settings.putAll(certificate.forHttp());
        }
        try (HttpTestServer server = new HttpTestServer(settings)) {
            for (int port : List.of(server.port(), server.clientPort(), server.tlsPort())) {
                malformedRequests().forEach(payload -> send(port, payload));
            }
        }
    }

    private boolean leaksSecret(String line) {
        return line.contains(secret)
                || line.toLowerCase(Locale.ROOT).contains(HexFormat.of().formatHex(bytes(secret)));
    }

    private void assertNoSecretLogged() {
        assertThat(logged).as("log output").isNotEmpty().noneMatch(this::leaksSecret);
    }

    @Test
    void malformed_requests_leak_no_secret_to_the_log_with_https() throws Exception {
        sendAll(true);
        assertNoSecretLogged();
    }

    @Test
    void malformed_requests_to_the_health_port_leak_no_secret_to_the_log() throws Exception {
        Vertx vertx = Vertx.vertx();
        int port = Ports.free();
        Waiting.get(HealthPort.open(vertx, port, () -> true).toCompletionStage());
        malformedRequests().forEach(payload -> send(port, payload));
        Waiting.get(vertx.close().toCompletionStage());
        assertThat(logged).noneMatch(this::leaksSecret);
    }

    @Test
    void malformed_requests_leak_no_secret_to_the_log_with_plain_http() throws Exception {
        sendAll(false);
        assertNoSecretLogged();
    }
}
