package io.latchkey.server.http.locks;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.locks.LockHold;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.lock.LeaderLatches;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.lock.LockPauseRule;
import io.latchkey.server.lock.LockQueue;
import io.latchkey.server.lock.LockQueueEntry;
import io.latchkey.server.replica.NotServingException;
import io.latchkey.server.replica.OverloadedException;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One lock request, which ends when its queue entry is granted or removed. Confined to the event loop.
 *
 * <p>The entry belongs to the <em>attempt</em>, which may span several requests. A later request of the same attempt,
 * on any server, finds the entry and takes it over by writing to it. A request deletes the entry only at the version it
 * knows, so it cannot remove the entry of a client that has reconnected.
 *
 * <p>Requests of one attempt can overlap in any order, so two rules protect a lock that was reported as granted. A
 * request writes to the entry before it reports the grant, which invalidates the versions that other requests know. And
 * a request never deletes an entry that was already granted when it took the entry over.
 *
 * <p>A late request can also take the entry from one whose client still waits. A request that has lost its client
 * therefore announces the deletion by rewriting the entry's ACL, and any waiting request then takes the entry over.
 *
 * <p>With a {@linkplain LockParameters#managed managed} lease, a request neither deletes the entry nor keeps the lease
 * alive. The entry then lasts exactly as long as the client's heartbeats, unless the lease is revoked.
 */
public final class PendingLockRequest {
    /** How long an entry is kept after its client disconnects, in case it reconnects. */
    public static final int RECONNECT_GRACE_MS = 5_000;

    /** The last part of that time, which follows the announcement of the deletion. */
    private static final int NOTICE_MS = 3_000;

    private static final int KEEP_ALIVE_SHARE = 4;
    private static final int RETRY_MS = 1_000;
    private static final int ROUNDS_MAX = 3;
    /** The version of an entry that no other request has taken over. */
    private static final int UNTOUCHED = 0;

    private static final byte[] REVOCATION_DATA = "__REVOKE__".getBytes(StandardCharsets.UTF_8);

    private final HttpLoopContext loop;
    private final LeaseSessions sessions;
    private final LockParameters wanted;
    private final LockExchange exchange;
    private final Vertx vertx;
    private final Promise<Void> disconnected = Promise.promise();
    private Request.NewEntry newEntry;
    private boolean responded;
    private boolean revoked;
    private boolean waited;

    /**
     * A queue entry at the version known to this request.
     *
     * @param aversion the version of its ACL, which an announced deletion changes
     * @param mayBeHeld whether another request may already have reported this entry as granted
     */
    private record QueueEntry(String path, int version, int aversion, boolean mayBeHeld) {
        QueueEntry(String path, int version) {
            this(path, version, 0, false);
        }
    }

    PendingLockRequest(LeaseSessions sessions, LockParameters wanted, LockExchange exchange) {
        this.loop = sessions.loop();
        this.sessions = sessions;
        this.wanted = wanted;
        this.newEntry = wanted.queueEntry();
        this.exchange = exchange;
        this.vertx = loop.view().vertx();
    }

    /** Starts the request and responds asynchronously. The wait slot is released when all work is done. */
    void start(LeaseCredentials lease) {
        exchange.onClose(disconnected::tryComplete);
        sessions.find(lease)
                .compose(this::keptAlive, failure -> {
                    respond(Future.failedFuture(failure));
                    return Future.succeededFuture();
                })
                .onComplete(done -> loop.dependencies().leases().freeWaits().release());
    }

    private Future<Void> keptAlive(Session session) {
        exchange.onRevoked(problem -> onRevoked(session, problem));
        if (responded) {
            return Future.succeededFuture();
        }
        sessions.touch(session);
        long timer = vertx.setPeriodic(Math.max(1, session.timeoutMs() / KEEP_ALIVE_SHARE), tick -> keepAlive(session));
        return loop.withTimeout(tryEnqueue(session))
                .compose(entry -> awaitGrant(session, entry), failure -> {
                    respond(Future.failedFuture(failure));
                    return isOutcomeUnknown(failure) && !wanted.managed()
                            ? cleanUpUnknownEntry(session)
                            : Future.succeededFuture();
                })
                .onComplete(done -> vertx.cancelTimer(timer));
    }

    /** Keeps the lease alive while its client waits for the response. */
    private void keepAlive(Session session) {
        if (!wanted.managed()
                && !responded
                && !isDisconnected()
                && !sessions.isRevoked(session, loop.view().tree())) {
            sessions.touch(session);
        }
    }

    /**
     * Ends the wait. If the lease is revoked with the request's credential, the response reports the loss of all its
     * locks. They stay held until the lease expires or is deleted, because the response may never reach the holder.
     */
    private void onRevoked(Session session, ProblemException problem) {
        revoked = true;
        if (sessions.isBoundToCaller(session)) {
            respond(Future.failedFuture(ProblemException.leaseGone()));
        } else {
            respond(Future.failedFuture(problem));
        }
        disconnected.tryComplete();
    }

    private void respond(Future<ApiResponse> reply) {
        responded = true;
        exchange.respond(reply);
    }

    // Creating the entry.

    /** Avoids a transaction if the lock is held and the client does not want to wait. */
    private Future<QueueEntry> tryEnqueue(Session session) {
        DataTree current = loop.view().tree();
        if (newEntry.queue().startsWith(LockInspector.ELECTIONS) && !hasEntry(session, current)) {
            rankEntry();
            if (LeaderLatches.isShared(current, newEntry.queue()) && !hasEntry(session, current)) {
                return Future.failedFuture(behindLatch());
            }
        }
        if (wanted.waitMs() > 0 || !wouldFail(session, loop.view().tree())) {
            return enqueue(session, 1);
        }
        return loop.view()
                .sync()
                .compose(tree -> wouldFail(session, tree) ? Future.failedFuture(held(tree)) : enqueue(session, 1));
    }

    private boolean wouldFail(Session session, DataTree tree) {
        return !hasEntry(session, tree) && !newEntry.isFree(tree);
    }

    private boolean hasEntry(Session session, DataTree tree) {
        return wanted.retried() && newEntry.findEntry(tree, session.id()) != null;
    }

    /**
     * Names the entry so that later Curator latches wait for it. The first rank suffices, because a campaign behind a
     * latch is rejected, and it gives every request of the attempt the same name.
     */
    private void rankEntry() {
        String prefix = CuratorLatches.withFirstRank(newEntry.prefix());
        newEntry = new Request.NewEntry(newEntry.queue(), newEntry.containers(), prefix, newEntry.data());
    }

    private ProblemException behindLatch() {
        return ProblemException.conflict("election '" + wanted.name() + "' has a Curator LeaderLatch, which would lead"
                + " at the same time as an HTTP candidate; campaign with the Java client, or stop the Curator latches"
                + " first");
    }

    private Future<QueueEntry> enqueue(Session session, int round) {
        Request acquire = new Request.Acquire(List.of(newEntry), Acl.OPEN, wanted.waitMs() == 0, wanted.retried());
        return sessions.submit(session, acquire).compose(committed -> {
            if (committed.result() instanceof Result.Failed failed) {
                if (failed.why() == ErrorCode.NO_NODE && round < ROUNDS_MAX) {
                    return createRoot(session).compose(applied -> enqueue(session, round + 1));
                }
                throw rejection(failed.why(), committed.tree());
            }
            if (committed.result() instanceof Result.Multi multi
                    && multi.ops().getLast() instanceof Result.Created entry) {
                return Future.succeededFuture(
                        new QueueEntry(entry.path(), entry.stat().version()));
            }
            String name = newEntry.findEntry(committed.tree(), session.id());
            return name == null ? again(session, round) : takeOver(session, ZPath.child(newEntry.queue(), name), round);
        });
    }

    /** Creates the root of this kind of queue, as the Java client does. It is not an error if it already exists. */
    private Future<Committed> createRoot(Session session) {
        String queue = newEntry.queue();
        String root = queue.substring(0, queue.indexOf('/', 1));
        return sessions.submit(session, new Request.Create(root, null, Acl.OPEN, CreateMode.PERSISTENT));
    }

    /** Takes over an entry that an earlier request of the attempt created and may be about to abandon. */
    private Future<QueueEntry> takeOver(Session session, String path, int round) {
        return claim(session, path)
                .compose(entry -> entry.map(Future::succeededFuture).orElseGet(() -> again(session, round)));
    }

    /** Writes to the entry, which invalidates the versions that other requests know. Empty if the write is rejected. */
    private Future<Optional<QueueEntry>> claim(Session session, String path) {
        Request write = new Request.SetData(path, newEntry.data(), Request.ANY_VERSION);
        return sessions.submit(session, write)
                .map(committed -> committed.result() instanceof Result.Updated now
                        ? Optional.of(new QueueEntry(
                                path, now.stat().version(), now.stat().aversion(), isGranted(committed.tree(), path)))
                        : Optional.empty());
    }

    private Future<QueueEntry> again(Session session, int round) {
        return round < ROUNDS_MAX
                ? enqueue(session, round + 1)
                : Future.failedFuture(ProblemException.overloaded(
                        "the queue entry of this attempt was removed repeatedly; retry later"));
    }

    private ProblemException rejection(ErrorCode reason, DataTree tree) {
        return switch (reason) {
            case NOT_EMPTY -> held(tree);
            case NODE_EXISTS ->
                ProblemException.conflict("cannot acquire '" + wanted.name() + "': " + EntryName.MIXED_RECIPES);
            case NO_CHILDREN_FOR_EPHEMERALS ->
                ProblemException.conflict(
                        "the path of lock '" + wanted.name() + "' contains an ephemeral znode; choose another name");
            case QUOTA_EXCEEDED -> {
                String quota = tree.quotaFor(newEntry.queue());
                yield ProblemException.conflict("cannot acquire '" + wanted.name() + "': "
                        + (quota == null ? "" : "it would exceed the ZooKeeper quota of " + quota + ", or ")
                        + loop.cluster().dataLimitAdvice(tree));
            }
            default -> ProblemException.conflict("the leader rejected the lock request: " + reason);
        };
    }

    /** Returns whether the entry may have been created, or may still be. */
    private static boolean isOutcomeUnknown(Throwable failure) {
        return failure instanceof TimeoutException || (failure instanceof NotServingException n && n.outcomeUnknown());
    }

    /**
     * Handles an entry that may exist without the client's knowledge. It is deleted unless the client returns for it in
     * time.
     */
    private Future<Void> cleanUpUnknownEntry(Session session) {
        Promise<Void> gone = Promise.promise();
        vertx.setTimer(RECONNECT_GRACE_MS - NOTICE_MS, fired -> withdrawUnreported(session, gone));
        return gone.future();
    }

    private void withdrawUnreported(Session session, Promise<Void> gone) {
        loop.view()
                .sync()
                .onSuccess(tree -> {
                    String name = newEntry.findEntry(tree, session.id());
                    if (name == null) {
                        gone.complete();
                    } else {
                        String path = ZPath.child(newEntry.queue(), name);
                        announceWithdrawal(session, new QueueEntry(path, UNTOUCHED), gone);
                    }
                })
                .onFailure(failure -> vertx.setTimer(RETRY_MS, fired -> withdrawUnreported(session, gone)));
    }

    // Waiting for the lock.

    /** Waits for the lock, and completes when no work remains. */
    private Future<Void> awaitGrant(Session session, QueueEntry entry) {
        if (LeaderLatches.latchBefore(loop.view().tree(), newEntry.queue(), ZPath.name(entry.path())) != null) {
            return giveUp(session, entry, this::behindLatch); // The latch joined concurrently.
        }
        Promise<Void> ended = Promise.promise();
        disconnected.future().onSuccess(ignored -> ended.tryComplete());
        long timer = vertx.setTimer(Math.max(1, wanted.waitMs()), fired -> ended.tryComplete());
        return awaitTurn(session, entry, ended.future()).onComplete(done -> vertx.cancelTimer(timer));
    }

    /** @param ended completes when the wait times out or the client disconnects */
    private Future<Void> awaitTurn(Session session, QueueEntry entry, Future<Void> ended) {
        waited |= isQueued(session, entry);
        Future<Void> changed = loop.reads().until(() -> !isQueued(session, entry) || isWithdrawalAnnounced(entry));
        return Future.any(changed, ended).compose(ignored -> {
            loop.reads().cancel(changed);
            if (isDisconnected()) {
                return retainAfterDisconnect(session, entry);
            } else if (!isQueued(session, entry)) { // A granted lock wins over a simultaneous timeout.
                return onTurn(session, entry);
            } else if (ended.isComplete()) {
                return giveUp(session, entry, () -> held(loop.view().tree()));
            }
            return loop.withTimeout(claim(session, entry.path()))
                    .compose(
                            claimed -> claimed.isPresent()
                                    ? awaitTurn(session, claimed.get(), ended)
                                    : giveUp(session, entry, PendingLockRequest::removed),
                            failure -> failUnconfirmed(session, entry, failure));
        });
    }

    private Future<Void> onTurn(Session session, QueueEntry entry) {
        DataTree tree = loop.view().tree();
        if (waited && wanted.managed() && wanted.minHoldMs() > 0 && node(session, entry, tree) != null) {
            // The client may have crashed during the wait, so only its next request starts the minimum hold.
            return giveUp(session, entry, () -> held(tree));
        }
        keepAlive(session);
        return confirmGrant(session, entry, tree);
    }

    private boolean isDisconnected() {
        return disconnected.future().isComplete() || exchange.isClosed();
    }

    private boolean isQueued(Session session, QueueEntry entry) {
        DataTree tree = loop.view().tree();
        return node(session, entry, tree) != null && !isGranted(tree, entry.path());
    }

    private boolean isWithdrawalAnnounced(QueueEntry entry) {
        ZNode now = loop.view().tree().node(entry.path());
        return now != null && now.aversion() > entry.aversion();
    }

    /** Returns null if the entry is gone, even if another lease's entry has the same name by now. */
    private static @Nullable ZNode node(Session session, QueueEntry entry, DataTree tree) {
        ZNode found = tree.node(entry.path());
        return found != null && found.owner() == session.id() ? found : null;
    }

    private boolean isGranted(DataTree tree, String path) {
        return tree.queue(newEntry.queue()).isGranted(ZPath.name(path));
    }

    /** Writes the granted entry, unless no other request can know it or this request has just done so. */
    private Future<Void> confirmGrant(Session session, QueueEntry entry, DataTree tree) {
        ZNode node = node(session, entry, tree);
        if (node == null || !wanted.retried() || entry.mayBeHeld()) {
            return startMinHold(session, entry, tree);
        }
        Request write = new Request.SetData(entry.path(), node.data(), node.version());
        return loop.withTimeout(sessions.submit(session, write))
                .compose(
                        committed -> switch (committed.result().error()) {
                            case OK, NO_NODE -> startMinHold(session, entry, committed.tree());
                            case BAD_VERSION -> confirmGrant(session, entry, committed.tree());
                            default ->
                                failUnconfirmed(
                                        session,
                                        entry,
                                        rejection(committed.result().error(), committed.tree()));
                        },
                        failure -> failUnconfirmed(session, entry, failure));
    }

    /** Starts the minimum hold, if any, and reports the grant. A later {@link #withdraw} cancels the minimum hold. */
    private Future<Void> startMinHold(Session session, QueueEntry entry, DataTree tree) {
        ZNode node = node(session, entry, tree);
        if (node == null || wanted.minHoldMs() == 0 || MinHold.of(node) != null) {
            return sendResult(session, entry, tree);
        }
        // Any further write comes from another request, which may report the grant.
        QueueEntry confirmed = new QueueEntry(
                entry.path(), entry.version() + (wanted.retried() ? 1 : 0), entry.aversion(), entry.mayBeHeld());
        byte[] key = loop.dependencies().leases().ids().newPassword();
        MinHoldRequest minHold =
                new MinHoldRequest(wanted.minHoldMs(), HexFormat.of().formatHex(key));
        return loop.withTimeout(sessions.submit(session, MinHold.request(entry.path(), minHold)))
                .compose(
                        committed -> switch (committed.result().error()) {
                            case OK, NO_NODE -> sendResult(session, entry, committed.tree());
                            // Without a minimum hold, no request has reported the grant.
                            default ->
                                giveUp(
                                        session,
                                        new QueueEntry(entry.path(), node.version()),
                                        () -> rejection(committed.result().error(), committed.tree()));
                        },
                        failure -> failUnconfirmed(session, confirmed, failure));
    }

    private Future<Void> failUnconfirmed(Session session, QueueEntry entry, Throwable failure) {
        respond(Future.failedFuture(failure));
        return retainAfterDisconnect(session, entry);
    }

    private Future<Void> sendResult(Session session, QueueEntry entry, DataTree tree) {
        loop.reads().beforeExpose(tree.zxid());
        ZNode node = node(session, entry, tree);
        if (tree.session(session.id()) == null || sessions.isRevoked(session, tree)) {
            respond(Future.failedFuture(ProblemException.leaseGone()));
        } else if (node != null) {
            LockHold hold = new LockHold(LeaseRoutes.place(entry.path(), node), session.timeoutMs());
            respond(Future.succeededFuture(ApiResponse.ok(hold)));
        } else {
            respond(Future.failedFuture(removed()));
        }
        return Future.succeededFuture();
    }

    private static ProblemException removed() {
        return ProblemException.conflict("another client removed this request from the queue; request the lock again");
    }

    /** Reports that the lock was not acquired. Deletes the entry first, unless the client manages its lease. */
    private Future<Void> giveUp(Session session, QueueEntry entry, Supplier<ProblemException> reason) {
        if (wanted.managed()) {
            respond(Future.failedFuture(reason.get()));
            return Future.succeededFuture();
        }
        Promise<Void> gone = Promise.promise();
        withdraw(session, entry, gone);
        respond(loop.withTimeout(gone.future()).map(done -> {
            throw reason.get();
        }));
        return gone.future();
    }

    /**
     * Handles a disconnect. The client may return with the same attempt; otherwise its entry is deleted so that it does
     * not block others.
     */
    private Future<Void> retainAfterDisconnect(Session session, QueueEntry entry) {
        boolean leftToClient = wanted.managed() && !(revoked && sessions.isBoundToCaller(session));
        if (entry.mayBeHeld() || leftToClient) {
            return Future.succeededFuture();
        }
        Promise<Void> gone = Promise.promise();
        if (revoked) {
            vertx.setTimer(1, fired -> withdraw(session, entry, gone));
        } else {
            vertx.setTimer(RECONNECT_GRACE_MS - NOTICE_MS, fired -> announceWithdrawal(session, entry, gone));
        }
        return gone.future();
    }

    /** Deletes an entry after any request that still waits for it has had time to take it over. */
    private void announceWithdrawal(Session session, QueueEntry entry, Promise<Void> gone) {
        ZNode node = node(session, entry, loop.latest());
        if (node == null || (node.version() != entry.version() && !Arrays.equals(node.data(), REVOCATION_DATA))) {
            gone.complete();
            return;
        }
        sessions.submit(session, new Request.SetAcl(entry.path(), Acl.OPEN, Request.ANY_VERSION))
                .onComplete(announced -> {
                    if (announced.cause() instanceof NotServingException
                            || announced.cause() instanceof OverloadedException) {
                        vertx.setTimer(RETRY_MS, fired -> announceWithdrawal(session, entry, gone));
                    } else { // A full disk rejects the announcement, but must not keep the lock blocked.
                        vertx.setTimer(NOTICE_MS, fired -> withdraw(session, entry, gone));
                    }
                });
    }

    /** Deletes an entry, retrying until it is gone or another request has taken it over. */
    private void withdraw(Session session, QueueEntry entry, Promise<Void> gone) {
        sessions.submit(session, new Request.Delete(entry.path(), entry.version()))
                .onComplete(
                        committed -> {
                            QueueEntry askedBack = afterRevocationRequest(entry, committed);
                            if (askedBack == null) {
                                gone.complete();
                            } else {
                                withdraw(session, askedBack, gone);
                            }
                        },
                        failure -> {
                            if (failure instanceof ProblemException) {
                                gone.complete(); // The lease has ended, and its entries with it.
                            } else {
                                vertx.setTimer(RETRY_MS, fired -> withdraw(session, entry, gone));
                            }
                        });
    }

    /**
     * Returns the entry's new version if the last write came from Curator's Revoker, which does not take the entry over.
     * If a granted entry has other new writes, one of them may have confirmed the grant.
     */
    private @Nullable QueueEntry afterRevocationRequest(QueueEntry entry, Committed committed) {
        ZNode node = committed.tree().node(entry.path());
        return committed.result().error() == ErrorCode.BAD_VERSION
                        && node != null
                        && Arrays.equals(node.data(), REVOCATION_DATA)
                        && (node.version() == entry.version() + 1 || !isGranted(committed.tree(), entry.path()))
                ? new QueueEntry(entry.path(), node.stat().version())
                : null;
    }

    static boolean failed(Committed committed) {
        return committed.result() instanceof Result.Failed;
    }

    private ProblemException held(DataTree tree) {
        loop.reads().beforeExpose(tree.zxid());
        LockQueue queue = LockInspector.at(tree, newEntry.queue(), 1);
        LockQueueEntry holder = queue == null || queue.holders().isEmpty()
                ? null
                : queue.holders().get(0);
        String pause = LockPauseRule.warning(tree);
        String holderText = pause != null
                ? "'" + wanted.name() + "' is not available yet: " + pause
                : holder == null
                        ? "'" + wanted.name() + "' was held when the wait timed out"
                        : "'" + wanted.name() + "' is held by "
                                + (holder.owner().isEmpty() ? ApiJson.session(holder.session()) : holder.owner());
        String advice = wanted.managed()
                ? "; repeat this request, or delete the lease to leave the queue"
                : "; this request has left the queue. Retry, or increase waitMs";
        return ProblemException.lockHeld(
                holderText + advice,
                holder == null ? null : LockViewRoutes.place(holder),
                queue == null ? 0 : queue.waiting());
    }
}
