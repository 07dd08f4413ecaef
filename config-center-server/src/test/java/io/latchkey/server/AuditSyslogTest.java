package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Settings;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.parsetools.RecordParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forwarding of the audit log to a syslog collector over TLS, which is sometimes unavailable. */
@Tag("access-62")
@Tag("e2e")
class AuditSyslogTest extends AuditTestBase {
    /** An RFC 5424 message, with its constant fields. */
    private static final Pattern MESSAGE = Pattern.compile(
            "<109>1 \\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z \\S+ latchkey - [\\w-]+"
                    + " \\[meta sequenceId=\"(\\d+)\"] (\\{.*})",
            Pattern.DOTALL);

    private final int port = Ports.free();
    private final Vertx vertx = Vertx.vertx();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private TestCertificate certificate;

    AuditSyslogTest() throws Exception {}

    @BeforeEach
    void begin() throws Exception {
        certificate = TestCertificate.create(dir, "siem", "ip:127.0.0.1");
        start();
        createUser("ann");
        change(5);
    }

    @AfterEach
    void end() throws Exception {
        Waiting.get(vertx.close().toCompletionStage());
    }

    private void start() throws Exception {
        start(Map.of(
                Settings.HTTP_AUDIT_SYSLOG,
                "127.0.0.1:" + port,
                Settings.HTTP_AUDIT_SYSLOG_AUTHORITY,
                certificate.certificate().toString()));
    }

    private NetServer collect() throws Exception {
        return collect(this::read);
    }

    private NetServer collect(Handler<NetSocket> connections) throws Exception {
        NetServer server = vertx.createNetServer(new NetServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(certificate.certificate().toString())
                        .setKeyPath(certificate.key().toString())));
        server.connectHandler(connections);
        return Waiting.get(server.listen(port, "127.0.0.1").toCompletionStage());
    }

    /** Each message is prefixed with its length. */
    private void read(NetSocket socket) {
        RecordParser parser = RecordParser.newDelimited(" ");
        AtomicBoolean lengthIsNext = new AtomicBoolean(true);
        parser.handler(part -> {
            if (lengthIsNext.getAndSet(!lengthIsNext.get())) {
                parser.fixedSizeMode(Integer.parseInt(part.toString()));
            } else {
                received.add(part.toString());
                parser.delimitedMode(" ");
            }
        });
        socket.handler(parser);
    }

    private static JsonObject record(String message) {
        Matcher parts = MESSAGE.matcher(message);
        assertThat(parts.matches()).as(message).isTrue();
        JsonObject record = new JsonObject(parts.group(2));
        assertThat(Long.parseLong(parts.group(1))).isEqualTo(record.getLong("number") + 1);
        return record;
    }

    private void awaitAll() throws Exception {
        List<JsonObject> trail = auditRecords();
        JsonObject last = last(trail);
        EmbeddedNodes.until(
                "the last record is received",
                () -> received.stream().anyMatch(message -> record(message).equals(last)));
        // Records that were in flight when a connection broke arrive twice.
        assertThat(received.stream().map(AuditSyslogTest::record).distinct().toList())
                .isEqualTo(trail);
    }

    /** Returns whether both the alert and the metric have the expected state. */
    private boolean reportsFailing(boolean failing) {
        boolean alerted =
                send("GET", "/readyz?verbose", "").contains("cannot forward the audit log to 127.0.0.1:" + port);
        return alerted == failing
                && send("GET", "/metrics", "").contains("latchkey_audit_syslog_failing " + (failing ? 1 : 0));
    }

    @Test
    void collector_receives_every_record_in_order_despite_outages() throws Exception {
        EmbeddedNodes.until("the forwarding failure is reported", () -> reportsFailing(true));
        NetServer first = collect();
        awaitAll();
        EmbeddedNodes.until("the alert clears", () -> reportsFailing(false));

        Waiting.get(first.close().toCompletionStage());
        change(5);
        EmbeddedNodes.until("the forwarding failure is reported again", () -> reportsFailing(true));
        nodes.stop(1);
        collect();
        start();
        change(1);
        awaitAll();
    }

    @Test
    void records_that_the_collector_never_read_are_reported_and_sent_again() throws Exception {
        AtomicBoolean crashing = new AtomicBoolean(true);
        AtomicInteger crashes = new AtomicInteger();
        collect(socket -> {
            if (crashing.get()) {
                resetAfterHalfClose(socket, crashes);
            } else {
                read(socket);
            }
        });
        EmbeddedNodes.until("a batch is lost", () -> crashes.get() > 0);
        EmbeddedNodes.until("the failure is reported", () -> reportsFailing(true));
        crashing.set(false);
        awaitAll();
        EmbeddedNodes.until("the alert clears", () -> reportsFailing(false));
    }

    /** Behaves like a hung collector that is killed later: the connection stays open, and is then reset. */
    private static void resetAfterHalfClose(NetSocket socket, AtomicInteger crashes) {
        Channel channel = ((NetSocketInternal) socket).channelHandlerContext().channel();
        AtomicBoolean hasRecords = new AtomicBoolean();
        socket.handler(discarded -> hasRecords.set(true));
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event instanceof ChannelInputShutdownEvent) {
                    if (hasRecords.get()) {
                        channel.config().setOption(ChannelOption.SO_LINGER, 0);
                        crashes.incrementAndGet();
                    }
                    context.close();
                }
            }
        });
    }

    @Test
    void a_collector_that_drops_connections_is_reported_until_records_arrive() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        NetServer dropping = collect(socket -> {
            attempts.incrementAndGet();
            socket.close();
        });
        EmbeddedNodes.until("a second attempt starts", () -> attempts.get() >= 2);
        assertThat(reportsFailing(true)).isTrue();
        Waiting.get(dropping.close().toCompletionStage());
        collect();
        awaitAll();
        EmbeddedNodes.until("the alert clears", () -> reportsFailing(false));
    }

    @Test
    void sent_records_are_not_resent_after_a_restart() throws Exception {
        collect();
        awaitAll();
        Path position = dir.resolve("data/audit-syslog.position");
        List<JsonObject> trail = auditRecords();
        EmbeddedNodes.until(
                "the position is saved",
                () -> Files.exists(position) && last(trail).equals(Json.decodeValue(Files.readString(position))));
        nodes.stop(1);
        received.clear();
        start();
        change(1);
        List<JsonObject> now = auditRecords();
        EmbeddedNodes.until("the next record is received", () -> !received.isEmpty());
        assertThat(received).extracting(AuditSyslogTest::record).containsExactly(last(now));
    }
}
