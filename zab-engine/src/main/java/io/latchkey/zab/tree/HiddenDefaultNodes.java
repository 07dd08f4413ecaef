package io.latchkey.zab.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Nodes for configuration and locks that every tree has from the start, as long as nobody has used them. A client that
 * asks for one by name finds it. But they are not in the list of the root's children, and are not counted, so that a
 * new tree looks like ZooKeeper's.
 */
public final class HiddenDefaultNodes {
    private static final List<String> PATHS = List.of("/config", SystemNodes.RESERVED, "/locks");

    private static final Id ANSWER_IN_PARTS = new Id("latchkey-unused", "");

    private HiddenDefaultNodes() {}

    /** Whether no transaction has touched it or what is below. */
    public static boolean isUnused(ZNode node) {
        return node.czxid() == 0
                && node.mzxid() == 0
                && node.pzxid() == 0
                && node.aversion() == 0
                && node.childNames().stream().allMatch(name -> isUnused(name, node.child(name)));
    }

    /** No client has to do with the node of a {@link RestoreMarker}. */
    private static boolean isUnused(String name, @Nullable ZNode child) {
        return name.equals(RestoreMarker.NAME) || (child != null && isUnused(child));
    }

    /**
     * In whose name the server of a client submits this. Whoever makes a node as if it were not there is answered in
     * two parts, which servers of earlier versions could not tell to their clients: so each says that it can.
     */
    public static Caller withAnswerInParts(Caller caller, Request request) {
        if (!concerns(request)) {
            return caller;
        }
        List<Id> ids = new ArrayList<>(caller.ids());
        ids.add(ANSWER_IN_PARTS);
        return new Caller(List.copyOf(ids), caller.trusted());
    }

    private static boolean concerns(Request request) {
        return request instanceof Request.Multi multi
                ? multi.ops().stream().anyMatch(HiddenDefaultNodes::concerns)
                : request instanceof Request.Create create && PATHS.contains(create.path());
    }

    /** Whether the caller may make the node as if it were not there. */
    static boolean isVacant(String path, ZNode node, Caller caller) {
        return PATHS.contains(path)
                && !SystemNodes.isReserved(path)
                && isUnused(node)
                && caller.ids().contains(ANSWER_IN_PARTS);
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

    /** How many nodes are not to be counted. */
    public static int count(DataTree tree) {
        return find(tree).stream().mapToInt(node -> 1 + node.childCount()).sum();
    }

    /** What a list of the children shows. */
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

    /** The Stat that goes with that list: its {@code cversion} counts as if the first use had created the node. */
    public static Stat stat(String path, ZNode node) {
        Stat stat = node.stat();
        if (path.length() > 1) {
            return stat;
        }
        int hidden = node.childCount() - childNames(path, node).size();
        return stat.withChildren(stat.cversion() + 2 * PATHS.size() - hidden, stat.numChildren() - hidden);
    }
}
