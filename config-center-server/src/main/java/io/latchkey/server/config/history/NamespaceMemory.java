package io.latchkey.server.config.history;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.description.DescriptionPurge;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.namespace.NamespaceMetadataWrite;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * The memory of one namespace by kind of content, in bytes. The parts add up to the memory that its limit is checked
 * against.
 *
 * @param current the keys with their current versions and descriptions, and the settings
 * @param oldVersions earlier versions of existing keys, and release records other than the newest
 * @param deleted the history and descriptions of deleted keys, and what was retained when the namespace was deleted
 */
public record NamespaceMemory(long current, long oldVersions, long deleted, long drafts, long grayReleases) {

    /** Walks the history of the namespace, so it must not run on an event loop. */
    public static NamespaceMemory of(DataTree tree, String namespace, PendingStores stores) {
        long oldVersions = 0;
        long deleted = childBytes(tree, HistoryLayout.deletedPath(namespace))
                + bytes(tree, NamespaceMetadataWrite.ROOT + "/" + namespace);
        for (String path : new DescriptionPurge(namespace, stores).paths(tree)) {
            deleted += bytes(tree, path);
        }
        String histories = ConfigKey.historyPath(namespace);
        ZNode all = tree.node(histories);
        for (String name : all == null ? List.<String>of() : all.childNames()) {
            String path = histories + "/" + name;
            ZNode history = tree.node(path);
            if (history != null && HistoryPurge.isOfDeletedKey(history)) {
                deleted += bytes(tree, path);
            } else if (history != null && history.childCount() > 1) {
                oldVersions += childBytes(tree, path) - bytes(tree, path + "/" + HistoryLayout.versionOf(history));
            }
        }
        String releases = ReleaseStore.path(namespace);
        oldVersions += childBytes(tree, releases) - bytes(tree, releases + "/" + ReleaseStore.newest(tree, namespace));
        String events = ReservedPath.GRAY_HISTORY + "/" + namespace;
        ZNode log = tree.node(events);
        oldVersions += log == null ? 0 : childBytes(tree, events) - bytes(tree, events + "/" + log.createCount());
        long drafts = childBytes(tree, DraftStore.ROOT + "/" + namespace);
        long gray = childBytes(tree, NamespaceMetadataWrite.GRAY + "/" + namespace)
                + childBytes(tree, ReservedPath.ROLLOUTS + "/" + namespace);
        long total = tree.namespaceUse(namespace).memoryBytes();
        return new NamespaceMemory(total - oldVersions - deleted - drafts - gray, oldVersions, deleted, drafts, gray);
    }

    /** Returns a copy for a deleted namespace, of which a purge frees this many bytes. */
    public NamespaceMemory asDeleted(long purgeableBytes) {
        return new NamespaceMemory(total() - purgeableBytes, 0, purgeableBytes, 0, 0);
    }

    public long total() {
        return current + oldVersions + deleted + drafts + grayReleases;
    }

    /** The memory of the znode at this path and of its descendants; 0 if it does not exist. */
    public static long bytes(DataTree tree, String path) {
        ZNode node = tree.node(path);
        return node == null
                ? 0
                : DataTree.memoryBytes(path.length(), ZPath.name(path), node) + descendantBytes(node, path.length());
    }

    private static long childBytes(DataTree tree, String path) {
        ZNode node = tree.node(path);
        return node == null ? 0 : descendantBytes(node, path.length());
    }

    /** Iterative, because a path can have thousands of levels. */
    private static long descendantBytes(ZNode top, int topPathLength) {
        record Level(ZNode node, int pathLength, Iterator<String> names) {
            static Level of(ZNode parent, int pathLength) {
                ZNode node = parent.passing(); // Does not retain the children that a snapshot stores as bytes.
                return new Level(node, pathLength, node.childNames().iterator());
            }
        }
        long bytes = 0;
        Deque<Level> levels = new ArrayDeque<>(List.of(Level.of(top, topPathLength)));
        while (!levels.isEmpty()) {
            Level level = levels.element();
            if (!level.names().hasNext()) {
                levels.pop();
                continue;
            }
            String name = level.names().next();
            ZNode child = Objects.requireNonNull(level.node().child(name));
            int pathLength = level.pathLength() + 1 + name.length();
            bytes += DataTree.memoryBytes(pathLength, name, child);
            if (child.childCount() > 0) {
                levels.push(Level.of(child, pathLength));
            }
        }
        return bytes;
    }
}
