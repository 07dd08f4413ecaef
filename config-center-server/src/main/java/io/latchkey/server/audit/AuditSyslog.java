package io.latchkey.server.audit;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.security.tls.ClientTls;
import io.latchkey.zab.platform.RetryingFileOps;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards audit records to a syslog collector over TLS (RFC 5424 and RFC 5425), as the JSON of {@link AuditFile}.
 *
 * <p>Syslog has no acknowledgments, and writes to a hung collector succeed. Each batch therefore uses its own {@link
 * SyslogExchange} and counts as delivered only after an orderly shutdown. Any other outcome repeats the batch.
 */
public final class AuditSyslog implements AuditForwarder.Sink {
    private static final Logger log = LoggerFactory.getLogger(AuditSyslog.class);
    private static final String POSITION = "audit-syslog.position";

    /** The priority, combining the log audit facility (13) with the severity of a successful or a rejected action. */
    private static final int NOTICE = 13 * 8 + 5;

    private static final int WARNING = 13 * 8 + 4;
    private static final int MSGID_MAX = 32;

    private final Vertx vertx;
    private final Collector collector;
    private final Path position;
    private final ActiveAlerts attention;
    private String machine = "-";
    /** Whether the last batch failed. A successful connection alone must not clear the alert then. */
    private boolean undelivered;

    /**
     * The syslog collector.
     *
     * @param certificate the client certificate, or null for none
     * @param authority the CA of the collector's certificate, or null for the JVM truststore
     */
    public record Collector(
            PeerAddress address,
            @Nullable KeyStoreSource certificate,
            @Nullable KeyStoreSource authority) {}

    /**
     * @param dataDir the directory that stores the delivery position
     * @param attention holds an alert while the collector is unreachable, including at startup
     */
    public AuditSyslog(Vertx vertx, Collector collector, Path dataDir, ActiveAlerts attention) {
        this.vertx = vertx;
        this.collector = collector;
        this.position = dataDir.resolve(POSITION);
        this.attention = attention;
    }

    @Override
    public Future<AuditPosition> position(DataTree tree) {
        return WorkerPool.AUDIT
                .run(vertx, this::sent)
                .compose(sent -> undelivered
                        ? Future.succeededFuture(sent)
                        : send(Buffer.buffer()).onSuccess(probed -> succeeded()).map(sent))
                .onFailure(this::failed);
    }

    private AuditPosition sent() throws IOException {
        machine = machine();
        AuditPosition sent = Files.exists(position) ? AuditPosition.parse(Files.readString(position)) : null;
        return sent == null ? AuditPosition.START : sent;
    }

    private static String machine() {
        try {
            return InetAddress.getLocalHost().getHostName().replaceAll("[^!-~]", "-");
        } catch (UnknownHostException e) {
            return "-"; // The syslog NILVALUE.
        }
    }

    @Override
    public Future<?> deliver(List<AuditRecord> records) {
        Buffer messages = Buffer.buffer();
        for (AuditRecord record : records) {
            Buffer message = message(record, machine);
            messages.appendString(message.length() + " ").appendBuffer(message);
        }
        String last = records.getLast().json().encode();
        undelivered = true;
        return send(messages)
                .compose(taken -> WorkerPool.AUDIT.run(vertx, () -> savePosition(last)))
                .onSuccess(kept -> succeeded())
                .onFailure(this::failed);
    }

    private void succeeded() {
        undelivered = false;
        if (attention.clear(ActiveAlerts.AUDIT_SYSLOG)) {
            log.info("audit log forwarding to {} has resumed", collector.address());
        }
    }

    private Path savePosition(String line) throws IOException {
        Path next = position.resolveSibling(POSITION + ".next");
        Files.writeString(next, line);
        RetryingFileOps.move(next, position);
        return position;
    }

    private void failed(Throwable reason) {
        String what = "cannot forward the audit log to " + collector.address() + ": " + reason(reason)
                + "; retrying for as long as the servers retain the records";
        if (attention.raise(ActiveAlerts.AUDIT_SYSLOG, what)) {
            log.warn("{}", what);
        }
    }

    /** Returns the error message without the name of the failed system call. */
    private static String reason(Throwable reason) {
        return String.valueOf(reason.getMessage()).replaceFirst("^\\S+ connect\\(.*\\): ", "");
    }

    private Future<Void> send(Buffer messages) {
        return WorkerPool.AUDIT
                .run(vertx, () -> ClientTls.clientOptions(collector.certificate(), collector.authority()))
                .compose(options -> SyslogExchange.send(vertx, options, collector.address(), messages));
    }

    /** @param machine the host name to report to the collector */
    static Buffer message(AuditRecord record, String machine) {
        int priority = record.json().getString("result", "").startsWith("refused") ? WARNING : NOTICE;
        String id = record.action().toLowerCase(Locale.ROOT).replaceAll("[^!-~]", "-");
        long sequence = record.number() % Integer.MAX_VALUE + 1;
        return Buffer.buffer("<" + priority + ">1 " + Instant.ofEpochMilli(record.timeMs()) + " " + machine
                + " latchkey - " + id.substring(0, Math.min(id.length(), MSGID_MAX)) + " [meta sequenceId=\""
                + sequence + "\"] " + record.json().encode());
    }
}
