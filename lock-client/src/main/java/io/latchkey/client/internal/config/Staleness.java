package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.StaleCause;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.protocol.LostKeys;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks, describes and logs why a view is not live. Only the event loop modifies it. */
final class Staleness {
    private static final Logger LOG = LoggerFactory.getLogger(Staleness.class);

    private final ZkSession session;
    private final KeyPath prefix;
    private final LocalKeyTable store;
    private final String startOver;
    /** The snapshot to serve if the initial load is withheld. */
    private ConfigSnapshotFile.@Nullable Contents saved;

    private volatile @Nullable StaleCause withheld;
    private final CompletableFuture<Void> firstDenial = new CompletableFuture<>();
    private final Runnable completeFirstDenial;

    /** Reads the snapshot file on the calling thread. */
    Staleness(ZkSession session, KeyPath prefix, LocalKeyTable store, @Nullable SnapshotPersister snapshots) {
        this.session = session;
        this.prefix = prefix;
        this.store = store;
        this.completeFirstDenial = () -> firstDenial.complete(null);
        this.startOver = ". To continue without those keys, "
                + (snapshots == null ? "" : "delete " + snapshots.file() + " and ") + "restart the application";
        this.saved = snapshots == null ? null : snapshots.read();
        if (saved != null) {
            store.expect(saved.keys());
        }
    }

    Optional<StaleCause> cause() {
        StaleCause known = withheld;
        ConfigView.State state = store.state();
        if (state == ConfigView.State.LIVE || state == ConfigView.State.CLOSED) {
            return Optional.empty();
        } else if (session.state() != ConnectionState.CONNECTED) {
            return Optional.of(new StaleCause(StaleCause.Kind.DISCONNECTED, session.lastError()));
        } else if (known == null && state == ConfigView.State.STALE) {
            return Optional.of(new StaleCause(StaleCause.Kind.DISCONNECTED, "waiting for the current values"));
        }
        return Optional.ofNullable(known);
    }

    /** Returns whether the last load was denied or found keys to be lost. */
    boolean isWithheld() {
        return withheld != null;
    }

    /** Completes on the first denial, after any snapshot has been loaded. */
    CompletableFuture<Void> firstDenial() {
        return firstDenial;
    }

    void denied() {
        String resource = prefix.root().equals("/config") ? "config:" + prefix.key() : "path:" + prefix.path();
        String fix = "; grant 'read " + resource + "' to its role, and check the znode ACLs";
        withhold(new StaleCause(
                StaleCause.Kind.DENIED,
                store.heldExcept(Set.of()).isEmpty()
                        ? "permission denied: the client may not read '" + prefix.key() + "'" + fix
                        : "permission denied: the client may no longer read keys of '" + prefix.key()
                                + "' that it has received" + fix + startOver));
        store.whenChecked(completeFirstDenial);
    }

    /** @param keys relative to the view, or empty if the server does not name them */
    void dataLost(Collection<String> keys) {
        withhold(new StaleCause(StaleCause.Kind.DATA_LOST, LostKeys.describe(prefix.key(), keys) + startOver));
    }

    /** Handles keys that are missing without having been deleted. */
    void probed(DeletionProbe.Result result, Collection<String> missing) {
        switch (result) {
            case DENIED -> denied();
            case DATA_LOST -> dataLost(missing);
            default -> store.markStale();
        }
    }

    private void withhold(StaleCause cause) {
        if (!cause.equals(withheld)) {
            LOG.warn("configuration {} is stale and keeps its last values: {}", prefix.key(), cause.message());
        }
        withheld = cause;
        store.markStale();
        if (saved != null && !saved.keys().isEmpty()) {
            store.load(saved, () -> {});
        }
        saved = null;
    }

    /** Marks the view as live. */
    void end() {
        if (withheld != null) {
            LOG.info("configuration {} is live again", prefix.key());
        }
        store.markLive();
        withheld = null;
        saved = null;
    }
}
