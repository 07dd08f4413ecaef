package io.latchkey.zab.sim;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The simplest possible model of the service, built on mutable maps. It re-evaluates each request at the position that
 * the cluster assigned to it, and records the state of every path at every zxid.
 */
public final class ReferenceModel {
    /** A znode. */
    private record Node(int version, long data, long owner, long creates, NodeKind kind) {
        Node withCreate() {
            return new Node(version, data, owner, creates + 1, kind);
        }
    }

    private static final Node ROOT = new Node(0, 0, 0, 0, NodeKind.PERSISTENT);

    private final Map<Long, Long> attachments = new HashMap<>(); // of open sessions
    private final TreeMap<String, Node> nodes = new TreeMap<>();
    private final Map<String, TreeMap<Long, String>> past = new HashMap<>();
    private final TreeMap<Long, Map<String, Integer>> touched = new TreeMap<>(); // by zxid and path

    private final Map<String, Long> minHoldSinceMs = new HashMap<>(); // by entry
    private final Map<String, Long> minHoldUntilMs = new HashMap<>(); // by entry
    private long timeMs;

    public ReferenceModel() {
        nodes.put("", ROOT);
        nodes.put(GuardedWrite.ROOT, ROOT);
    }

    /** Returns whether the path holds the server's own records, such as key histories, which are not modelled. */
    static boolean isInternal(String path) {
        return path.startsWith("/latchkey") || path.startsWith("/zookeeper") || path.equals("/locks");
    }

    /** Sets the leader's time for the following requests. */
    void setTime(long ms) {
        timeMs = ms;
    }

    boolean hasSession(long id) {
        return attachments.containsKey(id);
    }

    /** Paths of a session's ephemerals, sorted. */
    List<String> ephemerals(long session) {
        List<String> paths = new ArrayList<>();
        nodes.forEach((path, node) -> {
            if (node.owner == session && session != 0) {
                paths.add(path);
            }
        });
        return paths;
    }

    /** Returns the result of reading {@code path} at {@code zxid}. */
    public String read(String path, long zxid) {
        TreeMap<Long, String> states = past.get(path);
        Map.Entry<Long, String> state = states == null ? null : states.floorEntry(zxid);
        return state == null ? Results.ABSENT : state.getValue();
    }

    /** Returns whether the result of reading {@code path} changes after {@code from}, up to {@code to}. */
    boolean changes(String path, long from, long to) {
        TreeMap<Long, String> states = past.get(path);
        if (states == null || to <= from || states.lastKey() <= from) {
            return false;
        }
        String before = read(path, from);
        return states.subMap(from, false, to, true).values().stream().anyMatch(state -> !state.equals(before));
    }

    /** Returns whether a transaction after {@code from}, up to {@code to}, touched {@code path}. */
    boolean touches(String path, long from, long to) {
        TreeMap<Long, String> states = past.get(path);
        return states != null && !states.subMap(from, false, to, true).isEmpty();
    }

    /** Returns how often each path was touched after {@code from}, up to {@code to}, by zxid. */
    public Map<Long, Map<String, Integer>> touchedBetween(long from, long to) {
        return touched.subMap(from, false, to, true);
    }

    int timesTouched(String path, long zxid) {
        return touched.getOrDefault(zxid, Map.of()).getOrDefault(path, 0);
    }

    /** Returns the current state of all paths. */
    Map<String, String> contents() {
        Map<String, String> contents = new TreeMap<>();
        nodes.forEach((path, node) -> {
            if (!path.isEmpty() && !path.equals(GuardedWrite.ROOT)) {
                contents.put(path, text(node));
            }
        });
        return contents;
    }

    private static String text(Node node) {
        return Results.node(node.version, node.owner, node.data);
    }

    /** Applies a request that touches no internal paths. */
    public String apply(long zxid, Submission submission) {
        return apply(zxid, submission, List.of());
    }

    /**
     * Applies a request at its position in the order, and returns the expected response.
     *
     * @param opErrors the leader's results for the operations of a failed multi, used only for internal paths
     */
    String apply(long zxid, Submission submission, List<ErrorCode> opErrors) {
        long session = submission.sessionId();
        if (session != 0) {
            Long attachment = attachments.get(session);
            if (attachment == null) {
                return Results.failed(ErrorCode.SESSION_EXPIRED);
            }
            if (attachment != submission.attachment()) {
                return Results.failed(ErrorCode.SESSION_MOVED);
            }
        }
        Request request = submission.request();
        return switch (request) {
            case Request.OpenSession r -> {
                attachments.put(r.id(), zxid);
                yield Results.ATTACHED;
            }
            case Request.AttachSession r ->
                attachments.replace(r.id(), zxid) == null
                        ? Results.failed(ErrorCode.SESSION_EXPIRED)
                        : Results.ATTACHED;
            case Request.CloseSession r -> close(zxid, r.id(), false);
            case Request.ExpireSession r -> close(zxid, r.id(), true);
            case Request.Multi r -> multi(zxid, session, r, opErrors);
            case Request.OfNode _,
                    Request.Acquire _,
                    Request.TakePermits _,
                    Request.Sync _,
                    Request.Refused _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> single(zxid, session, request);
        };
    }

    private String single(long zxid, long session, Request request) {
        Changes changes = new Changes();
        String result = op(session, request, changes);
        if (!result.startsWith("failed")) { // a lock request has several steps
            changes.commit(zxid);
        }
        return result;
    }

    private String close(long zxid, long id, boolean expired) {
        if (attachments.remove(id) == null) {
            return Results.failed(ErrorCode.SESSION_EXPIRED);
        }
        Changes changes = new Changes();
        List<String> paths = ephemerals(id);
        List<String> delayed = paths.stream()
                .filter(path -> minHoldUntilMs.containsKey(path)
                        ? isInMinHold(path)
                        : expired && path.contains("-delay") && isGranted(path))
                .toList();
        for (String path : paths) {
            changes.put(path, null);
        }
        delayed.forEach(path -> addTombstone(path, changes));
        changes.commit(zxid);
        return Results.DONE;
    }

    private boolean isInMinHold(String path) {
        return timeMs < minHoldUntilMs.getOrDefault(path, 0L);
    }

    /** Simulated clients change only their own minimum holds, so their keys always match. */
    private String setAcl(long session, String path, @Nullable MinHoldRequest minHold) {
        Node node = nodes.get(path);
        if (node == null) {
            return Results.failed(ErrorCode.NO_NODE);
        } else if (minHold == null) {
            return Results.updated(node.version);
        }
        long ms = minHold.ms();
        String entry = path.replace("/_d_", "/_c_");
        if (node.owner != session && !minHoldSinceMs.containsKey(entry)) {
            return Results.failed(ErrorCode.NO_AUTH);
        }
        minHoldUntilMs.put(entry, ms == 0 ? 0 : minHoldSinceMs.getOrDefault(entry, timeMs) + ms);
        minHoldSinceMs.putIfAbsent(entry, timeMs);
        return Results.updated(node.version);
    }

    private void addTombstone(String path, Changes changes) {
        String parent = path.substring(0, path.lastIndexOf('/'));
        Node parentNode = changes.get(parent);
        if (parentNode != null) {
            changes.put(parent, parentNode.withCreate());
        }
        long data = nodes.get(path).data;
        changes.put(path.replace("/_c_", "/_d_"), new Node(0, data, 0, 0, NodeKind.TOMBSTONE));
    }

    private String multi(long zxid, long session, Request.Multi multi, List<ErrorCode> opErrors) {
        Changes changes = new Changes();
        List<String> results = new ArrayList<>();
        for (Request op : multi.ops()) {
            String result = op instanceof Request.OfNode target && isInternal(target.path())
                    ? internalResult(opErrors, results.size())
                    : op(session, op, changes);
            if (result.startsWith("failed")) {
                int at = results.size();
                Collections.fill(results, Results.failed(ErrorCode.OK));
                results.add(result);
                while (results.size() < multi.ops().size()) {
                    results.add(Results.failed(ErrorCode.RUNTIME_INCONSISTENCY));
                }
                return results.size() > at ? results.toString() : result;
            }
            results.add(result);
        }
        changes.commit(zxid);
        return results.toString();
    }

    private static String internalResult(List<ErrorCode> opErrors, int index) {
        ErrorCode error = index < opErrors.size() ? opErrors.get(index) : ErrorCode.OK;
        return error == ErrorCode.OK || error == ErrorCode.RUNTIME_INCONSISTENCY ? Results.DONE : Results.failed(error);
    }

    private String op(long session, Request request, Changes tree) {
        return switch (request) {
            case Request.Create r -> create(session, r, tree);
            case Request.SetData r -> {
                Node node = tree.get(r.path());
                if (node == null || isVersionMismatch(r.version(), node)) {
                    yield versionError(node);
                }
                tree.put(
                        r.path(),
                        new Node(node.version + 1, Results.number(r.data()), node.owner, node.creates, node.kind));
                yield Results.updated(node.version + 1);
            }
            case Request.Delete r -> {
                Node node = tree.get(r.path());
                if (node == null || isVersionMismatch(r.version(), node)) {
                    yield versionError(node);
                }
                if (tree.hasChildren(r.path())) {
                    yield Results.failed(ErrorCode.NOT_EMPTY);
                }
                tree.put(r.path(), null);
                if (node.owner == session && r.version() == Request.ANY_VERSION && isInMinHold(r.path())) {
                    addTombstone(r.path(), tree);
                }
                yield Results.DONE;
            }
            case Request.SetAcl r -> setAcl(session, r.path(), MinHold.requestedBy(r));
            case Request.Check r -> {
                Node node = tree.get(r.path());
                yield node == null || isVersionMismatch(r.version(), node) ? versionError(node) : Results.DONE;
            }
            case Request.Acquire r -> acquire(session, r, tree);
            case Request.TakePermits r -> takePermits(session, r, tree);
            case Request.Multi _,
                    Request.Sync _,
                    Request.Refused _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> Results.DONE; // a sync
        };
    }

    // Locks. Sequence numbers do not overflow in a run, so the last ten characters give the queue order.

    private List<String> children(String parent) {
        List<String> children = new ArrayList<>();
        String prefix = parent + "/";
        for (String path : nodes.tailMap(prefix).keySet()) {
            if (!path.startsWith(prefix)) {
                break;
            }
            if (path.indexOf('/', prefix.length()) < 0) {
                children.add(path);
            }
        }
        return children;
    }

    private static String number(String path) {
        return path.substring(path.length() - 10);
    }

    private static boolean isShared(String path) {
        return path.contains("__READ__");
    }

    /** Returns whether no earlier entry blocks this one. Readers do not block readers. */
    private boolean isGranted(String path) {
        return children(path.substring(0, path.lastIndexOf('/'))).stream()
                .noneMatch(other -> number(other).compareTo(number(path)) < 0 && !(isShared(other) && isShared(path)));
    }

    private boolean isFree(String queue, boolean shared) {
        return children(queue).stream().allMatch(other -> shared && isShared(other));
    }

    private boolean has(long session, String parent, String prefix) {
        return children(parent).stream()
                .anyMatch(path -> path.startsWith(parent + "/" + prefix) && nodes.get(path).owner == session);
    }

    private String acquire(long session, Request.Acquire r, Changes tree) {
        if (r.retried() && r.entries().stream().anyMatch(c -> has(session, c.queue(), c.prefix()))) {
            return Results.DONE;
        }
        List<Request> creates = new ArrayList<>();
        r.entries().forEach(c -> addContainer(creates, c, c.queue()));
        for (Request.NewEntry c : r.entries()) {
            creates.add(new Request.Create(
                    c.queue() + "/" + c.prefix(), c.data(), r.acl(), CreateMode.EPHEMERAL_SEQUENTIAL));
        }
        String result = all(session, creates, tree);
        boolean taken = r.entries().stream().anyMatch(c -> !isFree(c.queue(), isShared(c.prefix())));
        return !result.startsWith("failed") && r.onlyIfFree() && taken ? Results.failed(ErrorCode.NOT_EMPTY) : result;
    }

    /** Adds the missing containers, from the top down. */
    private void addContainer(List<Request> creates, Request.NewEntry entry, String below) {
        int at = creates.size();
        String path = below;
        for (int i = 0; i < entry.containers(); i++) {
            if (!nodes.containsKey(path)) {
                creates.add(at, new Request.Create(path, null, List.of(), CreateMode.CONTAINER));
            }
            path = path.substring(0, path.lastIndexOf('/'));
        }
    }

    private String takePermits(long session, Request.TakePermits r, Changes tree) {
        String queue = r.entry().queue();
        String leases = queue.substring(0, queue.length() - "locks".length()) + "leases";
        String prefix = r.entry().prefix();
        String leasePrefix = prefix.substring(0, prefix.length() - "lock-".length()) + "lease-";
        if (r.retried() && (has(session, queue, prefix) || has(session, leases, leasePrefix))) {
            return Results.DONE;
        }
        Node max = nodes.get(queue.substring(0, queue.length() - "locks".length()) + "max");
        long limit = max == null ? r.initialMax() : max.data;
        boolean free = children(queue).isEmpty() && children(leases).size() + r.count() <= limit;
        if (!free && r.onlyIfFree()) {
            return Results.failed(ErrorCode.NOT_EMPTY);
        }
        List<Request> creates = new ArrayList<>();
        addContainer(creates, r.entry(), free ? leases : queue);
        for (int i = 0; i < (free ? r.count() : 1); i++) {
            String path = free ? leases + "/" + leasePrefix : queue + "/" + prefix;
            creates.add(new Request.Create(path, r.entry().data(), r.acl(), CreateMode.EPHEMERAL_SEQUENTIAL));
        }
        return all(session, creates, tree);
    }

    private String all(long session, List<Request> creates, Changes tree) {
        List<String> results = new ArrayList<>();
        for (Request create : creates) {
            String result = op(session, create, tree);
            if (result.startsWith("failed")) {
                return result;
            }
            results.add(result);
        }
        return results.toString();
    }

    /** Returns whether a leader may delete the znode on its own: a tombstone, or an emptied container. */
    boolean mayTidyUp(String path) {
        Node node = nodes.get(path);
        return node != null
                && (node.kind == NodeKind.TOMBSTONE
                        || (node.kind == NodeKind.CONTAINER
                                && node.creates > 0
                                && children(path).isEmpty()));
    }

    private static boolean isVersionMismatch(int version, Node node) {
        return version != Request.ANY_VERSION && version != node.version;
    }

    private static String versionError(@Nullable Node node) {
        return Results.failed(node == null ? ErrorCode.NO_NODE : ErrorCode.BAD_VERSION);
    }

    private String create(long session, Request.Create r, Changes tree) {
        String parentPath = r.path().substring(0, r.path().lastIndexOf('/'));
        Node parent = tree.get(parentPath);
        if (parent == null) {
            return Results.failed(ErrorCode.NO_NODE);
        }
        String path = r.mode().sequential() ? r.path() + String.format("%010d", parent.creates) : r.path();
        if (tree.get(path) != null && tree.get(path) != ROOT) { // An unused built-in node can be created.
            return Results.failed(ErrorCode.NODE_EXISTS);
        }
        if (parent.owner != 0 || parent.kind == NodeKind.TOMBSTONE) {
            return Results.failed(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        }
        minHoldSinceMs.remove(path); // A late HTTP request can reuse the name of an entry.
        minHoldUntilMs.remove(path);
        tree.put(parentPath, parent.withCreate());
        NodeKind kind = r.mode().kind();
        tree.put(path, new Node(0, Results.number(r.data()), kind == NodeKind.EPHEMERAL ? session : 0, 0, kind));
        return Results.created(path);
    }

    /** The pending changes of one transaction, until it is known whether all of it succeeds. */
    private final class Changes {
        private final Map<String, @Nullable Node> changed = new TreeMap<>();
        private final Map<String, Integer> times = new HashMap<>();

        @Nullable
        Node get(String path) {
            return changed.containsKey(path) ? changed.get(path) : nodes.get(path);
        }

        void put(String path, @Nullable Node node) {
            changed.put(path, node);
            times.merge(path, 1, Integer::sum);
        }

        boolean hasChildren(String path) {
            String prefix = path + "/";
            for (String child : nodes.tailMap(prefix).keySet()) {
                if (!child.startsWith(prefix)) {
                    break;
                }
                if (get(child) != null) {
                    return true;
                }
            }
            for (Map.Entry<String, @Nullable Node> child : changed.entrySet()) {
                if (child.getKey().startsWith(prefix) && child.getValue() != null) {
                    return true;
                }
            }
            return false;
        }

        void commit(long zxid) {
            if (!times.isEmpty()) {
                touched.put(zxid, times);
            }
            changed.forEach((path, node) -> {
                if (node == null) {
                    nodes.remove(path);
                } else {
                    nodes.put(path, node);
                }
                past.computeIfAbsent(path, p -> new TreeMap<>()).put(zxid, node == null ? Results.ABSENT : text(node));
            });
        }
    }
}
