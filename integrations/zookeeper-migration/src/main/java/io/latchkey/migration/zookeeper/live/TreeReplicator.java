package io.latchkey.migration.zookeeper.live;

import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.TreeCopyRequest;
import io.latchkey.client.internal.session.TreeCopyRequest.AclEntry;
import io.latchkey.client.internal.session.TreeCopyRequest.FullNode;
import io.latchkey.client.internal.session.TreeCopyRequest.FullStat;
import io.latchkey.client.internal.session.TreeCopyRequest.Listing;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Copies each znode from the source to the target whenever it may have changed, rereading znodes that are created or
 * deleted concurrently. Ephemeral znodes are skipped, because they belong to the source's sessions.
 */
final class TreeReplicator {
    /** The number of znodes read concurrently. */
    private static final int CONCURRENT_READS_MAX = 500;

    /** Reading pauses while more writes than this are outstanding on the target. */
    private static final int OUTSTANDING_WRITES_MAX = 2_000;

    private static final CopiedStat UNKNOWN = new CopiedStat(-1, -1, -1, -1);

    final EnsembleConnection source;
    final EnsembleConnection target;
    final CopyProblems problems;
    /** In the order of copying, so that a comparison recopies a missing parent before its children. */
    final Map<String, CopiedStat> copied = new LinkedHashMap<>();

    private final Map<String, Set<String>> children = new HashMap<>();
    private final Set<String> ephemerals = new HashSet<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private final Set<String> busy = new HashSet<>();
    private final Set<String> again = new HashSet<>();
    private @Nullable Watcher oneShot;
    private long writes;

    /** The Stat of a znode when it was copied. */
    record CopiedStat(long czxid, long mzxid, long pzxid, int aversion) {
        static CopiedStat of(FullStat stat) {
            return new CopiedStat(stat.czxid(), stat.mzxid(), stat.pzxid(), stat.aversion());
        }
    }

    TreeReplicator(EnsembleConnection source, EnsembleConnection target, CopyProblems problems) {
        this.source = source;
        this.target = target;
        this.problems = problems;
    }

    /** Watches every znode individually, including those already copied, for a source without recursive watches. */
    void watchEachNode() {
        oneShot = source.watcher(this::changed);
        copied.replaceAll((path, was) ->
                new CopiedStat(was.czxid(), was.mzxid(), -1, was.aversion())); // Force the children to be listed again.
        List.copyOf(copied.keySet()).forEach(this::changed);
    }

    /** Returns the names of the copied children. */
    Set<String> childrenOf(String path) {
        return children.getOrDefault(path, Set.of());
    }

    /** Finds the persistent znodes that replaced an ephemeral one while events were lost. */
    void rereadEphemerals() {
        List.copyOf(ephemerals).forEach(this::changed);
    }

    int ephemeralCount() {
        return ephemerals.size();
    }

    /** Returns the number of writes to the target. */
    long writes() {
        return writes;
    }

    /** Returns whether all known changes have been copied. */
    boolean isIdle() {
        return changed.isEmpty() && busy.isEmpty() && source.outstanding() == 0 && target.outstanding() == 0;
    }

    void changed(String path) {
        if (!SpecialNodes.isExcluded(path)) {
            changed.add(path);
            advance();
        }
    }

    /** Recopies a znode that is missing from the target. */
    void recopy(String path) {
        forget(path);
        changed(path);
    }

    /** Recopies data that differs on the target. */
    void recopyData(String path) {
        invalidate(path, was -> new CopiedStat(was.czxid(), -1, was.pzxid(), was.aversion()));
    }

    /** Recopies an ACL that differs on the target. */
    void recopyAcl(String path) {
        invalidate(path, was -> new CopiedStat(was.czxid(), was.mzxid(), was.pzxid(), -1));
    }

    private void invalidate(String path, UnaryOperator<CopiedStat> change) {
        writes++; // A read in flight can overwrite the Stat, so the difference itself must require another comparison.
        copied.computeIfPresent(path, (p, was) -> change.apply(was));
        changed(path);
    }

    /** Recopies a znode that either side rejected. */
    void retry(String path, EnsembleConnection refusing) {
        if (copied.containsKey(path)) {
            recopy(path);
            return;
        }
        if (refusing == target) {
            copied.put(path, UNKNOWN); // The target may still have it, so delete it there if the source does not.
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
        while (busy.size() < CONCURRENT_READS_MAX
                && target.outstanding() < OUTSTANDING_WRITES_MAX
                && !changed.isEmpty()) {
            String path = changed.iterator().next();
            changed.remove(path);
            String parent = ZPath.parent(path);
            if (busy.contains(path)) {
                again.add(path);
            } else if (!path.equals(ZPath.ROOT) && !copied.containsKey(parent)) {
                copyParentFirst(parent);
            } else {
                busy.add(path);
                source.send(TreeCopyRequest.readFullNode(path, oneShot), outcome -> read(path, outcome));
            }
        }
    }

    /** Copies the parent first, which discovers this znode among its children. */
    private void copyParentFirst(String parent) {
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

    private void read(String path, RequestResult<FullNode> outcome) {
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
        FullNode node = outcome.get();
        CopiedStat was = copied.get(path);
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
            CopiedStat before = was;
            source.send(TreeCopyRequest.readAcl(path), acl -> readAcl(path, node, before, acl));
        } else {
            write(path, node, was, null);
        }
    }

    private void readAcl(String path, FullNode node, @Nullable CopiedStat was, RequestResult<List<AclEntry>> acl) {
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

    /** @param acl null if it is unchanged */
    private void write(String path, FullNode node, @Nullable CopiedStat was, @Nullable List<AclEntry> acl) {
        FullStat stat = node.stat();
        copied.put(path, CopiedStat.of(stat));
        problems.compatibility.checkZnode(path, length(node));
        for (AclEntry entry : acl == null ? List.<AclEntry>of() : acl) {
            problems.compatibility.checkAcl(path, entry.scheme(), entry.id());
        }
        if (was == null) {
            if (!path.equals(ZPath.ROOT)) {
                children.computeIfAbsent(ZPath.parent(path), parent -> new HashSet<>())
                        .add(ZPath.name(path));
            }
            create(path, node, acl == null ? List.of() : acl);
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
            source.send(TreeCopyRequest.readListing(path, oneShot), listing -> list(path, listing));
        } else {
            done(path);
        }
    }

    private void create(String path, FullNode node, List<AclEntry> acl) {
        if (SpecialNodes.isBuiltIn(path)) {
            if (node.stat().mzxid() != 0) {
                writeData(path, node);
            }
            // The root of a chroot is an ordinary znode, which can have any ACL from its creation.
            if (node.stat().aversion() != 0 || node.stat().czxid() != 0) {
                writeAcl(path, acl);
            }
            return;
        }
        writes++;
        target.sendWrite(
                TreeCopyRequest.createPersistent(path, node.data(), acl), path.length() + length(node), created -> {
                    // The znode already exists, from earlier or from a request whose response was lost.
                    if (created.code() == ResultCode.NODE_EXISTS) {
                        writeData(path, node);
                        writeAcl(path, acl);
                    } else {
                        checkWritten(path, created.code());
                    }
                });
    }

    private void writeData(String path, FullNode node) {
        writes++;
        target.sendWrite(
                ZkRequest.writeNode(path, node.data(), -1),
                path.length() + length(node),
                written -> checkWritten(path, written.code()));
    }

    private static int length(FullNode node) {
        byte[] data = node.data();
        return data == null ? 0 : data.length;
    }

    private void writeAcl(String path, List<AclEntry> acl) {
        writes++;
        target.send(TreeCopyRequest.writeAcl(path, acl), written -> checkWritten(path, written.code()));
    }

    private void checkWritten(String path, ResultCode code) {
        if (code == ResultCode.NO_NODE) { // The znode or its parent was deleted concurrently, or never created.
            if (!problems.hasAncestorOf(path)) { // Otherwise the next comparison retries it after that ancestor.
                recopy(path);
            }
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
                    (p, c) ->
                            new CopiedStat(c.czxid(), c.mzxid(), listing.stat().pzxid(), c.aversion()));
            Set<String> names = new HashSet<>(listing.names());
            Set<String> known = childrenOf(path);
            for (String gone :
                    known.stream().filter(name -> !names.contains(name)).toList()) {
                remove(ZPath.child(path, gone));
            }
            for (String name : names) {
                String child = ZPath.child(path, name);
                if (!known.contains(name) && !ephemerals.contains(child) && !SpecialNodes.isExcluded(child)) {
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

    /** Deletes a znode and its descendants. */
    private void remove(String path) {
        if (!copied.containsKey(path) || SpecialNodes.isBuiltIn(path)) {
            return;
        }
        for (String name : new ArrayList<>(childrenOf(path))) {
            remove(ZPath.child(path, name));
        }
        children.remove(path);
        forget(path);
        writes++;
        target.send(
                ZkRequest.deleteNode(path, -1),
                deleted -> checkWritten(path, deleted.code() == ResultCode.NO_NODE ? ResultCode.OK : deleted.code()));
    }
}
