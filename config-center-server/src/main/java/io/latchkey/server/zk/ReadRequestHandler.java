package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.Xid;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.NodeVisibilityFilter;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.ReadScope.Sight;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Quotas;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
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
 * Answers requests that need no agreement between servers: it reads the loop's tree when the request has its turn. One
 * for each connection, on its loop.
 */
final class ReadRequestHandler {
    /**
     * Usual clients accept replies of about one megabyte. This leaves room for clients that are configured to accept
     * more.
     */
    private static final int MULTI_READ_BYTES_MAX = 8 << 20;

    private final RequestProcessor processor;
    private final ReplyStream replies;
    private final ZkLoop loop;
    /** Null before the first one: most connections follow nothing, and there may be very many. */
    private @Nullable SubscriptionHandler follows;

    ReadRequestHandler(RequestProcessor processor, ReplyStream replies, ZkLoop loop) {
        this.processor = processor;
        this.replies = replies;
        this.loop = loop;
    }

    /** Handles requests about watches. */
    WatchRequestHandler watches() {
        return new WatchRequestHandler(processor, replies, loop.view(), loop.watches);
    }

    /** Handles requests about locks. */
    LockRequests locks() {
        return new LockRequests(processor, replies, loop);
    }

    /** Handles requests of those who follow the configuration. */
    SubscriptionHandler follows() {
        SubscriptionHandler present = follows;
        if (present == null) {
            present = new SubscriptionHandler(processor, replies, loop);
            follows = present;
        }
        return present;
    }

    void ping() {
        answer(Xid.PING, ErrorCode.OK);
    }

    void refuse(int xid, ClientRequest.Refusal refusal) {
        if (!refusal.closes()) {
            answer(xid, refusal.why());
        } else {
            replies.answer(xid, ReplyCodec.NO_ZXID, refusal.why());
            processor.closeAfterReplies("unsupported request");
        }
    }

    void exists(int xid, ClientRequest.Exists r) {
        ZNode node = loop.view().tree().node(r.path());
        Existence seen = Existence.of(processor, r);
        ErrorCode problem = seen.problem(node, r);
        problem = problem == null ? watchProblem(r.path(), r.watch()) : problem;
        if (problem != null) {
            answer(xid, problem);
            return;
        }
        if (r.watch()) {
            loop.watches.addNodeWatch(r.path(), processor);
        }
        if (node == null) {
            answer(xid, ErrorCode.NO_NODE);
        } else {
            long zxid = zxid();
            Stat stat = seen.stat(r.path(), node);
            replies.answer(zxid, out -> out.stat(xid, zxid, stat));
        }
    }

    /** How much a client may know by asking whether a node exists. Whoever may write there learns as much by that. */
    private record Existence(ClientReadFilter client, Sight read, Sight written) {
        static Existence of(RequestProcessor processor, ClientRequest.Exists r) {
            ClientReadFilter client = processor.sight();
            Sight read = client.scope().of(r.path());
            boolean enough = read == Sight.ALL || r.watch();
            return new Existence(client, read, enough ? Sight.NOTHING : processor.toWrite(r.path()));
        }

        Stat stat(String path, ZNode node) {
            return written == Sight.ALL ? client.statToWrite(path, node) : client.stat(path, node);
        }

        @Nullable
        ErrorCode problem(@Nullable ZNode node, ClientRequest.Exists r) {
            if (r.path().indexOf('\0') >= 0) {
                return ErrorCode.BAD_ARGUMENTS;
            }
            boolean seen = read != Sight.NOTHING || written != Sight.NOTHING;
            return seen && client.allows(node, Acl.READ) ? null : ErrorCode.NO_AUTH;
        }
    }

    void getData(int xid, ClientRequest.GetData r) {
        ZNode node = loop.view().tree().node(r.path());
        ClientReadFilter seen = processor.sight();
        ErrorCode problem = seen.dataProblem(r.path(), node);
        noteRead(r.path(), node, problem);
        if (isRefused(xid, r.path(), node, problem, r.watch()) || node == null) {
            return;
        }
        if (r.watch()) {
            loop.watches.addNodeWatch(r.path(), processor);
        }
        long zxid = zxid();
        String use = Quotas.statistics(loop.view().tree(), r.path());
        byte[] data = use == null ? data(seen, r.path(), node) : use.getBytes(StandardCharsets.UTF_8);
        Stat stat = seen.stat(r.path(), node);
        Stat told = use == null ? stat : stat.withDataLength(use.length());
        replies.answer(zxid, data, out -> out.data(xid, zxid, data, told));
    }

    /** A folder has no value to read. */
    private void noteRead(String path, @Nullable ZNode node, @Nullable ErrorCode problem) {
        if (problem != null || (node != null && node.dataLength() > 0)) {
            loop.notedReads.note(loop.view().tree(), path, problem == null, processor.caller());
        }
    }

    /** Answers a read that can't be done: because of a problem, or as there is no node or no room for its watch. */
    private boolean isRefused(int xid, String path, @Nullable ZNode node, @Nullable ErrorCode problem, boolean watch) {
        ErrorCode why = problem != null ? problem : node == null ? ErrorCode.NO_NODE : watchProblem(path, watch);
        if (why != null) {
            answer(xid, why);
        }
        return why != null;
    }

    /**
     * The data of a node. The node with the members is special: the tree does not have them before their first change,
     * but clients read them there.
     */
    private byte @Nullable [] data(ClientReadFilter seen, String path, ZNode node) {
        return path.equals(Request.StoreMembers.ZOOKEEPER_PATH) && seen.seesAll(path)
                ? loop.server.reconfigurations.membership.zooKeeperText(
                        loop.view().tree())
                : seen.data(path, node);
    }

    void getChildren(int xid, ClientRequest.GetChildren r) {
        ZNode node = loop.view().tree().node(r.path());
        ClientReadFilter seen = processor.sight();
        ErrorCode problem = seen.problem(r.path(), node, Acl.READ);
        if (isRefused(xid, r.path(), node, problem, r.watch()) || node == null) {
            return;
        }
        if (r.watch()) {
            loop.watches.addChildWatch(r.path(), processor);
        }
        long zxid = zxid();
        Stat stat = r.withStat() ? seen.stat(r.path(), node) : null;
        replies.answer(zxid, out -> out.children(xid, zxid, seen.childNames(r.path(), node), stat));
    }

    void getAcl(int xid, ClientRequest.GetAcl r) {
        ZNode node = loop.view().tree().node(r.path());
        ClientReadFilter seen = processor.sight();
        ErrorCode problem =
                seen.seesAll(r.path()) ? seen.problem(r.path(), node, Acl.READ | Acl.ADMIN) : ErrorCode.NO_AUTH;
        if (isRefused(xid, r.path(), node, problem, false) || node == null) {
            return;
        }
        long zxid = zxid();
        boolean masked = !seen.allows(node, Acl.ADMIN);
        List<Acl> acl = TimeToLive.without(node.acl());
        replies.answer(
                zxid, out -> out.acl(xid, zxid, masked ? masked(acl) : acl, HiddenDefaultNodes.stat(r.path(), node)));
    }

    /** Hides the hashes of passwords, since only those who may set the ACL may see them. */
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

    void countDescendants(int xid, ClientRequest.CountDescendants r) {
        DataTree tree = loop.view().tree();
        ZNode node = tree.node(r.path());
        ClientReadFilter seen = processor.sight();
        ErrorCode problem = seen.problem(r.path(), node, Acl.READ);
        if (isRefused(xid, r.path(), node, problem, false) || node == null) {
            return;
        }
        boolean whole = r.path().length() <= 1 && seen.scope() == ReadScope.ALL;
        int count = whole
                ? tree.nodeCount() - 1 - HiddenDefaultNodes.count(tree)
                : NodeVisibilityFilter.countBelow(seen.scope(), r.path(), node);
        replies.answer(tree.zxid(), out -> out.count(xid, tree.zxid(), count));
    }

    void getEphemerals(int xid, ClientRequest.GetEphemerals r) {
        DataTree tree = loop.view().tree();
        long session = processor.sessionId();
        replies.answer(
                tree.zxid(),
                out -> out.children(xid, tree.zxid(), matching(tree.ephemerals(session), r.prefix()), null));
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

    void whoAmI(int xid) {
        List<Id> named = new ArrayList<>();
        for (Id id : processor.caller().ids()) {
            int colon = id.scheme().equals("digest") ? id.id().indexOf(':') : -1;
            named.add(colon < 0 ? id : new Id(id.scheme(), id.id().substring(0, colon)));
        }
        long zxid = zxid();
        replies.answer(zxid, out -> out.who(xid, zxid, named));
    }

    void multiRead(int xid, ClientRequest.MultiRead r) {
        DataTree tree = loop.view().tree();
        ClientReadFilter seen = processor.sight();
        for (ClientRequest.Local op : r.ops()) {
            if (op instanceof ClientRequest.GetData get) {
                ZNode node = tree.node(get.path());
                noteRead(get.path(), node, seen.dataProblem(get.path(), node));
            }
        }
        replies.answer(tree.zxid(), out -> writeMulti(out, xid, r.ops(), tree, seen));
    }

    /**
     * Writes the replies of a multi. When the reply gets too long, the remaining ops are refused one by one, since a
     * small request may ask for very much.
     */
    private static void writeMulti(
            ReplyCodec out, int xid, List<ClientRequest.Local> ops, DataTree tree, ClientReadFilter seen) {
        int start = out.beginMulti(xid, tree.zxid());
        for (ClientRequest.Local op : ops) {
            if (out.multiBytes(start) > MULTI_READ_BYTES_MAX) {
                out.multiError(ErrorCode.THROTTLED);
            } else if (op instanceof ClientRequest.GetData get) {
                String path = get.path();
                ZNode node = tree.node(path);
                writePart(
                        out,
                        node,
                        seen.dataProblem(path, node),
                        there -> out.multiData(seen.data(path, there), seen.stat(path, there)));
            } else if (op instanceof ClientRequest.GetChildren get) {
                String path = get.path();
                ZNode node = tree.node(path);
                writePart(
                        out,
                        node,
                        seen.problem(path, node, Acl.READ),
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

    private @Nullable ErrorCode watchProblem(String path, boolean watch) {
        ErrorCode problem = watch ? loop.watches.problem(path, processor) : null;
        if (problem == ErrorCode.THROTTLED) {
            loop.refuses(
                    "watches",
                    "Rejecting a watch of " + processor.connection.address
                            + ": the watch limit of the connection or the server is reached; see 'latchkey memory'");
        }
        return problem;
    }

    private void answer(int xid, ErrorCode err) {
        replies.answer(xid, zxid(), err);
    }

    private long zxid() {
        return loop.view().tree().zxid();
    }

    /**
     * Handles Latchkey's own requests about locks, for connections that have agreed on them. One for each connection,
     * on its loop.
     */
    static final class LockRequests {
        private final RequestProcessor processor;
        private final ReplyStream replies;
        private final LocalTreeView view;
        private final LockEntries lockEntries;

        LockRequests(RequestProcessor processor, ReplyStream replies, ZkLoop loop) {
            this.processor = processor;
            this.replies = replies;
            this.view = loop.view();
            this.lockEntries = loop.lockEntries;
        }

        /** Whether a request that must be granted at once would fail, as far as this loop knows. */
        boolean isHeld(ClientRequest.LockRequest r) {
            return !r.isFree(view.tree());
        }

        /**
         * Whether the client may know that. If not, the leader refuses the request, whether the lock is held or not.
         */
        boolean mayTell(ClientRequest.LockRequest r) {
            return r.queues().stream().allMatch(queue -> processor.sight().seesAll(queue));
        }

        /**
         * Answers with the state just after the transaction. If it has changed since, another frame behind the answer
         * tells that.
         */
        void answer(int xid, ClientRequest.Acquire r, Committed committed) {
            List<Request.NewEntry> entries = r.request().entries();
            List<LockEntry> told = new ArrayList<>(entries.size());
            for (int i = 0; i < entries.size(); i++) {
                String path = path(entries.get(i), i - entries.size(), committed);
                told.add(LockEntry.of(path, processor.sessionId(), committed.tree()));
            }
            long zxid = committed.zxid();
            replies.answer(zxid, out -> out.entries(xid, zxid, told));
            follow(told);
        }

        /**
         * Answers with the permits, or with an entry in the queue. The client watches permits itself; the server tells
         * what becomes of an entry.
         */
        void answer(int xid, ClientRequest.TakePermits r, Committed committed) {
            List<LockEntry> told = new ArrayList<>();
            for (String path : held(r.request(), committed)) {
                ZNode node = committed.tree().node(path);
                told.add(new LockEntry(path, node == null ? 0 : node.czxid(), LockEntry.State.GRANTED));
            }
            boolean queued = told.isEmpty();
            if (queued) {
                String entryPath = path(r.request().entry(), -1, committed);
                told.add(LockEntry.of(entryPath, processor.sessionId(), committed.tree()));
            }
            long zxid = committed.zxid();
            replies.answer(zxid, out -> out.entries(xid, zxid, told));
            if (queued) {
                follow(told);
            }
        }

        private List<String> held(Request.TakePermits r, Committed committed) {
            if (!(committed.result() instanceof Result.Multi made)) {
                return r.findHeld(committed.tree(), processor.sessionId());
            }
            List<String> held = new ArrayList<>();
            for (Result op : made.ops()) {
                if (op instanceof Result.Created created && created.stat().ephemeralOwner() != 0) {
                    held.add(created.path());
                }
            }
            held.removeIf(
                    path -> ZPath.parent(path).equals(r.entry().queue())); // this is an entry in the queue, no permit
            return held;
        }

        /** @param fromEnd the position in the results, counted from the end, since the entries are made last */
        private String path(Request.NewEntry entry, int fromEnd, Committed committed) {
            if (committed.result() instanceof Result.Multi made
                    && made.ops().get(made.ops().size() + fromEnd) instanceof Result.Created created) {
                return created.path();
            }
            String name = entry.findEntry(committed.tree(), processor.sessionId());
            return ZPath.child(entry.queue(), name == null ? entry.prefix() : name);
        }

        /** This connection takes over the entries that an earlier connection of the session had. */
        void rejoin(int xid, ClientRequest.Rejoin r) {
            DataTree tree = view.tree();
            List<LockEntry> told = new ArrayList<>(r.paths().size());
            for (String path : r.paths()) {
                told.add(LockEntry.of(path, processor.sessionId(), tree));
            }
            long zxid = tree.zxid();
            replies.answer(zxid, out -> out.entries(xid, zxid, told));
            follow(told);
        }

        private void follow(List<LockEntry> told) {
            for (LockEntry entry : told) {
                lockEntries.add(entry, processor, view.tree());
            }
        }
    }
}
