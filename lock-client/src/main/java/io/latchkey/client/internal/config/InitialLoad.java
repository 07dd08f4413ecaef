package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectTimeoutException;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.StaleCause;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the first values of a view, and falls back to the local snapshot if no server responds. Thread-safe. */
final class InitialLoad {
    // Applications configure the view's logger by name.
    private static final Logger LOG = LoggerFactory.getLogger(DefaultConfigView.class);

    private final SharedClientState core;
    private final KeyPath prefix;
    private final LocalKeyTable store;
    private final Staleness staleness;
    private final @Nullable SnapshotPersister snapshots;
    private final AtomicBoolean checkedForKeys = new AtomicBoolean();

    /** Whether {@link #await} has failed because of a denial, so that further calls wait for the permission. */
    private volatile boolean denialReported;

    InitialLoad(
            SharedClientState core,
            KeyPath prefix,
            LocalKeyTable store,
            Staleness staleness,
            @Nullable SnapshotPersister snapshots) {
        this.core = core;
        this.prefix = prefix;
        this.store = store;
        this.staleness = staleness;
        this.snapshots = snapshots;
    }

    /** Confined to the event loop. */
    void start() {
        if (snapshots != null && core.session().state() == ConnectionState.CONNECTING) {
            core.callbacks().execute(this::loadSnapshot); // No server has ever responded to this client.
        }
    }

    /** Serves the snapshot until a server responds. Returns whether a snapshot exists. */
    private boolean loadSnapshot() {
        ConfigSnapshotFile.Contents saved = snapshots == null ? null : snapshots.read();
        if (saved != null) {
            core.onLoop(() -> store.load(
                    saved,
                    () -> LOG.warn(
                            "{}: {} uses {} keys from the local snapshot of {} until it can connect",
                            core.session().isAuthRejected() ? "authentication failed" : "no server is reachable",
                            prefix.key(),
                            saved.keys().size(),
                            saved.written())));
        }
        return saved != null;
    }

    /** Returns false if the wait timed out, and no local snapshot can replace the values. */
    private boolean awaitOnce(Duration atMost) throws InterruptedException {
        CompletableFuture<Void> waited =
                denialReported ? outcome() : outcome().acceptEither(staleness.firstDenial(), nothing -> {});
        try {
            waited.get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException _) {
            core.await(waited); // Throws the failure.
        } catch (TimeoutException _) {
            waited.cancel(false);
            if (staleness.isWithheld() || !loadSnapshot()) {
                return false;
            }
            core.await(outcome());
        }
        return true;
    }

    /** Completes when the initial load is usable or has been refused. */
    private CompletableFuture<Void> outcome() {
        return store.ready.acceptEither(store.refused, nothing -> {});
    }

    /** A misspelled name is otherwise unnoticed, because it only makes the getters return their fallbacks. */
    void warnIfEmpty() {
        if (!checkedForKeys.getAndSet(true) && store.entries.isEmpty()) {
            LOG.warn("{} has no keys, so its getters return their fallbacks", prefix.key());
        }
    }

    /** See {@link ConfigView#ready} and {@link ConfigView#readyUnlessStalled}. */
    void await(Duration atMost, boolean extendOnProgress) throws InterruptedException {
        core.checkMayBlock();
        long progress = core.session().pushProgress();
        while (!awaitOnce(atMost)) {
            long before = progress;
            progress = core.session().pushProgress();
            if (!extendOnProgress || progress == before || staleness.isWithheld()) {
                String message = "configuration " + prefix.key() + " could not be read within "
                        + atMost.toMillis() + " ms; last error: "
                        + staleness.cause().map(StaleCause::message).orElseGet(core.session()::lastError);
                boolean unreachable = core.session().state() == ConnectionState.CONNECTING
                        && !core.session().isAuthRejected();
                throw unreachable ? new ConnectTimeoutException(message) : new ServiceUnavailableException(message);
            }
        }
        store.requireUsable(prefix.key());
        Optional<StaleCause> denial = staleness.cause();
        if (denial.isPresent() && !store.ready.isDone()) {
            denialReported = true;
            throw new ServiceUnavailableException(
                    "configuration " + prefix.key() + ": " + denial.get().message());
        }
        core.await(store.ready.copy()); // The view may have been closed, or be about to load.
    }
}
