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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Whatever comes to a port, and however wrong it is: no line of any logger repeats it. */
class SecretsInLogsTest {
    private static final AtomicInteger COUNT = new AtomicInteger();
    /** What a server logs of libraries. */
    private static final Level AS_SERVERS = Level.WARN;

    @TempDir
    Path dir;

    private final String secret = "hunter2-" + COUNT.incrementAndGet() + "-of-this-test";
    private final Logger root = root();
    private final Level before = root.getLevel();
    private final List<String> said = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            StringBuilder text =
                    new StringBuilder(event.getLoggerName()).append(' ').append(event.getFormattedMessage());
            for (IThrowableProxy each = event.getThrowableProxy(); each != null; each = each.getCause()) {
                text.append(" | ").append(each.getClassName()).append(": ").append(each.getMessage());
            }
            said.add(text.toString());
        }
    };

    private static Logger root() {
        synchronized (LoggerFactory.class) { // while another thread sets logging up, loggers are only stand-ins
            return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        }
    }

    @BeforeEach
    void listen() {
        log.start();
        root.addAppender(log);
        root.setLevel(AS_SERVERS);
    }

    @AfterEach
    void stop() {
        root.setLevel(before);
        root.detachAppender(log);
    }

    /** What somebody sends who has taken the port for another, or whose program has a fault. */
    private List<byte[]> wrong() {
        String headers = "Host: localhost\r\nAuthorization: Bearer " + secret + "\r\n";
        byte[] record = bytes("....." + secret);
        record[0] = 22; // as if it were TLS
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

    /** Sends it, and waits until the server has closed the connection. */
    private static void send(int port, byte[] what) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(what);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            // closed with what it has not read
        }
    }

    /** @param httpByTls whether HTTP speaks TLS; clients can choose */
    private void sendAll(boolean httpByTls) throws Exception {
        TestCertificate certificate = TestCertificate.make(dir, "server", "ip:127.0.0.1");
        Map<Setting<?>, String> settings = new HashMap<>(certificate.forClients());
        if (httpByTls) {
            settings.putAll(certificate.forHttp());
        }
        try (HttpTestServer server = new HttpTestServer(settings)) {
            for (int port : List.of(server.port(), server.clientPort(), server.tlsPort())) {
                wrong().forEach(what -> send(port, what));
            }
        }
    }

    private boolean repeats(String line) {
        return line.contains(secret)
                || line.toLowerCase(Locale.ROOT).contains(HexFormat.of().formatHex(bytes(secret)));
    }

    private void assertNothingIsRepeated() {
        assertThat(said).as("what was logged").isNotEmpty().noneMatch(this::repeats);
    }

    @Test
    void with_tls() throws Exception {
        sendAll(true);
        assertNothingIsRepeated();
    }

    @Test
    void at_the_port_for_health() throws Exception {
        Vertx vertx = Vertx.vertx();
        int port = Ports.free();
        Waiting.get(HealthPort.open(vertx, port, () -> true).toCompletionStage());
        wrong().forEach(what -> send(port, what));
        Waiting.get(vertx.close().toCompletionStage());
        assertThat(said).noneMatch(this::repeats);
    }

    @Test
    void without_tls() throws Exception {
        sendAll(false);
        assertNothingIsRepeated();
    }
}
