package io.latchkey.zab.sim;

import io.latchkey.protocol.ZPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the recursive watches of a client's session. The client must receive each change at or under a root before it
 * sees later state, and at most as often as the change happened. The watches move with the session to the next server,
 * but changes during the disconnection are not reported.
 */
final class RecursiveWatches {
    private final Verdict verdict;
    private final ReferenceModel model;
    private final TreeMap<String, Long> since = new TreeMap<>(); // by root: changes are checked up to this zxid
    private final Map<String, Integer> eventCounts = new HashMap<>(); // by path, for the last event's transaction
    private long lastEventZxid;

    RecursiveWatches(Verdict verdict, ReferenceModel model) {
        this.verdict = verdict;
        this.model = model;
    }

    List<String> roots() {
        return List.copyOf(since.keySet());
    }

    /** Adds a watch. An existing watch on the same root continues unchanged. */
    void add(String root, long zxid) {
        since.putIfAbsent(root, zxid);
    }

    boolean covers(String path) {
        return since.keySet().stream().anyMatch(root -> ZPath.isAtOrBelow(path, root));
    }

    void onEvent(String path, long zxid) {
        if (zxid != lastEventZxid) {
            eventCounts.clear();
            lastEventZxid = zxid;
        }
        int times = eventCounts.merge(path, 1, Integer::sum);
        verdict.that(
                times <= model.timesTouched(path, zxid),
                "Watches",
                () -> "a recursive watch fired " + times + " times for " + path + " at " + Long.toHexString(zxid));
    }

    /** The client sees state as of {@code zxid}, so it must have received every event up to that point. */
    void onShown(long zxid) {
        for (Map.Entry<String, Long> watch : since.entrySet()) {
            if (watch.getValue() < zxid) {
                model.touchedBetween(watch.getValue(), zxid).forEach((at, paths) -> check(watch.getKey(), at, paths));
                watch.setValue(zxid);
            }
        }
    }

    private void check(String root, long zxid, Map<String, Integer> paths) {
        for (String path : paths.keySet()) {
            boolean due = ZPath.isAtOrBelow(path, root) && model.changes(path, zxid - 1, zxid);
            boolean notified = zxid == lastEventZxid && eventCounts.containsKey(path);
            verdict.that(
                    !due || notified,
                    "Watches",
                    () -> "a recursive watch of " + root + " did not fire for " + path + " at "
                            + Long.toHexString(zxid));
        }
    }

    /** Restarts the watches on the next server as of {@code zxid}. */
    void onSet(long zxid) {
        since.replaceAll((root, before) -> zxid);
    }

    void clear() {
        since.clear();
    }
}
