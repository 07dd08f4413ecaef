package io.latchkey.server.config.namespace;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.replica.QuotaRule;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NamespaceUse;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The memory limit of a namespace. It covers everything that is stored for the namespace: values, history, deleted
 * keys, releases, drafts, gray releases, descriptions and schemas. The default is half of the data limit, so that one namespace cannot
 * block writes to the others.
 *
 * <p>An explicit byte limit applies to the length of the stored values, current or not. If it exceeds the
 * default, it is also the memory limit.
 *
 * @param bytesMax the default memory limit of one namespace
 */
public record NamespaceQuota(long bytesMax) {
    private static final int WARNING_PERCENT = 70;
    /** The reserve for rollbacks and emergency publishes. */
    private static final int RESERVE_PERCENT = 5;

    private static final int RESERVE_BYTES_MIN = 4 * ChangeEffects.CORRECTION_BYTES_MAX;
    private static final long MB = 1_000_000;

    /** Earlier releases let the memory of a namespace grow to this multiple of its explicit limit. */
    private static final int FORMER_LIMIT_FACTOR = 4;

    /** @param dataBytesMax the data limit of the cluster */
    public static NamespaceQuota of(long dataBytesMax) {
        return new NamespaceQuota(dataBytesMax / 2);
    }

    /**
     * Returns why these changes must be rejected, or null if they are within the limits.
     *
     * @param withReserve whether the changes may use the reserve above the limits
     */
    @Nullable
    String rejectionReason(DataTree before, DataTree after, List<Change> changes, boolean withReserve) {
        String checked = null;
        for (Change change : changes) {
            String namespace = grownNamespace(change);
            if (namespace == null || namespace.equals(checked)) {
                continue;
            }
            checked = namespace;
            NamespaceUse was = before.namespaceUse(namespace);
            NamespaceUse now = after.namespaceUse(namespace);
            if (now.memoryBytes() > Math.max(bytesMax, was.memoryBytes())
                    && now.memoryBytes() > memoryCeiling(after, namespace, was, withReserve)) {
                return describe(after, namespace);
            }
            if (now.retainedBytes() > was.retainedBytes()) {
                long limit = NamespaceSettings.of(after, namespace).bytes();
                if (limit > 0 && now.retainedBytes() > ceiling(limit, withReserve)) {
                    return "namespace '" + namespace + "' would store " + now.retainedBytes()
                            + " bytes, including old versions, drafts and gray releases; its limit is " + limit + ". "
                            + advice(namespace);
                }
            }
        }
        return null;
    }

    /** A namespace that an upgrade has left above its reserve must still accept rollbacks. */
    private long memoryCeiling(DataTree tree, String namespace, NamespaceUse was, boolean withReserve) {
        long ceiling = ceiling(memoryBytesMax(tree, namespace), withReserve);
        return withReserve && was.memoryBytes() > ceiling
                ? ceiling(FORMER_LIMIT_FACTOR * explicitLimit(tree, namespace), true)
                : ceiling;
    }

    private static long ceiling(long limit, boolean withReserve) {
        return withReserve
                ? limit + Math.min(Long.MAX_VALUE - limit, Math.max(limit / 100 * RESERVE_PERCENT, RESERVE_BYTES_MIN))
                : limit;
    }

    /**
     * The namespace to which a client has added data with this change, or null. History and release records do not
     * qualify, because deletions write them too.
     */
    public static @Nullable String grownNamespace(Change change) {
        String path = switch (change) {
            case Change.Created created -> created.path();
            case Change.AclChanged changed -> changed.path();
            case Change.DataChanged changed -> changed.node().data() == null ? null : changed.path();
            case Change.Deleted _, Change.SessionOpened _, Change.SessionAttached _, Change.SessionClosed _ -> null;
        };
        if (path == null) {
            return null;
        }
        ConfigKey key = ConfigKey.fromPath(path);
        if (key != null) {
            return key.namespace();
        }
        // The namespace's own znode holds its settings or a counter, which must stay writable.
        boolean content = (path.startsWith(DraftStore.ROOT)
                        || path.startsWith(ReservedPath.DESCRIPTIONS)
                        || path.startsWith(NamespaceMetadataWrite.GRAY + "/")
                        // An existing rollout must stay writable, so that it can always be rolled back.
                        || (change instanceof Change.Created && path.startsWith(ReservedPath.ROLLOUTS + "/"))
                        || path.startsWith(NamespaceSettings.ROOT))
                && ZPath.depth(path) > 3;
        return content ? DataTree.namespaceOf(path) : null;
    }

    /** Whether a byte limit is set in the settings of the namespace or by a quota. */
    public static boolean hasExplicitLimit(DataTree tree, String namespace) {
        return explicitLimit(tree, namespace) > 0;
    }

    private static long explicitLimit(DataTree tree, String namespace) {
        return Math.max(
                NamespaceSettings.of(tree, namespace).bytes(),
                QuotaRule.bytesLimit(tree, ConfigKey.namespacePath(namespace)));
    }

    /** The memory limit of the namespace, in bytes. */
    public long memoryBytesMax(DataTree tree, String namespace) {
        return Math.max(bytesMax, explicitLimit(tree, namespace));
    }

    /** The fraction of its limit that a namespace uses: of the memory limit or the explicit limit, whichever is higher. */
    public double usedFraction(DataTree tree, String namespace) {
        NamespaceUse use = tree.namespaceUse(namespace);
        long explicit = NamespaceSettings.of(tree, namespace).bytes();
        double ofExplicit = explicit == 0 ? 0 : (double) Math.max(use.bytes(), use.retainedBytes()) / explicit;
        return Math.max(ofExplicit, (double) use.memoryBytes() / memoryBytesMax(tree, namespace));
    }

    /** Warnings about namespaces that are close to their memory limit. */
    public List<String> alerts(DataTree tree) {
        return tree.namespaceUses().entrySet().stream()
                .filter(each -> each.getValue().memoryBytes() >= bytesMax / 100 * WARNING_PERCENT)
                .filter(each ->
                        each.getValue().memoryBytes() >= memoryBytesMax(tree, each.getKey()) / 100 * WARNING_PERCENT)
                .map(Map.Entry::getKey)
                .sorted()
                .map(namespace -> describe(tree, namespace))
                .toList();
    }

    private String describe(DataTree tree, String namespace) {
        long bytes = tree.namespaceUse(namespace).memoryBytes();
        long max = memoryBytesMax(tree, namespace);
        return "namespace '" + namespace + "' uses " + bytes * 100 / max + " percent of its memory limit, " + bytes / MB
                + " of " + max / MB + " MB including history and drafts: "
                + (bytes < max ? "at 100 percent, writes" : "writes") + " that add data to it are rejected. "
                + advice(namespace);
    }

    private static String advice(String namespace) {
        return "Delete keys or drafts, purge history with 'latchkey memory free " + namespace
                + " --old-versions', or raise the limit with 'latchkey namespace " + namespace + " --bytes N'";
    }
}
