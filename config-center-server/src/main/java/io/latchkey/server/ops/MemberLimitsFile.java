package io.latchkey.server.ops;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the data limits of the other servers in the data directory, so that a member that is down still sets the limit
 * after this server restarts. Each line holds a server ID and a number of bytes. The file is only a cache: the server
 * starts without it and rewrites it when a member reports a new limit.
 */
public final class MemberLimitsFile {
    private static final Logger log = LoggerFactory.getLogger(MemberLimitsFile.class);
    private static final String NAME = "member-limits";
    private static final Pattern LINE = Pattern.compile("(\\d{1,3}) (\\d{1,18})");

    private final Path file;
    private final DataRoom room;

    private MemberLimitsFile(Path file, DataRoom room) {
        this.file = file;
        this.room = room;
    }

    /**
     * Loads the file into {@code room} and keeps it up to date. Blocks.
     *
     * @param writer runs the writes, which block
     */
    public static void attach(Path dataDir, DataRoom room, Executor writer) {
        MemberLimitsFile cache = new MemberLimitsFile(dataDir.resolve(NAME), room);
        cache.load();
        room.onChange(() -> writer.execute(cache::save));
    }

    private void load() {
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                Matcher fields = LINE.matcher(line);
                if (fields.matches()) {
                    room.recall(Map.of(Integer.valueOf(fields.group(1)), Long.valueOf(fields.group(2))));
                } else {
                    log.warn("ignoring a malformed line in {}", file);
                }
            }
        } catch (IOException e) {
            log.warn("cannot read {}; the heap sizes of disconnected members are unknown: {}", file, e.toString());
        }
    }

    private synchronized void save() {
        StringBuilder text = new StringBuilder();
        room.known()
                .forEach((server, bytes) ->
                        text.append(server).append(' ').append(bytes).append('\n'));
        Path temporary = file.resolveSibling(NAME + ".new");
        try {
            Files.writeString(temporary, text, CREATE, WRITE, TRUNCATE_EXISTING, SYNC);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            log.warn("cannot write {}; a restart forgets the heap sizes of other members: {}", file, e.toString());
        }
    }
}
