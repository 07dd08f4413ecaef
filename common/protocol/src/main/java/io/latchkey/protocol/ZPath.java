package io.latchkey.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Validates and splits paths; no other class does. A path is absolute, has no empty, {@code .} or {@code ..} segments
 * and no control or private-use characters. Latchkey's own names, such as keys and locks, map to paths of at most {@link
 * #LENGTH_MAX} characters. Other znodes are limited only in {@linkplain #DEPTH_MAX depth}.
 */
public final class ZPath {
    public static final String ROOT = "/";

    /** The maximum path length of a key, a lock or any other name in Latchkey's own APIs. */
    public static final int LENGTH_MAX = 4096;

    /** The maximum number of segments. A write copies one znode per level, so depth is costly. */
    public static final int DEPTH_MAX = LENGTH_MAX / 2;

    /** Write rules store metadata for a path under another path, so the tree accepts deeper paths than requests may. */
    public static final int STORED_DEPTH_MAX = 2 * DEPTH_MAX;

    private ZPath() {}

    public static boolean isValid(String path) {
        return problem(path) == null;
    }

    /** Returns a human-readable reason why {@code path} is invalid, or null if it is valid. */
    public static @Nullable String problem(String path) {
        return problem(path, LENGTH_MAX);
    }

    /**
     * Validates an application-supplied path other than the root.
     *
     * @return the path
     * @throws IllegalArgumentException if it is invalid
     */
    public static String require(String path) {
        String problem = path.equals(ROOT) ? "it must be a znode under /" : problem(path);
        if (problem != null) {
            throw new IllegalArgumentException("path '" + path.replaceAll("\\p{Cntrl}", "?") + "': " + problem);
        }
        return path;
    }

    /**
     * Validates a name relative to a root. ZooKeeper users may mistakenly start it with a slash.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static void requireBelow(String root, String name) {
        if (name.startsWith(ROOT)) {
            throw new IllegalArgumentException(
                    "'" + name + "' must not start with /, because it is a name relative to " + root);
        }
        require(root + ROOT + name);
    }

    /** Returns whether a request may name this znode. Unlike {@link #isValid}, it limits the depth and not the length. */
    public static boolean isZnodePath(String path) {
        return problem(path, Integer.MAX_VALUE) == null && !isDeeperThan(path, DEPTH_MAX);
    }

    /** Like {@link #isZnodePath}, but allows the deeper paths that the tree can store. */
    public static boolean isStorable(String path) {
        return problem(path, Integer.MAX_VALUE) == null && !isDeeperThan(path, STORED_DEPTH_MAX);
    }

    /** Returns whether a well-formed path has more than {@code levels} segments, without scanning a short path. */
    public static boolean isDeeperThan(String path, int levels) {
        return path.length() > 2 * levels && depth(path) > levels;
    }

    private static @Nullable String problem(String path, int lengthMax) {
        if (path.isEmpty() || path.charAt(0) != '/') {
            return "a path must start with /";
        }
        if (path.length() > lengthMax) {
            return "a path must not exceed " + lengthMax + " characters";
        }
        return path.length() == 1 ? null : partsProblem(path, 1);
    }

    /** Returns why {@code name} is not a valid path segment, or null if it is valid. */
    public static @Nullable String nameProblem(String name) {
        return name.isEmpty() || name.indexOf('/') >= 0
                ? "a name must not be empty or contain /"
                : partsProblem(name, 0);
    }

    /** @param first the index of the first segment */
    private static @Nullable String partsProblem(String path, int first) {
        int start = first;
        for (int i = first; i <= path.length(); i++) {
            if (i < path.length() && path.charAt(i) != '/') {
                if (isForbidden(path.charAt(i))) {
                    return Character.isSurrogate(path.charAt(i))
                            ? "emoji and other characters above U+FFFF are not allowed in names"
                            : String.format("U+%04X is not allowed in names", (int) path.charAt(i));
                }
                continue;
            }
            if (i == start) {
                return "a path must not contain // or end with /";
            }
            if (isDots(path, start, i)) {
                return "a path must not contain a . or .. segment";
            }
            start = i + 1;
        }
        return null;
    }

    private static boolean isDots(String path, int start, int end) {
        int length = end - start;
        return length <= 2 && path.charAt(start) == '.' && path.charAt(end - 1) == '.';
    }

    /** Matches control characters, surrogates, private use and specials, which ZooKeeper's client also rejects. */
    private static boolean isForbidden(char c) {
        return c <= '\u001f' || (c >= '\u007f' && c <= '\u009f') || (c >= '\ud800' && c <= '\uf8ff') || c >= '\ufff0';
    }

    /** Returns the parent path, which is {@code /} for the root and its children. */
    public static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? ROOT : path.substring(0, slash);
    }

    /** Returns the last segment, or an empty string for the root. */
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    public static String child(String parent, String name) {
        return parent.equals(ROOT) ? ROOT + name : parent + "/" + name;
    }

    /** Returns whether {@code path} is {@code top} or a descendant of it. */
    public static boolean isAtOrBelow(String path, String top) {
        return path.startsWith(top)
                && (top.equals(ROOT) || path.length() == top.length() || path.charAt(top.length()) == '/');
    }

    /** Returns the number of segments, which is 0 for the root. */
    public static int depth(String path) {
        if (path.length() <= 1) {
            return 0;
        }
        int depth = 0;
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            depth++;
        }
        return depth;
    }
}
