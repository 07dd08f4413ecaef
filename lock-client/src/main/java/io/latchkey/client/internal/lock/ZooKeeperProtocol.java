package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.WatchEvent;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryName;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a lock with standard ZooKeeper requests: creates the entry and lists the queue in one round trip, then
 * watches the blocking entry.
 */
final class ZooKeeperProtocol implements LockAttempt.QueueProtocol {
    private final LockAttempt attempt;
    private final LockQueues queues;
    private final QueuePath path;
    private final Watcher watcher = this::onPredecessor;
    private final Watcher ownWatcher = this::onOwnEntry;
    private @Nullable String watched;
    /** The attempt's own entry, watched because the servers may remove it to break a deadlock. */
    private @Nullable String watchedOwn;

    ZooKeeperProtocol(LockAttempt attempt) {
        this.attempt = attempt;
        this.queues = attempt.queues;
        this.path = attempt.path;
    }

    @Override
    public void start() {
        if (!attempt.checkStockProtocolSupported()) {
            return;
        }
        if (attempt.onlyIfFree()) {
            queues.listings.list(path.path(), null, this::onInitialListing);
        } else {
            enter();
        }
    }

    /** Handles the initial listing of a zero-wait attempt, for which a held lock costs one read and no transaction. */
    private void onInitialListing(RequestResult<QueueSnapshot> outcome) {
        if (attempt.isDone()) {
            return;
        }
        if (outcome.code() == ResultCode.NO_NODE
                || (outcome.ok() && outcome.get().isFree(attempt.kind))) {
            enter();
        } else if (outcome.ok()) {
            attempt.withdraw();
        } else if (outcome.code() != ResultCode.CONNECTION_LOST) {
            attempt.fail(outcome.code());
        } else if (attempt.countRetry()) {
            queues.listings.list(path.path(), null, this::onInitialListing);
        }
    }

    // Joining the queue.

    /** Creates the entry and lists the queue in one pipelined round trip. */
    private void enter() {
        if (!attempt.checkStockProtocolSupported() || !attempt.countRetry()) {
            return;
        }
        ServerSession session = attempt.ownerSession();
        queues.session().submit(attempt.createRequest(), session, this::onCreated);
        int round = attempt.rounds();
        queues.listings.list(path.path(), session, outcome -> {
            if (round == attempt.rounds() && attempt.entryName() != null) {
                onPipelinedListing(outcome);
            }
        });
    }

    private void onPipelinedListing(RequestResult<QueueSnapshot> outcome) {
        if (outcome.serverSession() == attempt.ownerSession()) {
            onListed(outcome);
        } else {
            list(); // The listing was not pipelined after all.
        }
    }

    private void onCreated(RequestResult<ZkRequest.Created> outcome) {
        switch (outcome.code()) {
            case OK -> {
                ZkRequest.Created created = outcome.get();
                attempt.onEntryCreated(
                        path.entryName(created.path()), created.stat().czxid(), outcome);
            }
            case NO_NODE -> attempt.makeParents(this::enter);
            case CONNECTION_LOST -> {
                attempt.bindToSession(outcome.serverSession());
                recover();
            }
            default -> attempt.fail(outcome.code());
        }
    }

    /**
     * Determines after a lost response whether the entry exists. Syncs first, because this server may not have applied
     * what the previous one forwarded.
     */
    void recover() {
        ServerSession session = attempt.ownerSession();
        if (session == null || !session.alive()) {
            attempt.fail(ResultCode.SESSION_EXPIRED);
            return;
        }
        queues.session().submit(ZkRequest.sync(path.path()), session, outcome -> {});
        queues.listings.list(path.path(), session, outcome -> {
            switch (outcome.code()) {
                case OK -> onRecovered(session, outcome.get().first(attempt.prefix));
                case NO_NODE -> onRecovered(session, null);
                default -> recoverAfter(outcome.code());
            }
        });
    }

    /** Retries for as long as the session lives. Giving up earlier could leak an entry. */
    private void recoverAfter(ResultCode code) {
        queues.core.retryIfTransient(code, this::recover, attempt::failUnrecovered);
    }

    private void onRecovered(ServerSession session, @Nullable EntryName found) {
        if (found == null) {
            if (attempt.isJoined()) {
                attempt.failRemoved();
            } else if (!attempt.isDone()) {
                enter();
            }
            return;
        }
        queues.session().submit(ZkRequest.nodeExists(path.entry(found.name()), null), session, outcome -> {
            if (outcome.code() == ResultCode.NO_NODE) {
                recover();
            } else if (!outcome.ok()) {
                recoverAfter(outcome.code());
            } else if (outcome.get().ephemeralOwner() == session.id()) {
                adopt(found, outcome);
            } else {
                attempt.fail(ResultCode.SESSION_EXPIRED);
            }
        });
    }

    private void adopt(EntryName found, RequestResult<NodeStat> outcome) {
        attempt.onEntryCreated(found.name(), outcome.get().czxid(), outcome);
        list();
    }

    // Waiting in the queue.

    /** Determines the entry's position. */
    void list() {
        ServerSession session = attempt.ownerSession();
        if (!attempt.isDone() && session != null) {
            queues.listings.list(path.path(), session, this::onListed);
        }
    }

    private void onListed(RequestResult<QueueSnapshot> outcome) {
        String mine = attempt.entryName();
        if (attempt.isDone() || mine == null) {
            return;
        }
        if (outcome.code() == ResultCode.CONNECTION_LOST) {
            list();
        } else if (outcome.code() != ResultCode.OK && outcome.code() != ResultCode.NO_NODE) {
            attempt.fail(outcome.code());
        } else if (!outcome.ok() || outcome.get().indexOf(mine) < 0) {
            attempt.failRemoved();
        } else {
            decide(outcome.get().blockerOf(mine));
        }
    }

    private void decide(@Nullable EntryName predecessor) {
        if (predecessor == null) {
            attempt.grant(false);
        } else if (attempt.onlyIfFree()) {
            attempt.withdraw();
        } else {
            if (watched == null || !watched.equals(path.entry(predecessor.name()))) {
                watch(path.entry(predecessor.name()));
            }
            watchOwn();
            attempt.onBlocked();
        }
    }

    private void watchOwn() {
        String mine = attempt.entryName();
        if (!attempt.mayBeVictim() || watchedOwn != null || mine == null) {
            return;
        }
        String own = path.entry(mine);
        watchedOwn = own;
        queues.session().submit(ZkRequest.readNode(own, ownWatcher), attempt.ownerSession(), outcome -> {
            if (attempt.isDone()) {
                queues.session().unwatch(own, ownWatcher);
            } else if (outcome.code() == ResultCode.NO_NODE || outcome.code() == ResultCode.CONNECTION_LOST) {
                watchedOwn = null;
                list();
            } else if (!outcome.ok()) {
                attempt.fail(outcome.code());
            }
        });
    }

    private void onOwnEntry(WatchEvent event) {
        watchedOwn = null;
        if (event.kind() == WatchEvent.EventType.DELETED) {
            list();
        } else {
            watchOwn();
        }
    }

    /**
     * Watches only the nearest blocking entry, so that a release wakes one waiter. If it is already gone, no watch is
     * set.
     */
    private void watch(String predecessor) {
        unwatchPredecessor();
        watched = predecessor;
        queues.session().submit(ZkRequest.readNode(predecessor, watcher), attempt.ownerSession(), outcome -> {
            if (attempt.isDone()) {
                queues.session().unwatch(predecessor, watcher);
            } else if (outcome.code() == ResultCode.NO_NODE || outcome.code() == ResultCode.CONNECTION_LOST) {
                watched = null;
                list();
            } else if (!outcome.ok()) {
                attempt.fail(outcome.code());
            }
        });
    }

    private void onPredecessor(WatchEvent event) {
        watched = null;
        list();
    }

    @Override
    public void onConnected() {
        if (watched != null) {
            list();
        }
    }

    @Override
    public void end() {
        unwatchPredecessor();
        if (watchedOwn != null) {
            queues.session().unwatch(watchedOwn, ownWatcher);
            watchedOwn = null;
        }
    }

    private void unwatchPredecessor() {
        if (watched != null) {
            queues.session().unwatch(watched, watcher);
            watched = null;
        }
    }
}
