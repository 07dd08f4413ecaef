package io.latchkey.server.config.history;

import io.latchkey.server.config.namespace.NamespaceQuota;
import io.latchkey.zab.tree.DataTree;
import java.util.function.ToLongFunction;

/**
 * Decides whether a namespace may retain more deleted keys than {@link HistoryLimits#deletedKeys}, so that a bulk
 * deletion can be undone for as long as its releases are retained.
 */
public interface UndoRetention {
    UndoRetention NEVER = (tree, namespace) -> false;

    boolean allowsMore(DataTree tree, String namespace);

    /**
     * Allows it while the namespace and the cluster are both below half of their memory limits. An application that keeps
     * creating and deleting keys therefore cannot fill the server with history.
     *
     * @param dataBytesMax the data limit of the cluster
     */
    static UndoRetention whileMemoryIsFree(ToLongFunction<DataTree> dataBytesMax) {
        return (tree, namespace) -> {
            long limit = dataBytesMax.applyAsLong(tree);
            return tree.memoryBytes() < limit / 2
                    && tree.namespaceUse(namespace).memoryBytes()
                            < NamespaceQuota.of(limit).memoryBytesMax(tree, namespace) / 2;
        };
    }
}
