package io.latchkey.server.config;

import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Change;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A change to a key.
 *
 * @param revision the key's latest revision at that time
 * @param value null if the key was deleted
 */
public record KeyChange(ConfigKey key, Revision revision, byte @Nullable [] value) {

    /** Returns the distinct keys that a transaction touched. */
    public static Set<ConfigKey> touched(List<Change> changes) {
        Set<ConfigKey> keys = Set.of(); // Most transactions touch no keys.
        for (Change change : changes) {
            boolean ofValue = !(change instanceof Change.AclChanged);
            ConfigKey key = ofValue && change instanceof Change.OfNode c ? ConfigKey.fromPath(c.path()) : null;
            if (key != null) {
                keys = keys.isEmpty() ? new LinkedHashSet<>() : keys;
                keys.add(key);
            }
        }
        return keys;
    }

    /** Returns the transaction's change to a key, or null if it only created or deleted a folder. */
    public static @Nullable KeyChange of(Committed committed, ConfigKey key) {
        ConfigTree config = new ConfigTree(committed.tree());
        KeyChange change = of(config, key);
        if (change != null && change.isDeletion() && change.revision().zxid() < committed.zxid()) {
            return null;
        }
        // Deleting more keys than the history retains evicts some of them immediately.
        return change == null && config.prunedUpTo(key.namespace()) == committed.zxid()
                ? new KeyChange(key, forgotten(committed), null)
                : change;
    }

    private static Revision forgotten(Committed committed) {
        return new Revision(0, ChangeType.DELETE, "", "", committed.txn().timeMs(), committed.zxid(), 0);
    }

    /** Returns the key's latest change, or null if the key is a folder that never had a value. */
    public static @Nullable KeyChange of(ConfigTree config, ConfigKey key) {
        ConfigKeyEntry entry = config.get(key);
        if (entry != null) {
            return new KeyChange(key, entry.newest(), entry.value());
        }
        Revision newest = config.newest(key);
        return newest == null ? null : new KeyChange(key, newest, null);
    }

    public boolean isDeletion() {
        return value == null;
    }

    /** Returns the length of the value, or 0 for a deletion. */
    public int valueBytes() {
        return value == null ? 0 : value.length;
    }
}
