package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.SnapshotEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a view's keys to a file after changes, at most once per second, and reads them when no server responds.
 * The file never contains gray values, because a rollback could not reach it. Confined to the event loop, except for {@link #read}.
 */
final class SnapshotPersister {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPersister.class);
    private static final long PAUSE_MILLIS = 1_000;

    private final SharedClientState core;
    private final ConfigSnapshotFile file;
    private final KeyPath prefix;
    private final LocalKeyTable store;
    private boolean busy;
    private boolean due;
    private boolean failing;

    SnapshotPersister(SharedClientState core, Path dir, KeyPath prefix, LocalKeyTable store) {
        this.core = core;
        this.file = new ConfigSnapshotFile(dir, prefix.path());
        this.prefix = prefix;
        this.store = store;
    }

    Path file() {
        return file.file();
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
        List<SnapshotEntry> published = new ArrayList<>(store.published());
        CompletableFuture<?>[] reads = store.grayVersions.keySet().stream()
                .map(key -> readPublished(key, published))
                .toArray(CompletableFuture[]::new);
        var unused = CompletableFuture.allOf(reads).whenComplete((nothing, failure) -> {
            // A key that a stale view fails to find may be lost rather than unpublished.
            if (failure == null && (reads.length == 0 || store.state() != ConfigView.State.STALE)) {
                write(published);
            } else {
                LOG.debug("keeping the previous snapshot of {}", prefix.key(), failure);
                due = !store.isClosed();
                pause();
            }
        });
    }

    /** Reads the value that a gray release hides, which the servers do not push to this instance. */
    private CompletableFuture<Void> readPublished(String key, List<SnapshotEntry> into) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        new KeyReader(core).read(prefix.pathOf(key), null, read -> {
            ZkRequest.NodeData node = read.node();
            byte[] value = node == null ? null : node.data();
            if (node != null && value != null) {
                into.add(new SnapshotEntry(key, read.version(), node.stat().mzxid(), value));
            }
            switch (read.code()) {
                case OK, NO_NODE -> done.complete(null);
                default -> done.completeExceptionally(ClientExceptions.unavailable(core, key, read.code()));
            }
        });
        return done;
    }

    private void write(List<SnapshotEntry> now) {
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
        pause();
    }

    private void pause() {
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
