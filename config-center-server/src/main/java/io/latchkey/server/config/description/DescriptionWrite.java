package io.latchkey.server.config.description;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sets or removes descriptions atomically. No value changes, so neither a review nor a rollout is required. */
public record DescriptionWrite(String namespace, List<Edit> edits, PendingStores stores) implements ConfigWrite {
    /**
     * @param text empty to remove the description
     * @param expected the text that it must replace, or null for any
     */
    public record Edit(String key, String text, @Nullable String expected) {}

    @Override
    public Collection<String> keys(ConfigTree config) {
        return suppliedKeys();
    }

    @Override
    public Collection<String> suppliedKeys() {
        return edits.stream().map(Edit::key).toList();
    }

    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        requireKeys(config);
        DescriptionStore store = new DescriptionStore(config.tree(), namespace);
        List<Request> requests = new ArrayList<>();
        for (Edit edit : edits) {
            String current = store.get(edit.key());
            if (current.equals(edit.text())) {
                continue; // Regardless of the condition, so that a request can be repeated.
            }
            if (edit.expected() != null && !current.equals(edit.expected())) {
                throw new ConfigWriteException(
                        ConfigFailureReason.CHANGED_SINCE,
                        "concurrent update of the description of key '" + edit.key()
                                + "'; no description was changed. Review the current text and retry");
            }
            requests.addAll(requests(config, store.path(edit.key()), edit));
        }
        if (!requests.isEmpty()) {
            requests.addAll(0, config.createInternalFolders(ReservedPath.DESCRIPTIONS, store.folder()));
        }
        return new WritePlan(requests);
    }

    /** A new key can be described while it awaits its review or rollout. Any description can be removed. */
    private void requireKeys(ConfigTree config) {
        List<String> unpublished = edits.stream()
                .filter(edit -> !edit.text().isEmpty() && !config.has(new ConfigKey(namespace, edit.key())))
                .map(Edit::key)
                .toList();
        Set<String> pending = unpublished.isEmpty() ? Set.of() : stores.pendingKeys(config.tree(), namespace);
        for (String key : unpublished) {
            if (!pending.contains(key)) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_KEY,
                        "key '" + key + "' not found in namespace '" + namespace
                                + "'; publish it or save a draft before you describe it");
            }
        }
    }

    private List<Request> requests(ConfigTree config, String path, Edit edit) {
        ZNode node = config.tree().node(path);
        List<Acl> readers = config.readers(new ConfigKey(namespace, edit.key()));
        byte[] data = DescriptionStore.encode(edit.key(), edit.text());
        Request create = new Request.Create(path, data, readers, CreateMode.PERSISTENT);
        if (node == null) {
            return List.of(create);
        }
        Request delete = new Request.Delete(path, node.version());
        if (edit.text().isEmpty()) {
            return List.of(delete);
        }
        // A multi cannot change an ACL.
        return node.acl().equals(readers)
                ? List.of(new Request.SetData(path, data, node.version()))
                : List.of(delete, create);
    }
}
