package io.latchkey.server.lock;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.TraceLogContext;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Force-releases lock queue entries and records who did so and why. The deletion and its record are one transaction.
 * An entry whose client would not notice its deletion is released by closing its session, and recorded afterwards.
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

    /**
     * The requester.
     *
     * @param caller must be trusted
     * @param authorizeClosing throws unless the requester may close the session with this ID
     */
    public record Requester(Caller caller, LongConsumer authorizeClosing) {}

    /** @param otherHolders the number of holders that held the lock together with the entry, and still hold it */
    public record Outcome(ForcedRelease.Completed done, boolean sessionClosed, long otherHolders) {}

    /** The entry to release, in the lock as it was before. */
    private record Target(ReleaseRequest order, LockQueue lock, LockQueueEntry entry) {
        boolean held() {
            return lock.holders().contains(entry);
        }

        boolean closesSession() {
            return LockQueueEntry.closesSession(entry.name(), entry.session());
        }

        ForcedRelease record() {
            return new ForcedRelease(order, entry.session(), entry.owner(), held());
        }

        Request.Create createRecord() {
            return new Request.Create(PATH_PREFIX, record().encode(), READ_ONLY, CreateMode.PERSISTENT_SEQUENTIAL);
        }
    }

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
     * @return a future completed on the event loop; fails with {@link NoSuchEntryException}, {@link
     *     io.latchkey.server.replica.NotServingException}, {@link io.latchkey.server.replica.ReadOnlyException} or
     *     {@link io.latchkey.server.replica.OverloadedException}
     */
    public Future<Outcome> perform(ReleaseRequest order, boolean waiterOnly, Requester by) {
        TraceLogContext trace = TraceLogContext.current();
        view.catchUp();
        return attempt(order, waiterOnly, by, view.tree(), 1)
                .onSuccess(outcome -> trace.runWith(() -> log(outcome.done().what())));
    }

    private Future<Outcome> attempt(ReleaseRequest order, boolean waiterOnly, Requester by, DataTree tree, int round) {
        Target target = find(tree, order);
        if (target == null) {
            // This server may lag behind the one that listed the entry.
            return round > 1
                    ? Future.failedFuture(new NoSuchEntryException("the entry with fencing token " + order.token()
                            + " is no longer in the queue of " + order.path() + "; nothing was changed"))
                    : view.sync().compose(synced -> attempt(order, waiterOnly, by, synced, round + 1));
        }
        if (target.held() && waiterOnly) {
            return Future.failedFuture(new NotWaitingException("the entry with fencing token " + order.token()
                    + " is not waiting; it holds the lock " + order.path() + ", so nothing was changed"));
        }
        Function<DataTree, Future<Outcome>> retry = newer -> attempt(order, waiterOnly, by, newer, round + 1);
        if (!target.closesSession()) {
            return commit(
                    by, null, new Request.Multi(removal(tree, target)), round, retry, done -> outcome(target, done));
        }
        // A multi cannot close a session. In this order, a failure in between loses the record but not the
        // notification.
        by.authorizeClosing().accept(target.entry().session());
        Request expire = new Request.ExpireSession(target.entry().session());
        Note note = new Note(order.author(), order.reason(), 0);
        return commit(by, note, expire, round, retry, closed -> record(target, by, closed.tree(), 1));
    }

    private Future<Outcome> record(Target target, Requester by, DataTree tree, int round) {
        return commit(
                by,
                null,
                new Request.Multi(appending(tree, target.createRecord())),
                round,
                newer -> record(target, by, newer, round + 1),
                done -> outcome(target, done));
    }

    /** Submits a request, and continues with {@code retry} if a concurrent change made it fail. */
    private Future<Outcome> commit(
            Requester by,
            @Nullable Note note,
            Request request,
            int round,
            Function<DataTree, Future<Outcome>> retry,
            Function<Committed, Future<Outcome>> then) {
        return view.submit(new Submission(0, 0, by.caller(), note, request)).compose(committed -> {
            ErrorCode error = committed.result().error();
            if (error == ErrorCode.OK) {
                return then.apply(committed);
            }
            return round < ATTEMPTS_MAX
                    ? retry.apply(committed.tree())
                    : Future.failedFuture(new IllegalStateException("the forced release was rejected with " + error));
        });
    }

    private static @Nullable Target find(DataTree tree, ReleaseRequest order) {
        return LockInspector.allAt(tree, order.path(), LockInspector.ALL_ENTRIES).stream()
                .flatMap(lock -> lock.entries()
                        .filter(entry -> entry.name().equals(order.entry()) && entry.token() == order.token())
                        .map(entry -> new Target(order, lock, entry)))
                .findFirst()
                .orElse(null);
    }

    private static Future<Outcome> outcome(Target target, Committed committed) {
        Set<LockQueueEntry> before = Set.copyOf(target.lock().holders());
        long others = LockInspector.allAt(committed.tree(), target.lock().path(), LockInspector.ALL_ENTRIES).stream()
                .flatMap(lock -> lock.holders().stream())
                .filter(before::contains)
                .map(LockQueueEntry::token)
                .distinct()
                .count();
        ForcedRelease.Completed done = new ForcedRelease.Completed(
                target.record(), committed.zxid(), committed.txn().timeMs());
        return Future.succeededFuture(new Outcome(done, target.closesSession(), others));
    }

    /** Returns the operations that delete the entry and record it. */
    private static List<Request> removal(DataTree tree, Target target) {
        String path = target.lock().path();
        String name = target.entry().name();
        List<Request> ops = new ArrayList<>();
        SemaphoreLayout semaphore = target.lock().kind() == QueueType.SEMAPHORE ? SemaphoreLayout.at(tree, path) : null;
        if (semaphore != null && target.held()) {
            // The permits of one acquisition share its token.
            target.lock().holders().stream()
                    .filter(permit -> permit.token() == target.entry().token())
                    .forEach(permit -> ops.add(deletion(tree, semaphore.permits(), permit.name())));
        } else if (semaphore != null) {
            ops.add(deletion(tree, semaphore.queue(), name));
        } else {
            if (!target.held()) {
                // Fails the transaction if the waiter acquires the lock first, so that the next attempt sees a holder.
                String latch = LeaderLatches.latchBefore(tree, path, name);
                String blocker = latch != null ? latch : blocker(tree.queue(path), name);
                ops.add(new Request.Check(ZPath.child(path, blocker), Request.ANY_VERSION));
            }
            ops.add(deletion(tree, path, name));
        }
        ops.addAll(appending(tree, target.createRecord()));
        return ops;
    }

    private static Request deletion(DataTree tree, String parent, String name) {
        String entry = ZPath.child(parent, name);
        return new Request.Delete(
                entry, Objects.requireNonNull(tree.node(entry)).version());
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

    /** Returns the operations that add a record to those of its kind, and evict the oldest. */
    static List<Request> appending(DataTree tree, Request.Create record) {
        String folder = ZPath.parent(record.path());
        List<Request> ops = new ArrayList<>();
        if (tree.node(folder) == null) {
            ops.add(new Request.Create(folder, null, READ_ONLY, CreateMode.PERSISTENT));
        }
        ops.add(record);
        List<String> kept = names(tree, folder);
        for (String oldest : kept.subList(0, Math.max(0, kept.size() + 1 - RETAINED_MAX))) {
            ops.add(new Request.Delete(ZPath.child(folder, oldest), Request.ANY_VERSION));
        }
        return ops;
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
