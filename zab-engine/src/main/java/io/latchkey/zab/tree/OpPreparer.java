package io.latchkey.zab.tree;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.ZPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates one operation against the current tree and turns it into a transaction. The checks run in ZooKeeper's
 * order, which clients can observe through the error code.
 */
final class OpPreparer {
    private final TreeEdit tree;
    private final Caller caller;
    private final long sessionId;

    OpPreparer(TreeEdit tree, Caller caller, long sessionId) {
        this.tree = tree;
        this.caller = caller;
        this.sessionId = sessionId;
    }

    static boolean mayBeInMulti(Request request) {
        return request instanceof Request.Create
                || request instanceof Request.Delete
                || request instanceof Request.SetData
                || request instanceof Request.Check
                || request instanceof Request.Refused;
    }

    /** Returns the transaction, or a {@link Txn.Failed} if the operation is rejected. */
    Txn prepare(Request request) {
        if (caller.isDelegate() && request instanceof Request.OfNode r && !isOwn(r.path())) {
            return failed(ErrorCode.NO_NODE);
        }
        return switch (request) {
            case Request.SetData r -> setData(r);
            case Request.Create r -> create(r);
            case Request.Delete r -> delete(r);
            case Request.Check r -> check(r);
            case Request.SetAcl r -> {
                MinHoldRequest minHold = MinHold.requestedBy(r);
                yield minHold == null ? setAcl(r) : setMinHold(r.path(), minHold);
            }
            case Request.Sync _ -> new Txn.Noop();
            case Request.ReapContainer r -> reap(r);
            case Request.Refused r -> failed(r.why());
            case Request.Multi _,
                    Request.Acquire _,
                    Request.TakePermits _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _ -> failed(ErrorCode.UNIMPLEMENTED);
        };
    }

    private boolean isOwn(String path) {
        ZNode node = tree.node(path);
        return node != null && node.owner() == sessionId;
    }

    private static Txn failed(ErrorCode reason) {
        return new Txn.Failed(reason, List.of());
    }

    private Txn create(Request.Create r) {
        String path = r.path();
        int slash = path.lastIndexOf('/');
        boolean ephemeral = r.mode().kind() == NodeKind.EPHEMERAL;
        if (slash < 0 || path.indexOf('\0') >= 0 || (ephemeral && sessionId == 0)) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = AccessRules.resolve(r.acl(), caller);
        if (acl == null) {
            return failed(ErrorCode.INVALID_ACL);
        }
        String parentPath = path.substring(0, slash);
        ZNode parent = tree.node(parentPath);
        if (parent == null) {
            return failed(ErrorCode.NO_NODE);
        }
        if (!mayWrite(parentPath, parent, Acl.CREATE)) {
            return failed(ErrorCode.NO_AUTH);
        }
        int reserved = LockPause.entryBefore(tree, r) == null ? 0 : 1;
        String finalPath = r.mode().sequential() ? path + sequence(parent.createCount() + reserved) : path;
        if (!ZPath.isZnodePath(finalPath)) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        ZNode there = tree.node(finalPath);
        if (there != null && !HiddenDefaultNodes.isVacant(finalPath, there, caller)) {
            return failed(ErrorCode.NODE_EXISTS);
        }
        if (!parent.kind().allowsChildren()) {
            return failed(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        }
        return new Txn.Create(finalPath, r.data(), acl, r.mode().kind(), ephemeral ? sessionId : 0);
    }

    /** Formats the counter with {@code %010d} as a signed int, which may overflow, as in the client protocol. */
    static String sequence(long createCount) {
        int number = (int) createCount;
        String digits = Long.toString(Math.abs((long) number));
        return (number < 0 ? "-" : "") + "0".repeat(Math.max(0, (number < 0 ? 9 : 10) - digits.length())) + digits;
    }

    private Txn delete(Request.Delete r) {
        String path = r.path();
        int slash = path.lastIndexOf('/');
        if (slash < 0 || path.indexOf('\0') >= 0 || SystemNodes.isUndeletable(path)) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        ZNode parent = tree.node(path.substring(0, slash));
        if (parent == null) {
            return failed(ErrorCode.NO_NODE);
        }
        if (!mayWrite(path, parent, Acl.DELETE)) {
            return failed(ErrorCode.NO_AUTH);
        }
        ZNode node = tree.node(path);
        if (node == null) {
            return failed(ErrorCode.NO_NODE);
        }
        if (!matches(r.version(), node.version())) {
            return failed(ErrorCode.BAD_VERSION);
        }
        return node.childCount() > 0 ? failed(ErrorCode.NOT_EMPTY) : new Txn.Delete(path);
    }

    private Txn setData(Request.SetData r) {
        ZNode node = tree.node(r.path());
        ErrorCode problem = problem(r.path(), node, Acl.WRITE);
        if (node == null || problem != null) {
            return failed(problem == null ? ErrorCode.NO_NODE : problem);
        }
        if (!matches(r.version(), node.version())) {
            return failed(ErrorCode.BAD_VERSION);
        }
        return new Txn.SetData(r.path(), r.data(), Stat.nextVersion(node.version()));
    }

    private Txn setAcl(Request.SetAcl r) {
        if (!ZPath.isZnodePath(r.path())) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = AccessRules.resolve(r.acl(), caller);
        if (acl == null) {
            return failed(ErrorCode.INVALID_ACL);
        }
        ZNode node = tree.node(r.path());
        ErrorCode problem = problem(r.path(), node, Acl.ADMIN);
        if (node == null || problem != null) {
            return failed(problem == null ? ErrorCode.NO_NODE : problem);
        }
        if (!matches(r.version(), node.aversion())) {
            return failed(ErrorCode.BAD_VERSION);
        }
        MinHold minHold = MinHold.of(node);
        if (minHold != null) {
            return new Txn.SetAcl(r.path(), minHold.addTo(acl), Stat.nextVersion(node.aversion()));
        }
        long ttlMs = TimeToLive.of(node.acl());
        return new Txn.SetAcl(
                r.path(), ttlMs == 0 ? acl : TimeToLive.with(acl, ttlMs), Stat.nextVersion(node.aversion()));
    }

    /** Only the holder's session can start a minimum hold. Changing it requires that session or the key. */
    private Txn setMinHold(String path, MinHoldRequest wanted) {
        ZNode node = tree.node(path);
        ErrorCode problem = problem(path, node, Acl.WRITE);
        if (node == null || problem != null) {
            return failed(problem == null ? ErrorCode.NO_NODE : problem);
        }
        MinHold was = MinHold.of(node);
        String keyHash = wanted.keyHash();
        boolean own = sessionId != 0 && node.owner() == sessionId;
        if (!own && (was == null || !was.keyHash().equals(keyHash))) {
            return failed(ErrorCode.NO_AUTH);
        }
        if (LockDelay.ms(path) == 0
                || !tree.treeSoFar().queue(ZPath.parent(path)).isGranted(ZPath.name(path))) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        MinHold now = new MinHold(was == null ? tree.timeMs() : was.sinceMs(), wanted.ms(), keyHash);
        return new Txn.SetAcl(path, now.addTo(node.acl()), Stat.nextVersion(node.aversion()));
    }

    private Txn check(Request.Check r) {
        if (!ZPath.isZnodePath(r.path())) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        ZNode node = tree.node(r.path());
        if (node == null) {
            return failed(ErrorCode.NO_NODE);
        }
        if (!AccessRules.allows(node.acl(), Acl.READ, caller)) {
            return failed(ErrorCode.NO_AUTH);
        }
        return matches(r.version(), node.version()) ? new Txn.Noop() : failed(ErrorCode.BAD_VERSION);
    }

    private Txn reap(Request.ReapContainer r) {
        if (!caller.isServer()) {
            return failed(ErrorCode.NO_AUTH);
        }
        ZNode node = tree.node(r.path());
        if (node == null || !ZPath.isZnodePath(r.path())) {
            return failed(ErrorCode.NO_NODE);
        }
        boolean hasTtl = TimeToLive.of(node.acl()) > 0;
        if (!hasTtl && (node.kind() != NodeKind.CONTAINER || node.createCount() == 0)) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        return node.childCount() == 0 ? new Txn.Delete(r.path()) : failed(ErrorCode.NOT_EMPTY);
    }

    private @Nullable ErrorCode problem(String path, @Nullable ZNode node, int perm) {
        if (!ZPath.isZnodePath(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (node == null) {
            return ErrorCode.NO_NODE;
        }
        return mayWrite(path, node, perm) ? null : ErrorCode.NO_AUTH;
    }

    /** @param path clients cannot write under the server's reserved node, regardless of its ACL */
    private boolean mayWrite(String path, ZNode node, int perm) {
        return caller.isServer() || (!SystemNodes.isReserved(path) && AccessRules.allows(node.acl(), perm, caller));
    }

    private static boolean matches(int expected, int version) {
        return expected == Request.ANY_VERSION || expected == version;
    }
}
