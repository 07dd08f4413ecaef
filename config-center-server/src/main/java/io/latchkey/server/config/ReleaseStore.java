package io.latchkey.server.config;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The releases of one namespace as a tree has them. They are numbered without a gap. Any thread. */
public final class ReleaseStore {
    /** Below it, the releases of each namespace; written by the server alone. */
    static final String ROOT = ReservedPath.RELEASES;
    /** How many are kept unless the namespace says otherwise. */
    public static final int KEPT = 1_000;

    private final @Nullable ZNode node;

    private ReleaseStore(@Nullable ZNode node) {
        this.node = node;
    }

    public static ReleaseStore of(DataTree tree, String namespace) {
        return new ReleaseStore(tree.node(path(namespace)));
    }

    static String path(String namespace) {
        return ROOT + "/" + namespace;
    }

    static int newest(DataTree tree, String namespace) {
        return of(tree, namespace).newest();
    }

    /** Its children are made one after the other, and by the server alone. */
    static int newest(ZNode releases) {
        return (int) releases.createCount();
    }

    /** The number of the newest; 0 if there never was one. */
    public int newest() {
        return node == null ? 0 : newest(node);
    }

    /** The number of the oldest that is kept; above {@link #newest} if there is none. */
    public int oldest() {
        return node == null ? 1 : newest(node) - node.childCount() + 1;
    }

    /** Null if it never existed or is not kept any more. */
    public @Nullable Release get(int number) {
        ZNode release = node(number);
        return release == null || release.data() == null ? null : Release.decode(release.data());
    }

    /** The zxid of the oldest retained release, or {@link Long#MAX_VALUE} if there is none. */
    long oldestZxid() {
        ZNode oldest = node(oldest());
        return oldest == null ? Long.MAX_VALUE : oldest.czxid();
    }

    private @Nullable ZNode node(int number) {
        return node == null ? null : node.child(Integer.toString(number));
    }

    /**
     * Releases below a number, the newest first.
     *
     * @param wanted what to leave out costs time, but no room
     */
    public List<Release> before(int number, int limit, Predicate<Release> wanted) {
        List<Release> found = new ArrayList<>();
        for (int i = Math.min(number - 1, newest()); i >= oldest() && found.size() < limit; i--) {
            Release release = get(i);
            if (release != null && wanted.test(release)) {
                found.add(release);
            }
        }
        return found;
    }

    /** When the newest one was made, in ms since 1970; 0 if there is none. */
    public long newestMs() {
        ZNode release = node(newest());
        return release == null ? 0 : release.stat().ctime();
    }

    /** The newest that was made at that time or before; 0 if no such release is kept. */
    int at(long timeMs) {
        int from = oldest();
        int to = newest() + 1;
        while (from < to) {
            int middle = (from + to) >>> 1;
            ZNode release = node(middle);
            if (release != null && release.stat().ctime() <= timeMs) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from > oldest() ? from - 1 : 0;
    }
}
