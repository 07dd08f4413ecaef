package io.latchkey.compat.common;

import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.format.SyntaxValidator;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * One client's view of a namespace. Thread-safe.
 *
 * @param gray the values that gray releases set or remove for the client
 */
public record ClientNamespaceView(
        DataTree tree, String name, ZNode node, ConfigReader.Bulk reader, Map<String, KeyChange> gray) {
    /** Returns whether the client may know that the namespace has content. */
    public boolean isVisible() {
        return reader.canReadAny();
    }

    /**
     * Returns a value that is equal for clients that see the same content in these namespaces, or null if permissions
     * filter it. It does not retain the tree.
     *
     * @param request everything else on which the response depends
     */
    public static @Nullable Object contentOf(Collection<ClientNamespaceView> namespaces, Object request) {
        List<Object> content = new ArrayList<>(List.of(request));
        for (ClientNamespaceView each : namespaces) {
            if (!each.reader.canReadAll()) {
                return null;
            }
            content.add(List.of(each.name, each.node.czxid(), ReleaseStore.newest(each.tree, each.name), each.gray));
        }
        return content;
    }

    /** Returns an upper bound for the number of keys. */
    public long keyCount() {
        return tree.namespaceUse(name).nodes() + gray.size();
    }

    /** Returns an upper bound for the total length of the values. */
    public long valueBytes() {
        long bytes = tree.namespaceUse(name).bytes();
        for (KeyChange change : gray.values()) {
            bytes += change.valueBytes();
        }
        return bytes;
    }

    /** Returns the keys that the client may read. */
    public SortedMap<String, byte[]> values() {
        return reader.delivered(gray);
    }

    /** Returns a key's value, or null if the client has none. */
    public byte @Nullable [] value(String key) {
        return reader.delivered(key, gray);
    }

    /** Returns a key's value as text, or null if the client has none. */
    public @Nullable String text(String key) {
        byte[] value = value(key);
        return value == null ? null : SyntaxValidator.text(value);
    }
}
