package io.latchkey.server.lock;

import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects znodes whose sequence numbers approach or have passed the wrap at 2^31. Curator and kazoo order entries as text,
 * and would then grant a lock twice. One thread updates the detector, and any thread may read it.
 */
public final class SequenceWrapDetector {
    private static final Logger log = LoggerFactory.getLogger(SequenceWrapDetector.class);

    /** The first number without a leading zero. It leaves 13 days at 1,000 acquisitions per second. */
    private static final long WARNING_COUNT = 1_000_000_000;

    private static final int DIGITS = 10;
    private static final int REPORTED_MAX = 20;

    private final Set<String> reported = new ConcurrentSkipListSet<>();

    /** Examines each new znode, because the queue of a busy lock can be empty whenever it is sampled. */
    void observe(DataTree tree, List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.Created created
                    && !created.path().startsWith("/latchkey/")
                    && mayHaveHighNumber(created.path())) {
                String parent = ZPath.parent(created.path());
                long count = createCount(tree, parent);
                if (count > WARNING_COUNT
                        && reported.size() < REPORTED_MAX
                        && !reported.contains(parent)
                        && created.path().endsWith(Long.toString(Math.abs((long) (int) (count - 1))))) {
                    reported.add(parent);
                    log.warn("{}", warning(parent));
                }
            }
        }
    }

    private static boolean mayHaveHighNumber(String path) {
        return path.length() > DIGITS
                && path.charAt(path.length() - DIGITS) != '0'
                && Character.isDigit(path.charAt(path.length() - 1));
    }

    /** Forgets the znodes that were deleted, which restarts their numbers. */
    void forgetDeleted(DataTree tree) {
        reported.removeIf(path -> createCount(tree, path) <= WARNING_COUNT);
    }

    private static long createCount(DataTree tree, String path) {
        ZNode node = tree.node(path);
        return node == null ? 0 : node.createCount();
    }

    /** @param readable whether the reader of the warnings may see a path */
    public List<String> warnings(Predicate<String> readable) {
        return reported.stream()
                .map(path -> warning(readable.test(path) ? path : "a znode that you cannot read"))
                .toList();
    }

    private static String warning(String subject) {
        return "the sequence numbers of " + subject + " have passed " + WARNING_COUNT + " and wrap at "
                + Integer.MAX_VALUE
                + ", after which Curator and kazoo can grant a lock twice; pause its clients and delete the empty znode"
                + " in the admin UI or with a ZooKeeper client to restart the numbers";
    }
}
