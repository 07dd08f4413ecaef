package io.latchkey.server.delivery;

import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The retained gray release events of one namespace, numbered from 1 without gaps. Thread-safe. */
public final class GrayHistory {
    private final DataTree tree;
    private final String namespace;
    private final @Nullable ZNode log;

    public GrayHistory(DataTree tree, String namespace) {
        this.tree = tree;
        this.namespace = namespace;
        this.log = tree.node(path(namespace));
    }

    static String path(String namespace) {
        return ReservedPath.GRAY_HISTORY + "/" + namespace;
    }

    /** The number of the newest event, or 0. */
    long newest() {
        return log == null ? 0 : log.createCount();
    }

    /** The number of the oldest retained event; above {@link #newest} if there is none. */
    long oldest() {
        return log == null ? 1 : newest() - log.childCount() + 1;
    }

    @Nullable
    ZNode node(long id) {
        return log == null ? null : log.child(Long.toString(id));
    }

    /** The time of the newest event in milliseconds since the epoch, or 0. */
    public long newestMs() {
        ZNode node = node(newest());
        return node == null ? 0 : node.ctime();
    }

    /** Returns the events, newest first. They are decoded lazily. */
    public Stream<GrayEvent> events() {
        return LongStream.iterate(newest(), id -> id >= oldest(), id -> id - 1)
                .mapToObj(this::node)
                .filter(Objects::nonNull)
                .map(GrayEvent::decode)
                .filter(Objects::nonNull);
    }

    /** Returns the gray releases that are active now, by number. */
    public List<GraySummary> active() {
        return GrayReleaseStore.read(tree, namespace).stream()
                .map(release -> GraySummary.of(
                        release, Objects.requireNonNull(tree.node(GrayReleaseStore.path(namespace, release.number())))))
                .sorted(Comparator.comparingInt(GraySummary::number))
                .toList();
    }

    /**
     * Returns the gray releases that were active at a point in time, by number. It undoes the later events, so the
     * start of a gray release need not be retained.
     */
    public List<GraySummary> activeAt(PointInTimeView point) {
        Map<Integer, GraySummary> active = new TreeMap<>();
        active().forEach(gray -> active.put(gray.number(), gray));
        events().takeWhile(event -> !point.includes(event.zxid(), event.timeMs()))
                .forEach(event -> active.compute(event.gray().number(), (number, later) -> event.before()));
        return active.values().stream()
                .filter(gray -> point.includes(gray.startZxid(), gray.startMs()))
                .toList();
    }

    /** Returns false if events after that point may have been evicted, or predate the history. */
    public boolean covers(PointInTimeView point) {
        ZNode releases = tree.node(GrayReleaseStore.path(namespace));
        ZNode oldest = node(oldest());
        return releases == null
                || !point.includes(releases.czxid(), releases.ctime())
                || point.includes(releases.mzxid(), releases.mtime())
                || (oldest != null && point.includes(oldest.czxid(), oldest.ctime()));
    }
}
