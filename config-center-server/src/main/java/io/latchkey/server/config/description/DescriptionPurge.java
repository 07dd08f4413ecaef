package io.latchkey.server.config.description;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Deletes the descriptions of keys that are neither published nor pending. One plan is one transaction, so the caller
 * repeats it until it plans nothing.
 */
public record DescriptionPurge(String namespace, PendingStores stores) implements ConfigWrite {
    private static final int BATCH_PATH_CHARS = 100_000;

    /** Returns the paths of the descriptions to delete. Must not run on an event loop. */
    public List<String> paths(DataTree tree) {
        DescriptionStore store = new DescriptionStore(tree, namespace);
        List<String> unpublished = store.keys()
                .filter(key -> !new ConfigTree(tree).has(new ConfigKey(namespace, key)))
                .toList();
        Set<String> pending = unpublished.isEmpty() ? Set.of() : stores.pendingKeys(tree, namespace);
        return unpublished.stream()
                .filter(key -> !pending.contains(key))
                .map(store::path)
                .toList();
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return List.of();
    }

    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        List<Request> requests = new ArrayList<>();
        int chars = 0;
        for (String path : paths(config.tree())) {
            requests.add(new Request.Delete(
                    path, Objects.requireNonNull(config.tree().node(path)).version()));
            chars += path.length();
            if (chars >= BATCH_PATH_CHARS) {
                break;
            }
        }
        return new WritePlan(requests);
    }
}
