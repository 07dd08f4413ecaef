package io.latchkey.zab.tree;

/**
 * A mutable view of one path segment, used as a lookup key for a child. Allocating a string per segment would be most
 * of a write's garbage. Confined to one lookup.
 */
final class PathPart {
    private final String path;
    private int from;
    private int to;
    private int hash;

    PathPart(String path) {
        this.path = path;
    }

    /** Repositions this view. */
    PathPart between(int begin, int end) {
        from = begin;
        to = end;
        int sum = 0;
        for (int i = begin; i < end; i++) {
            sum = 31 * sum + path.charAt(i);
        }
        hash = sum;
        return this;
    }

    /** Returns the hash code of the equivalent {@link String}. */
    @Override
    public int hashCode() {
        return hash;
    }

    /**
     * Compares equal to the equivalent {@link String}. Maps call equals on the lookup key, so one direction is enough.
     */
    @Override
    public boolean equals(Object other) {
        return other instanceof String name
                && name.length() == to - from
                && path.regionMatches(from, name, 0, to - from);
    }

    @Override
    public String toString() {
        return path.substring(from, to);
    }
}
