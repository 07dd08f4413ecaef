package io.latchkey.zab.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hides the built-in configuration and lock nodes until they are first used, so that a new tree looks like ZooKeeper's.
 * They can be read by name, but are omitted from the root's children and from node counts.
 */
public final class HiddenDefaultNodes {
    private static final List<String> PATHS = List.of("/config", SystemNodes.RESERVED, "/locks");

    private static final Caller.Metadata MULTIPART_RESULT = new Caller.Metadata("unused", "");

    private HiddenDefaultNodes() {}

    /** Returns whether no transaction has touched the node or its subtree. */
    public static boolean isUnused(ZNode node) {
        return node.czxid() == 0
                && node.mzxid() == 0
                && node.pzxid() == 0
                && node.aversion() == 0
                && node.childNames().stream().allMatch(name -> isUnused(name, node.child(name)));
    }

    /** Also hides the {@link RestoreMarker} node, which is irrelevant to clients. */
    private static boolean isUnused(String name, @Nullable ZNode child) {
        return name.equals(RestoreMarker.NAME) || (child != null && isUnused(child));
    }

    /**
     * Returns the caller to submit the request as. Creating a hidden node yields a two-part result, so the leader allows
     * it only for a caller that declares that it can relay one.
     */
    public static Caller withMultipartResult(Caller caller, Request request) {
        return concerns(request) ? caller.with(MULTIPART_RESULT) : caller;
    }

    private static boolean concerns(Request request) {
        return request instanceof Request.Multi multi
                ? multi.ops().stream().anyMatch(HiddenDefaultNodes::concerns)
                : request instanceof Request.Create create && PATHS.contains(create.path());
    }

    /** Returns whether the caller may create the node as if it did not exist. */
    static boolean isVacant(String path, ZNode node, Caller caller) {
        return PATHS.contains(path)
                && !SystemNodes.isReserved(path)
                && isUnused(node)
                && caller.metadata().contains(MULTIPART_RESULT);
    }

    private static List<ZNode> find(DataTree tree) {
        List<ZNode> unused = new ArrayList<>(0);
        for (String path : PATHS) {
            ZNode node = tree.node(path);
            if (node != null && isUnused(node)) {
                unused.add(node);
            }
        }
        return unused;
    }

    /** Returns the number of nodes to exclude from counts. */
    public static int count(DataTree tree) {
        return find(tree).stream().mapToInt(node -> 1 + node.childCount()).sum();
    }

    /** Returns the visible children. */
    public static Collection<String> childNames(String path, ZNode node) {
        if (path.length() > 1) {
            return node.childNames();
        }
        List<String> shown = new ArrayList<>(node.childNames());
        shown.removeIf(name -> {
            ZNode child = node.child(name);
            return PATHS.contains("/" + name) && child != null && isUnused(child);
        });
        return shown;
    }

    /** Returns the Stat that matches the visible children. Its {@code cversion} counts the first use as a creation. */
    public static Stat stat(String path, ZNode node) {
        Stat stat = node.stat();
        if (path.length() > 1) {
            return stat;
        }
        int hidden = node.childCount() - childNames(path, node).size();
        return stat.withChildren(stat.cversion() + 2 * PATHS.size() - hidden, stat.numChildren() - hidden);
    }
}
