package io.latchkey.server.zkadmin;

import io.latchkey.server.monitoring.ServerReport;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The total file size of a server's directories, in bytes.
 *
 * @param data the snapshot directory
 * @param log the journal directory
 */
record DirectorySizes(long data, long log) {
    static Future<DirectorySizes> of(ServerReport report) {
        Map<String, String> settings = report.settings();
        return report.runInBackground(
                () -> new DirectorySizes(measure(settings.get("dataDir")), measure(settings.get("dataLogDir"))));
    }

    private static long measure(@Nullable String directory) throws IOException {
        Path top = directory == null ? null : Path.of(directory);
        if (top == null || !Files.isDirectory(top)) {
            return 0; // The data is in memory.
        }
        AtomicLong bytes = new AtomicLong();
        Files.walkFileTree(top, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes.addAndGet(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                // Obsolete segments and snapshots may be deleted at any time.
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes.get();
    }
}
