package io.latchkey.server.lock;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.TraceLogContext;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Force-releases lock queue entries and records who did so and why. The deletion and its record are one transaction.
 * The latest {@link #RETAINED_MAX} records are retained in the replicated tree. Confined to one event loop.
 */
public record ForcedReleases(LocalTreeView view) {
    /** The parent znode of the records. */
    public static final String PATH = ReservedPath.FORCED_RELEASES;

    /** The path prefix of the records. */
    static final String PATH_PREFIX = PATH + "/";
    /** The number of records retained per kind. */
    public static final int RETAINED_MAX = 1_000;

    private static final Logger log = LoggerFactory.getLogger(ForcedReleases.class);
    private static final List<Acl> READ_ONLY = List.of(new Acl(Acl.READ, Id.ANYONE));
    /**
     * The maximum number of attempts. An attempt is retried after a concurrent forced release or an update by the
     * holder.
     */
    private static final int ATTEMPTS_MAX = 20;

    /**
     * A request to force-release an entry.
     *
     * @param path the lock's path
     * @param entry the entry's znode name
     * @param token the entry's czxid, which is its fencing token; a different entry with the same name is left alone
     * @param author the requester's declared name
     * @param from the requester's address
     */
    public record ReleaseRequest(String path, String entry, long token, String author, String from, String reason) {}

    /** Thrown if the entry was released, was lost or never existed. */
    public static final class NoSuchEntryException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private NoSuchEntryException(String message) {
            super(message, null, false, false);
        }
    }

    /** Thrown if a waiter was to be removed, but the entry holds the lock. */
    public static final class NotWaitingException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private NotWaitingException(String message) {
            super(message, null, false, false);
        }
    }

    /**
     * Force-releases the entry, or removes it from the queue if it is waiting.
     *
     * @param waiterOnly whether to fail with {@link NotWaitingException} if the entry holds the lock
     * @param caller the requester; must be trusted
     * @return a future completed on the event loop; fails with {@link NoSuchEntryException}, {@link
     *     io.latchkey.server.replica.NotServingException}, {@link io.latchkey.server.replica.ReadOnlyException} or
     *     {@link io.latchkey.server.replica.OverloadedException}
     */
    public Future<ForcedRelease.Completed> perform(ReleaseRequest order, boolean waiterOnly, Caller caller) {
        TraceLogContext trace = TraceLogContext.current();
        view.catchUp();
        return attempt(order, waiterOnly, caller, view.tree(), 1)
                .onSuccess(done -> trace.runWith(() -> log(done.what())));
    }

    private Future<ForcedRelease.Completed> attempt(
            ReleaseRequest order, boolean waiterOnly, Caller caller, DataTree tree, int round) {
        String entry = ZPath.child(order.path(), order.entry());
        boolean possible = order.entry().indexOf('/') < 0 && EntryName.parse(order.entry()) != null;
        ZNode node = possible ? tree.node(entry) : null;
        if (node == null || node.czxid() != order.token() || !EntryQueue.isEntry(entry, node.kind())) {
            // This server may lag behind the one that listed the entry.
            return round > 1
                    ? Future.failedFuture(new NoSuchEntryException("the entry with fencing token " + order.token()
                            + " is no longer in the queue of " + order.path() + "; nothing was changed"))
                    : view.sync().compose(synced -> attempt(order, waiterOnly, caller, synced, round + 1));
        }
        EntryQueue queue = tree.queue(order.path());
        String latch = LeaderLatches.latchBefore(tree, order.path(), order.entry());
        boolean held = latch == null && queue.isGranted(order.entry());
        if (held && waiterOnly) {
            return Future.failedFuture(new NotWaitingException("the entry with fencing token " + order.token()
                    + " is not waiting; it holds the lock " + order.path() + ", so nothing was changed"));
        }
        ForcedRelease record = new ForcedRelease(
                order, node.owner(), LockInspector.entry(order.entry(), node).owner(), held);
        Request.Create kept =
                new Request.Create(PATH_PREFIX, record.encode(), READ_ONLY, CreateMode.PERSISTENT_SEQUENTIAL);
        List<Request> ops = new ArrayList<>();
        if (!held) {
            // Fails the transaction if the waiter acquires the lock first, so that the next attempt sees a holder.
            String blocker = latch != null ? latch : blocker(queue, order.entry());
            ops.add(new Request.Check(ZPath.child(order.path(), blocker), Request.ANY_VERSION));
        }
        ops.addAll(deletion(tree, entry, node, kept).ops());
        return view.submit(new Submission(0, 0, caller, null, new Request.Multi(ops)))
                .compose(committed -> {
                    ErrorCode error = committed.result().error();
                    if (error == ErrorCode.OK) {
                        return Future.succeededFuture(new ForcedRelease.Completed(
                                record, committed.zxid(), committed.txn().timeMs()));
                    } else if (round >= ATTEMPTS_MAX) {
                        return Future.failedFuture(
                                new IllegalStateException("the forced release was rejected with " + error));
                    }
                    return attempt(order, waiterOnly, caller, committed.tree(), round + 1);
                });
    }

    /** Returns the closest preceding entry that keeps a waiter from acquiring the lock. */
    private static String blocker(EntryQueue queue, String waiter) {
        List<String> names = queue.names();
        boolean shared = isShared(waiter);
        int i = names.indexOf(waiter) - 1;
        while (shared && isShared(names.get(i))) {
            i--;
        }
        return names.get(i);
    }

    private static boolean isShared(String name) {
        EntryName entry = EntryName.parse(name);
        return entry != null && entry.shared();
    }

    /** Returns a request that deletes an entry and adds the record to those of its kind. */
    static Request.Multi deletion(DataTree tree, String entry, ZNode node, Request.Create record) {
        String folder = ZPath.parent(record.path());
        List<Request> ops = new ArrayList<>();
        if (tree.node(folder) == null) {
            ops.add(new Request.Create(folder, null, READ_ONLY, CreateMode.PERSISTENT));
        }
        ops.add(new Request.Delete(entry, node.stat().version()));
        ops.add(record);
        List<String> kept = names(tree, folder);
        for (String oldest : kept.subList(0, Math.max(0, kept.size() + 1 - RETAINED_MAX))) {
            ops.add(new Request.Delete(ZPath.child(folder, oldest), Request.ANY_VERSION));
        }
        return new Request.Multi(ops);
    }

    private static void log(ForcedRelease record) {
        log.warn(
                "forced release: lock {} entry {} token {} session 0x{} owner '{}' {}, by '{}' from {}: '{}'",
                printable(record.order().path()),
                printable(record.order().entry()),
                record.order().token(),
                Long.toHexString(record.session()),
                printable(record.owner()),
                record.held() ? "(holder)" : "(waiter)",
                printable(record.order().author()),
                record.order().from(),
                printable(record.order().reason()));
    }

    /** Sanitizes untrusted text so that it cannot start a new log line. */
    static String printable(String text) {
        return text.replaceAll("[\\p{Cntrl}\\p{Cf}\\u2028\\u2029]", " ");
    }

    /** Returns the records, newest first. Thread-safe. */
    public static List<ForcedRelease.Completed> newest(DataTree tree, int limit) {
        List<String> names = names(tree, PATH);
        Collections.reverse(names);
        List<ForcedRelease.Completed> records = new ArrayList<>();
        for (String name : names.subList(0, Math.min(limit, names.size()))) {
            ZNode node = tree.node(PATH_PREFIX + name);
            ForcedRelease what = node == null ? null : ForcedRelease.decode(node.data());
            if (node != null && what != null) {
                records.add(new ForcedRelease.Completed(
                        what, node.czxid(), node.stat().ctime()));
            }
        }
        return records;
    }

    /** Returns the names of all records, oldest first. */
    private static List<String> names(DataTree tree, String folder) {
        ZNode parent = tree.node(folder);
        List<String> names = parent == null ? new ArrayList<>() : new ArrayList<>(parent.childNames());
        Collections.sort(names);
        return names;
    }
}
