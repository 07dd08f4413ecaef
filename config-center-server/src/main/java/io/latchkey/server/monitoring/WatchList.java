package io.latchkey.server.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A list of watches by session and path.
 *
 * @param omitted the number of watches omitted to limit the length
 */
public record WatchList(List<WatchEntry> watching, long omitted) {
    /** The maximum number of watches listed, which is enough for diagnosis and quick to produce. */
    public static final int LISTED_MAX = 100_000;

    public record WatchEntry(long sessionId, List<String> paths) {}

    /** Merges several lists, up to the maximum length. */
    public static WatchList of(List<WatchList> parts) {
        List<WatchEntry> all = new ArrayList<>();
        long omitted = 0;
        int capacity = LISTED_MAX;
        for (WatchList part : parts) {
            omitted += part.omitted;
            for (WatchEntry w : part.watching) {
                int taken = Math.min(capacity, w.paths.size());
                omitted += w.paths.size() - taken;
                capacity -= taken;
                if (taken > 0) {
                    all.add(new WatchEntry(w.sessionId, w.paths.subList(0, taken)));
                }
            }
        }
        return new WatchList(all, omitted);
    }

    public SortedMap<Long, SortedSet<String>> bySession() {
        SortedMap<Long, SortedSet<String>> paths = new TreeMap<>();
        watching.forEach(
                w -> paths.computeIfAbsent(w.sessionId, id -> new TreeSet<>()).addAll(w.paths));
        return paths;
    }

    public SortedMap<String, SortedSet<Long>> byPath() {
        SortedMap<String, SortedSet<Long>> sessions = new TreeMap<>();
        watching.forEach(w -> w.paths.forEach(
                path -> sessions.computeIfAbsent(path, p -> new TreeSet<>()).add(w.sessionId)));
        return sessions;
    }

    /** Returns the output of {@code wchc} or {@code wchp}. */
    public String text(boolean byPath) {
        StringBuilder out = new StringBuilder();
        if (byPath) {
            byPath().forEach((path, sessions) -> {
                out.append(path).append('\n');
                sessions.forEach(
                        id -> out.append("\t0x").append(Long.toHexString(id)).append('\n'));
            });
        } else {
            bySession().forEach((id, paths) -> {
                out.append("0x").append(Long.toHexString(id)).append('\n');
                paths.forEach(path -> out.append('\t').append(path).append('\n'));
            });
        }
        if (omitted > 0) {
            out.append("and ").append(omitted).append(" more watches\n");
        }
        return out.append('\n').toString();
    }
}
