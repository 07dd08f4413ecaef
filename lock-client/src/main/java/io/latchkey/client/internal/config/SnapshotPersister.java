package io.latchkey.client.internal.config;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.SnapshotEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the keys of a view to a file when they have changed, at most once a second, and reads them when no server
 * answers. Loop only, but for {@link #read}.
 */
final class SnapshotPersister {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPersister.class);
    private static final long PAUSE_MILLIS = 1_000;

    private final SharedClientState core;
    private final ConfigSnapshotFile file;
    private final Supplier<List<SnapshotEntry>> keys;
    private boolean busy;
    private boolean due;
    private boolean failing;

    /** @param keys as they were published last */
    SnapshotPersister(SharedClientState core, Path dir, KeyPath prefix, Supplier<List<SnapshotEntry>> keys) {
        this.core = core;
        this.file = new ConfigSnapshotFile(dir, prefix.path());
        this.keys = keys;
    }

    /** There are other keys than those that were written last. */
    void changed() {
        due = true;
        if (!busy) {
            write();
        }
    }

    private void write() {
        busy = true;
        due = false;
        List<SnapshotEntry> now = new ArrayList<>(keys.get());
        core.callbacks().execute(() -> {
            IOException failure = null;
            try {
                file.write(now);
            } catch (IOException e) {
                failure = e;
            }
            IOException outcome = failure;
            core.onLoop(() -> written(outcome));
        });
    }

    private void written(@Nullable IOException failure) {
        if (failure != null && !failing) {
            LOG.warn(
                    "cannot write {}; without this snapshot the application cannot start while no server is reachable: {}",
                    file.file(),
                    failure.toString());
        }
        failing = failure != null;
        due |= failing; // on Windows a scanner may have the old file open for a moment
        if (core.session().state() == ConnectionState.CLOSED) {
            return; // the loop has no more turns
        }
        var unused = core.loop().after(PAUSE_MILLIS, () -> {
            busy = false;
            if (due) {
                write();
            }
        });
    }

    /** Null if there is no file, or none that can be used; then the log says why. Any thread. */
    ConfigSnapshotFile.@Nullable Contents read() {
        try {
            return file.read();
        } catch (IOException e) {
            LOG.warn("ignoring the local snapshot: {}", e.toString());
            return null;
        }
    }
}
