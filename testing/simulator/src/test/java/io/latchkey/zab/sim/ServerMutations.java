package io.latchkey.zab.sim;

import java.util.List;

/** Bugs that are planted in the source code of the engine's runtime and the client port. */
enum ServerMutations implements SourceMutation {
    EXPIRY_LOST_IN_TRANSFER(
            Runs.TRANSFERS,
            "a session that is due during an aborted leadership transfer never expires",
            runtime("leader/Primary", "sessions.add(session, ticks);", "")),
    OLD_SESSION_DEADLINES(
            Runs.WITHOUT_LOCKS,
            "a new leader does not restart the session timeouts",
            runtime(
                    "leader/Primary",
                    "sessions.reset(speculativeTree.sessions(), ticks);",
                    "sessions.reset(speculativeTree.sessions(), ticks - 1000);")),
    EXPIRY_BY_WALL_CLOCK(
            Runs.WITHOUT_LOCKS,
            "session timeouts follow the wall clock",
            runtime("leader/Primary", "private long ticks;", "private long ticks, tickMs;"),
            runtime(
                    "leader/Primary",
                    "ticks++;",
                    "long nowMs = wallClockMs.getAsLong(); ticks += leading && nowMs - tickMs > 10_000 ? "
                            + "500 : 1; tickMs = nowMs;")),
    NEW_SESSIONS_NOT_TRACKED(
            Runs.WITHOUT_LOCKS,
            "the leader does not track the sessions that it opens",
            runtime("leader/Primary", "sessions.add(c.session(), ticks);", "{}")),
    JUDGED_BY_COMMITTED_TREE(
            Runs.WITHOUT_LOCKS,
            "requests are prepared without the uncommitted proposals",
            runtime("leader/Primary", "speculativeTree = prepared.applied().tree();", ""),
            runtime(
                    "leader/Primary",
                    "for (Change change : applied.changes()) {",
                    "speculativeTree = applied.tree(); for (Change change : applied.changes()) {")),
    CREATE_AFTER_CLOSE(
            Runs.WITHOUT_LOCKS,
            "a create is accepted after the close of its session was proposed",
            runtime("leader/Primary", "private boolean leading;", "private boolean leading; private DataTree old;"),
            runtime(
                    "leader/Primary",
                    "speculativeTree = prepared.applied().tree();",
                    "old = speculativeTree; speculativeTree = prepared.applied().tree();"),
            runtime(
                    "leader/Primary",
                    "return preparer.prepare(speculativeTree, zxid, originServer, originNumber, "
                            + "lastTimeMs, submission);",
                    "boolean closed = old != null && submission.request() instanceof Request.Create && "
                            + "speculativeTree.session(submission.sessionId()) == null && "
                            + "old.session(submission.sessionId()) != null; return preparer.prepare(closed ? old : "
                            + "speculativeTree, zxid, originServer, originNumber, lastTimeMs, submission);")),
    REQUESTS_OVERTAKE(
            Runs.WITHOUT_LOCKS,
            "a request overtakes a deferred one of the same session",
            runtime("leader/Primary", "(!waiting.isEmpty() || !propose(", "(originNumber % 8 == 0 || !propose(")),
    REQUESTS_TAKEN_AGAIN(
            Runs.FLAPPING,
            "the leader accepts a forwarded request twice",
            runtime("leader/Primary", "leading && origins.isNew(from, forwarded)", "leading")),
    DUPLICATE_FILTER_KEPT(
            Runs.WITHOUT_LOCKS,
            "a re-elected leader ignores resubmissions as duplicates",
            runtime("leader/Primary", "origins.clear();", "")),
    TOMBSTONE_LEFT_OUT(
            Runs.WITH_LOCKS,
            "an expiry is proposed as a close, without the lock-delay",
            runtime("leader/Primary", "new Request.ExpireSession(id)", "new Request.CloseSession(id)")),
    TOMBSTONES_FORGOTTEN(
            Runs.WITH_LOCKS,
            "a new leader ignores the existing tombstones",
            runtime(
                    "leader/Primary",
                    "tombstones.reset(speculativeTree, ticks);",
                    "tombstones.reset(DataTree.empty(), ticks);")),
    MIN_HOLD_ENDS_EARLY(
            Runs.WITH_LOCKS,
            "the leader deletes a tombstone before its minimum hold has elapsed",
            runtime("leader/TombstoneDeadlines", "hold.remainingMs(clockMs.getAsLong())", "0")),
    DATA_LIMIT_EXCEEDED(
            Runs.WITHOUT_LOCKS,
            "ordinary data may exceed its ceiling",
            runtime("leader/DataLimit", "after.memoryBytes() <= max ||", "after.memoryBytes() / 2 <= max ||")),
    LOCKS_WITHOUT_RESERVE(
            Runs.WITH_LOCKS,
            "sessions and locks are rejected at the data limit",
            runtime("WritePriority", "LOCK(125)", "LOCK(100)")),
    NOT_RESUBMITTED(
            Runs.WITHOUT_LOCKS,
            "pending requests are not sent to the next leader",
            runtime("engine/SubmissionRouter", "mustResend = now.inBroadcast();", "")),
    HEARTBEATS_NOT_FORWARDED(
            Runs.WITH_LOCKS,
            "a follower does not report heartbeats to the leader",
            runtime("engine/SubmissionRouter", "links.touch(state.leader(), sessionIds);", "")),
    RESUBMITTED_AFTER_SNAP(
            Runs.FLAPPING,
            "requests and clients survive a snapshot that may contain their changes",
            runtime(
                    "engine/Replica",
                    "changeState(state().withElectionGrace(false));\n        tree = snapshot;",
                    "tree = snapshot;"),
            runtime("engine/Replica", "electionGrace.end();", "")),
    WATCH_BEFORE_APPLY(
            Runs.WITHOUT_LOCKS,
            "watches fire when a change is proposed",
            runtime(
                    "leader/Primary",
                    "private boolean leading;",
                    "private boolean leading; public java.util.function.BiConsumer<Long, "
                            + "Preparer.Prepared> early;"),
            runtime(
                    "leader/Primary",
                    "inFlight.add(new Proposed(zxid, prepared));",
                    "inFlight.add(new Proposed(zxid, prepared)); early.accept(zxid, prepared);"),
            runtime(
                    "engine/Replica",
                    "electionGrace = new",
                    "primary.early = (zxid, p) -> publisher.committed(new Committed(zxid, p.txn(), "
                            + "this.tree, p.applied().result(), p.applied().changes(), null), 0); electionGrace = "
                            + "new")),
    SYNC_WITHOUT_QUORUM(
            Runs.WITHOUT_LOCKS,
            "a server completes a sync without the leader",
            runtime(
                    "engine/SyncRequests",
                    "queue.add(syncs);",
                    "syncs.forEach(sync -> publisher.synced(sync.replyTo())); submissions.markCompleted(syncs.size());")),
    SYNC_BY_LEADER_ALONE(
            Runs.STALLS,
            "a sync misses what only a follower has committed so far",
            runtime("leader/SyncConfirmations", "zab.maxPossiblyCommitted()", "zab.history().committed()")),
    SYNC_UNCONFIRMED(
            Runs.PAUSES,
            "a leader responds to a sync without confirming its leadership",
            runtime("leader/SyncConfirmations", "inFlight = next;", "confirmed.addAll(next);")),
    SYNC_CAPACITY_LEAKED(
            Runs.WITHOUT_LOCKS,
            "abandoned syncs keep their inbox capacity",
            runtime("engine/SyncRequests", "submissions.markCompleted(queue.clear());", "queue.clear();")),
    WRITE_PASSES_SYNC(
            Runs.WITHOUT_LOCKS,
            "a write is submitted before an earlier sync has completed",
            server(
                    "zk/RequestSequencer",
                    "boolean taken = writeBarriers == 0 && isSubmitted(one, r);",
                    "boolean taken = isSubmitted(one, r);")),
    READ_SEES_LATER_WRITE(
            Runs.WITHOUT_LOCKS,
            "a read that waits behind a ping sees a later write of its session",
            server("zk/RequestSequencer", "if (pendingPings > 0)", "if (false)")),
    PINGS_ANSWERED_ALONE(
            Runs.SILENT_HOLDERS,
            "a server responds to a heartbeat that the leader has not received",
            server(
                    "zk/RequestSequencer",
                    "boolean taken = loop.view().renew(processor.sessionId(), one);",
                    "boolean taken = true; loop.view().runLater(() -> { one.onRenewal(true); connection.endTurn(); });")),
    RENEWAL_LOST_ON_REJOIN(
            Runs.HOLDERS,
            "a follower that rejoins its leader repeats the sync of a renewal, but not its heartbeat",
            runtime(
                    "engine/SyncRequests",
                    "again.addAll(group.members);",
                    "group.members.forEach(sync -> again.add(new QueuedSync(0, sync.replyTo())));")),
    RENEWAL_OVERTAKES_EXPIRY(
            Runs.HOLDERS,
            "a renewal succeeds while the leader is committing the session's expiry",
            runtime("leader/Primary", "expiries.onHeartbeat(id);", "")),
    EXPIRED_SESSION_RENEWED(
            Runs.HOLDERS,
            "a renewal does not check that its session still exists",
            server("replica/LocalTreeView", "tree.session(sessionId) != null", "true")),
    RESUME_RENEWED_AT_COMMIT(
            Runs.HOLDERS,
            "a follower confirms a resumed session before the leader has renewed it",
            runtime("leader/Primary", "sessions.touch(resumed.session().id(), ticks);", "")),
    GRACE_NEVER_ENDS(
            Runs.WITHOUT_LOCKS,
            "a partitioned server serves reads indefinitely",
            runtime("engine/ElectionGrace", "ticksLeft > 0 && --ticksLeft == 0", "false")),
    ANSWERS_HELD_BACK(
            Runs.WITHOUT_LOCKS,
            "reads are evaluated only when a slow client can receive the response",
            server("zk/ZkConnection", "private final Channel channel;", "final Channel channel;"),
            server(
                    "zk/RequestSequencer",
                    "while (connection.isOpen() && first != null",
                    "while (connection.isOpen() && connection.channel.isWritable() && first != null")),
    ANSWERS_OVERTAKE_EVENTS(
            Runs.WITHOUT_LOCKS,
            "responses do not wait behind queued events",
            server(
                    "zk/ReplyStream",
                    "if (!isWritable() || !tryWrite(",
                    "if ((bytes > 0 && !isWritable()) || !tryWrite(")),
    EVENTS_DROPPED_WHEN_FULL(
            Runs.WITHOUT_LOCKS,
            "events for a slow client are dropped instead of closing its connection",
            server(
                    "zk/RequestProcessor",
                    "connection.close(\"the client is not reading its watch events, and too many are queued\");",
                    "return false;")),
    EVENT_AFTER_RESPONSE(
            Runs.WITHOUT_LOCKS,
            "a write is acknowledged before its events are sent",
            server("replica/LocalTreeView", "observers.get(i).beforeReply(committed);", ""),
            server(
                    "replica/LocalTreeView",
                    "tree = batch.tree();\n        for (ReplyTo",
                    "batch.committed().forEach(c -> observers.forEach(o -> o.beforeReply(c))); tree = "
                            + "batch.tree(); for (ReplyTo")),
    ONE_SHOT_WATCH_KEPT(
            Runs.WITHOUT_LOCKS,
            "a one-shot watch fires repeatedly",
            server("zk/watch/WatchTable", "entry.getValue() & ~WatchMode.ONE_SHOT.bit", "entry.getValue()")),
    TOLD_FOR_EACH_WATCH(
            Runs.WITHOUT_LOCKS,
            "a client with two matching watches receives the event twice",
            server("zk/watch/WatchTable", ".distinct()", "")),
    RECURSIVE_FORGOTTEN(
            Runs.WITHOUT_LOCKS,
            "recursive watches are not restored after a reconnection",
            server("zk/WatchRequestHandler", "setPersistent(r.recursive(), WatchMode.RECURSIVE);", "")),
    WATCHES_NOT_COMPARED(
            Runs.WITHOUT_LOCKS,
            "restored watches do not report missed changes",
            server("zk/WatchRequestHandler", "node.stat().mzxid() <= seenZxid ||", "true ||")),
    GRANT_NOT_TOLD(
            Runs.WITH_LOCKS,
            "a waiter is sometimes not notified of its grant",
            server(
                    "zk/lock/LockEntries",
                    "registration.listener().onEntry(now, committed.zxid());",
                    "if (committed.zxid() % 8 != 0) registration.listener().onEntry(now, committed.zxid());")),
    GRANTED_OUT_OF_TURN(
            Runs.WITH_LOCKS,
            "the first local waiter is granted the lock whenever an entry is deleted",
            server("zk/lock/LockEntries", "break;", "if (!granted.isEmpty()) break;")),
    REMOVAL_NOT_TOLD(
            Runs.WITH_LOCKS,
            "a holder is not notified of a forced release",
            server("zk/lock/LockEntries", "registration.listener().onEntry(gone, committed.zxid());", "")),
    DEADLOCK_NOT_BROKEN(
            Runs.WITH_LOCKS,
            "deadlock detection does not resume after a missed transaction",
            server(
                    "lock/LockMonitor",
                    "if (needsReset && state.serving()) {",
                    "if (needsReset && state.serving() && knownSinceMs == 0) {")),
    WRONG_DEADLOCK_VICTIM(
            Runs.WITH_LOCKS,
            "a deadlock is broken by failing a wait that does not allow it",
            server("lock/DeadlockBreaker", "VICTIM.matcher(wait.entry()).matches()", "true")),
    DISSOLVED_DEADLOCK_BROKEN(
            Runs.WAITERS,
            "a deadlock's victim is deleted although the cycle no longer exists",
            server("lock/DeadlockBreaker", "new ArrayList<>(cycleChecks(deadlock))", "new ArrayList<>()")),
    LIVE_WAITER_WITHDRAWN(
            Runs.WAITERS,
            "the entry of a managed lease is deleted after a disconnect",
            server("http/locks/PendingLockRequest", "entry.mayBeHeld() || leftToClient", "entry.mayBeHeld()")),
    WITHDRAWAL_NOT_CONTESTED(
            Runs.WAITERS,
            "a late HTTP request deletes the entry for which another request waits",
            server("http/locks/PendingLockRequest", "|| isWithdrawalAnnounced(entry)", "")),
    DEAD_WAITER_RENEWED(
            Runs.WAITERS,
            "a waiting request renews a managed lease",
            server("http/locks/PendingLockRequest", "if (!wanted.managed()", "if (true")),
    DELEGATE_RENEWS(
            Runs.WAITERS,
            "a server's write to the entry of a crashed client renews its lease",
            runtime("leader/Primary", "&& !submission.caller().isDelegate()", "")),
    RELEASE_SPLIT(
            Runs.WITH_LOCKS,
            "a subscriber receives only part of a release",
            server(
                    "zk/subscription/EncodedKeys",
                    "changes.changes().forEach(keys::add);",
                    "changes.changes().stream().limit(2).forEach(keys::add);")),
    MISSED_RELEASES_SKIPPED(
            Runs.WITH_LOCKS,
            "a reconnecting subscriber does not receive the releases that it missed",
            server(
                    "delivery/ChangeSubscription",
                    "namespace, sentZxid, REPLAY_MAX)",
                    "namespace, begun.tree.zxid(), REPLAY_MAX)")),
    GRAY_SCOPE_IGNORED(
            Runs.WITH_LOCKS,
            "a subscriber resumes although its gray values have changed",
            server("delivery/SubscriptionCursor", "&& scope == currentScope", "")),
    EARLIER_ACK_ACCEPTED(
            Runs.WITH_LOCKS,
            "an acknowledgment counts for later pushes",
            server("zk/subscription/KeySubscriber", "r.zxid() == pushedZxid", "r.zxid() > 0")),
    CONTINUED_SNAPSHOT_EXPOSED(
            Runs.WITH_LOCKS,
            "a snapshot that continued on a later tree is exposed before its catch-up",
            server("zk/subscription/KeySubscriber", "done && snapshotZxid == tree.zxid()", "done"));

    private final Runs runs;
    private final String description;
    private final List<Edit> edits;

    ServerMutations(Runs runs, String description, Edit... edits) {
        this.runs = runs;
        this.description = description;
        this.edits = List.of(edits);
    }

    private static Edit runtime(String file, String right, String wrong) {
        return new Edit("zab-engine/src/main/java/io/latchkey/zab/runtime/" + file + ".java", right, wrong);
    }

    private static Edit server(String file, String right, String wrong) {
        return new Edit("config-center-server/src/main/java/io/latchkey/server/" + file + ".java", right, wrong);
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
