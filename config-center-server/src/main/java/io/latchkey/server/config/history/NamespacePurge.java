package io.latchkey.server.config.history;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.PurgeWatermark;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Permanently deletes everything that a deleted namespace has left behind, including its counters. One plan is one
 * transaction, so the caller repeats it until it plans nothing. A review or rollout requirement stays, because re-creating the
 * namespace would otherwise bypass it.
 */
public record NamespacePurge(String namespace, PendingStores stores) implements ConfigWrite {
    /** Returns the memory that a purge would free; 0 if the namespace exists or has pending changes. */
    public long bytes(DataTree tree) {
        if (!applies(tree)) {
            return 0;
        }
        long kept = keepsSettings(tree) ? NamespaceMemory.bytes(tree, NamespaceSettings.path(namespace)) : 0;
        return tree.namespaceUse(namespace).memoryBytes() - kept;
    }

    private boolean applies(DataTree tree) {
        return !new ConfigTree(tree).hasNamespace(namespace) && !stores.isActive(tree, namespace);
    }

    private boolean keepsSettings(DataTree tree) {
        return NamespaceSettings.of(tree, namespace).outliveNamespace();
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
        DataTree tree = config.tree();
        if (!applies(tree)) {
            return new WritePlan(List.of());
        }
        WritePlan history = new HistoryPurge(namespace, true).plan(config, by);
        if (!history.requests().isEmpty()) {
            return history;
        }
        List<Request> requests = new ArrayList<>();
        for (ReservedPath directory : ReservedPath.NAMESPACE_DIRECTORIES) {
            String root = directory.path();
            ZNode node = tree.node(root + "/" + namespace);
            if (node != null && !(root.equals(ReservedPath.NAMESPACE_SETTINGS) && keepsSettings(tree))) {
                HistoryPurge.deleteRecursively(node, root + "/" + namespace, requests);
            }
        }
        if (!requests.isEmpty()) {
            requests.add(PurgeWatermark.advance(tree));
        }
        return new WritePlan(requests);
    }
}
