package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockLease;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryKind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to become the leader of an election. A {@link LockAttempt} waits for the earlier entries that the servers
 * recognize, and this class also waits for the earlier entries of {@link CuratorLatches Curator's latches}.
 */
final class CandidateAttempt extends AcquireAttempt<LockLease> {
    private final QueuePath path;
    private final AcquireOptions options;
    private final Runnable onEntered;
    private final Watcher watcher = event -> checkPosition();
    private @Nullable LockAttempt entry;
    private String rank = CuratorLatches.FIRST_RANK;
    private @Nullable String watched;

    /** Creates an attempt that runs {@code onEntered} on the event loop once it is queued. Thread-safe. */
    CandidateAttempt(LockQueues queues, QueuePath path, AcquireOptions options, Runnable onEntered) {
        super(queues, "lock " + path.name(), options.waitAtMost());
        this.path = path;
        this.options = options;
        this.onEntered = onEntered;
    }

    @Override
    public void start() {
        if (!begin()) {
            return;
        }
        queues.listings.list(path.path(), null, outcome -> {
            if (outcome.code() == ResultCode.UNAVAILABLE) {
                fail(outcome.code());
            } else { // The rank is verified after joining, which also reports every other error.
                enter(outcome.ok() ? outcome.get().asElection().rankFor(null) : CuratorLatches.FIRST_RANK);
            }
        });
    }

    /** Joins the queue, replacing the current entry if there is one. */
    private void enter(String newRank) {
        leave();
        if (!countRetry()) {
            return;
        }
        rank = newRank;
        LockAttempt next = new LockAttempt(queues, path, EntryKind.LOCK, options, newRank, () -> {
            onEntered.run();
            checkPosition();
        });
        entry = next;
        next.attachTo(this);
        next.deferGrant();
        var unused = next.result().whenComplete((granted, failure) -> {
            if (entry != next) {
                return;
            }
            if (failure != null) {
                end();
                result().completeExceptionally(failure);
            } else if (!succeed(granted)) {
                granted.ifPresent(LockLease::close);
            }
        });
        next.start();
    }

    private void checkPosition() {
        LockAttempt current = entry;
        String name = current == null ? null : current.entryName();
        if (current != null && name != null) {
            queues.listings.list(path.path(), current.ownerSession(), forEntry(current, outcome -> {
                if (outcome.code() == ResultCode.NO_NODE
                        || (outcome.ok() && outcome.get().indexOf(name) < 0)) {
                    current.failRemoved();
                } else if (outcome.ok()) {
                    decide(current, name, outcome.get().asElection());
                } else {
                    core.retryIfTransient(outcome.code(), this::checkPosition, current::fail);
                }
            }));
        }
    }

    private void decide(LockAttempt current, String name, CuratorLatches queue) {
        String requiredRank = queue.rankFor(name);
        String latch = queue.latchBefore(name);
        if (requiredRank.compareTo(rank) > 0) {
            // A latch joined since the first listing. It would wait for this entry, while this entry waits for it.
            enter(requiredRank);
        } else if (latch == null) {
            unwatch();
            current.allowGrant();
        } else {
            watch(current, path.entry(latch));
            onBlocked();
        }
    }

    private void watch(LockAttempt current, String latch) {
        unwatch();
        watched = latch;
        queues.session().submit(ZkRequest.readNode(latch, watcher), current.ownerSession(), outcome -> {
            if (!latch.equals(watched)) {
                queues.session().unwatch(latch, watcher);
            } else if (outcome.code() == ResultCode.NO_NODE) {
                checkPosition();
            } else if (!outcome.ok()) {
                core.retryIfTransient(outcome.code(), this::checkPosition, current::fail);
            }
        });
    }

    /** Ignores a response that arrives after its entry was granted, withdrawn or replaced. */
    private static <R> Consumer<RequestResult<R>> forEntry(LockAttempt current, Consumer<RequestResult<R>> handler) {
        return outcome -> {
            if (!current.isDone()) {
                handler.accept(outcome);
            }
        };
    }

    private void unwatch() {
        if (watched != null) {
            queues.session().unwatch(watched, watcher);
            watched = null;
        }
    }

    private void leave() {
        unwatch();
        LockAttempt last = entry;
        entry = null;
        if (last != null) {
            last.withdraw();
        }
    }

    @Override
    void checkSelfDeadlock(AcquisitionSite waiting) {
        // A candidate does not block a thread.
    }

    @Override
    protected void onEnd() {
        leave();
    }
}
