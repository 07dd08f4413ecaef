package io.latchkey.server.replica;

import io.latchkey.protocol.HistoryName;
import io.latchkey.zab.tree.Request;
import java.util.List;

/**
 * A path under {@code /latchkey} and the permission that governs it. Unlisted paths require permission on the server.
 *
 * @param path the root of the reserved subtree
 */
public record Claim(String path, By judgedBy) {
    public static final String DELETED_KEYS = "/latchkey/deleted";
    public static final String NAMESPACE_SETTINGS = "/latchkey/namespaces";
    public static final String DRAFTS = "/latchkey/drafts";
    public static final String RELEASES = "/latchkey/releases";
    public static final String GRAY_RELEASES = "/latchkey/gray";
    public static final String REMOVED_NAMESPACES = "/latchkey/removed";
    public static final String FORCED_RELEASES = "/latchkey/forced-releases";
    public static final String DEADLOCKS = "/latchkey/deadlocks";
    public static final String BACKUP = "/latchkey/backup";
    public static final String ACCESS = "/latchkey/access";

    /** Every path under {@code /latchkey} at which the server stores data. */
    public static final List<Claim> ALL = List.of(
            new Claim(HistoryName.ROOT, By.KEY),
            new Claim(DELETED_KEYS, By.NAMESPACE),
            new Claim(NAMESPACE_SETTINGS, By.NAMESPACE),
            new Claim(DRAFTS, By.KEY),
            new Claim(RELEASES, By.NAMESPACE),
            new Claim(GRAY_RELEASES, By.NAMESPACE),
            new Claim(REMOVED_NAMESPACES, By.NAMESPACE),
            new Claim(FORCED_RELEASES, By.LOCKS),
            new Claim(DEADLOCKS, By.LOCKS),
            new Claim(BACKUP, By.SERVER),
            new Claim(ACCESS, By.SERVER),
            new Claim(Request.StoreMembers.PATH, By.SERVER));

    /** Whose rights count. */
    public enum By {
        /** Those for the key that the second level below names, as in its history; the first is its namespace. */
        KEY,
        /** Those for the namespace that the first level below names, and for all of its keys what lies deeper. */
        NAMESPACE,
        /** Those for all locks. */
        LOCKS,
        SERVER
    }

    /** @param name a path without the slash in front */
    public boolean covers(String name) {
        int length = path.length() - 1;
        return name.regionMatches(0, path, 1, length) && (name.length() == length || name.charAt(length) == '/');
    }
}
