package io.latchkey.zab.runtime.leader;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects transactions that would exceed the data limit. The leader decides, so all servers stop at the same
 * transaction. Every transaction that grows the tree is subject to the limit, unless {@link Priority} lists it as
 * entitled to a part of the reserve above the limit. Runs in the engine's turn.
 */
final class DataLimit {
    /** The maximum data length of a znode that may use the reserve. */
    private static final int SMALL_BYTES = 4 << 10;

    private static final String CONFIG = "/config/";
    private static final Set<String> LOCK_ROOTS = Set.of("/locks", "/elections");

    /** Written when a key or namespace is deleted. */
    private static final List<String> DELETION_RECORDS = List.of("/latchkey/history", "/latchkey/removed");

    /** Written for logins, audit records, forced releases, deadlock resolution and backups. */
    private static final List<String> ADMINISTRATION_RECORDS =
            List.of("/latchkey/access", "/latchkey/forced-releases", "/latchkey/deadlocks", "/latchkey/backup");

    private static final String NAMESPACE_SETTINGS = "/latchkey/namespaces";

    /**
     * Which part of the reserve a request may use, in ascending order. Each priority has a higher ceiling than the
     * previous one, so a flood of one kind of request never blocks a more important kind.
     */
    private enum Priority {
        DATA(100, 0),
        /** Small sequential ephemerals, which other libraries use for locks and elections. */
        RECIPE_ENTRY(102, 1),
        /** Empty containers, which other libraries create before a lock entry. */
        LOCK_PARENT(104, 2),
        /** Operations that an operator needs to free memory: signing in and changing retention settings. */
        ADMINISTRATION(106, 2),
        /** Deleting a key adds a version to its history, so it can grow the tree. */
        DELETION(115, 1),
        /** Sessions and lock entries. */
        LOCK(125, 8),
        /** Membership changes and the end of a session, which must never fail. */
        UNCONDITIONAL(0, 0);

        /** In percent of the limit. */
        final int ceiling;

        /**
         * In percent of the limit: what is guaranteed even above the ceiling. The data can be far above the limit
         * after a server was restarted with a smaller heap.
         */
        final int guaranteed;

        Priority(int ceiling, int guaranteed) {
            this.ceiling = ceiling;
            this.guaranteed = guaranteed;
        }

        boolean isSessionScoped() {
            return this == RECIPE_ENTRY || this == LOCK_PARENT || this == LOCK;
        }

        Priority min(Priority other) {
            return compareTo(other) <= 0 ? this : other;
        }
    }

    private final LongSupplier bytesMax;

    /** Persistent data that this leader has admitted above a ceiling and that has not been freed since. */
    private long overdraftBytes;

    /** @param bytesMax the limit for {@link DataTree#memoryBytes()} */
    DataLimit(LongSupplier bytesMax) {
        this.bytesMax = bytesMax;
    }

    void reset() {
        overdraftBytes = 0;
    }

    /** Returns whether the request, which turns {@code before} into {@code after}, may be proposed. */
    boolean admits(Request request, DataTree before, DataTree after) {
        long bytes = after.memoryBytes();
        long growth = bytes - before.memoryBytes();
        long persistentGrowth = growth - (after.sessionScopedBytes() - before.sessionScopedBytes());
        if (growth <= 0) {
            overdraftBytes = Math.max(0, overdraftBytes + Math.min(0, persistentGrowth));
            return true;
        }
        long max = bytesMax.getAsLong();
        if (bytes <= max) {
            return true;
        }
        Priority priority = priority(request, before);
        long percent = max / 100;
        if (priority == Priority.UNCONDITIONAL || bytes <= percent * priority.ceiling) {
            return true;
        } else if (priority.isSessionScoped()) {
            return persistentGrowth <= 0 && after.sessionScopedBytes() <= percent * priority.guaranteed;
        } else if (overdraftBytes + growth > percent * priority.guaranteed) {
            return false;
        }
        overdraftBytes += growth;
        return true;
    }

    private static Priority priority(Request request, DataTree before) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().map(op -> priority(op, before)).reduce(Priority.LOCK, Priority::min);
        } else if (request instanceof Request.Create create) {
            return priority(create);
        } else if (request instanceof Request.SetData set) {
            return priority(set, before.node(set.path()));
        } else if (request instanceof Request.Acquire acquire) {
            return acquire.entries().stream().map(DataLimit::priority).reduce(Priority.LOCK, Priority::min);
        } else if (request instanceof Request.TakePermits permits) {
            return priority(permits.entry());
        } else if (request instanceof Request.OpenSession || request instanceof Request.Check) {
            return Priority.LOCK;
        } else if (request instanceof Request.Delete || request instanceof Request.ReapContainer) {
            return Priority.DELETION;
        }
        boolean unconditional = request instanceof Request.CloseSession
                || request instanceof Request.ExpireSession
                || request instanceof Request.StoreMembers;
        return unconditional ? Priority.UNCONDITIONAL : Priority.DATA;
    }

    private static Priority priority(Request.NewEntry entry) {
        return isSmall(entry.data()) && !entry.queue().startsWith(CONFIG) ? Priority.LOCK : Priority.DATA;
    }

    private static Priority priority(Request.Create create) {
        String path = create.path();
        if (isUnder(DELETION_RECORDS, path)) {
            return Priority.DELETION;
        } else if (!isSmall(create.data()) || path.length() > ZPath.LENGTH_MAX || path.startsWith(CONFIG)) {
            return Priority.DATA;
        } else if (create.mode() == CreateMode.EPHEMERAL_SEQUENTIAL) {
            return isLockEntry(path + "0000000000") ? Priority.LOCK : Priority.RECIPE_ENTRY;
        } else if (create.mode() == CreateMode.CONTAINER || LOCK_ROOTS.contains(path)) {
            return length(create.data()) == 0 ? Priority.LOCK_PARENT : Priority.DATA;
        }
        return isAdministration(path) ? Priority.ADMINISTRATION : Priority.DATA;
    }

    private static Priority priority(Request.SetData set, @Nullable ZNode node) {
        String path = set.path();
        if (path.startsWith(CONFIG)) {
            return set.data() == null ? Priority.DELETION : Priority.DATA; // Any new value adds a version.
        } else if (isAdministration(path)) {
            return isSmall(set.data()) ? Priority.ADMINISTRATION : Priority.DATA;
        } else if (node != null && length(set.data()) <= node.dataLength()) {
            return Priority.DELETION;
        }
        boolean entry = node != null && node.kind() == NodeKind.EPHEMERAL && isLockEntry(path);
        return entry && isSmall(set.data()) ? Priority.LOCK : Priority.DATA;
    }

    private static boolean isAdministration(String path) {
        boolean settings = ZPath.isAtOrBelow(path, NAMESPACE_SETTINGS) && ZPath.depth(path) <= 3; // Schemas are deeper.
        return settings || isUnder(ADMINISTRATION_RECORDS, path);
    }

    private static boolean isLockEntry(String path) {
        String name = ZPath.name(path);
        return EntryName.parse(name) != null || EntryName.isPermit(name);
    }

    private static boolean isUnder(List<String> roots, String path) {
        return roots.stream().anyMatch(root -> ZPath.isAtOrBelow(path, root));
    }

    private static boolean isSmall(byte @Nullable [] data) {
        return length(data) <= SMALL_BYTES;
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
