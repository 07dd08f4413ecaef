package io.latchkey.server.security.authz;

import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Filters what a caller sees of a visible znode. Child lists and counts exclude hidden children, and a mere ancestor of
 * a visible znode reveals only its existence. Used by both HTTP and the client port.
 */
public final class NodeVisibilityFilter {
    private NodeVisibilityFilter() {}

    /** Returns the visible children. */
    public static Collection<String> childNames(ReadScope scope, String path, ZNode node) {
        return filterVisible(scope, path, node.childNames());
    }

    /** @param names the names of children */
    public static Collection<String> filterVisible(ReadScope scope, String path, Collection<String> names) {
        if (isSubtreeVisible(scope, path)) {
            return names;
        } else if (scope.of(path) == Visibility.NOTHING) {
            return List.of(); // A visible child would make the path at least a visible ancestor.
        }
        List<String> seen = new ArrayList<>();
        for (String name : names) {
            if (scope.of(ZPath.child(path, name)) != Visibility.NOTHING) {
                seen.add(name);
            }
        }
        return seen;
    }

    /** Returns whether the entire subtree is visible. */
    private static boolean isSubtreeVisible(ReadScope scope, String path) {
        return scope == ReadScope.ALL || (!ReadScope.isCommonAncestor(path) && scope.of(path) == Visibility.ALL);
    }

    /**
     * Returns the Stat that matches the filtered child list. A mere ancestor's Stat is constant, because it would
     * otherwise leak information about the value and the hidden children.
     */
    public static Stat stat(ReadScope scope, String path, ZNode node) {
        Stat stat = node.stat();
        if (isSubtreeVisible(scope, path)) {
            return stat;
        }
        int children = childNames(scope, path, node).size();
        if (scope.of(path) == Visibility.ALL) {
            return stat.withChildren(stat.cversion(), children);
        }
        return new Stat(stat.czxid(), stat.czxid(), stat.ctime(), stat.ctime(), 0, 0, 0, 0, 0, children, stat.czxid());
    }

    /** Returns the number of visible descendants. */
    public static int countVisibleDescendants(ReadScope scope, String path, ZNode node) {
        int count = 0;
        for (String name : childNames(scope, path, node)) {
            ZNode child = node.child(name);
            if (child != null) {
                String at = ZPath.child(path, name);
                count += 1
                        + (isSubtreeVisible(scope, at)
                                ? countDescendants(child, Integer.MAX_VALUE)
                                : countVisibleDescendants(scope, at, child));
            }
        }
        return count;
    }

    /** Returns the total number of descendants, or {@code max} if there are more. */
    public static int countDescendants(ZNode top, int max) {
        List<ZNode> left = new ArrayList<>(List.of(top));
        int count = 0;
        while (!left.isEmpty()) {
            ZNode at = left.removeLast();
            count += at.childCount();
            if (count >= max) {
                return max;
            }
            at.forEachParent(left::add);
        }
        return count;
    }
}
