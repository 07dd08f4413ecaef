package io.latchkey.server.config.history;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Deletes the prefixes that a deletion of keys leaves empty, in the same transaction. It applies only to writes with a
 * note, which Latchkey's own APIs attach. Clients of ZooKeeper and of the znode endpoints manage their parent znodes,
 * and expect them to stay, even if another client deletes the last key. A prefix with an ACL also stays, because the
 * Java client would re-create it without one.
 */
public final class EmptyPrefixRule implements WriteRule {
    // Together, these fit into what a maximum-size release leaves of a transaction. EmptyPrefixPurge deletes the rest.
    private static final int PATH_CHARS_MAX = 32 << 10;
    private static final int PATH_CHARS_PER_KEY = 128;

    @Override
    public List<Txn> finalTxns(DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        boolean ofZnodeEndpoint = context.sessionId() == 0 && !context.caller().trusted();
        if (context.note() == null || ofZnodeEndpoint) {
            return List.of();
        }
        // In descending order, a prefix follows all prefixes under it.
        NavigableMap<String, Integer> emptiedChildren = new TreeMap<>();
        Set<Long> keyCreations = new HashSet<>();
        for (Change change : changes) {
            if (change instanceof Change.Deleted deleted
                    && deleted.was().data() != null
                    && ConfigKey.fromPath(deleted.path()) != null) {
                emptiedChildren.put(ZPath.parent(deleted.path()), 0);
                keyCreations.add(deleted.was().czxid());
            }
        }
        return emptiedChildren.isEmpty() ? List.of() : deletions(after.get(), emptiedChildren, keyCreations);
    }

    private static List<Txn> deletions(
            DataTree tree, NavigableMap<String, Integer> emptiedChildren, Set<Long> keyCreations) {
        List<Txn> txns = new ArrayList<>();
        int charsLeft = PATH_CHARS_MAX + PATH_CHARS_PER_KEY * emptiedChildren.size();
        while (!emptiedChildren.isEmpty() && charsLeft > 0) {
            Map.Entry<String, Integer> prefix = emptiedChildren.pollLastEntry();
            String path = prefix.getKey();
            ZNode node = tree.node(path);
            if (node != null
                    && node.childCount() == prefix.getValue()
                    && node.acl().equals(Acl.OPEN)
                    && isPlainPrefix(tree, path, node)
                    && wasCreatedWithKey(tree, path, node, keyCreations)) {
                txns.add(new Txn.Delete(path));
                charsLeft -= path.length();
                emptiedChildren.merge(ZPath.parent(path), 1, Integer::sum);
            }
        }
        return txns;
    }

    /**
     * Latchkey's APIs create a prefix in the transaction of its first key, whereas a ZooKeeper client creates it
     * separately. If that key and its release are both gone, the prefix is left to {@link EmptyPrefixPurge}.
     */
    private static boolean wasCreatedWithKey(DataTree tree, String path, ZNode prefix, Set<Long> keyCreations) {
        String namespace = Objects.requireNonNull(ConfigKey.fromPath(path)).namespace();
        return keyCreations.contains(prefix.czxid())
                || ReleaseStore.of(tree, namespace).hasReleaseAt(prefix.czxid());
    }

    /** Returns whether the znode has served as a prefix, and has no ACL or quota other than that of its parent. */
    static boolean isPlainPrefix(DataTree tree, String path, ZNode node) {
        return node.data() == null
                && node.kind() == NodeKind.PERSISTENT
                && node.createCount() > 0
                && node.aversion() == 0
                && ConfigKey.fromPath(path) != null
                && node.acl()
                        .equals(Objects.requireNonNull(tree.node(ZPath.parent(path)))
                                .acl())
                && !path.equals(tree.quotaFor(path));
    }
}
