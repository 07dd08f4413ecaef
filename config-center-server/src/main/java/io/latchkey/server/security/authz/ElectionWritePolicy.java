package io.latchkey.server.security.authz;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Locale;

/**
 * Restricts the writes of an identity that may only take part in an election. It may join the end of the queue, leave
 * it, and publish data while it leads, so it can neither remove nor overtake another candidate.
 */
final class ElectionWritePolicy {
    private ElectionWritePolicy() {}

    /**
     * Returns whether the election rules allow the operation.
     *
     * @param path the operation's path
     * @param sessionId the requesting session
     */
    static boolean allows(
            AccessPolicy policy, Identity identity, DataTree before, Request op, String path, long sessionId) {
        if (op instanceof Request.Create create) {
            return create.mode().kind() == NodeKind.EPHEMERAL
                    ? mayJoin(policy, identity, ZPath.parent(path)) && isLast(before, create)
                    : mayCreateQueue(policy, identity, path, create.mode().kind());

        } else if (op instanceof Request.SetData) {
            return (mayJoin(policy, identity, path) && leads(before, path, sessionId))
                    || (mayJoin(policy, identity, ZPath.parent(path)) && isOwn(before, path, sessionId));
        }
        return false;
    }

    private static boolean mayCreateQueue(AccessPolicy policy, Identity identity, String path, NodeKind kind) {
        Resource election = Resource.electionAt(path);
        return election != null
                && !EntryName.isReserved(ZPath.name(path))
                && !EntryQueue.isEntry(path, kind) // Such a znode would stay in the queue indefinitely.
                && policy.allowsClientAnyUnder(identity, Action.LOCK, election);
    }

    static boolean mayJoin(AccessPolicy policy, Identity identity, String queue) {
        Resource election = Resource.electionAt(queue);
        return election != null && policy.allowsClient(identity, Action.LOCK, election);
    }

    /** Returns whether the name carries the next sequence number. A lower number would overtake other candidates. */
    private static boolean isLast(DataTree before, Request.Create entry) {
        ZNode queue = before.node(ZPath.parent(entry.path()));
        return entry.mode().sequential()
                || (queue != null
                        && entry.path().endsWith(String.format(Locale.ROOT, "%010d", (int) queue.createCount())));
    }

    /** Returns whether the znode is an ephemeral of the session. */
    static boolean isOwn(DataTree before, String path, long sessionId) {
        ZNode node = before.node(path);
        return node != null && sessionId != 0 && node.owner() == sessionId;
    }

    private static boolean leads(DataTree before, String queue, long sessionId) {
        List<String> first = before.queue(queue).first(1);
        return !first.isEmpty() && isOwn(before, ZPath.child(queue, first.get(0)), sessionId);
    }
}
