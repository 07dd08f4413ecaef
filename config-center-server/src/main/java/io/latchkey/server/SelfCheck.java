package io.latchkey.server;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.FileDescriptorBudget;
import io.latchkey.server.common.WorkerPool;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Periodically checks for problems that no other component detects. */
final class SelfCheck {
    private static final int CHECK_INTERVAL_MS = 5_000;
    private static final String DESCRIPTORS = "descriptors";
    /** Appears in the quarantine reason recorded by {@code latchkey restore --replace}. */
    private static final String REPLACED = "a backup was restored";

    private final Path dataDir;
    private final ActiveAlerts attention;
    private final @Nullable FileDescriptorBudget descriptors;
    /** Whether the directory has ever existed. A diskless environment has none. */
    private volatile boolean directorySeen;

    SelfCheck(Path dataDir, ActiveAlerts attention, @Nullable FileDescriptorBudget descriptors) {
        this.dataDir = dataDir;
        this.attention = attention;
        this.descriptors = descriptors;
    }

    /** Reports findings to {@code attention} for as long as the calling context lives. */
    static void watch(Vertx vertx, Path dataDir, ActiveAlerts attention) {
        AcceptedConnections connections = AcceptedConnections.of(vertx);
        SelfCheck check = new SelfCheck(dataDir, attention, connections == null ? null : connections.descriptors());
        check.checkOn(vertx);
        vertx.setPeriodic(CHECK_INTERVAL_MS, timer -> check.checkOn(vertx));
    }

    private void checkOn(Vertx vertx) {
        WorkerPool.MONITORING
                .run(vertx, this::check)
                .onFailure(e -> attention.raiseTransient("look", "cannot inspect " + dataDir + ": " + e));
    }

    Void check() throws IOException {
        if (descriptors != null) {
            descriptors.measure();
            String few = descriptors.alert();
            if (few != null) {
                attention.raiseTransient(DESCRIPTORS, few);
            }
        }
        directorySeen = directorySeen || Files.exists(dataDir);
        List<Path> damaged = directorySeen ? quarantined(dataDir) : List.of();
        if (damaged.isEmpty()) {
            attention.clear(ActiveAlerts.DAMAGED);
        } else {
            attention.raise(
                    ActiveAlerts.DAMAGED,
                    "corrupt data was quarantined in " + damaged + "; check the disk, then delete that directory");
        }
        return null;
    }

    /** Returns the data that the server quarantined as unusable, excluding data that an operator replaced. */
    static List<Path> quarantined(Path dataDir) throws IOException {
        List<Path> damaged = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(dataDir, "damaged-*")) {
            for (Path each : all) {
                Path reason = each.resolve("reason.txt");
                if (Files.exists(reason) && !Files.readString(reason).contains(REPLACED)) {
                    damaged.add(each);
                }
            }
        }
        damaged.sort(null);
        return damaged;
    }
}
