package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.MultiLease;
import io.latchkey.client.internal.session.EntryStatus;
import io.latchkey.client.internal.session.LockRequest;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An attempt to acquire several locks. Each part is a separate attempt in its own queue, but all entries are created in
 * one transaction: a Latchkey request or a multi. If one part fails, all fail.
 *
 * <p>Confined to the event loop, except for {@link #result}.
 */
final class MultiLockAttempt extends AcquireAttempt<MultiLease> implements EntryRequest.Requester {
    private final List<LockAttempt> parts;
    private final List<HeldLock> holds = new ArrayList<>();
    private final boolean limited;
    /** The session in which the entries may have been created. */
    private @Nullable ServerSession ownerSession;

    /** Creates an attempt. Thread-safe. */
    MultiLockAttempt(LockQueues queues, List<QueuePath> paths, AcquireOptions options) {
        super(queues, "locks " + paths.stream().map(QueuePath::name).toList(), options.waitAtMost());
        this.limited = options.waitAtMost() != null;
        this.parts = paths.stream()
                .map(path -> new LockAttempt(queues, path, EntryKind.LOCK, options))
                .toList();
    }

    @Override
    public void start() {
        if (!begin()) {
            return;
        }
        parts.forEach(part -> {
            part.attachTo(this);
            part.startJoined();
            waitForLockFirst(part.result(), lease -> onGranted(SingleLease.holdOf(lease)));
        });
        if (queues.session().maySupportExtension()) {
            new EntryRequest(queues, this, this).send();
        } else {
            useZooKeeperProtocol();
        }
    }

    @Override
    void declareHeld(List<Long> czxids) {
        parts.forEach(part -> part.declareHeld(czxids));
    }

    // Using a single Latchkey request.

    @Override
    public ZkRequest<List<EntryStatus>> request(boolean retried) {
        return LockRequest.acquire(parts.stream().map(LockAttempt::newEntry).toList(), onlyIfFree(), retried);
    }

    @Override
    public void onEntries(List<EntryStatus> entries, RequestResult<?> outcome) {
        // Even if one part fails, the others need their entries in order to remove them.
        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).onStatus(entries.get(i), outcome);
        }
    }

    // Using a multi.

    @Override
    public void useZooKeeperProtocol() {
        if (!parts.get(0).checkStockProtocolSupported()) {
            return;
        }
        if (onlyIfFree()) {
            checkIfFree();
        } else {
            create();
        }
    }

    private void checkIfFree() {
        list(snapshots -> {
            for (int i = 0; i < parts.size(); i++) {
                QueueSnapshot queue = snapshots.get(i);
                if (queue != null && !queue.isFree(parts.get(i).kind)) {
                    withdraw();
                    return;
                }
            }
            create();
        });
    }

    private void create() {
        if (countRetry()) {
            List<ZkRequest<?>> creates = new ArrayList<>();
            parts.forEach(part -> creates.add(part.createRequest()));
            queues.session().submit(Transaction.multi(creates), ownerSession, this::onCreated);
        }
    }

    private void onCreated(RequestResult<Transaction.MultiReply> outcome) {
        ResultCode code = outcome.ok() ? outcome.get().code() : outcome.code();
        switch (code) {
            case OK -> {
                for (int i = 0; i < parts.size(); i++) {
                    LockAttempt part = parts.get(i);
                    ZkRequest.Created created = outcome.get().created(i);
                    part.onEntryCreated(
                            part.path.entryName(created.path()), created.stat().czxid(), outcome);
                    part.switchToZooKeeperProtocol().list();
                }
            }
            case NO_NODE -> createParents(this::create);
            case CONNECTION_LOST -> onLost(outcome.serverSession());
            default -> fail(code);
        }
    }

    @Override
    public void createParents(Runnable then) {
        makeParents(0, then);
    }

    private void makeParents(int next, Runnable then) {
        if (next == parts.size()) {
            then.run();
        } else {
            parts.get(next).makeParents(() -> makeParents(next + 1, then));
        }
    }

    // Recovery after a lost response.

    private void onLost(@Nullable ServerSession session) {
        if (session == null || !session.alive()) {
            fail(ResultCode.SESSION_EXPIRED);
        } else {
            recover(session);
        }
    }

    /**
     * Determines whether the entries were created. Creation is atomic, so if one exists, any missing ones were deleted
     * later.
     */
    @Override
    public void recover(ServerSession session) {
        ownerSession = session;
        parts.forEach(part -> part.bindToSession(session));
        queues.session().submit(ZkRequest.sync(parts.get(0).path.root()), session, outcome -> {});
        list(snapshots -> {
            boolean created = false;
            for (int i = 0; i < parts.size(); i++) {
                QueueSnapshot queue = snapshots.get(i);
                created |= queue != null && queue.first(parts.get(i).prefix) != null;
            }
            if (created) {
                parts.forEach(part -> part.switchToZooKeeperProtocol().recover());
            } else if (!isDone()) {
                useZooKeeperProtocol();
            }
        });
    }

    private interface Listed {
        /** @param snapshots the queue of each part, or null where it does not exist */
        void on(List<@Nullable QueueSnapshot> snapshots);
    }

    private void list(Listed then) {
        @Nullable QueueSnapshot[] snapshots = new QueueSnapshot[parts.size()];
        int[] awaited = {parts.size()};
        ResultCode[] error = {ResultCode.OK};
        for (int i = 0; i < parts.size(); i++) {
            int part = i; // Responses arrive out of order if a listing of one of these queues was already in flight.
            queues.listings.list(parts.get(i).path.path(), ownerSession, outcome -> {
                snapshots[part] = outcome.ok() ? outcome.get() : null;
                if (!outcome.ok() && outcome.code() != ResultCode.NO_NODE && error[0] != ResultCode.CONNECTION_LOST) {
                    error[0] = outcome.code();
                }
                if (--awaited[0] == 0) {
                    onListed(Arrays.asList(snapshots), error[0], then);
                }
            });
        }
    }

    private void onListed(List<@Nullable QueueSnapshot> snapshots, ResultCode error, Listed then) {
        if (error == ResultCode.OK) {
            then.on(snapshots);
        } else if (ownerSession != null) { // Continues at most as long as the session lives.
            queues.core.retryIfTransient(error, () -> list(then), code -> {
                fail(code);
                parts.forEach(part -> part.failUnrecovered(code));
            });
        } else if (error != ResultCode.CONNECTION_LOST) {
            fail(error);
        } else if (countRetry()) {
            list(then);
        }
    }

    // Completion.

    @Override
    void checkSelfDeadlock(AcquisitionSite waiting) {
        if (limited) {
            return;
        }
        for (LockAttempt part : parts) {
            failIfSelfHeld(queues.heldBy(waiting, part.path.path()));
        }
    }

    private void onGranted(HeldLock hold) {
        holds.add(hold);
        var unused = hold.lost.thenAccept(reason -> {
            if (!isDone()) {
                failRemoved(
                        hold.ownerSession,
                        "lock " + hold.token.lock() + " was lost while waiting for the remaining locks: " + reason);
            }
        });
        if (isDone() || holds.size() < parts.size()) {
            return;
        }
        List<HeldLock> all =
                parts.stream().map(part -> holdOf(part.path.name())).toList();
        holds.clear(); // The lease owns them from here on.
        all.forEach(HeldLock::startHoldTimer);
        DefaultMultiLease lease = new DefaultMultiLease(queues, all);
        if (!grant(lease)) {
            lease.close();
        }
    }

    private HeldLock holdOf(String name) {
        return holds.stream()
                .filter(hold -> hold.token.lock().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Removes all entries, waiting and granted. */
    @Override
    protected void onEnd() {
        parts.forEach(LockAttempt::withdraw);
        holds.forEach(hold -> {
            var unused = hold.unshare();
        });
    }
}
