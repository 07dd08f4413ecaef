package io.latchkey.server.config.history;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.namespace.NamespaceMetadataWrite;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Permanently deletes the deleted keys of a namespace, and optionally the old versions of its existing keys. One plan
 * is one transaction, so the caller repeats it until it plans nothing. Every step deletes the oldest records first, and
 * leaves the history in a state that ordinary retention could also have produced.
 */
public record HistoryPurge(String namespace, boolean oldVersions) implements ConfigWrite {
    private static final int BATCH_BYTES = 256 << 10;
    private static final int REQUEST_BYTES = 64;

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
        Batch batch = new Batch();
        purgeDeletedKeys(tree, batch);
        purgeTree(tree, NamespaceMetadataWrite.ROOT + "/" + namespace, batch);
        if (oldVersions) {
            purgeOldVersions(tree, batch);
            ReleaseStore releases = ReleaseStore.of(tree, namespace);
            for (int number = releases.oldest(); number < releases.newest() && !batch.isFull(); number++) {
                batch.delete(ReleaseStore.path(namespace) + "/" + number, Request.ANY_VERSION);
            }
            purgeGrayHistory(tree, batch);
        }
        return new WritePlan(List.copyOf(batch.requests));
    }

    static boolean isOfDeletedKey(ZNode history) {
        byte[] newest = history.data();
        return newest != null && !Revision.decode(newest).hasValue();
    }

    /** See {@link HistoryUpdate} for the queue of deletions. Its data is the zxid up to which deletions are forgotten. */
    private void purgeDeletedKeys(DataTree tree, Batch batch) {
        String queuePath = HistoryLayout.deletedPath(namespace);
        ZNode queue = tree.node(queuePath);
        if (queue == null) {
            return;
        }
        long forgotten = 0;
        for (long place = queue.createCount() - queue.childCount();
                place < queue.createCount() && !batch.isFull();
                place++) {
            ZNode entry = queue.child(Long.toString(place));
            byte[] data = entry == null ? null : entry.data();
            if (data == null) {
                continue;
            }
            String[] versionAndName = new String(data, StandardCharsets.UTF_8).split(" ", 2);
            String path = ConfigKey.historyPath(namespace) + "/" + versionAndName[1];
            ZNode history = tree.node(path);
            if (history != null
                    && HistoryLayout.versionOf(history) == Integer.parseInt(versionAndName[0])
                    && isOfDeletedKey(history)) {
                if (!purgeAllButNewest(path, history, batch)) {
                    break;
                }
                batch.delete(path + "/" + HistoryLayout.versionOf(history), Request.ANY_VERSION);
                batch.delete(path, history.version()); // Fails if the key has been re-created.
                forgotten = Math.max(forgotten, history.mzxid());
            }
            batch.delete(queuePath + "/" + place, Request.ANY_VERSION);
        }
        if (forgotten > new ConfigTree(tree).prunedUpTo(namespace)) {
            batch.requests.add(new Request.SetData(
                    queuePath, Long.toString(forgotten).getBytes(StandardCharsets.UTF_8), queue.version()));
        }
    }

    private void purgeGrayHistory(DataTree tree, Batch batch) {
        String path = ReservedPath.GRAY_HISTORY + "/" + namespace;
        ZNode log = tree.node(path);
        if (log == null) {
            return;
        }
        for (long id = log.createCount() - log.childCount() + 1; id < log.createCount() && !batch.isFull(); id++) {
            batch.delete(path + "/" + id, Request.ANY_VERSION);
        }
    }

    private void purgeOldVersions(DataTree tree, Batch batch) {
        String histories = ConfigKey.historyPath(namespace);
        ZNode all = tree.node(histories);
        if (all == null) {
            return;
        }
        for (String name : all.childNames()) {
            ZNode history = all.child(name);
            if (batch.isFull()) {
                return;
            } else if (history != null && history.childCount() > 1 && !isOfDeletedKey(history)) {
                purgeAllButNewest(histories + "/" + name, history, batch);
            }
        }
    }

    /** Returns false if the batch became full first. */
    private static boolean purgeAllButNewest(String path, ZNode history, Batch batch) {
        int newest = HistoryLayout.versionOf(history);
        for (int version = HistoryLayout.oldest(newest, history.childCount()); version < newest; version++) {
            if (batch.isFull()) {
                return false;
            }
            batch.delete(path + "/" + version, Request.ANY_VERSION);
        }
        return true;
    }

    /** A deleted namespace retains no more than fitted into one transaction, and must not be restored in part. */
    private static void purgeTree(DataTree tree, String path, Batch batch) {
        ZNode node = tree.node(path);
        if (node != null && batch.requests.isEmpty()) {
            deleteRecursively(node, path, batch.requests);
        }
    }

    /** The requests fail if any of the znodes changes first. */
    static void deleteRecursively(ZNode node, String path, List<Request> requests) {
        for (String name : node.childNames()) {
            deleteRecursively(Objects.requireNonNull(node.child(name)), path + "/" + name, requests);
        }
        requests.add(new Request.Delete(path, node.version()));
    }

    private static final class Batch {
        private final List<Request> requests = new ArrayList<>();
        private long bytes;

        void delete(String path, int version) {
            requests.add(new Request.Delete(path, version));
            bytes += REQUEST_BYTES + path.length();
        }

        boolean isFull() {
            return bytes >= BATCH_BYTES;
        }
    }
}
