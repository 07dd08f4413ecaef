package io.latchkey.server.config;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.zab.tree.ZNode;
import java.util.function.Function;

/**
 * Keeps results that were computed from the children of a znode, which may take long. A znode object never changes, so
 * a result stays right and is computed only once. Any thread may use it; if several want the same result at once, one
 * of them computes it and the others wait.
 */
final class ChildrenCache<T> {
    /** Entries of all results together. */
    private static final int ENTRIES_MAX =
            (int) Math.min(1_000_000, MemoryBudget.ofProcess().heapBytes() / 2_048);

    private final Cache<ZNode, T[]> found = Caffeine.newBuilder()
            .weakKeys()
            .maximumWeight(ENTRIES_MAX)
            .weigher((ZNode node, T[] entries) -> entries.length + 1)
            .executor(Runnable::run)
            .build();
    private final Function<ZNode, T[]> work;

    ChildrenCache(Function<ZNode, T[]> work) {
        this.work = work;
    }

    /** The result for that znode; callers must not write to it. */
    T[] of(ZNode node) {
        return found.get(node, work);
    }
}
