package io.latchkey.zab.tree;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The resource usage of a configuration namespace.
 *
 * @param nodes the number of keys and folders, plus one for the namespace itself
 * @param bytes the total length of the current values
 * @param memoryBytes the heap usage of everything that is stored for the namespace, see {@link DataTree#memoryBytes()}
 * @param retainedBytes the total length of the versions (including the current ones), drafts, gray releases and
 *     schemas, without their metadata
 * @param restrictedNodes the number of {@code nodes} whose ACL is not {@link Acl#OPEN}
 * @param hiddenDigest changes when one of the {@code nodes} that are not world-readable is created or deleted, or gets
 *     another ACL; 0 if there are none
 */
public record NamespaceUse(
        long nodes, long bytes, long memoryBytes, long retainedBytes, long restrictedNodes, long hiddenDigest) {
    static final NamespaceUse NONE = new NamespaceUse(0, 0, 0, 0, 0, 0);

    /** The tree does not parse stored records, so it assumes that this many bytes of each are metadata. */
    private static final int METADATA_BYTES = 256;

    /** The usage of one znode. */
    static NamespaceUse of(NodeView node, long pathHash, long memoryBytes) {
        return new NamespaceUse(
                1,
                node.dataLength(),
                memoryBytes,
                retained(node.dataLength()),
                restricted(node),
                hidden(node, () -> pathHash));
    }

    static long hidden(@Nullable NodeView node, LongSupplier pathHash) {
        return node == null || restricted(node) == 0 || AccessRules.isWorldReadable(node.acl())
                ? 0
                : TreeDigest.mix(TreeDigest.mix(pathHash.getAsLong(), node.czxid()), node.aversion());
    }

    static int restricted(@Nullable NodeView node) {
        return node == null || node.acl().equals(Acl.OPEN) ? 0 : 1;
    }

    static int retained(int dataLength) {
        return Math.max(0, dataLength - METADATA_BYTES);
    }

    NamespaceUse plus(NamespaceUse more) {
        return new NamespaceUse(
                nodes + more.nodes,
                bytes + more.bytes,
                memoryBytes + more.memoryBytes,
                retainedBytes + more.retainedBytes,
                restrictedNodes + more.restrictedNodes,
                hiddenDigest + more.hiddenDigest);
    }
}
