package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ShutdownNotifier;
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
 * Writes a view's keys to a file after changes, at most once per second and when it closes, and reads them when no server responds.
 * The file never contains gray values, because a rollback could not reach it. Confined to the event loop, except for {@link #read}.
 */
final class SnapshotPersister implements ShutdownNotifier.Subscriber {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPersister.class);
    private static final long PAUSE_MILLIS = 1_000;

    private final SharedClientState core;
    private final ConfigSnapshotFile file;
    private final KeyPath prefix;
    private final LocalKeyTable store;
    private boolean busy;
    private boolean due;
    private boolean failing;
    private boolean leaving;
    /** Completes when all writes so far have ended. They run in order, so that the last change wins. */
    private CompletableFuture<Void> writes = CompletableFuture.completedFuture(null);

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

    @Override
    public void reportCrash(String description) {} // The published values remain valid.

    /** Writes the last change without a pause. The client's close and the process's exit wait for it. */
    @Override
    public CompletableFuture<?> leave(@Nullable String failure) {
        if (due && (store.grayVersions.isEmpty() || store.state() == ConfigView.State.LIVE)) {
            leaving = true;
            write();
        }
        return writes.thenRun(() -> core.onLoop(() -> core.shutdownNotifier().remove(this)));
    }

    private void write() {
        busy = true;
        due = false;
        List<SnapshotEntry> published = new ArrayList<>(store.published());
        CompletableFuture<?>[] reads = store.grayVersions.keySet().stream()
                .map(key -> readPublished(key, published))
                .toArray(CompletableFuture[]::new);
        CompletableFuture<Boolean> complete = CompletableFuture.allOf(reads).handle((nothing, failure) -> {
            // A key that a stale view fails to find may be lost rather than unpublished.
            if (failure == null && (reads.length == 0 || leaving || store.state() != ConfigView.State.STALE)) {
                return true;
            }
            LOG.debug("keeping the previous snapshot of {}", prefix.key(), failure);
            due = !store.isClosed();
            pause();
            return false;
        });
        // Not on the application's executor, whose only thread may be the one that waits in close().
        writes = writes.thenAcceptBothAsync(
                complete,
                (earlier, usable) -> {
                    if (usable) {
                        write(published);
                    }
                },
                task -> core.callbacks().dispatchTo(Runnable::run, task));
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
        try {
            file.write(now);
            core.onLoop(() -> written(null));
        } catch (IOException e) {
            core.onLoop(() -> written(e));
        }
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
