package io.latchkey.server.audit;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.zab.platform.FilePermissions;
import io.latchkey.zab.platform.RetryingFileOps;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends each audit record to a file as one line of JSON, for log collectors. Every server writes all records. The
 * file may be rotated at any time.
 *
 * <p>The last line identifies the last delivered record, so writing a record and advancing the position are one write
 * that a crash cannot split. Because the file may also be rotated while the server is down, the server writes through a
 * hard link that stays in place. A truncated file carries no position, so the last line is also stored separately.
 */
public final class AuditFile implements AuditForwarder.Sink {
    private static final Logger log = LoggerFactory.getLogger(AuditFile.class);

    /** Longer than any line. */
    private static final int TAIL_BYTES = 1 << 20;

    private static final String LINE_PREFIX = "{\"who\":\"";
    private static final Set<OpenOption> APPEND =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.WRITE);

    private final Vertx vertx;
    private final Path file;
    /** A hard link to the most recently written file. */
    private final Path last;
    /** Holds a copy of the last line written. */
    private final Path position;

    private final ActiveAlerts attention;

    /** @param attention holds an alert while the file is not writable, including at startup */
    public AuditFile(Vertx vertx, Path file, ActiveAlerts attention) {
        this.vertx = vertx;
        this.file = file;
        this.last = file.resolveSibling("." + file.getFileName() + ".last");
        this.position = file.resolveSibling("." + file.getFileName() + ".position");
        this.attention = attention;
    }

    @Override
    public Future<AuditPosition> position(DataTree tree) {
        return done(() -> position(AuditTrail.end(tree)));
    }

    @Override
    public Future<?> deliver(List<AuditRecord> records) {
        return done(() -> {
            write(records);
            return records;
        });
    }

    private <T> Future<T> done(Callable<T> work) {
        return WorkerPool.AUDIT.run(vertx, work).onSuccess(done -> succeeded()).onFailure(this::failed);
    }

    private void succeeded() {
        if (attention.clear(ActiveAlerts.AUDIT_FILE)) {
            log.info("writing the audit log to {} has resumed", file);
        }
    }

    /** Reports a failure. The write is retried, because an operator may first have to create the directory. */
    private void failed(Throwable cause) {
        String reason = cause instanceof AccessDeniedException
                ? "permission denied"
                : cause instanceof NoSuchFileException ? "the directory does not exist" : cause.toString();
        String what = "cannot write the audit log to " + file + ": " + reason
                + "; retrying for as long as the servers retain the records";
        if (attention.raise(ActiveAlerts.AUDIT_FILE, what)) {
            log.warn("{}", what);
        }
    }

    /** @param end the end of the audit log */
    private AuditPosition position(AuditPosition end) throws IOException {
        Files.newByteChannel(file, APPEND, permissions(file)).close(); // Check that the file is writable.
        if (!Files.isRegularFile(file)) {
            return end; // A pipe or a terminal.
        }
        AuditPosition here = lastPositionIn(file);
        AuditPosition moved = lastPositionIn(last);
        if (here == null || (moved != null && here.isBefore(moved))) {
            here = moved;
        }
        if (here == null && Files.exists(position)) {
            here = AuditPosition.parse(Files.readString(position));
        }
        // A new file starts with all existing records, unless that would happen repeatedly.
        return here != null ? here : savePosition("") ? AuditPosition.START : end;
    }

    /**
     * Returns the position of the last record in a file, or null if there is none. Truncates an incomplete last line.
     */
    private static @Nullable AuditPosition lastPositionIn(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return null;
        }
        try (SeekableByteChannel channel =
                Files.newByteChannel(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer tail = ByteBuffer.allocate((int) Math.min(channel.size(), TAIL_BYTES));
            long start = channel.size() - tail.capacity();
            channel.position(start);
            while (tail.hasRemaining() && channel.read(tail) >= 0) {
                // Keep reading.
            }
            // ISO 8859-1 maps each byte to one character.
            String text = new String(tail.array(), StandardCharsets.ISO_8859_1);
            int end = text.lastIndexOf('\n') + 1;
            String torn = text.substring(end);
            if (!torn.isEmpty() && (torn.startsWith(LINE_PREFIX) || LINE_PREFIX.startsWith(torn))) {
                channel.truncate(start + end);
            }
            List<String> lines = text.substring(0, end).lines().toList();
            for (int i = lines.size() - 1; i >= 0; i--) {
                AuditPosition found = AuditPosition.parse(lines.get(i));
                if (found != null) {
                    return found;
                }
            }
            return null;
        }
    }

    private void write(List<AuditRecord> records) throws IOException {
        StringBuilder text = new StringBuilder();
        records.forEach(record -> text.append(record.json().encode()).append('\n'));
        Files.newByteChannel(file, APPEND, permissions(file)).close(); // The file may have been rotated.
        append(hardLink(), text.toString());
        savePosition(records.getLast().json().encode());
    }

    /** Returns the hard link that identifies the file wherever it is moved. */
    private Path hardLink() {
        if (!Files.isRegularFile(file)) {
            return file;
        }
        try {
            if (!Files.exists(last) || !Files.isSameFile(file, last)) {
                Path next = file.resolveSibling("." + file.getFileName() + ".next");
                RetryingFileOps.delete(next);
                Files.createLink(next, file.toRealPath());
                RetryingFileOps.move(next, last);
            }
            return last;
        } catch (IOException | UnsupportedOperationException e) {
            log.debug("cannot create a hard link to {}", file, e);
            return file; // The file system has no hard links, or the directory belongs to another user.
        }
    }

    /** @return whether the line was stored */
    private boolean savePosition(String line) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        Path next = file.resolveSibling("." + file.getFileName() + ".next");
        try {
            RetryingFileOps.delete(next);
            append(next, line);
            RetryingFileOps.move(next, position);
            attention.clear(ActiveAlerts.AUDIT_POSITION);
            return true;
        } catch (IOException e) {
            String what = "cannot create position files next to " + file + " (" + e
                    + "); after log rotation, records may be missing or duplicated";
            if (attention.raise(ActiveAlerts.AUDIT_POSITION, what)) {
                log.warn("{}", what);
            }
            return false;
        }
    }

    private static void append(Path to, String text) throws IOException {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
        try (SeekableByteChannel channel = Files.newByteChannel(to, APPEND, permissions(to))) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
    }

    /**
     * Returns the permissions of a new file. Audit records are sensitive, so only the server's user and group have
     * access.
     */
    private static FileAttribute<?>[] permissions(Path file) throws IOException {
        return FilePermissions.of(file, "rw-r-----");
    }
}
