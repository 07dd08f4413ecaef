package io.latchkey.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The rules for paths: they are absolute, without empty, {@code .} or {@code ..} parts, without control or private
 * characters, at most {@link #LENGTH_MAX} characters. Only this class checks paths and takes them apart.
 */
public final class ZPath {
    public static final String ROOT = "/";

    /** Characters of the longest path. A write copies one node per level, so that depth has a price. */
    public static final int LENGTH_MAX = 4096;

    /** Rules keep notes about a path below another one, so what is stored may be longer than what is asked for. */
    public static final int STORED_LENGTH_MAX = 2 * LENGTH_MAX;

    private ZPath() {}

    public static boolean isValid(String path) {
        return problem(path) == null;
    }

    /** Why {@code path} is not a path, for people; null if it is one. */
    public static @Nullable String problem(String path) {
        return problem(path, LENGTH_MAX);
    }

    /**
     * Checks the path of a node below the root, as a program gives it.
     *
     * @return the path
     * @throws IllegalArgumentException saying what is wrong
     */
    public static String require(String path) {
        String problem = path.equals(ROOT) ? "it must be a znode under /" : problem(path);
        if (problem != null) {
            throw new IllegalArgumentException("path '" + path.replaceAll("\\p{Cntrl}", "?") + "': " + problem);
        }
        return path;
    }

    /**
     * Checks a name that makes a path below a node. Those who know ZooKeeper's paths may begin it with a slash.
     *
     * @throws IllegalArgumentException saying what is wrong
     */
    public static void requireBelow(String root, String name) {
        if (name.startsWith(ROOT)) {
            throw new IllegalArgumentException(
                    "'" + name + "' must not start with /, because it is a name relative to " + root);
        }
        require(root + ROOT + name);
    }

    /** Whether the tree can hold a node there: as {@link #isValid}, but longer ones are fine too. */
    public static boolean isStorable(String path) {
        return problem(path, STORED_LENGTH_MAX) == null;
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

    /** Why {@code name} can't be the last part of a path; null if it can. */
    public static @Nullable String nameProblem(String name) {
        return name.isEmpty() || name.indexOf('/') >= 0
                ? "a name must not be empty or contain /"
                : name.length() >= STORED_LENGTH_MAX
                        ? "a name must not exceed " + (STORED_LENGTH_MAX - 1) + " characters"
                        : partsProblem(name, 0);
    }

    /** @param first where the first part starts */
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

    /** Control characters, surrogates, private use and specials: what ZooKeeper's client library refuses too. */
    private static boolean isForbidden(char c) {
        return c <= '\u001f' || (c >= '\u007f' && c <= '\u009f') || (c >= '\ud800' && c <= '\uf8ff') || c >= '\ufff0';
    }

    /** The path above; {@code /} for the root and what lies directly below it. */
    public static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? ROOT : path.substring(0, slash);
    }

    /** The last part; empty for the root. */
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    public static String child(String parent, String name) {
        return parent.equals(ROOT) ? ROOT + name : parent + "/" + name;
    }

    /** Whether {@code path} is {@code top} or lies below it. */
    public static boolean isAtOrBelow(String path, String top) {
        return path.startsWith(top)
                && (top.equals(ROOT) || path.length() == top.length() || path.charAt(top.length()) == '/');
    }

    /** How many names lead to the node: 0 for the root. */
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
