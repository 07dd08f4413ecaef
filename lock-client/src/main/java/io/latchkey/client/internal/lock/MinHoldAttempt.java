package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockLease;
import io.latchkey.client.MinHoldUnsupportedException;
import io.latchkey.protocol.EntryKind;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a lock, and starts its minimum hold before the application receives the lease. The servers do not start it
 * with the grant, because the waiter may have given up or crashed by then.
 */
final class MinHoldAttempt extends AcquireAttempt<LockLease> {
    private final LockAttempt lock;
    private final Duration minHold;

    /** The granted lease, until it is passed to the application. */
    private @Nullable LockLease pending;

    /** Creates an attempt. Thread-safe. */
    MinHoldAttempt(LockQueues queues, QueuePath path, EntryKind kind, AcquireOptions options) {
        super(queues, "lock " + path.name(), options.waitAtMost());
        this.minHold = options.minHold();
        lock = new LockAttempt(queues, path, kind, options);
        lock.allowMinHold();
    }

    @Override
    public void start() {
        if (!isDone()) {
            waitForLockFirst(lock.result(), this::onGranted);
            lock.start();
        }
    }

    private void onGranted(LockLease lease) {
        pending = lease;
        HeldLock hold = SingleLease.holdOf(lease);
        MinHoldWriter writer = new MinHoldWriter(core, hold.entryPath(), minHold);
        hold.minHold = writer;
        writer.start(hold.ownerSession, code -> {
            if (isDone()) {
                return;
            }
            switch (code) {
                case OK -> {
                    pending = null;
                    if (!grant(lease)) {
                        SingleLease.abandon(lease);
                    }
                }
                case INVALID_ACL, UNIMPLEMENTED -> {
                    hold.minHold = null;
                    fail(
                            new MinHoldUnsupportedException(
                                    "lock " + lock.path.name()
                                            + ": a minimum hold requires Latchkey servers, and is not available with ZooKeeper or stockProtocol"));
                }
                case NO_NODE -> failRemoved(hold.ownerSession, "the queue entry has been removed");
                default -> fail(code);
            }
        });
    }

    @Override
    void declareHeld(List<Long> czxids) {
        lock.declareHeld(czxids);
    }

    @Override
    void checkSelfDeadlock(AcquisitionSite waiting) {
        lock.checkSelfDeadlock(waiting);
    }

    @Override
    protected void onEnd() {
        lock.withdraw();
        if (pending != null) {
            SingleLease.abandon(pending);
        }
    }
}
