package io.latchkey.server.lock;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elections of Curator's {@code LeaderLatch}, which Flink and ElasticJob use. The tree does not index them as
 * queues, so they are found only by their path.
 */
public final class LeaderLatches {
    private static final String MARK = "latch-";
    private static final Pattern NUMBER = Pattern.compile("-?\\d{9,10}");

    private LeaderLatches() {}

    /** Returns the leader as the holder and the other candidates as waiters, or null if there is no candidate. */
    public static @Nullable LockQueue at(DataTree tree, String path, int entriesMax) {
        ZNode parent = tree.node(path);
        if (parent == null) {
            return null;
        }
        List<String> names = parent.childNames().stream()
                .filter(name ->
                        name.contains(MARK) && NUMBER.matcher(number(name)).matches())
                .sorted(Comparator.comparing(LeaderLatches::number)) // Curator compares the numbers as text.
                .toList();
        if (names.isEmpty()) {
            return null;
        }
        List<LockQueueEntry> entries = names.stream()
                .limit(entriesMax + 1L)
                .map(name -> LockInspector.entry(name, Objects.requireNonNull(parent.child(name))))
                .toList();
        return new LockQueue(
                path,
                LockInspector.name(path),
                QueueType.ELECTION,
                entries.subList(0, 1),
                1,
                entries.subList(1, entries.size()),
                names.size() - 1);
    }

    private static String number(String name) {
        return name.substring(name.lastIndexOf(MARK) + MARK.length());
    }
}
