package io.latchkey.migration.zookeeper.live;

import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.TreeCopyRequest;
import io.latchkey.client.internal.session.TreeCopyRequest.Grant;
import io.latchkey.client.internal.session.TreeCopyRequest.Listing;
import io.latchkey.client.internal.session.TreeCopyRequest.WholeNode;
import io.latchkey.client.internal.session.TreeCopyRequest.WholeStat;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes each node of the target the same as the source's, whenever it may have changed. If nodes come and go meanwhile,
 * it reads them again. Ephemerals are left out, since they belong to sessions of the source.
 */
final class TreeReplicator {
    /** How many nodes are read at the same time. */
    private static final int BUSY_MAX = 500;

    /** If more writes than this wait for the target's answer, no more nodes are read. */
    private static final int WRITES_OPEN_MAX = 2_000;

    private static final Copied UNKNOWN = new Copied(-1, -1, -1, -1);

    final EnsembleConnection source;
    final EnsembleConnection target;
    final CopyProblems problems;
    final Map<String, Copied> copied = new HashMap<>();
    private final Map<String, Set<String>> children = new HashMap<>();
    private final Set<String> ephemerals = new HashSet<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private final Set<String> busy = new HashSet<>();
    private final Set<String> again = new HashSet<>();
    private @Nullable Watcher oneShot;
    private long writes;

    /** The Stat of a node when it was copied. */
    record Copied(long czxid, long mzxid, long pzxid, int aversion) {
        static Copied of(WholeStat stat) {
            return new Copied(stat.czxid(), stat.mzxid(), stat.pzxid(), stat.aversion());
        }
    }

    TreeReplicator(EnsembleConnection source, EnsembleConnection target, CopyProblems problems) {
        this.source = source;
        this.target = target;
        this.problems = problems;
    }

    /** For a source that can't watch a whole tree: watches each node by itself, also those that are copied already. */
    void watchEachNode() {
        oneShot = source.watcher(this::changed);
        copied.replaceAll((path, was) -> new Copied(was.czxid(), was.mzxid(), -1, was.aversion())); // list it again
        List.copyOf(copied.keySet()).forEach(this::changed);
    }

    /** Names of the copied children. */
    Set<String> childrenOf(String path) {
        return children.getOrDefault(path, Set.of());
    }

    int ephemeralCount() {
        return ephemerals.size();
    }

    /** How often the target was changed. */
    long writes() {
        return writes;
    }

    /** Whether all known changes are copied. */
    boolean idle() {
        return changed.isEmpty() && busy.isEmpty() && source.open() == 0 && target.open() == 0;
    }

    void changed(String path) {
        if (!SpecialNodes.isLeftOut(path)) {
            changed.add(path);
            advance();
        }
    }

    /** The target has lost a node that was copied: copies it again. */
    void lost(String path) {
        forget(path);
        changed(path);
    }

    /** Copies a node again that one of both sides has refused. */
    void retry(String path, EnsembleConnection refusing) {
        if (copied.containsKey(path)) {
            lost(path);
            return;
        }
        if (refusing == target) {
            copied.put(path, UNKNOWN); // the target may still have it, so it is to be deleted if the source has none
        }
        changed(path);
    }

    private void forget(String path) {
        copied.remove(path);
        Set<String> beside = children.get(ZPath.parent(path));
        if (beside != null) {
            beside.remove(ZPath.name(path));
        }
    }

    private void advance() {
        while (busy.size() < BUSY_MAX && target.open() < WRITES_OPEN_MAX && !changed.isEmpty()) {
            String path = changed.iterator().next();
            changed.remove(path);
            String parent = ZPath.parent(path);
            if (busy.contains(path)) {
                again.add(path);
            } else if (!path.equals(ZPath.ROOT) && !copied.containsKey(parent)) {
                waitFor(parent);
            } else {
                busy.add(path);
                source.ask(TreeCopyRequest.readWhole(path, oneShot), outcome -> read(path, outcome));
            }
        }
    }

    /** Copies the parent first: that finds its children, this node too. */
    private void waitFor(String parent) {
        if (busy.contains(parent)) {
            again.add(parent);
        } else {
            changed.add(parent);
        }
    }

    private void done(String path) {
        busy.remove(path);
        if (again.remove(path)) {
            changed.add(path);
        }
        advance();
    }

    private void read(String path, RequestResult<WholeNode> outcome) {
        if (outcome.code() != ResultCode.OK) {
            if (outcome.code() == ResultCode.NO_NODE) {
                ephemerals.remove(path);
                remove(path);
            } else {
                problems.add(source, path, outcome.code());
            }
            done(path);
            return;
        }
        WholeNode node = outcome.get();
        Copied was = copied.get(path);
        if (SpecialNodes.isSession(node.stat().ephemeralOwner())) {
            ephemerals.add(path);
            remove(path);
            done(path);
            return;
        }
        ephemerals.remove(path);
        if (was != null && was.czxid() != node.stat().czxid()) {
            remove(path);
            was = null;
        }
        if (was == null || was.aversion() != node.stat().aversion()) {
            Copied before = was;
            source.ask(TreeCopyRequest.readAcl(path), acl -> readAcl(path, node, before, acl));
        } else {
            write(path, node, was, null);
        }
    }

    private void readAcl(String path, WholeNode node, @Nullable Copied was, RequestResult<List<Grant>> acl) {
        if (acl.code() == ResultCode.OK && !SpecialNodes.isMasked(acl.get())) {
            write(path, node, was, acl.get());
            return;
        }
        if (acl.code() == ResultCode.NO_NODE) {
            changed.add(path);
        } else {
            problems.add(source, path, ResultCode.NO_AUTH);
        }
        done(path);
    }

    /** @param acl null if it has not changed */
    private void write(String path, WholeNode node, @Nullable Copied was, @Nullable List<Grant> acl) {
        WholeStat stat = node.stat();
        copied.put(path, Copied.of(stat));
        if (was == null) {
            if (!path.equals(ZPath.ROOT)) {
                children.computeIfAbsent(ZPath.parent(path), parent -> new HashSet<>())
                        .add(ZPath.name(path));
            }
            make(path, node, acl == null ? List.of() : acl);
        } else {
            if (was.mzxid() != stat.mzxid()) {
                writeData(path, node);
            }
            if (acl != null) {
                writeAcl(path, acl);
            }
        }
        boolean mayHaveChildren = was == null ? stat.children() > 0 || oneShot != null : was.pzxid() != stat.pzxid();
        if (mayHaveChildren) {
            source.ask(TreeCopyRequest.readListing(path, oneShot), listing -> list(path, listing));
        } else {
            done(path);
        }
    }

    private void make(String path, WholeNode node, List<Grant> acl) {
        if (SpecialNodes.isGiven(path)) {
            if (node.stat().mzxid() != 0) {
                writeData(path, node);
            }
            if (node.stat().aversion() != 0) {
                writeAcl(path, acl);
            }
            return;
        }
        writes++;
        target.ask(TreeCopyRequest.makeNode(path, node.data(), acl), made -> {
            // the node exists already: from before, or from a request whose answer was lost
            if (made.code() == ResultCode.NODE_EXISTS) {
                writeData(path, node);
                writeAcl(path, acl);
            } else {
                checkWritten(path, made.code());
            }
        });
    }

    private void writeData(String path, WholeNode node) {
        writes++;
        target.ask(ZkRequest.writeNode(path, node.data(), -1), written -> checkWritten(path, written.code()));
    }

    private void writeAcl(String path, List<Grant> acl) {
        writes++;
        target.ask(TreeCopyRequest.writeAcl(path, acl), written -> checkWritten(path, written.code()));
    }

    private void checkWritten(String path, ResultCode code) {
        if (code == ResultCode.NO_NODE) { // the node or its parent has gone meanwhile
            lost(path);
        } else if (code != ResultCode.OK) {
            problems.add(target, path, code);
        }
        advance();
    }

    private void list(String path, RequestResult<Listing> outcome) {
        if (outcome.code() == ResultCode.OK) {
            Listing listing = outcome.get();
            copied.computeIfPresent(
                    path,
                    (p, c) -> new Copied(c.czxid(), c.mzxid(), listing.stat().pzxid(), c.aversion()));
            Set<String> names = new HashSet<>(listing.names());
            Set<String> known = childrenOf(path);
            for (String gone :
                    known.stream().filter(name -> !names.contains(name)).toList()) {
                remove(ZPath.child(path, gone));
            }
            for (String name : names) {
                String child = ZPath.child(path, name);
                if (!known.contains(name) && !ephemerals.contains(child) && !SpecialNodes.isLeftOut(child)) {
                    changed.add(child);
                }
            }
        } else if (outcome.code() == ResultCode.NO_NODE) {
            changed.add(path);
        } else {
            problems.add(source, path, outcome.code());
        }
        done(path);
    }

    /** Removes a node and everything below it. */
    private void remove(String path) {
        if (!copied.containsKey(path) || SpecialNodes.isGiven(path)) {
            return;
        }
        for (String name : new ArrayList<>(childrenOf(path))) {
            remove(ZPath.child(path, name));
        }
        children.remove(path);
        forget(path);
        writes++;
        target.ask(
                ZkRequest.deleteNode(path, -1),
                deleted -> checkWritten(path, deleted.code() == ResultCode.NO_NODE ? ResultCode.OK : deleted.code()));
    }

    /** Knows which nodes need a special treatment. */
    static final class SpecialNodes {
        private static final long CONTAINER = Long.MIN_VALUE;
        private static final long TTL_KIND = 0xffL << 56;

        private SpecialNodes() {}

        /** Whether each ensemble has this node for itself, so that it is not copied. */
        static boolean isLeftOut(String path) {
            return ZPath.isAtOrBelow(path, "/latchkey") || path.equals("/zookeeper/config");
        }

        /** Whether each tree has this node from the start. */
        static boolean isGiven(String path) {
            return path.equals("/") || path.equals("/zookeeper") || path.equals("/zookeeper/quota");
        }

        /** Whether the servers count the data of this node themselves. */
        static boolean isCounted(String path) {
            return path.startsWith("/zookeeper/") && path.endsWith("/zookeeper_stats");
        }

        /**
         * Whether the owner of a node is a session, so that the node is ephemeral. In some versions, the owner tells
         * that the node is a container or has a time to live.
         */
        static boolean isSession(long ephemeralOwner) {
            return ephemeralOwner != 0 && ephemeralOwner != CONTAINER && (ephemeralOwner & TTL_KIND) != TTL_KIND;
        }

        /** Whether the server has hidden hashes of passwords: it does so for everybody who may not change the ACL. */
        static boolean isMasked(List<Grant> acl) {
            return acl.stream()
                    .anyMatch(grant ->
                            grant.scheme().equals("digest") && grant.id().endsWith(":x"));
        }
    }
}
