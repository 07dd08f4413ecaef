package io.latchkey.server.config;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.zab.tree.ZNode;
import java.util.function.Function;

/**
 * Caches expensive results computed from a znode's children. Znodes are immutable, so each result stays valid and is
 * computed once. Thread-safe; concurrent callers wait for a single computation.
 */
final class ChildrenCache<T> {
    /** The maximum total number of entries in all results. */
    private static final int ENTRIES_MAX =
            (int) Math.min(1_000_000, MemoryBudget.ofProcess().heapBytes() / 2_048);

    private final Cache<ZNode, T[]> results = Caffeine.newBuilder()
            .weakKeys()
            .maximumWeight(ENTRIES_MAX)
            .weigher((ZNode node, T[] entries) -> entries.length + 1)
            .executor(Runnable::run)
            .build();
    private final Function<ZNode, T[]> work;

    ChildrenCache(Function<ZNode, T[]> work) {
        this.work = work;
    }

    /** Returns the result for the znode. Callers must not modify it. */
    T[] of(ZNode node) {
        return results.get(node, work);
    }
}
