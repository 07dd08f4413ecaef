package io.latchkey.server.audit;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.lock.ForcedRelease;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.lock.QueueType;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.WriteRule;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The audit records of a transaction that ends another client's locks or session. They are derived from its changes,
 * so every endpoint and protocol is covered.
 */
record LockAudit(DataTree before, AccessPolicy policy, List<Change> changes, WriteRule.Context context) {
    /** Bounds the record of a bulk deletion. */
    private static final int NAMED_MAX = 10;

    /** Returns whether a transaction may need a record. Runs for every write, so it does not allocate. */
    static boolean mayApply(List<Change> changes, long sessionId) {
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            if (change instanceof Change.SessionClosed
                    || isForeignEntry(change, sessionId)
                    || forcedRelease(change) != null) {
                return true;
            }
        }
        return false;
    }

    List<JsonObject> records() {
        RequestAttribution by = RequestAttribution.of(context.caller());
        List<JsonObject> records = new ArrayList<>();
        List<Change.Deleted> entries = new ArrayList<>();
        long closedSession = 0;
        for (Change change : changes) {
            ForcedRelease forced = forcedRelease(change);
            if (forced != null) {
                String path = forced.order().path();
                String action = forced.held() ? "force release" : "remove waiter";
                records.add(lockRecord(
                        by,
                        action,
                        path,
                        describe(path, forced.session()),
                        forced.order().reason()));
            } else if (change instanceof Change.SessionClosed closed) {
                closedSession = closed.id();
            } else if (change instanceof Change.Deleted deleted && isEntry(deleted)) {
                entries.add(deleted);
            }
        }
        if (!records.isEmpty()) {
            return records;
        }
        // Without users, HTTP requests run as the server, and differ from its own requests only by their note.
        if (by.equals(RequestAttribution.SERVER) && context.note() == null) {
            return closedSession == 0 || entries.isEmpty() ? List.of() : ofRevocation(closedSession, entries);
        }
        String reason = context.note() == null ? "" : context.note().comment();
        if (closedSession != 0 && closedSession != context.sessionId()) {
            records.add(AuditRecord.buildFields(by, "close", session(closedSession), "done", reason));
        }
        entries.removeIf(entry -> !isForeignEntry(entry, context.sessionId()));
        if (!entries.isEmpty()) {
            records.add(ofDeletion(by, entries, reason));
        }
        return records;
    }

    /** The revocation has its own record, but its locks are known only when the session ends. */
    private List<JsonObject> ofRevocation(long sessionId, List<Change.Deleted> entries) {
        SessionBinding binding = SessionBinding.of(before, policy, sessionId);
        if (binding == null || !binding.isRevoked(before, policy)) {
            return List.of();
        }
        String owners = binding.credentials().stream()
                .map(credential -> credential.identity().id())
                .distinct()
                .collect(Collectors.joining(" or "));
        return List.of(
                ofDeletion(RequestAttribution.SERVER, entries, "the credential of " + owners + " is no longer valid"));
    }

    private JsonObject ofDeletion(RequestAttribution by, List<Change.Deleted> entries, String reason) {
        String ancestor = ZPath.parent(entries.get(0).path());
        for (Change.Deleted entry : entries) {
            while (!ancestor.equals(ZPath.ROOT) && !ZPath.isAtOrBelow(entry.path(), ancestor)) {
                ancestor = ZPath.parent(ancestor);
            }
        }
        String what = entries.stream()
                .limit(NAMED_MAX)
                .map(entry -> describe(ZPath.parent(entry.path()), entry.was().owner()))
                .collect(Collectors.joining(", "));
        if (entries.size() > NAMED_MAX) {
            what += " and " + (entries.size() - NAMED_MAX) + " more under " + AuditRecord.abbreviate(ancestor);
        }
        // An application can delete the entries under its own paths, which must not evict an administrator's records.
        boolean privileged = !by.equals(RequestAttribution.SERVER)
                && (context.caller().trusted()
                        || policy.decide(Identity.parse(by.principal()), Action.ADMINISTER, Resource.path(ancestor))
                                .allowed());
        AuditRetentionClass kind = privileged ? AuditRetentionClass.NAMESPACES : AuditRetentionClass.CHANGES;
        return lockRecord(by, "delete", ancestor, what, reason).put(AuditRecord.KIND, kind.externalName());
    }

    private static JsonObject lockRecord(
            RequestAttribution by, String action, String path, String what, String reason) {
        return AuditRecord.buildFields(by, action, "lock", "done", reason.isEmpty() ? what : what + ": " + reason)
                .put(AuditRecord.PATH, AuditRecord.abbreviate(path));
    }

    private static String describe(String queue, long sessionId) {
        return AuditRecord.abbreviate(queue) + " ("
                + (sessionId == 0 ? "lock-delay or minimum hold" : session(sessionId)) + ")";
    }

    private static String session(long id) {
        return "session 0x" + Long.toHexString(id);
    }

    private static @Nullable ForcedRelease forcedRelease(Change change) {
        return change instanceof Change.Created created && created.path().startsWith(ForcedReleases.PATH + "/")
                ? ForcedRelease.decode(created.node().data())
                : null;
    }

    private static boolean isForeignEntry(Change change, long sessionId) {
        return change instanceof Change.Deleted deleted
                && (sessionId == 0 || deleted.was().owner() != sessionId)
                && isEntry(deleted);
    }

    /** ZooKeeper recipes use any path, so outside the lock and election roots only the name identifies an entry. */
    private static boolean isEntry(Change.Deleted deleted) {
        if (deleted.was().kind() != NodeKind.EPHEMERAL) {
            return deleted.was().kind() == NodeKind.TOMBSTONE;
        }
        String name = ZPath.name(deleted.path());
        return LockInspector.kind(deleted.path()) != QueueType.OTHER
                || EntryName.parse(name) != null
                || EntryName.isPermit(name)
                || CuratorLatches.isLatch(name);
    }
}
