package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.Xid;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.NodeVisibilityFilter;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.server.zk.authz.ClientReadFilter;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.server.zk.codec.ReplyCodec;
import io.latchkey.server.zk.subscription.SubscriptionHandler;
import io.latchkey.server.zk.watch.WatchTable;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Quotas;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves requests that need no consensus, by reading the event loop's tree when each reaches the head of the queue. One
 * instance per connection, confined to its event loop.
 */
final class ReadRequestHandler {
    /** Clients accept about 1 MB by default. A higher {@code client.frameBytesMax} raises this limit. */
    private static final int MULTI_READ_BYTES_MAX = 8 << 20;

    private final RequestProcessor processor;
    private final ReplyStream replies;
    private final ZkLoop loop;
    /** Created lazily, because there may be very many connections and most have no subscriptions. */
    private @Nullable SubscriptionHandler subscriptions;

    ReadRequestHandler(RequestProcessor processor, ReplyStream replies, ZkLoop loop) {
        this.processor = processor;
        this.replies = replies;
        this.loop = loop;
    }

    void perform(ClientRequest.Local request, int xid) {
        switch (request) {
            case ClientRequest.GetData r -> getData(xid, r);
            case ClientRequest.Exists r -> exists(xid, r);
            case ClientRequest.GetChildren r -> getChildren(xid, r);
            case ClientRequest.MultiRead r -> multiRead(xid, r);
            case ClientRequest.GetAcl r -> getAcl(xid, r);
            case ClientRequest.CountDescendants r -> countDescendants(xid, r);
            case ClientRequest.GetEphemerals r -> getEphemerals(xid, r);
            case ClientRequest.WhoAmI _ -> whoAmI(xid);
            case ClientRequest.Pong _ -> ping();
            case ClientRequest.AddWatch r -> watches().addWatch(xid, r);
            case ClientRequest.CheckWatches r -> watches().checkWatches(xid, r);
            case ClientRequest.RemoveWatches r -> watches().removeWatches(xid, r);
            case ClientRequest.SetWatches r -> watches().setWatches(xid, r);
            case ClientRequest.Rejoin r -> locks().rejoin(xid, r);
            case ClientRequest.Subscribe r -> subscriptions().subscribe(xid, r);
            case ClientRequest.AckDelivery r -> subscriptions().acknowledge(xid, r);
            case ClientRequest.Unsubscribe r -> subscriptions().unsubscribe(xid, r);
            case ClientRequest.RejectedRequest r -> reject(xid, r);
        }
    }

    /** Returns the handler of watch requests. */
    private WatchRequestHandler watches() {
        return new WatchRequestHandler(processor, replies, loop);
    }

    /** Returns the handler of lock requests. */
    LockRequests locks() {
        return new LockRequests(processor, replies, loop);
    }

    /** Returns the handler of configuration subscriptions. */
    SubscriptionHandler subscriptions() {
        SubscriptionHandler present = subscriptions;
        if (present == null) {
            present = new SubscriptionHandler(processor, loop.subscriptions());
            subscriptions = present;
        }
        return present;
    }

    void ping() {
        respond(Xid.PING, ErrorCode.OK);
    }

    private void reject(int xid, ClientRequest.RejectedRequest rejection) {
        if (!rejection.closes()) {
            respond(xid, rejection.error());
        } else {
            replies.respond(xid, ReplyCodec.NO_ZXID, rejection.error());
            processor.closeAfterReplies("unsupported request");
        }
    }

    private void exists(int xid, ClientRequest.Exists r) {
        ZNode node = loop.view().tree().node(r.path());
        ExistenceVisibility seen = ExistenceVisibility.of(processor, r);
        ErrorCode problem = seen.problem(node, r);
        problem = problem == null ? watchProblem(r.path(), node, r.watch()) : problem;
        if (problem != null) {
            respond(xid, problem);
            return;
        }
        if (r.watch()) {
            loop.watches.addNodeWatch(r.path(), processor);
        }
        if (node == null) {
            respond(xid, ErrorCode.NO_NODE);
        } else {
            long zxid = zxid();
            Stat stat = seen.stat(r.path(), node);
            replies.respond(zxid, out -> out.stat(xid, zxid, stat));
        }
    }

    /**
     * What a client may learn from an exists request. A client with write permission could learn as much by writing.
     */
    private record ExistenceVisibility(ClientReadFilter client, Visibility read, Visibility written) {
        static ExistenceVisibility of(RequestProcessor processor, ClientRequest.Exists r) {
            ClientReadFilter client = processor.readFilter();
            Visibility read = client.scope().of(r.path());
            boolean enough = read == Visibility.ALL || r.watch();
            return new ExistenceVisibility(
                    client, read, enough ? Visibility.NOTHING : processor.visibilityFromWriteAccess(r.path()));
        }

        Stat stat(String path, ZNode node) {
            return written == Visibility.ALL ? client.statForWriter(path, node) : client.stat(path, node);
        }

        @Nullable
        ErrorCode problem(@Nullable ZNode node, ClientRequest.Exists r) {
            if (r.path().indexOf('\0') >= 0) {
                return ErrorCode.BAD_ARGUMENTS;
            }
            boolean seen = read != Visibility.NOTHING || written != Visibility.NOTHING;
            return seen && client.allows(node, Acl.READ) ? null : ErrorCode.NO_AUTH;
        }
    }

    private void getData(int xid, ClientRequest.GetData r) {
        ZNode node = loop.view().tree().node(r.path());
        ClientReadFilter seen = processor.readFilter();
        if (node != null && isEmptyKeyOfWriter(r, node, seen)) {
            long at = zxid();
            replies.respond(at, out -> out.data(xid, at, node.data(), seen.statForWriter(r.path(), node)));
            return;
        }
        ErrorCode problem = seen.dataReadError(loop.view().tree(), r.path(), node);
        auditRead(r.path(), node, problem);
        if (respondIfRejected(xid, r.path(), node, problem, r.watch()) || node == null) {
            return;
        }
        if (r.watch()) {
            loop.watches.addNodeWatch(r.path(), processor);
        }
        long zxid = zxid();
        String use = Quotas.statistics(loop.view().tree(), r.path());
        byte[] data = use == null ? data(seen, r.path(), node) : use.getBytes(StandardCharsets.UTF_8);
        Stat stat = seen.stat(r.path(), node);
        Stat notified = use == null ? stat : stat.withDataLength(use.length());
        replies.respond(zxid, data, out -> out.data(xid, zxid, data, notified));
    }

    /**
     * The Java client must distinguish a folder from an empty value to plan a write. A writer may learn that, because an
     * exists request reveals the length, and a conditional write over HTTP reveals whether the key exists.
     */
    private boolean isEmptyKeyOfWriter(ClientRequest.GetData r, ZNode node, ClientReadFilter seen) {
        return seen.latchkeyClient()
                && node.dataLength() == 0
                && !r.watch()
                && !seen.seesAll(r.path())
                && ConfigKey.fromPath(r.path()) != null
                && seen.allows(node, Acl.READ)
                && processor.visibilityFromWriteAccess(r.path()) == Visibility.ALL;
    }

    /** Audits a read. A folder has no value to read. */
    private void auditRead(String path, @Nullable ZNode node, @Nullable ErrorCode problem) {
        if (problem != null || (node != null && node.dataLength() > 0)) {
            loop.readAuditCache.audit(loop.view().tree(), path, problem == null, processor.caller());
        }
    }

    /** Sends the error response if the read is denied, the znode is absent, or there is no capacity for its watch. */
    private boolean respondIfRejected(
            int xid, String path, @Nullable ZNode node, @Nullable ErrorCode problem, boolean watch) {
        ErrorCode reason =
                problem != null ? problem : node == null ? ErrorCode.NO_NODE : watchProblem(path, node, watch);
        if (reason != null) {
            respond(xid, reason);
        }
        return reason != null;
    }

    /**
     * Returns a znode's data. The membership znode is special: clients read it even before the first change stores it
     * in the tree.
     */
    private byte @Nullable [] data(ClientReadFilter seen, String path, ZNode node) {
        return path.equals(Request.StoreMembers.ZOOKEEPER_PATH) && seen.seesAll(path)
                ? loop.server.reconfigurations.membership.zooKeeperText(
                        loop.view().tree())
                : seen.data(path, node);
    }

    private void getChildren(int xid, ClientRequest.GetChildren r) {
        ZNode node = loop.view().tree().node(r.path());
        ClientReadFilter seen = processor.readFilter();
        ErrorCode problem = seen.readError(r.path(), node, Acl.READ);
        if (respondIfRejected(xid, r.path(), node, problem, r.watch()) || node == null) {
            return;
        }
        if (r.watch()) {
            loop.watches.addChildWatch(r.path(), processor);
        }
        long zxid = zxid();
        Stat stat = r.withStat() ? seen.stat(r.path(), node) : null;
        replies.respond(zxid, out -> out.children(xid, zxid, seen.childNames(r.path(), node), stat));
    }

    private void getAcl(int xid, ClientRequest.GetAcl r) {
        ZNode node = loop.view().tree().node(r.path());
        ClientReadFilter seen = processor.readFilter();
        ErrorCode problem =
                seen.seesAll(r.path()) ? seen.readError(r.path(), node, Acl.READ | Acl.ADMIN) : ErrorCode.NO_AUTH;
        if (respondIfRejected(xid, r.path(), node, problem, false) || node == null) {
            return;
        }
        long zxid = zxid();
        boolean masked = !seen.allows(node, Acl.ADMIN);
        List<Acl> acl = MinHold.without(TimeToLive.without(node.acl()));
        replies.respond(
                zxid, out -> out.acl(xid, zxid, masked ? masked(acl) : acl, HiddenDefaultNodes.stat(r.path(), node)));
    }

    /** Masks password hashes, which only clients that may set the ACL may see. */
    private static List<Acl> masked(List<Acl> acl) {
        List<Acl> masked = new ArrayList<>(acl.size());
        for (Acl entry : acl) {
            String id = entry.id().id();
            int colon = id.indexOf(':');
            boolean secret = entry.id().scheme().equals("digest") && colon >= 0;
            masked.add(secret ? new Acl(entry.perms(), new Id("digest", id.substring(0, colon) + ":x")) : entry);
        }
        return masked;
    }

    private void countDescendants(int xid, ClientRequest.CountDescendants r) {
        DataTree tree = loop.view().tree();
        ZNode node = tree.node(r.path());
        ClientReadFilter seen = processor.readFilter();
        ErrorCode problem = seen.readError(r.path(), node, Acl.READ);
        if (respondIfRejected(xid, r.path(), node, problem, false) || node == null) {
            return;
        }
        boolean whole = r.path().length() <= 1 && seen.scope() == ReadScope.ALL;
        int count = whole
                ? tree.nodeCount() - 1 - HiddenDefaultNodes.count(tree)
                : NodeVisibilityFilter.countVisibleDescendants(seen.scope(), r.path(), node);
        replies.respond(tree.zxid(), out -> out.count(xid, tree.zxid(), count));
    }

    private void getEphemerals(int xid, ClientRequest.GetEphemerals r) {
        DataTree tree = loop.view().tree();
        long session = processor.sessionId();
        replies.respond(
                tree.zxid(),
                out -> out.children(
                        xid, tree.zxid(), matching(SessionBinding.clientEphemerals(tree, session), r.prefix()), null));
    }

    private static List<String> matching(Collection<String> all, @Nullable String wanted) {
        String prefix = wanted == null ? "" : wanted;
        List<String> matching = new ArrayList<>();
        boolean any = prefix.isBlank() || prefix.strip().equals("/");
        for (String path : all) {
            if (any || path.startsWith(prefix)) {
                matching.add(path);
            }
        }
        return matching;
    }

    private void whoAmI(int xid) {
        List<Id> named = new ArrayList<>();
        for (Id id : processor.caller().ids()) {
            int colon = id.scheme().equals("digest") ? id.id().indexOf(':') : -1;
            named.add(colon < 0 ? id : new Id(id.scheme(), id.id().substring(0, colon)));
        }
        long zxid = zxid();
        replies.respond(zxid, out -> out.whoAmI(xid, zxid, named));
    }

    private void multiRead(int xid, ClientRequest.MultiRead r) {
        DataTree tree = loop.view().tree();
        ClientReadFilter seen = processor.readFilter();
        for (ClientRequest.Local op : r.ops()) {
            if (op instanceof ClientRequest.GetData get) {
                ZNode node = tree.node(get.path());
                auditRead(get.path(), node, seen.dataReadError(tree, get.path(), node));
            }
        }
        replies.respond(tree.zxid(), out -> writeMulti(out, xid, r.ops(), tree, seen));
    }

    /**
     * Writes the results of a multi. Once the response is too large, each remaining operation fails, because a small
     * request can ask for a very large response.
     */
    private void writeMulti(
            ReplyCodec out, int xid, List<ClientRequest.Local> ops, DataTree tree, ClientReadFilter seen) {
        int bytesMax = Math.max(MULTI_READ_BYTES_MAX, loop.server.config.frameBytesMax());
        int start = out.beginMulti(xid, tree.zxid());
        for (ClientRequest.Local op : ops) {
            if (out.multiBytes(start) > bytesMax) {
                loop.warn(
                        "multiRead",
                        "Rejecting reads of " + processor.connection.address
                                + ": the response exceeds the multiRead limit of " + bytesMax + " bytes");
                out.multiError(ErrorCode.THROTTLED);
            } else if (op instanceof ClientRequest.GetData get) {
                String path = get.path();
                ZNode node = tree.node(path);
                writePart(
                        out,
                        node,
                        seen.dataReadError(tree, path, node),
                        there -> out.multiData(seen.data(path, there), seen.stat(path, there)));
            } else if (op instanceof ClientRequest.GetChildren get) {
                String path = get.path();
                ZNode node = tree.node(path);
                writePart(
                        out,
                        node,
                        seen.readError(path, node, Acl.READ),
                        there -> out.multiChildren(seen.childNames(path, there)));
            }
        }
        out.endMulti(start);
    }

    private static void writePart(
            ReplyCodec out, @Nullable ZNode node, @Nullable ErrorCode problem, Consumer<ZNode> part) {
        if (node == null || problem != null) {
            out.multiError(problem == null ? ErrorCode.NO_NODE : problem);
        } else {
            part.accept(node);
        }
    }

    private @Nullable ErrorCode watchProblem(String path, @Nullable ZNode node, boolean watch) {
        ErrorCode problem = watch ? loop.watches.admissionError(path, processor, WatchTable.isLockNode(node)) : null;
        if (problem == ErrorCode.THROTTLED) {
            processor.logWatchLimit();
        }
        return problem;
    }

    private void respond(int xid, ErrorCode err) {
        replies.respond(xid, zxid(), err);
    }

    private long zxid() {
        return loop.view().tree().zxid();
    }
}
