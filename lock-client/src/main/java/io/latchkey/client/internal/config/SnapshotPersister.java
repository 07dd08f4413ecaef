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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a view's keys to a file after changes, at most once per second and when it closes, and reads them when no server responds.
 * The file never contains gray values, because a rollback could not reach it. For the same reason, it takes only
 * values that the application has not refused. Confined to the event loop, except for {@link #read}.
 */
final class SnapshotPersister implements ShutdownNotifier.Subscriber {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPersister.class);
    private static final long PAUSE_MILLIS = 1_000;

    private final SharedClientState core;
    private final ConfigSnapshotFile file;
    private final KeyPath prefix;
    private final LocalKeyTable store;
    private final DeliveryReport report;
    private final ViewListeners listeners;

    /** The contents of the file, or null if there is none. */
    private @Nullable List<SnapshotEntry> current;

    /** What {@link #current} has replaced, to which a late refusal returns. */
    private @Nullable List<SnapshotEntry> previous;

    private Set<String> refused = Set.of();

    /** Whether the visible values differ from the checkpoint, which has the last ones that the application accepted. */
    private boolean unreviewed;

    private boolean grayCheckpoint;
    private boolean busy;
    private boolean due;
    private boolean failing;
    /** Whether the final write was requested. Closing does not wait for a later one. */
    private boolean leaving;

    /** Completes when all writes so far have ended. They run in order, so that the last change wins. */
    private CompletableFuture<Void> writes = CompletableFuture.completedFuture(null);

    SnapshotPersister(
            SharedClientState core,
            Path dir,
            KeyPath prefix,
            LocalKeyTable store,
            DeliveryReport report,
            ViewListeners listeners) {
        this.report = report;
        this.listeners = listeners;
        this.core = core;
        this.file = new ConfigSnapshotFile(dir, prefix.path());
        this.prefix = prefix;
        this.store = store;
        ConfigSnapshotFile.Contents saved = read();
        this.current = saved == null ? null : saved.keys();
        this.previous = current;
    }

    Path file() {
        return file.file();
    }

    /** Signals that the keys have changed. */
    void changed() {
        unreviewed = true;
        review();
    }

    /** Writes the keys once the application has accepted them, or withdraws them if it has refused one since. */
    void review() {
        updateCheckpoint();
        if (due && !busy && !leaving && !store.isClosed() && canRead()) {
            write();
        }
    }

    private void updateCheckpoint() {
        boolean idle = listeners.isIdle(); // First, because a listener refuses a value before it becomes idle.
        Set<String> now = report.refusedAfterArrival();
        if (now.isEmpty() && idle && unreviewed) {
            grayCheckpoint = store.checkpoint();
            unreviewed = false;
            due = true;
        } else if (!now.stream().allMatch(store::hasChangedSinceCheckpoint)) {
            // Typically the first getter of a starting application.
            unreviewed = true;
            due = false;
            if (!now.equals(refused) && hasIntroduced(now)) {
                List<SnapshotEntry> restored = previous;
                current = restored;
                writes = writes.thenRunAsync(() -> write(restored), this::inBackground);
            }
        }
        refused = now;
    }

    /** The values that a gray release hides come from the servers, so they belong only to the latest release. */
    private boolean canRead() {
        return !grayCheckpoint || (!unreviewed && store.showsLatest());
    }

    /** Returns whether the last write has stored the visible value of one of these keys. */
    private boolean hasIntroduced(Set<String> keys) {
        Map<String, Long> written = zxids(current, keys);
        Map<String, Long> before = zxids(previous, keys);
        return keys.stream().anyMatch(key -> {
            StoredValue value = store.entries.get(key);
            return Objects.equals(written.get(key), value == null ? null : value.zxid)
                    && !Objects.equals(written.get(key), before.get(key));
        });
    }

    private static Map<String, Long> zxids(@Nullable List<SnapshotEntry> entries, Set<String> keys) {
        return Objects.requireNonNullElse(entries, List.<SnapshotEntry>of()).stream()
                .filter(entry -> keys.contains(entry.name()))
                .collect(Collectors.toMap(SnapshotEntry::name, SnapshotEntry::zxid, (_, later) -> later));
    }

    /** Not on the application's executor, whose only thread may be the one that waits in close(). */
    private void inBackground(Runnable task) {
        core.callbacks().dispatchTo(Runnable::run, task);
    }

    @Override
    public void reportCrash(String description) {} // The published values remain valid.

    /** Writes the last change without a pause. The client's close and the process's exit wait for it. */
    @Override
    public CompletableFuture<?> leave(@Nullable String failure) {
        boolean first = !leaving;
        leaving = true;
        updateCheckpoint();
        if (first && due && canRead() && (!grayCheckpoint || store.state() == ConfigView.State.LIVE)) {
            write();
        }
        return writes.thenRun(() -> core.onLoop(() -> core.shutdownNotifier().remove(this)));
    }

    private void write() {
        busy = true;
        due = false;
        List<SnapshotEntry> published = new ArrayList<>(store.published());
        List<SnapshotEntry> hidden = new ArrayList<>();
        CompletableFuture<?>[] reads = store.grayVersions.keySet().stream()
                .filter(key -> grayCheckpoint)
                .map(key -> readPublished(key, hidden))
                .toArray(CompletableFuture[]::new);
        CompletableFuture<Boolean> accepted = reads.length == 0
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.allOf(reads).thenCompose(_ -> store.wouldAccept(hidden));
        CompletableFuture<Boolean> complete = accepted.handle((usable, failure) -> {
            // A key that a stale view fails to find may be lost rather than unpublished.
            boolean live = leaving || store.state() != ConfigView.State.STALE;
            if (failure == null && usable && (reads.length == 0 || (canRead() && live))) {
                published.addAll(hidden);
                previous = current;
                current = published;
                return true;
            }
            LOG.debug("keeping the previous snapshot of {}", prefix.key(), failure);
            due = !store.isClosed();
            pause();
            return false;
        });
        writes = writes.thenAcceptBothAsync(
                complete,
                (earlier, usable) -> {
                    if (usable) {
                        write(published);
                    }
                },
                this::inBackground);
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

    /** @param now null to delete the file */
    private void write(@Nullable List<SnapshotEntry> now) {
        try {
            if (now == null) {
                Files.deleteIfExists(file.file());
            } else {
                file.write(now);
            }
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
            review();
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
