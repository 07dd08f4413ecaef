package io.latchkey.server.config.release;

import io.latchkey.server.config.Release;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the releases of one namespace, which are numbered without gaps. Thread-safe. */
public final class ReleaseStore {
    /** The parent of each namespace's releases. Only the server writes it. */
    public static final String ROOT = ReservedPath.RELEASES;
    /** The default number of releases to retain. */
    public static final int DEFAULT_RETAINED = 1_000;

    private final @Nullable ZNode node;

    private ReleaseStore(@Nullable ZNode node) {
        this.node = node;
    }

    public static ReleaseStore of(DataTree tree, String namespace) {
        return new ReleaseStore(tree.node(path(namespace)));
    }

    public static String path(String namespace) {
        return ROOT + "/" + namespace;
    }

    public static int newest(DataTree tree, String namespace) {
        return of(tree, namespace).newest();
    }

    /** Relies on the children being created sequentially, and only by the server. */
    static int newest(ZNode releases) {
        return (int) releases.createCount();
    }

    /** Returns the latest release number, or 0 if there has been none. */
    public int newest() {
        return node == null ? 0 : newest(node);
    }

    /** Returns the oldest retained release number, which exceeds {@link #newest} if there is none. */
    public int oldest() {
        return node == null ? 1 : newest(node) - node.childCount() + 1;
    }

    /** Returns null if the release never existed or is no longer retained. */
    public @Nullable Release get(int number) {
        ZNode release = node(number);
        return release == null || release.data() == null ? null : Release.decode(release.data());
    }

    /** The zxid of the oldest retained release, or {@link Long#MAX_VALUE} if there is none. */
    public long oldestZxid() {
        ZNode oldest = node(oldest());
        return oldest == null ? Long.MAX_VALUE : oldest.czxid();
    }

    private @Nullable ZNode node(int number) {
        return node == null ? null : node.child(Integer.toString(number));
    }

    /** Returns the releases before a number, newest first. Each is decoded when the stream reaches it. */
    public Stream<Release> before(int number) {
        return IntStream.iterate(Math.min(number - 1, newest()), i -> i >= oldest(), i -> i - 1)
                .mapToObj(this::get)
                .filter(Objects::nonNull);
    }

    /** Returns the time of the latest release in epoch milliseconds, or 0 if there is none. */
    public long newestMs() {
        ZNode release = node(newest());
        return release == null ? 0 : release.stat().ctime();
    }

    /** Returns the time of the latest release up to a transaction, in epoch milliseconds, or 0 if none is retained. */
    public long newestMsAt(long zxid) {
        ZNode release = node(newest());
        if (release != null && release.czxid() > zxid) {
            release = node(latest(each -> each.czxid() <= zxid));
        }
        return release == null ? 0 : release.ctime();
    }

    /** Returns whether the transaction created a release that is still retained. */
    public boolean hasReleaseAt(long zxid) {
        return numberAt(zxid) != 0;
    }

    /** Returns the release that the transaction created, or null if none is retained. */
    public @Nullable Release createdBy(long zxid) {
        return get(numberAt(zxid));
    }

    private int numberAt(long zxid) {
        int number = latest(each -> each.czxid() <= zxid);
        ZNode release = node(number);
        return release != null && release.czxid() == zxid ? number : 0;
    }

    /** Returns the latest release at or before the time, or 0 if none is retained. */
    int at(long timeMs) {
        return latest(release -> release.ctime() <= timeMs);
    }

    private int latest(Predicate<ZNode> isEarlyEnough) {
        int from = oldest();
        int to = newest() + 1;
        while (from < to) {
            int middle = (from + to) >>> 1;
            ZNode release = node(middle);
            if (release != null && isEarlyEnough.test(release)) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from > oldest() ? from - 1 : 0;
    }
}
