package io.latchkey.server.config.history;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.JsonHeaderCodec;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the effect of a new revision on a key's history, which is stored as {@link HistoryLayout} describes. */
final class HistoryUpdate {

    private final DataTree before;
    private final ConfigKey key;
    private final HistoryLimits limits;
    private final String path;
    private final @Nullable ZNode history;
    final int nextVersion;
    private final List<Txn> txns = new ArrayList<>(4);

    HistoryUpdate(DataTree before, ConfigKey key, HistoryLimits limits) {
        this.before = before;
        this.key = key;
        this.limits = limits;
        path = key.historyPath();
        history = before.node(path);
        nextVersion = history == null ? 1 : HistoryLayout.next(HistoryLayout.versionOf(history));
    }

    List<Txn> txns() {
        return List.copyOf(txns);
    }

    /**
     * @param value null for a deletion
     * @param acl the ACL of the znode that holds or held the value
     */
    void add(Revision revision, byte @Nullable [] value, List<Acl> acl) {
        byte[] head = revision.encode(null);
        byte[] whole = JsonHeaderCodec.withValue(head, value);
        if (history == null || nextVersion == 1) {
            deleteWithChildren(path, history, txns);
            ensure(ConfigKey.historyPath(key.namespace()));
            create(path, head, ConfigTree.readers(acl));
            preserveUnversionedValue();
        } else {
            txns.add(new Txn.SetData(path, head, history.stat().version() + 1));
            dropOldest(history, whole.length, revision.timeMs());
        }
        create(key.revisionPath(revision.version()), whole, ConfigTree.readers(acl));
    }

    /** Stores the value that preceded the first revision, if any, as version 0. */
    private void preserveUnversionedValue() {
        ZNode node = before.node(key.path());
        if (node != null && node.data() != null) {
            byte[] whole = ConfigTree.syntheticRevision(node).encode(node.data());
            create(key.revisionPath(0), whole, ConfigTree.readers(node.acl()));
        }
    }

    private void dropOldest(ZNode history, long newBytes, long nowMs) {
        int oldest = HistoryLayout.oldest(nextVersion - 1, history.childCount());
        int keepFrom = Math.max(oldest, nextVersion + 1 - limits.revisions());
        // The namespace's usage bounds the size of the history, which saves reading every revision on each write.
        if (limits.ageMs() > 0 || before.namespaceUse(key.namespace()).memoryBytes() + newBytes > limits.bytes()) {
            keepFrom = oldestWithinSizeAndAge(history, keepFrom, newBytes, nowMs);
        }
        for (int version = oldest; version < keepFrom; version++) {
            txns.add(new Txn.Delete(key.revisionPath(version)));
        }
    }

    private int oldestWithinSizeAndAge(ZNode history, int oldest, long newBytes, long nowMs) {
        long bytes = newBytes;
        int keepFrom = nextVersion;
        long nextMs = nowMs; // The time of the following revision.
        while (keepFrom > oldest) {
            ZNode older = history.child(Integer.toString(keepFrom - 1));
            bytes += older == null ? 0 : older.dataLength();
            if (bytes > limits.bytes() || (limits.ageMs() > 0 && nowMs - nextMs > limits.ageMs())) {
                break;
            }
            nextMs = older == null ? nextMs : older.ctime();
            keepFrom--;
        }
        return keepFrom;
    }

    /** Adds an entry for a deleted key. Above the limit, evicts the oldest entry and the history of its key. */
    void recordDeletion(UndoRetention retention) {
        String line = HistoryLayout.deletedPath(key.namespace());
        ensure(HistoryLayout.DELETED);
        ensure(line);
        ZNode node = before.node(line);
        long place = node == null ? 0 : node.createCount();
        byte[] entry = (nextVersion + " " + HistoryKeyEncoder.of(key.key())).getBytes(StandardCharsets.UTF_8);
        create(line + "/" + place, entry, ConfigTree.WORLD_READS);
        if (node != null && node.childCount() >= limits.deletedKeys() && !isNeededForUndo(node, retention)) {
            evictOldestDeletion(line, node);
        }
    }

    /** Whether the oldest entry belongs to a release that can still be undone. */
    private boolean isNeededForUndo(ZNode entries, UndoRetention retention) {
        ZNode oldest = entries.child(Long.toString(entries.createCount() - entries.childCount()));
        return oldest != null
                && oldest.czxid() >= ReleaseStore.of(before, key.namespace()).oldestZxid()
                && retention.allowsMore(before, key.namespace());
    }

    private void evictOldestDeletion(String line, ZNode node) {
        String first = Long.toString(node.createCount() - node.childCount());
        ZNode entry = node.child(first);
        txns.add(new Txn.Delete(line + "/" + first));
        if (entry == null || entry.data() == null) {
            return;
        }
        String text = new String(entry.data(), StandardCharsets.UTF_8);
        int space = text.indexOf(' ');
        String name = text.substring(space + 1);
        String forgotten = ConfigKey.historyPath(key.namespace()) + "/" + name;
        ZNode history = before.node(forgotten);
        if (history == null || HistoryLayout.versionOf(history) != Integer.parseInt(text.substring(0, space))) {
            return; // The key was re-created.
        }
        deleteWithChildren(forgotten, history, txns);
        evictDescription(name, history.mzxid());
        byte[] zxid = Long.toString(history.stat().mzxid()).getBytes(StandardCharsets.UTF_8);
        txns.add(new Txn.SetData(line, zxid, Stat.nextVersion(node.version())));
    }

    /** Adds the deletion of a list of versions or releases, if it exists. */
    static void deleteWithChildren(String path, @Nullable ZNode node, List<Txn> txns) {
        if (node != null) {
            node.childNames().stream().sorted().forEach(name -> txns.add(new Txn.Delete(path + "/" + name)));
            txns.add(new Txn.Delete(path));
        }
    }

    /** A description that is newer than the deletion belongs to a pending change that re-creates the key. */
    private void evictDescription(String name, long deletedZxid) {
        String at = ReservedPath.DESCRIPTIONS + "/" + key.namespace() + "/" + name;
        ZNode description = before.node(at);
        if (description != null && description.mzxid() < deletedZxid) {
            txns.add(new Txn.Delete(at));
        }
    }

    private void ensure(String folder) {
        if (before.node(folder) == null) {
            create(folder, null, ConfigTree.WORLD_READS);
        }
    }

    private void create(String at, byte @Nullable [] data, List<Acl> acl) {
        txns.add(new Txn.Create(at, data, acl, NodeKind.PERSISTENT, 0));
    }
}
