package io.latchkey.testing.faults.cluster;

import io.latchkey.zab.testing.SourceEdit;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.stream.Stream;

/** A deliberate server bug that proves that the test can fail. Each inserts a statement into a copy of one production source file. */
public enum PlantedBug {
    /** The leader acknowledges a write as soon as it is on its own disk. */
    EARLY_ACK(
            "zab-engine/src/main/java/io/latchkey/zab/core/Leader.java",
            "boolean further = tracker.ack(",
            "if (from == self && phase == Phase.BROADCAST) { zab.history.commitTo(m.zxid(), zab.out::deliver); }"),

    /** A server completes a sync without contacting the leader. */
    STALE_SYNC(
            "config-center-server/src/main/java/io/latchkey/server/zk/RequestSequencer.java",
            "stats.queued(++waiting);",
            "if (request instanceof ClientRequest.Sync) { waiting++; writeBarriers++; one.onSynced(); return; }"),

    /** The leader expires a session after half of its timeout. */
    EARLY_EXPIRY(
            "zab-engine/src/main/java/io/latchkey/zab/runtime/leader/SessionDeadlines.java",
            "return ((nowTicks + timeoutTicks",
            "timeoutTicks /= 2;");

    private final String file;
    private final String anchor;
    private final String statement;

    /** @param anchor the text before which the statement is inserted */
    PlantedBug(String file, String anchor, String statement) {
        this.file = file;
        this.anchor = anchor;
        this.statement = statement;
    }

    SourceEdit edit(Path home) {
        return new SourceEdit(home.resolve(file), anchor, statement + " " + anchor);
    }

    /** Compiles the edited source from the clone at {@code home} against the jar, and replaces the jar's classes. */
    void plantIn(Path jar, Path home, Path scratch) throws IOException {
        Path classes = Files.createDirectories(scratch.resolve("classes"));
        String classPath = jar + File.pathSeparator + System.getProperty("java.class.path");
        edit(home).compile(classPath, classes);
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(classes)) {
            for (Path compiled : files.filter(Files::isRegularFile).toList()) {
                Path entry = zip.getPath(classes.relativize(compiled).toString());
                Files.copy(compiled, entry, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
