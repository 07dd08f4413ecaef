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
 * Writes a view's keys to a file after changes, at most once per second, and reads them when no server responds.
 * Confined to the event loop, except for {@link #read}.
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

    /** @param keys supplies the keys as last published */
    SnapshotPersister(SharedClientState core, Path dir, KeyPath prefix, Supplier<List<SnapshotEntry>> keys) {
        this.core = core;
        this.file = new ConfigSnapshotFile(dir, prefix.path());
        this.keys = keys;
    }

    /** Signals that the keys differ from those last written. */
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
        due |= failing; // On Windows, a virus scanner may briefly hold the old file open.
        if (core.session().state() == ConnectionState.CLOSED) {
            return; // The event loop has stopped.
        }
        var unused = core.loop().after(PAUSE_MILLIS, () -> {
            busy = false;
            if (due) {
                write();
            }
        });
    }

    /** Returns null if the file is missing or unusable; the latter is logged. Thread-safe. */
    ConfigSnapshotFile.@Nullable Contents read() {
        try {
            return file.read();
        } catch (IOException e) {
            LOG.warn("ignoring the local snapshot: {}", e.toString());
            return null;
        }
    }
}
