package io.latchkey.client.internal.config;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.WatchEvent;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.internal.watch.TreeWatches;
import io.latchkey.client.session.Loop;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the local copy by watching a subtree and reading what changes. Confined to the event loop.
 *
 * <p>No change is missed: the watch is set before the first read, and a connection reports a change before any response
 * that reflects it, so responses and events are simply applied in arrival order. Events are lost during a reconnect, so
 * everything is then reread, and keys that are no longer found are removed if they were deleted. No event reports a
 * change of permissions, so a few keys are also read periodically.
 */
final class WatchBasedKeyCache {
    private static final Logger LOG = LoggerFactory.getLogger(WatchBasedKeyCache.class);
    private static final int MAX_CONCURRENT_READS = 256;
    private static final long RELOAD_MILLIS = 200;
    private static final long PERMISSION_CHECK_MILLIS = 5_000;
    private static final int PERMISSION_CHECK_KEYS = 16;
    private final Loop loop;
    private final ZkSession session;
    private final TreeWatches trees;
    private final String root;
    private final KeyPath prefix;
    private final Staleness staleness;
    private final DeletionProbe probe;
    private final LocalKeyTable store;
    private final KeyReader reader;
    private final Consumer<@Nullable WatchEvent> watcher = this::onEvent;
    private final SessionListener listener = this::onState;
    private boolean stopped = true;
    private @Nullable LoadRound round;
    private Loop.@Nullable Timer timer;
    private Iterator<String> uncheckedKeys = Collections.emptyIterator();

    /** One full read of the subtree. */
    private static final class LoadRound {
        private final ServerSession session;
        private final Deque<String> pendingPaths = new ArrayDeque<>();
        private final Set<String> seenKeys = new HashSet<>();
        private int inFlight;
        private boolean denied;

        LoadRound(ServerSession session) {
            this.session = session;
        }
    }

    WatchBasedKeyCache(
            SharedClientState core, TreeWatches trees, KeyPath prefix, LocalKeyTable store, Staleness staleness) {
        this.loop = core.loop();
        this.session = core.session();
        this.reader = new KeyReader(core);
        this.trees = trees;
        this.root = prefix.path();
        this.prefix = prefix;
        this.staleness = staleness;
        this.probe = new DeletionProbe(session, prefix);
        this.store = store;
    }

    void start() {
        stopped = false;
        session.addListener(listener);
        trees.add(root, watcher);
    }

    void stop() {
        stopped = true;
        session.removeListener(listener);
        trees.remove(root, watcher);
        cancelTimer();
        round = null;
    }

    /** Responses are lost with their connection. The watch reports the next connection, which triggers a full read. */
    private void onState(ConnectionState now, @Nullable ServerSession serverSession) {
        if (now != ConnectionState.CONNECTED) {
            round = null;
            cancelTimer();
        }
    }

    /** Reads everything if connected. Each new connection calls this again. */
    private void load() {
        ServerSession serverSession = session.serverSession();
        if (session.state() == ConnectionState.CONNECTED && serverSession != null) {
            cancelTimer();
            if (staleness.isWithheld()) {
                trees.renew(root, serverSession);
            }
            LoadRound mine = new LoadRound(serverSession);
            round = mine;
            mine.pendingPaths.add(root);
            proceed(mine);
        }
    }

    private void proceed(LoadRound mine) {
        while (round == mine && mine.inFlight < MAX_CONCURRENT_READS && !mine.pendingPaths.isEmpty()) {
            String path = mine.pendingPaths.remove();
            mine.inFlight++;
            reader.read(path, mine.session, read -> onLoaded(mine, path, read));
        }
        if (round == mine && mine.inFlight == 0 && mine.pendingPaths.isEmpty()) {
            complete(mine);
        }
    }

    private void onLoaded(LoadRound mine, String path, KeyReader.ReadResult read) {
        if (round != mine) {
            return;
        }
        if (read.code() == ResultCode.NO_AUTH) {
            mine.denied = true;
        } else if (read.node() == null
                ? read.code() != ResultCode.NO_NODE
                : read.node().data() != null) {
            onRead(path, read); // An absent value is judged at the end of the round.
        }
        if (read.node() != null && read.node().stat().children() > 0) {
            session.submit(ZkRequest.listChildren(path, null), mine.session, names -> onListed(mine, path, names));
        } else {
            mine.inFlight--;
            proceed(mine);
        }
    }

    private void onListed(LoadRound mine, String path, RequestResult<List<String>> names) {
        if (round != mine) {
            return;
        }
        if (names.ok()) {
            names.get().forEach(name -> mine.pendingPaths.add(path + "/" + name));
        } else if (names.code() == ResultCode.NO_AUTH) {
            mine.denied = true;
        } else if (names.code() != ResultCode.NO_NODE) {
            onReadFailed(path, names.code());
            return;
        }
        mine.inFlight--;
        proceed(mine);
    }

    private void complete(LoadRound mine) {
        Map<String, Long> missing = store.heldExcept(mine.seenKeys);
        if (!missing.isEmpty()) {
            probe.check(missing, mine.session, result -> finish(mine, result));
        } else if (mine.denied && mine.seenKeys.stream().allMatch(String::isEmpty)) {
            finish(mine, DeletionProbe.Result.DENIED);
        } else {
            finish(mine, DeletionProbe.Result.DELETED);
        }
    }

    private void finish(LoadRound mine, DeletionProbe.Result missingKeys) {
        if (round != mine) {
            return;
        }
        round = null;
        if (missingKeys == DeletionProbe.Result.DELETED) {
            schedule(PERMISSION_CHECK_MILLIS, this::checkPermissions);
            probe.reset();
            store.retainOnly(mine.seenKeys);
            staleness.end();
        } else {
            schedule(DeletionProbe.RETRY_MILLIS, this::load);
            staleness.probed(missingKeys, store.heldExcept(mine.seenKeys).keySet());
        }
    }

    private void checkPermissions() {
        schedule(PERMISSION_CHECK_MILLIS, this::checkPermissions);
        if (!uncheckedKeys.hasNext()) {
            uncheckedKeys = store.heldExcept(Set.of()).keySet().iterator();
        }
        for (int i = 0; i < PERMISSION_CHECK_KEYS && uncheckedKeys.hasNext(); i++) {
            String key = uncheckedKeys.next();
            session.submit(ZkRequest.readNode(prefix.pathOf(key), null), session.serverSession(), read -> {
                if (read.code() == ResultCode.NO_AUTH) {
                    onDenied(key);
                }
            });
        }
    }

    private void onDenied(String key) {
        if (!stopped && round == null && store.entries.containsKey(key)) {
            load();
        }
    }

    /** Replaces the pending reload or permission check. */
    private void schedule(long millis, Runnable task) {
        cancelTimer();
        timer = loop.after(millis, task);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void onEvent(@Nullable WatchEvent event) {
        if (stopped) {
            return;
        }
        if (event == null) {
            load();
        } else if (event.kind() == WatchEvent.EventType.DELETED) {
            remove(key(event.path()), event.zxid());
        } else {
            reader.read(event.path(), session.serverSession(), read -> {
                if (!stopped) {
                    onRead(event.path(), read);
                }
            });
        }
    }

    private void onRead(String path, KeyReader.ReadResult read) {
        String key = key(path);
        if (read.node() != null) {
            byte @Nullable [] data = read.node().data();
            long mzxid = read.node().stat().mzxid();
            if (data == null) {
                remove(key, mzxid);
            } else {
                put(key, StoredValue.of(data, read.version(), mzxid));
            }
        } else if (read.code() == ResultCode.NO_NODE) {
            remove(key, read.zxid());
        } else if (read.code() == ResultCode.NO_AUTH) {
            onDenied(key);
        } else {
            onReadFailed(path, read.code());
        }
    }

    /** Handles a failed read by reloading after a pause, or on the next connection if this one is lost. */
    private void onReadFailed(String path, ResultCode code) {
        round = null;
        if (code == ResultCode.CONNECTION_LOST || code == ResultCode.SESSION_EXPIRED || code == ResultCode.CLOSED) {
            return;
        }
        LOG.warn("cannot read {}: {}; reloading all keys", path, code);
        store.markStale();
        schedule(RELOAD_MILLIS, this::load);
    }

    private void put(String key, StoredValue value) {
        if (round != null) {
            round.seenKeys.add(key);
        }
        store.apply(List.of(new LocalKeyTable.Update(key, value, value.zxid)));
    }

    private void remove(String key, long zxid) {
        if (round != null) {
            round.seenKeys.remove(key);
        }
        store.apply(List.of(new LocalKeyTable.Update(key, null, zxid)));
    }

    /** Returns the key for a path. The root's own value, if any, has the key "". */
    private String key(String path) {
        return path.length() <= root.length() ? "" : path.substring(root.length() + 1);
    }
}
