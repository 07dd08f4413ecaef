package io.latchkey.compat.common;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.SyntaxValidator;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One client's view of a namespace. Thread-safe.
 *
 * @param gray the values that gray releases set or remove for the client
 */
public record ClientNamespaceView(
        DataTree tree, String name, ZNode node, AuthenticatedCaller caller, Map<String, KeyChange> gray) {
    /** Returns whether the client may know that the namespace has content. */
    public boolean isVisible() {
        return caller.canReadAnyUnder(Resource.namespace(name));
    }

    /** Returns whether this equals the view of any client that may read the whole namespace. */
    boolean isUnfiltered() {
        return gray.isEmpty() && caller.isAllowed(Action.READ, Resource.namespace(name));
    }

    /** Returns the keys that the client may read. */
    public SortedMap<String, byte[]> values() {
        SortedMap<String, byte[]> values = new TreeMap<>();
        collect("", node, values);
        gray.forEach((key, change) -> {
            byte[] value = change.value();
            if (value == null) {
                values.remove(key);
            } else {
                values.put(key, value);
            }
        });
        if (!caller.isAllowed(Action.READ, Resource.namespace(name))) {
            values.keySet().removeIf(key -> !caller.isAllowed(Action.READ, Resource.key(name, key)));
        }
        return values;
    }

    /** Returns a key's value, or null if the client has none. */
    public byte @Nullable [] value(String key) {
        KeyChange change = gray.get(key);
        ZNode own = tree.node(new ConfigKey(name, key).path());
        byte[] value = change != null ? change.value() : own == null ? null : own.data();
        return caller.isAllowed(Action.READ, Resource.key(name, key)) ? value : null;
    }

    /** Returns a key's value as text, or null if the client has none. */
    public @Nullable String text(String key) {
        byte[] value = value(key);
        return value == null ? null : SyntaxValidator.text(value);
    }

    private static void collect(String prefix, ZNode node, SortedMap<String, byte[]> values) {
        for (String name : node.childNames()) {
            ZNode child = node.child(name);
            if (child != null) {
                byte[] value = child.data();
                if (value != null) {
                    values.put(prefix + name, value);
                }
                collect(prefix + name + "/", child, values);
            }
        }
    }
}
