package io.latchkey.server.membership;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches {@link MemberReportedValues} in the data directory, so that a member that is down still counts after this server
 * restarts. Each line holds a server ID and a number. The server also starts without the file.
 */
public final class MemberReportedValuesFile {
    private static final Logger log = LoggerFactory.getLogger(MemberReportedValuesFile.class);
    private static final Pattern LINE = Pattern.compile("(\\d{1,3}) (\\d{1,18})");

    private final ReentrantLock lock = new ReentrantLock();
    private final Path file;
    private final MemberReportedValues values;

    private MemberReportedValuesFile(Path file, MemberReportedValues values) {
        this.file = file;
        this.values = values;
    }

    /**
     * Loads the file into {@code values} and keeps it up to date. Blocks.
     *
     * @param writer runs the writes, which block
     */
    public static void attach(Path file, MemberReportedValues values, Executor writer) {
        MemberReportedValuesFile cache = new MemberReportedValuesFile(file, values);
        cache.load();
        values.onChange(() -> writer.execute(cache::save));
    }

    /** Returns the IDs in the file. Blocks. */
    public static Set<Integer> servers(Path file) {
        MemberReportedValues values = new MemberReportedValues();
        new MemberReportedValuesFile(file, values).load();
        return values.all().keySet();
    }

    private void load() {
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                Matcher fields = LINE.matcher(line);
                if (fields.matches()) {
                    values.putIfAbsent(Integer.parseInt(fields.group(1)), Long.parseLong(fields.group(2)));
                } else {
                    log.warn("ignoring a malformed line in {}", file);
                }
            }
        } catch (IOException e) {
            log.warn("cannot read {}; disconnected members count as unknown: {}", file, e.toString());
        }
    }

    private void save() {
        lock.lock();
        try {
            StringBuilder text = new StringBuilder();
            values.all()
                    .forEach((server, bytes) ->
                            text.append(server).append(' ').append(bytes).append('\n'));
            Path temporary = file.resolveSibling(file.getFileName() + ".new");
            try {
                Files.writeString(temporary, text, CREATE, WRITE, TRUNCATE_EXISTING, SYNC);
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                log.warn("cannot write {}; a restart forgets what other members have reported: {}", file, e.toString());
            }
        } finally {
            lock.unlock();
        }
    }
}
