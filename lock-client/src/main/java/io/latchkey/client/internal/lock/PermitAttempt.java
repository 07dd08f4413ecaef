package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LockLease;
import io.latchkey.client.internal.recipe.NodeRemoval;
import io.latchkey.client.internal.session.EntryStatus;
import io.latchkey.client.internal.session.LockRequest;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to acquire permits, using Curator's recipe: acquire the semaphore's queue lock, wait until enough permits
 * are available, and take them. Unlike in Curator, one transaction takes the permits and leaves the queue, so it
 * applies only once however often it is resent, and never for an expired session.
 *
 * <p>Confined to the event loop, except for {@link #result}.
 */
final class PermitAttempt extends AcquireAttempt<LockLease> implements EntryRequest.Requester {
    private final PermitPath path;
    private final SemaphoreLimit max;
    private final AcquireOptions options;
    private final int permits;
    /** The attempt on the queue lock, whose holder is at the head of the queue. */
    private final LockAttempt queueLock;

    private final PermitAvailabilityWatcher freePermits;
    /** The unique name prefix of these permits. */
    private final String prefix;
    /** The queue lock, once held. */
    private @Nullable HeldLock queueLockHold;
    /** Whether the transaction is in flight. Its response determines the entry's fate. */
    private boolean takeInFlight;

    /** Creates an attempt. Thread-safe. */
    PermitAttempt(LockQueues queues, PermitPath path, SemaphoreLimit max, int permits, AcquireOptions options) {
        super(queues, "semaphore " + path.name(), options.waitAtMost());
        this.path = path;
        this.max = max;
        this.permits = permits;
        this.options = options;
        queueLock = new LockAttempt(queues, path.queue(), EntryKind.LOCK, queueLockOptions(options));
        freePermits = new PermitAvailabilityWatcher(queues, path, max, permits, this, this::onAvailability);
        prefix = EntryName.permitPrefix(queueLock.prefix);
    }

    /**
     * Returns the options for the queue lock, without limits: this attempt enforces the wait, and the hold limit
     * applies to the permits.
     */
    private AcquireOptions queueLockOptions(AcquireOptions options) {
        AcquireOptions plain = onlyIfFree() ? AcquireOptions.within(Duration.ZERO) : AcquireOptions.waitForever();
        return options.ownerInfo() == null ? plain : plain.withOwnerInfo(options.ownerInfo());
    }

    @Override
    public void start() {
        if (!begin()) {
            return;
        }
        queueLock.attachTo(this);
        waitForLockFirst(queueLock.result(), entry -> onQueueHead(SingleLease.holdOf(entry)));
        if (queues.session().maySupportExtension()) {
            new EntryRequest(queues, this, this).send();
        } else {
            useZooKeeperProtocol();
        }
    }

    // Using Latchkey's extension.

    @Override
    public ZkRequest<List<EntryStatus>> request(boolean retried) {
        return LockRequest.takePermits(queueLock.newEntry(), permits, max.initial, onlyIfFree(), retried);
    }

    @Override
    public void onEntries(List<EntryStatus> entries, RequestResult<?> outcome) {
        ServerSession session = outcome.serverSession();
        EntryStatus entry = entries.get(0);
        if (session != null && entry.path().startsWith(path.leases().path() + "/")) {
            onTaken(entries.stream().map(EntryStatus::path).toList(), entry.czxid(), session);
        } else {
            queueLock.resume(entry, outcome);
        }
    }

    @Override
    public void createParents(Runnable then) {
        queueLock.makeParents(then);
    }

    // Using standard ZooKeeper requests.

    @Override
    public void useZooKeeperProtocol() {
        if (onlyIfFree()) {
            freePermits.check();
        } else {
            queueLock.start();
        }
    }

    private void onQueueHead(HeldLock hold) {
        queueLockHold = hold;
        hold.markAsQueuePosition();
        var unused = hold.lost.thenAccept(reason -> {
            if (!takeInFlight) { // Otherwise the response decides.
                failRemoved(hold.ownerSession, "the queue entry was lost: " + reason);
            }
        });
        freePermits.watch(hold.ownerSession);
    }

    private void onAvailability(boolean enough) {
        HeldLock entry = queueLockHold;
        if (enough && entry != null) {
            takeInFlight = true;
            take(entry.entryPath(), entry.ownerSession);
        } else if (enough) {
            queueLock.start();
        } else if (onlyIfFree()) {
            withdraw();
        } else {
            onBlocked();
        }
    }

    /**
     * Takes the permits and leaves the queue in one transaction, which therefore applies only once. After a lost
     * response, the permits are found by their prefix.
     */
    private void take(String entry, ServerSession session) {
        List<ZkRequest<?>> swap = new ArrayList<>();
        swap.add(ZkRequest.deleteNode(entry, -1));
        swap.addAll(Collections.nCopies(
                permits,
                ZkRequest.createNode(
                        path.leases().entry(prefix),
                        queues.ownerBytes(options),
                        ZkRequest.NodeMode.EPHEMERAL_SEQUENTIAL)));
        queues.session().submit(Transaction.multi(swap), session, outcome -> {
            if (outcome.ok()) {
                onResponse(session, outcome.get());
            } else if (outcome.code() == ResultCode.CONNECTION_LOST) {
                recover(session);
            } else {
                failed(outcome.code());
            }
        });
    }

    private void onResponse(ServerSession session, Transaction.MultiReply reply) {
        if (reply.code() == ResultCode.OK) {
            List<String> created = new ArrayList<>();
            for (int i = 1; i <= permits; i++) {
                created.add(reply.created(i).path());
            }
            onTaken(created, reply.created(1).stat().czxid(), session);
        } else if (reply.failedIndex() == 0 && reply.code() == ResultCode.NO_NODE) {
            recover(session); // The entry was deleted externally, or an earlier request already succeeded.
        } else if (reply.code() == ResultCode.NO_NODE) {
            queues.createParents(path.leases(), code -> {
                if (code == ResultCode.OK || code == ResultCode.CONNECTION_LOST) {
                    onNotTaken(session);
                } else {
                    failed(code);
                }
            });
        } else {
            failed(reply.code());
        }
    }

    /**
     * Determines after a lost response whether the permits were taken. Syncs first, because this server may be lagging.
     */
    @Override
    public void recover(ServerSession session) {
        queues.session().submit(ZkRequest.sync(path.leases().path()), session, outcome -> {});
        queues.session().submit(ZkRequest.listChildren(path.leases().path(), null), session, listed -> {
            if (listed.ok()) {
                onListed(session, listed.get());
            } else if (listed.code() == ResultCode.NO_NODE) {
                onNotTaken(session);
            } else {
                recoverAfter(listed.code(), session);
            }
        });
    }

    /** Retries for as long as the session lives. Giving up earlier could leak permits. */
    private void recoverAfter(ResultCode code, ServerSession session) {
        queues.core.retryIfTransient(code, () -> recover(session), rejection -> {
            failed(rejection);
            NodeRemoval.ofPrefix(core, path.leases().entry(prefix), session);
            NodeRemoval.ofPrefix(core, path.queue().entry(queueLock.prefix), session);
        });
    }

    private void onListed(ServerSession session, List<String> children) {
        List<String> leases = children.stream()
                .filter(child -> child.startsWith(prefix))
                .sorted()
                .map(path.leases()::entry)
                .toList();
        if (leases.isEmpty()) {
            onNotTaken(session);
            return;
        }
        queues.session().submit(ZkRequest.nodeExists(leases.get(0), null), session, queueLockHold -> {
            if (queueLockHold.ok()) {
                onTaken(leases, queueLockHold.get().czxid(), session);
            } else if (queueLockHold.code() == ResultCode.NO_NODE) {
                recover(session);
            } else {
                recoverAfter(queueLockHold.code(), session);
            }
        });
    }

    // Outcomes of taking the permits.

    /** Handles taken permits, even if the attempt was cancelled. */
    private void onTaken(List<String> leases, long czxid, ServerSession session) {
        takeInFlight = false;
        HeldLock entry = queueLockHold;
        if (entry != null) {
            queueLockHold = null;
            entry.onReplaced();
        }
        if (!session.alive()) {
            fail(ResultCode.SESSION_EXPIRED);
            return;
        }
        end();
        HeldLock hold = new HeldLock(queues, leases, queues.token(path.name(), czxid), session, options);
        hold.startMonitoring(false);
        hold.startHoldTimer();
        LockLease lease = new SingleLease(hold);
        if (!grant(lease)) {
            lease.close();
        }
    }

    /** Handles permits that were not taken. The entry is still queued or was deleted externally. */
    private void onNotTaken(ServerSession session) {
        HeldLock entry = queueLockHold;
        if (entry == null) {
            queueLock.recover(session); // The queue lock may have an entry.
            return;
        }
        queues.session().submit(ZkRequest.nodeExists(entry.entryPath(), null), session, there -> {
            if (there.ok()) {
                takeInFlight = false;
                freePermits.check();
                leaveIfDone();
            } else {
                queues.core.retryIfTransient(there.code(), () -> onNotTaken(session), this::failed);
            }
        });
    }

    /** Fails the attempt because the permits cannot be acquired or the outcome is unknown. */
    private void failed(ResultCode code) {
        takeInFlight = false;
        if (code == ResultCode.NO_NODE) {
            fail("the queue entry has been removed");
        } else {
            fail(code);
        }
        leaveIfDone();
    }

    // Completion.

    @Override
    void checkSelfDeadlock(AcquisitionSite waiting) {
        List<HeldLock> own = queues.heldBy(waiting, path.leases().path());
        int held = own.stream().mapToInt(hold -> hold.entries.size()).sum();
        if (options.waitAtMost() == null && held > 0) {
            max.read(null, null, (code, most) -> {
                if (code == ResultCode.OK && held + permits > most) { // Otherwise other holders may release theirs.
                    failIfSelfHeld(own);
                }
            });
        }
    }

    private void leaveIfDone() {
        if (isDone()) {
            leave();
        }
    }

    @Override
    protected void onEnd() {
        leave();
    }

    /** Leaves the queue. If the permits are being taken, the response handler finishes the cleanup. */
    private void leave() {
        freePermits.end();
        queueLock.withdraw();
        HeldLock entry = queueLockHold;
        if (entry != null && !takeInFlight) {
            queueLockHold = null;
            var unused = entry.unshare();
        }
    }

    /**
     * Determines whether a semaphore has enough available permits. Reads the limit and the held permits in one round
     * trip, and again when either changes. Confined to the event loop.
     */
    private static final class PermitAvailabilityWatcher {
        private final LockQueues queues;
        private final PermitPath path;
        private final SemaphoreLimit max;
        private final int permits;
        private final AcquireAttempt<?> wait;
        private final Consumer<Boolean> callback;
        private final Watcher watcher = event -> recheck();
        private final SessionListener sessionListener = this::onSession;
        /** The session that holds the watches, or null if nothing is watched. */
        private @Nullable ServerSession session;

        private boolean watching;
        private boolean checking;
        private boolean recheckPending;
        private boolean found;

        /**
         * @param wait the attempt that needs the permits
         * @param callback receives whether enough are available; if so, changes are ignored until the next {@link #check}
         */
        PermitAvailabilityWatcher(
                LockQueues queues,
                PermitPath path,
                SemaphoreLimit max,
                int permits,
                AcquireAttempt<?> wait,
                Consumer<Boolean> callback) {
            this.queues = queues;
            this.path = path;
            this.max = max;
            this.permits = permits;
            this.wait = wait;
            this.callback = callback;
        }

        /** Checks once, without a watch. */
        void check() {
            if (wait.isDone()) {
                return;
            }
            found = false;
            if (checking) {
                recheckPending = true;
                return;
            }
            checking = true;
            Watcher changes = session == null ? null : watcher;
            if (changes != null && !watching) {
                watching = true;
                queues.maxWatches.add(path.max());
            }
            max.read(changes, session, (code, most) -> {
                if (code == ResultCode.BAD_ARGUMENTS) {
                    wait.fail(path.max() + " must contain the maximum number of permits as 4 bytes");
                } else if (code != ResultCode.OK && code != ResultCode.CONNECTION_LOST) {
                    wait.fail(code);
                }
                int limit = code == ResultCode.OK ? most : -1;
                ZkRequest<List<String>> leases =
                        ZkRequest.listChildren(path.leases().path(), changes);
                queues.session().submit(leases, session, listed -> onAvailability(limit, listed));
            });
        }

        /** Checks now and on every change, with watches in the given session. Used at the head of the queue. */
        void watch(ServerSession in) {
            session = in;
            queues.session().addListener(sessionListener);
            check();
        }

        private void onAvailability(int limit, RequestResult<List<String>> listed) {
            boolean again = recheckPending || limit < 0 || listed.code() == ResultCode.CONNECTION_LOST;
            checking = false;
            recheckPending = false;
            if (wait.isDone()) {
                end();
            } else if (again) {
                check();
            } else if (!listed.ok() && listed.code() != ResultCode.NO_NODE) {
                wait.fail(listed.code());
            } else {
                int taken = listed.ok() ? PermitPath.count(listed.get()) : 0;
                found = (long) taken + permits <= limit;
                callback.accept(found);
            }
        }

        /** See {@link LockQueues.SessionMember#onConnected}. */
        private void onSession(ConnectionState state, @Nullable ServerSession current) {
            if (state == ConnectionState.CONNECTED && current == session) {
                recheck();
            }
        }

        private void recheck() {
            if (!found) {
                check();
            }
        }

        /** Removes the watches, after any read in flight has completed. */
        void end() {
            queues.session().removeListener(sessionListener);
            queues.session().unwatch(path.max(), watcher);
            queues.session().unwatch(path.leases().path(), watcher);
            if (watching && !checking) {
                watching = false;
                queues.maxWatches.remove(path.max());
            }
        }
    }
}
