package io.latchkey.client;

import io.latchkey.client.internal.config.DefaultConfigView;
import io.latchkey.client.internal.config.KeyPath;
import io.latchkey.client.internal.config.PublishOperation;
import io.latchkey.client.internal.session.RequestedFeatures;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.watch.TreeWatches;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Reads, watches and publishes configuration. Thread-safe.
 *
 * <pre>{@code
 * ConfigView orders = client.view("orders").ready(Duration.ofSeconds(5));
 * int poolMax = orders.getInt("pool.max", 20);
 * ConfigValue<Duration> timeout = orders.value("timeout", Duration.class, Duration.ofSeconds(2));
 * }</pre>
 *
 * <p>A key consists of a namespace and a name, such as {@code orders/pool.max} or {@code orders/db/url}. Methods that
 * accept a key throw {@link IllegalArgumentException} if it has no namespace. Values are text; ZooKeeper clients see
 * the same data under {@code /config}.
 */
public final class ConfigClient implements AutoCloseable {
    private final SharedClientState core;
    private final TreeWatches trees;
    private final boolean owned;

    private ConfigClient(SharedClientState core, TreeWatches trees, boolean owned) {
        this.core = core;
        this.trees = trees;
        this.owned = owned;
    }

    /**
     * Connects with default options, blocking until a session is established.
     *
     * @param connectString {@code host:port[,host:port...][/chroot]}
     * @throws IllegalArgumentException if the connect string is malformed
     * @throws ServiceUnavailableException if no session is established within 10 seconds
     */
    public static ConfigClient connect(String connectString) {
        return connect(ClientOptions.builder(connectString).build());
    }

    /**
     * Connects, blocking until a session is established. If that times out or the credentials are rejected, and the
     * {@link ClientOptions.Builder#snapshotDir} contains snapshots, the client keeps retrying in the background and
     * views serve the snapshots until it succeeds.
     *
     * @throws ServiceUnavailableException if no session is established within the connect timeout and there is no
     *     snapshot
     */
    public static ConfigClient connect(ClientOptions options) {
        try {
            SharedClientState core = SharedClientState.open(options, RequestedFeatures.EXTENDED, hasSnapshots(options));
            return new ConfigClient(core, new TreeWatches(core), true);
        } catch (ConnectTimeoutException e) {
            throw withAdvice(e, options);
        }
    }

    private static ConnectTimeoutException withAdvice(ConnectTimeoutException failure, ClientOptions options) {
        return options.snapshotDir() != null
                ? failure
                : new ConnectTimeoutException(
                        failure.getMessage()
                                + "; to restart with the last values during an outage, set LATCHKEY_SNAPSHOT_DIR to a persistent directory");
    }

    /**
     * Connects like {@link #connect(ClientOptions)}, without blocking.
     *
     * @return a {@code CompletionStage} that completes on the client's executor with the client, or fails with {@link
     *     ServiceUnavailableException}
     */
    public static CompletionStage<ConfigClient> connectAsync(ClientOptions options) {
        return SharedClientState.openAsync(options, RequestedFeatures.EXTENDED, hasSnapshots(options), 0)
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        failure instanceof ConnectTimeoutException timeout ? withAdvice(timeout, options) : failure))
                .thenApply(core -> new ConfigClient(core, new TreeWatches(core), true));
    }

    private static boolean hasSnapshots(ClientOptions options) {
        return options.snapshotDir() != null && ConfigSnapshotFile.existsIn(options.snapshotDir());
    }

    /**
     * Returns a client that shares the session of a lock client. Closing the returned client leaves the session open.
     */
    public static ConfigClient sharing(LockClient client) {
        return new ConfigClient(client.core, client.trees, false);
    }

    /**
     * Opens a view of all keys under a prefix. Loading starts immediately; use {@link ConfigView#ready} to wait for it.
     *
     * @param prefix a namespace, optionally followed by further levels, such as {@code orders/db}
     */
    public ConfigView view(String prefix) {
        return view(prefix, ViewOptions.defaults());
    }

    /** Opens a view like {@link #view(String)}, with options. */
    public ConfigView view(String prefix, ViewOptions options) {
        return DefaultConfigView.open(core, trees, new KeyPath(core.options().configRoot(), prefix), options);
    }

    /**
     * Opens a view whose listener is registered before the initial load, so that {@link ConfigListener#onReady} can
     * reject initial values before they are reported as applied.
     *
     * @param executor runs the listener, one call at a time
     */
    public ConfigView view(String prefix, ViewOptions options, ConfigListener listener, Executor executor) {
        return DefaultConfigView.open(
                core, trees, new KeyPath(core.options().configRoot(), prefix), options, listener, executor);
    }

    /**
     * Publishes a value unconditionally.
     *
     * @param key a namespace and a name, such as {@code orders/pool.max}
     * @param value at most 1,000,000 bytes in UTF-8
     * @return a {@code CompletionStage} that completes on the client's executor with the new version, or fails with
     *     {@link ServiceUnavailableException} (not written) or {@link OutcomeUnknownException} (possibly written, or
     *     written with an unknown version)
     */
    public CompletionStage<Integer> publish(String key, String value) {
        return core.callbacks().publish(PublishOperation.put(core, key(key), value, PublishOptions.always()));
    }

    /**
     * Publishes a value if a lock is still held. The check and the write are atomic.
     *
     * @param guard the guard of a lock on the same cluster; see {@link LockLease#guard}
     * @return the result of {@link #publish(String, String)}, or a failure with {@link LeaseLostException} if the lock
     *     is no longer held
     */
    public CompletionStage<Integer> publish(String key, String value, LockGuard guard) {
        return core.callbacks()
                .publish(PublishOperation.put(
                        core, key(key), value, PublishOptions.always().withGuard(guard)));
    }

    /**
     * Publishes a value if the key still has the expected version (compare-and-set).
     *
     * @param expectedVersion a {@link ConfigEntry#version}, or -1 if the key must not exist
     * @return the result of {@link #publish(String, String)}, or a failure with {@link ConfigConflictException} if the
     *     version differs
     */
    public CompletionStage<Integer> publish(String key, String value, int expectedVersion) {
        return publish(key, value, seen(expectedVersion));
    }

    /**
     * Publishes a value if the key still has the expected version and a lock is still held.
     *
     * @return the result of {@link #publish(String, String)}, or a failure with {@link ConfigConflictException} or
     *     {@link LeaseLostException}
     */
    public CompletionStage<Integer> publish(String key, String value, int expectedVersion, LockGuard guard) {
        return publish(key, value, seen(expectedVersion).withGuard(guard));
    }

    private static PublishOptions seen(int expectedVersion) {
        return expectedVersion == -1 ? PublishOptions.ifAbsent() : PublishOptions.ifVersion(expectedVersion);
    }

    /**
     * Publishes a value with an optional condition, author and comment. The author and comment appear in the key's
     * history.
     *
     * <pre>{@code
     * PublishOptions options = PublishOptions.ifVersion(7).withAuthor("deploy-job").withComment("Black Friday");
     * client.publish("orders/pool.max", "30", options);
     * }</pre>
     *
     * @return the result of {@link #publish(String, String)}, or a failure with {@link ConfigConflictException} or
     *     {@link LeaseLostException}
     */
    public CompletionStage<Integer> publish(String key, String value, PublishOptions options) {
        return core.callbacks().publish(PublishOperation.put(core, key(key), value, options));
    }

    /**
     * Deletes a key.
     *
     * @return a {@code CompletionStage} that completes on the client's executor with whether the key existed, or fails
     *     like {@link #publish(String, String)}
     */
    public CompletionStage<Boolean> remove(String key) {
        return core.callbacks().publish(PublishOperation.remove(core, key(key), PublishOptions.always()));
    }

    /**
     * Deletes a key if a lock is still held. The check and the deletion are atomic.
     *
     * @return the result of {@link #remove(String)}, or a failure with {@link LeaseLostException} if the lock is no
     *     longer held
     */
    public CompletionStage<Boolean> remove(String key, LockGuard guard) {
        return remove(key, PublishOptions.always().withGuard(guard));
    }

    /**
     * Deletes a key with an optional condition, author and comment. {@link PublishOptions#ifAbsent} is not supported.
     *
     * @return the result of {@link #remove(String)}, or a failure with {@link ConfigConflictException} or {@link
     *     LeaseLostException}
     */
    public CompletionStage<Boolean> remove(String key, PublishOptions options) {
        return core.callbacks().publish(PublishOperation.remove(core, key(key), options));
    }

    /** Starts a release, which changes several keys atomically. */
    public ConfigRelease release() {
        return new ConfigRelease(core);
    }

    private KeyPath key(String key) {
        if (key.indexOf('/') < 0) {
            throw new IllegalArgumentException("key '" + key + "' must include a namespace, for example orders/" + key);
        }
        return new KeyPath(core.options().configRoot(), key);
    }

    /** Returns the current connection state. */
    public ConnectionState state() {
        return core.session().state();
    }

    /**
     * Closes the session, unless it is shared with a lock client. Blocks briefly for the server's response. Idempotent.
     */
    @Override
    public void close() {
        if (owned) {
            core.close();
        }
    }
}
