package io.latchkey.server.config;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How the history of a key is stored in the tree.
 *
 * <p>The history znode's data is the latest revision without its value, so it can be found without a search. Each
 * revision sets that data once, so a key's version is the history znode's version plus 1, and checking one checks both.
 * The retained revisions are contiguous and end with the latest, so their count determines the oldest.
 *
 * <p>The histories of deleted keys are retained for a while and evicted in order of deletion. Each deletion adds a
 * numbered entry under {@code /latchkey/deleted/NAMESPACE}. An entry applies only if the key has not been re-created.
 */
public final class HistoryLayout {
    /** The parent of each namespace's queue of deleted keys. */
    public static final String DELETED = ReservedPath.DELETED_KEYS;

    /** The highest key version and release number. The margin keeps loops over these numbers from overflowing. */
    public static final int NUMBER_MAX = Integer.MAX_VALUE - 100;

    private HistoryLayout() {}

    /** Returns the key version or release number after this one. When the numbers run out, a new history starts at 1. */
    public static int next(int number) {
        return number < 0 || number >= NUMBER_MAX ? 1 : number + 1;
    }

    /** Returns the version of the key with this history znode. */
    public static int versionOf(ZNode history) {
        return history.stat().version() + 1;
    }

    /** Returns the oldest retained version, given {@code kept} versions ending with {@code newest}. */
    public static int oldest(int newest, int kept) {
        return newest - kept + 1;
    }

    /** Returns the names of the histories in the queue of deleted keys, some of which may have been re-created. */
    static Set<String> deletedHistories(DataTree tree, String namespace) {
        return ConfigTree.children(tree.node(deletedPath(namespace)))
                .map(ZNode::data)
                .filter(Objects::nonNull)
                .map(data -> new String(data, StandardCharsets.UTF_8))
                .map(entry -> entry.substring(entry.indexOf(' ') + 1))
                .collect(Collectors.toSet());
    }

    public static String deletedPath(String namespace) {
        return DELETED + "/" + namespace;
    }
}
