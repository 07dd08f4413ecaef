package io.latchkey.server.config.effect;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.NamespaceReset;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All features that hold values back. Thread-safe. */
public final class PendingStores {
    private final List<PendingStore> stores;

    public PendingStores(PendingStore... stores) {
        this.stores = List.of(stores);
    }

    /** Returns the path of the record that contains a znode, or null if it belongs to none. */
    @Nullable
    String recordPath(String path) {
        PendingStore store = storeOf(path);
        int name = store == null ? -1 : path.indexOf('/', store.root().length() + 1);
        if (name < 0) {
            return null;
        }
        int end = path.indexOf('/', name + 1);
        return end < 0 ? path : path.substring(0, end);
    }

    @Nullable
    PendingStore storeOf(String path) {
        for (PendingStore store : stores) {
            if (ZPath.isAtOrBelow(path, store.root())) {
                return store;
            }
        }
        return null;
    }

    /** Returns what happened to the record at a path, or null if there is no relevant record. */
    public @Nullable PendingChange compare(DataTree before, DataTree after, String recordPath) {
        PendingStore store = storeOf(recordPath);
        return store == null
                ? null
                : store.compare(before, after, ZPath.name(ZPath.parent(recordPath)), ZPath.name(recordPath));
    }

    /** See {@link PendingStore#isPromoted}. */
    public boolean isPromoted(String recordPath, List<Change> changes) {
        PendingStore store = storeOf(recordPath);
        return store != null
                && changes.stream()
                        .anyMatch(change -> change instanceof Change.Deleted deleted
                                && deleted.path().equals(recordPath)
                                && store.isPromoted(deleted.was()));
    }

    /** See {@link PendingStore#end}. */
    public List<Request> end(ConfigTree config, String namespace, NamespaceReset reset, Provenance by, long nowMs) {
        return stores.stream()
                .flatMap(store -> store.end(config, namespace, reset, by, nowMs).stream())
                .toList();
    }

    /** Returns the write that discards the values which ended records retain. */
    public ConfigWrite retainedValuesPurge(String namespace) {
        return new RetainedValuesPurge(stores, namespace);
    }

    /** See {@link PendingStore#mayHaveRollouts}. */
    public boolean mayHaveRollouts(DataTree tree, String namespace) {
        return stores.stream().anyMatch(store -> store.mayHaveRollouts(tree, namespace));
    }

    /** See {@link PendingStore#endedRollouts}. */
    public List<EndedRollout> endedRollouts(DataTree before, DataTree after, String namespace) {
        return stores.stream()
                .flatMap(store -> store.endedRollouts(before, after, namespace).stream())
                .toList();
    }

    public boolean isActive(DataTree tree, String namespace) {
        return stores.stream().anyMatch(store -> store.isActive(tree, namespace));
    }

    /** See {@link PendingStore#pendingKeys}. */
    public Set<String> pendingKeys(DataTree tree, String namespace) {
        return stores.stream()
                .flatMap(store -> store.pendingKeys(tree, namespace))
                .collect(Collectors.toSet());
    }

    Set<String> exposedKeys(DataTree tree, String namespace) {
        return stores.stream()
                .flatMap(store -> store.exposedKeys(tree, namespace).stream())
                .collect(Collectors.toSet());
    }

    private record RetainedValuesPurge(List<PendingStore> stores, String namespace) implements ConfigWrite {
        @Override
        public Collection<String> keys(ConfigTree tree) {
            return List.of();
        }

        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree tree, Provenance by) {
            return new WritePlan(stores.stream()
                    .flatMap(store -> store.discardRetained(tree, namespace).stream())
                    .toList());
        }
    }
}
