package io.latchkey.server.replica;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.zab.tree.Request;
import java.util.List;

/**
 * A path under {@code /latchkey} and the permission that governs it. Unlisted paths require permission on the server.
 *
 * @param path the root of the reserved subtree
 * @param holdsPendingValues whether it stores unpublished values that instances may receive
 */
public record ReservedPath(String path, PermissionScope scope, boolean holdsPendingValues) {
    public static final String DELETED_KEYS = "/latchkey/deleted";
    public static final String NAMESPACE_SETTINGS = "/latchkey/namespaces";
    public static final String DRAFTS = "/latchkey/drafts";
    public static final String DESCRIPTIONS = "/latchkey/descriptions";
    public static final String RELEASES = "/latchkey/releases";
    public static final String GRAY_RELEASES = "/latchkey/gray";
    public static final String GRAY_HISTORY = "/latchkey/gray-history";
    public static final String ROLLOUTS = "/latchkey/rollouts";
    public static final String REMOVED_NAMESPACES = "/latchkey/removed";
    public static final String FORCED_RELEASES = "/latchkey/forced-releases";
    public static final String DEADLOCKS = "/latchkey/deadlocks";
    public static final String BACKUP = "/latchkey/backup";
    public static final String ACCESS = "/latchkey/access";
    public static final String WEBHOOKS = ACCESS + "/webhooks";
    public static final String WEBHOOK_STATE = ACCESS + "/webhook-state";

    /**
     * The start of the name of a session's binding. The bindings are direct children of {@link #ACCESS}, whose changes
     * no release audits.
     */
    public static final String SESSION_BINDING_PREFIX = ACCESS + "/binding-";

    /** Every path under {@code /latchkey} at which the server stores data. */
    public static final List<ReservedPath> ALL = List.of(
            new ReservedPath(HistoryKeyEncoder.ROOT, PermissionScope.KEY),
            new ReservedPath(DELETED_KEYS, PermissionScope.NAMESPACE),
            new ReservedPath(NAMESPACE_SETTINGS, PermissionScope.NAMESPACE),
            pending(DRAFTS, PermissionScope.KEY),
            new ReservedPath(DESCRIPTIONS, PermissionScope.KEY),
            new ReservedPath(RELEASES, PermissionScope.NAMESPACE),
            pending(GRAY_RELEASES, PermissionScope.NAMESPACE),
            new ReservedPath(GRAY_HISTORY, PermissionScope.NAMESPACE),
            pending(ROLLOUTS, PermissionScope.NAMESPACE),
            new ReservedPath(REMOVED_NAMESPACES, PermissionScope.NAMESPACE),
            new ReservedPath(FORCED_RELEASES, PermissionScope.LOCKS),
            new ReservedPath(DEADLOCKS, PermissionScope.LOCKS),
            new ReservedPath(BACKUP, PermissionScope.SERVER),
            new ReservedPath(ACCESS, PermissionScope.SERVER),
            new ReservedPath(Request.StoreMembers.PATH, PermissionScope.SERVER));

    /** The paths whose children are named after namespaces. Their memory is charged to the namespace. */
    public static final List<ReservedPath> NAMESPACE_DIRECTORIES =
            ALL.stream().filter(ReservedPath::isNamespaceDirectory).toList();

    /** The permissions that govern a path. */
    public enum PermissionScope {
        /** Those of the key named by the second level, as in its history. The first level is the namespace. */
        KEY,
        /** Those of the namespace named by the first level. Deeper levels require them for all of its keys. */
        NAMESPACE,
        /** Those of all locks. */
        LOCKS,
        SERVER
    }

    private ReservedPath(String path, PermissionScope scope) {
        this(path, scope, false);
    }

    private static ReservedPath pending(String path, PermissionScope scope) {
        return new ReservedPath(path, scope, true);
    }

    public boolean isNamespaceDirectory() {
        return scope == PermissionScope.KEY || scope == PermissionScope.NAMESPACE;
    }

    /** @param name a path without the leading slash */
    public boolean covers(String name) {
        int length = path.length() - 1;
        return name.regionMatches(0, path, 1, length) && (name.length() == length || name.charAt(length) == '/');
    }
}
