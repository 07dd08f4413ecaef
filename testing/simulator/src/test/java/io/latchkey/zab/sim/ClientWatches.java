package io.latchkey.zab.sim;

import io.latchkey.protocol.OpCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the watches of a client's session: no event may be lost, duplicated, reordered, or delivered after data that
 * reflects its change. A one-shot watch ends with its event, and a persistent one continues. While the client is
 * disconnected, its watches are suspended, and the next server compares them with its own state.
 */
public final class ClientWatches {
    /**
     * A watch as the client sends it to the next server.
     *
     * @param since the client knows the state at this zxid
     * @param existed whether the znode existed then
     */
    record Watch(String path, long since, boolean existed, boolean persistent) {}

    private final Verdict verdict;
    private final ReferenceModel model;
    private final Map<String, Watch> watches = new TreeMap<>();
    private final RecursiveWatches recursive;
    private boolean disconnected;

    public ClientWatches(Verdict verdict, ReferenceModel model) {
        this.verdict = verdict;
        this.model = model;
        recursive = new RecursiveWatches(verdict, model);
    }

    /** Records the watch that a request has set, as of its response. */
    void onRead(Op op) {
        Watch before = watches.get(op.path);
        boolean existed = !op.result.equals(Results.ABSENT);
        if (op.watch == Op.Watch.RECURSIVE) {
            recursive.add(op.path, op.zxid);
        } else if (op.watch != Op.Watch.NONE
                && (existed || op.type == OpCode.EXISTS)
                && (before == null || !before.persistent)) {
            watches.put(op.path, new Watch(op.path, op.zxid, existed, op.watch == Op.Watch.PERSISTENT));
        }
    }

    /** Registers a one-shot watch on an existing znode, whose state the client knows as of {@code zxid}. */
    public void onWatchSet(String path, long zxid) {
        watches.put(path, new Watch(path, zxid, true, false));
    }

    boolean isWatchedRecursively(String path) {
        return recursive.covers(path);
    }

    boolean isWatched(String path) {
        return watches.containsKey(path);
    }

    /** Handles an event for a change that happened while the client was disconnected. */
    void onMissedEvent(String path) {
        Watch watch = watches.remove(path);
        verdict.that(
                disconnected && watch != null && model.touches(path, watch.since, Long.MAX_VALUE),
                "Watches",
                () -> "a restored watch fired for " + path + " without a change: " + watch);
    }

    /** The client sees state as of {@code zxid}, so it must have received every event up to that point. */
    public void onShown(long zxid) {
        if (disconnected) {
            return;
        }
        recursive.onShown(zxid);
        for (Watch watch : watches.values()) {
            verdict.that(
                    !model.changes(watch.path, watch.since, zxid),
                    "Watches",
                    () -> watch + ": a change is visible at " + Long.toHexString(zxid) + ", before its watch event");
        }
    }

    public void onEvent(String path, long zxid) {
        onShown(zxid - 1);
        Watch watch = watches.get(path);
        if (recursive.covers(path)) {
            recursive.onEvent(path, zxid);
            if (watch == null) {
                return;
            }
        }
        verdict.that(watch != null, "Watches", () -> "an event of " + path + " that was already delivered");
        boolean isNew = zxid > watch.since || (watch.persistent && zxid == watch.since); // several per multi
        verdict.that(
                isNew && model.touches(path, zxid - 1, zxid),
                "Watches",
                () -> watch + ": no change at " + Long.toHexString(zxid));
        afterEvent(watch, zxid);
    }

    private void afterEvent(Watch watch, long zxid) {
        if (watch.persistent) {
            boolean exists = !model.read(watch.path, zxid).equals(Results.ABSENT);
            watches.put(watch.path, new Watch(watch.path, zxid, exists, true));
        } else {
            watches.remove(watch.path);
        }
    }

    void onConnectionLost() {
        disconnected = true;
    }

    void onNewSession() {
        watches.clear();
        recursive.clear();
        disconnected = false;
    }

    /** Returns the roots of the recursive watches, to restore them on the next server. */
    List<String> recursive() {
        return recursive.roots();
    }

    /** Returns the non-recursive watches, to restore them on the next server. */
    List<Watch> all() {
        return new ArrayList<>(watches.values());
    }

    /** Handles the response to restoring the watches. As in ZooKeeper, persistent watches report no missed changes. */
    void onSet(long zxid) {
        disconnected = false;
        recursive.onSet(zxid);
        for (Watch watch : all()) {
            verdict.that(
                    watch.persistent || model.read(watch.path, watch.since).equals(model.read(watch.path, zxid)),
                    "Watches",
                    () -> watch + " did not fire for a change that happened while the client was disconnected");
            watches.put(watch.path, new Watch(watch.path, zxid, watch.existed, watch.persistent));
        }
    }
}
