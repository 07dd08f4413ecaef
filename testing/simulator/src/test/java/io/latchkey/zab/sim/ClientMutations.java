package io.latchkey.zab.sim;

import java.util.List;

/** Bugs that are planted in the source code of the Java client. */
enum ClientMutations implements SourceMutation {
    ENTRY_TAKEN_TWICE(
            "an acquire is retried as if it were the first attempt",
            edit("lock/EntryRequest", "requester.request(session != null)", "requester.request(false)")),
    TOKEN_FROM_NUMBER(
            "an entry's sequence number is used as the fencing token",
            edit(
                    "lock/LockAttempt",
                    "czxid = itsCzxid;",
                    "czxid = Long.parseLong(entry.substring(entry.length() - 10));")),
    READS_COUNTED(
            Runs.READING_HOLDERS,
            "a client treats read responses as proof that its session is alive",
            edit("session/ServerConnection", "error == 0 && pending.request.ordered", "error == 0")),
    VALID_FROM_RECEIPT(
            "a client measures its session deadline from the receipt of a response",
            edit("session/ZkSession", "current.acknowledged(sentNanos);", "current.acknowledged(clock.nanos());")),
    VALID_WITHOUT_SESSION(
            "a lease does not expire with its session",
            edit("lock/HeldLock", "Math.min(ownerSession.remainingNanos(), untilLimitNanos())", "untilLimitNanos()")),
    STOP_TIME_NOT_RESERVED(
            Runs.HOLDERS,
            "a client does not add its stop time to the server's session timeout",
            edit("session/ZkSession", "config.timeoutMillis() + config.stopMillis()", "config.timeoutMillis()")),
    CLOSED_WHILE_STOPPING(
            Runs.HOLDERS,
            "a client that reconnects closes its old session within the stop time",
            edit("session/ServerSession", "lostDelayedLocks || isStopping()", "lostDelayedLocks")),
    PREDECESSOR_ALREADY_GONE(
            "a waiter keeps waiting if its predecessor is deleted before the watch is set",
            edit("lock/ZooKeeperProtocol", "watched = null;\n                list();", "")),
    RELEASED_ONCE(
            "a release whose response was lost is assumed to have succeeded",
            edit("recipe/NodeRemoval", "maybeDone = true;\n                    sendDelete();", "end(true);")),
    WITHDRAWN_LEFT(
            "an entry remains if its wait is cancelled while the create is in flight",
            edit(
                    "lock/LockAttempt",
                    "if (isDone()) {\n            removeEntry();",
                    "if (false) {\n            removeEntry();")),
    PERMITS_TAKEN_UNSEEN(
            "the first waiter acquires permits even if too few are available",
            edit("lock/PermitAttempt", "found = (long) taken + permits <= limit;", "found = true;")),
    MAXIMUM_NOT_WATCHED(
            "a semaphore waiter misses an increase of the maximum",
            edit("lock/PermitAttempt", "max.read(changes, session,", "max.read(null, session,")),
    DOWNGRADED_TO_NEW_NUMBER(
            "a downgraded writer gets a new sequence number",
            edit("lock/SingleLease", "private final String readerPath;", "private String readerPath;"),
            edit(
                    "lock/SingleLease",
                    "ZkRequest.createNode(readerPath, queues.ownerBytes(writer.options), ZkRequest.NodeMode.EPHEMERAL)",
                    "ZkRequest.createNode(readerPath.substring(0, readerPath.length() - 10), null,"
                            + " ZkRequest.NodeMode.EPHEMERAL_SEQUENTIAL)"),
            edit(
                    "lock/SingleLease",
                    "case OK -> granted(",
                    "case OK -> granted((readerPath = reply.created(0).path()).isEmpty() ? 0 : ")),
    DOWNGRADED_ONCE(
            "a retried downgrade that had succeeded is treated as a failure",
            edit(
                    "lock/SingleLease",
                    "case NODE_EXISTS -> readReaderEntry();",
                    "case NODE_EXISTS -> result.cancel(false);")),
    VALID_PAST_LIMIT(
            "a lock at its hold limit is released before its lease is invalidated",
            edit(
                    "lock/HeldLock",
                    "Math.min(ownerSession.remainingNanos(), untilLimitNanos())",
                    "ownerSession.remainingNanos()"),
            edit("lock/HeldLock", "lose(LossReason.MAX_HOLD);", "")),
    WRITTEN_UNGUARDED(
            "a value is published after a local lease check, without the guard",
            edit("config/EditSender", "if (options.guard() != null)", "if (false)")),
    EVENT_COUNTED(
            "an event is treated as a response, so a disconnect loses the second event of a transaction",
            edit("session/ServerConnection", "long relativeZxid = responseZxid;", "long relativeZxid = lastZxid;"),
            // A semaphore's waiter also rechecks after a reconnect, which would hide the lost event.
            edit("lock/PermitAttempt", "queues.session().addListener(sessionListener);", "")),
    EVICTED_VERSION_GUESSED(
            "a publisher whose version has been evicted from the history reports the newest evicted one",
            edit(
                    "config/PublishOperation",
                    "versionUnknown(result, \"later changes have evicted it from the history\");",
                    "result.complete(version);")),
    CONDITION_ON_NODE(
            "a condition uses the znode version, which repeats after a key is deleted and re-created",
            edit("config/KeyHistoryNode", "return counted ? of(path) : null;", "return null;"));

    private final Runs runs;
    private final String description;
    private final List<Edit> edits;

    ClientMutations(String description, Edit... edits) {
        this(Runs.WITH_LOCKS, description, edits);
    }

    ClientMutations(Runs runs, String description, Edit... edits) {
        this.runs = runs;
        this.description = description;
        this.edits = List.of(edits);
    }

    private static Edit edit(String file, String right, String wrong) {
        return new Edit("lock-client/src/main/java/io/latchkey/client/internal/" + file + ".java", right, wrong);
    }

    @Override
    public Runs runs() {
        return runs;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public List<Edit> edits() {
        return edits;
    }
}
