package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.server.zk.codec.ReplyCodec;
import io.latchkey.server.zk.watch.EventType;
import io.latchkey.server.zk.watch.UnrestoredWatches;
import io.latchkey.server.zk.watch.WatchMode;
import io.latchkey.server.zk.watch.WatchTable;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.ZNode;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds and removes watches, and restores those of an earlier connection. */
final class WatchRequestHandler {
    /** Precedes even the znodes of an initial tree. */
    private static final long NOTHING_SEEN = -1;

    private final RequestProcessor processor;
    private final ReplyStream replies;
    private final LocalTreeView view;
    private final WatchTable watches;
    private final UnrestoredWatches unrestored;

    WatchRequestHandler(RequestProcessor processor, ReplyStream replies, ZkLoop loop) {
        this.processor = processor;
        this.replies = replies;
        this.view = loop.view();
        this.watches = loop.watches;
        this.unrestored = loop.server.unrestoredWatches;
    }

    void addWatch(int xid, ClientRequest.AddWatch r) {
        ErrorCode problem = watches.admissionError(
                r.path(), processor, WatchTable.isLockNode(view.tree().node(r.path())));
        if (problem != null) {
            processor.logWatchLimit();
            answer(xid, problem);
            return;
        }
        watches.addPersistent(r.path(), processor, r.mode());
        long zxid = view.tree().zxid();
        // An error code, which clients read even on success.
        replies.respond(zxid, out -> out.count(xid, zxid, 0));
    }

    void checkWatches(int xid, ClientRequest.CheckWatches r) {
        boolean known = watches.has(r.path(), processor, r.selection());
        answer(xid, known ? ErrorCode.OK : ErrorCode.NO_WATCHER);
    }

    void removeWatches(int xid, ClientRequest.RemoveWatches r) {
        boolean known = watches.remove(r.path(), processor, r.selection());
        answer(xid, known ? ErrorCode.OK : ErrorCode.NO_WATCHER);
    }

    /** Fires the watches whose events the client missed, and re-registers the others. */
    void setWatches(int xid, ClientRequest.SetWatches r) {
        // A persistent watch is a data watch and a child watch.
        List<List<String>> lists =
                List.of(r.data(), r.exist(), r.child(), r.persistent(), r.persistent(), r.recursive());
        long count = lists.stream().mapToLong(List::size).sum();
        long pathLengths =
                lists.stream().flatMap(List::stream).mapToLong(String::length).sum();
        // Watches are restored together, so a lock holder or waiter needs all of them to continue.
        boolean forLocks = SessionBinding.clientEphemeralCount(view.tree(), processor.sessionId()) > 0
                || lists.stream()
                        .flatMap(List::stream)
                        .allMatch(path -> WatchTable.isLockNode(view.tree().node(path)));
        if (!watches.hasCapacity(processor, count, pathLengths, forLocks)) {
            // Clients split a long list into several requests.
            IntSummaryStatistics restored =
                    watches.pathsOf(processor).mapToInt(String::length).summaryStatistics();
            unrestored.add(
                    processor.sessionId(),
                    new UnrestoredWatches.Demand(
                            restored.getCount() + count,
                            restored.getSum() + pathLengths,
                            forLocks,
                            view.tree().zxid()));
            processor.logWatchLimit();
            answer(xid, ErrorCode.THROTTLED);
            processor.closeAfterReplies("the watches exceed the limit of the connection or the server");
            return;
        }
        // A client that saw different data may have missed anything.
        long seenZxid =
                RestoreMarker.invalidatesSession(view.tree(), r.relativeZxid()) ? NOTHING_SEEN : r.relativeZxid();
        for (String path : r.data()) {
            setNodeWatch(path, seenZxid);
        }
        for (String path : r.exist()) {
            setExistWatch(path);
        }
        for (String path : r.child()) {
            setChildWatch(path, seenZxid);
        }
        setPersistent(r.persistent(), WatchMode.PERSISTENT);
        setPersistent(r.recursive(), WatchMode.RECURSIVE);
        answer(xid, ErrorCode.OK);
    }

    private void setNodeWatch(String path, long seenZxid) {
        ZNode node = view.tree().node(path);
        if (isHidden(path)
                || (node != null
                        && (node.stat().mzxid() <= seenZxid || !processor.canSeeEvent(EventType.DATA, path)))) {
            watches.addNodeWatch(path, processor);
        } else {
            fireMissed(node, path, EventType.DATA);
        }
    }

    private void setExistWatch(String path) {
        ZNode node = view.tree().node(path);
        if (node != null && !isHidden(path)) {
            fireMissed(node, path, EventType.CREATED);
        } else {
            watches.addNodeWatch(path, processor);
        }
    }

    private void setChildWatch(String path, long seenZxid) {
        ZNode node = view.tree().node(path);
        if (isHidden(path) || (node != null && node.stat().pzxid() <= seenZxid)) {
            watches.addChildWatch(path, processor);
        } else {
            fireMissed(node, path, EventType.CHILDREN);
        }
    }

    /** A watch on a hidden znode stays registered, because the client may regain its permission. */
    private boolean isHidden(String path) {
        return !processor.canSeeEvent(EventType.DELETED, path);
    }

    private void setPersistent(List<String> paths, WatchMode mode) {
        for (String path : paths) {
            watches.addPersistent(path, processor, mode);
        }
    }

    private void fireMissed(@Nullable ZNode node, String path, EventType type) {
        EventType happened = node == null ? EventType.DELETED : type;
        processor.sendEvent(happened, path, ReplyCodec.NO_ZXID, node == null ? null : node.acl());
    }

    private void answer(int xid, ErrorCode err) {
        replies.respond(xid, view.tree().zxid(), err);
    }
}
