package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.config.ClientWriteValidator;
import io.latchkey.server.replica.LocalTreeView.ReplyHandle;
import io.latchkey.server.replica.LocalTreeView.SyncHandle;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The order of one connection's requests. This class alone decides whether another one may be taken, when each goes to
 * the engine, and when it is answered.
 *
 * <ul>
 *   <li>None is taken while a sign-in or a value is being checked, while one waits for room in the engine, or while too
 *       many wait for their answers.
 *   <li>They go to the engine in the order in which they came. Syncs and changes of members hold back the writes behind
 *       them: they are not answered when a transaction is committed, but later, and reads in between must not see those
 *       writes.
 *   <li>They are answered in the same order: what this server can answer itself once it is the first, a write once it
 *       is committed, a sync once it is done.
 * </ul>
 *
 * <p>Belongs to its connection's loop.
 */
final class RequestSequencer {
    /** A request exists as received bytes and in decoded form. */
    static final int COPIES = 2;

    private static final int QUEUED_BYTES = 128;

    private final RequestProcessor processor;
    private final ZkConnection connection;
    private final ZkLoop loop;
    private final ReadRequestHandler local;
    private final ConnectionStats figures;
    /** Those that wait for their answer, each with the next one: idle clients have no list. */
    private @Nullable QueuedRequest first;

    private @Nullable QueuedRequest last;
    private int waiting;
    private long waitingBytes;
    /** The engine had no room for it. It is submitted again later. */
    private @Nullable QueuedRequest unsubmitted;

    private boolean checking;
    private int checkingBytes;
    /** How many hold back the writes behind them. */
    private int holding;

    RequestSequencer(RequestProcessor processor, ZkLoop loop, ReadRequestHandler local, ConnectionStats figures) {
        this.processor = processor;
        this.connection = processor.connection;
        this.loop = loop;
        this.local = local;
        this.figures = figures;
    }

    // ---- what is taken

    /** Whether one more request may be taken. While this is false, the connection is not read. */
    boolean mayTake() {
        ZkLimits limits = loop.server.config.limits();
        return unsubmitted == null
                && !checking
                && waiting < limits.queuedRequestsMax()
                && waitingBytes < limits.queuedBytesMax()
                && (memoryBytes() <= BufferCharge.SMALL_BYTES || !loop.memory.ledger.requests.isFull());
    }

    /** The memory of the requests that are queued or being checked. */
    long memoryBytes() {
        return COPIES * (waitingBytes + checkingBytes) + (long) QUEUED_BYTES * waiting;
    }

    /** Whether a request that this server can answer itself is answered at once. */
    boolean isEmpty() {
        return first == null;
    }

    /** @param valuesLookedAt see {@link ClientWriteValidator#lookedAt} */
    void add(int xid, ClientRequest request, int bytes, boolean valuesLookedAt) {
        QueuedRequest one = new QueuedRequest(xid, request, bytes, valuesLookedAt);
        if (last == null) {
            first = one;
        } else {
            last.next = one;
        }
        last = one;
        waitingBytes += bytes;
        figures.queued(++waiting);
        offer(one);
    }

    /**
     * Takes no further requests until something is checked.
     *
     * @param what for the log
     */
    <T extends @Nullable Object> void check(String what, Future<T> checked, Consumer<T> answer) {
        check(what, 0, checked, answer);
    }

    /** @param bytes the length of the request that is being checked */
    <T extends @Nullable Object> void check(String what, int bytes, Future<T> checked, Consumer<T> answer) {
        checking = true;
        checkingBytes = bytes;
        checked.onComplete(done -> {
            checking = false;
            checkingBytes = 0;
            if (done.failed()) {
                connection.close("cannot validate " + what + ": " + done.cause());
            } else if (connection.isOpen()) {
                answer.accept(done.result());
                loop.later(connection);
                connection.work();
            }
        });
    }

    // ---- what goes to the engine

    private void offer(QueuedRequest one) {
        if (isTaken(one)) {
            unsubmitted = null;
        } else if (loop.view().state().serving()) {
            unsubmitted = one;
            loop.waitForRoom(connection);
        } else {
            connection.close("this server is no longer serving");
        }
    }

    /** Submits the waiting request again, since the engine may have room now. */
    void retry() {
        QueuedRequest one = unsubmitted;
        if (!connection.isOpen()) {
            return;
        }
        if (one != null) {
            offer(one);
        }
        loop.later(connection);
    }

    /** Gives a request to the engine, if it needs the engine. False if it has to wait. */
    private boolean isTaken(QueuedRequest one) {
        if (one.request() instanceof ClientRequest.LockRequest r && mayFail(r)) {
            one.looking = holding == 0 && isSyncTaken(one);
            return one.looking;
        }
        if (one.request() instanceof ClientRequest.Ordered r) {
            boolean taken = holding == 0 && isSubmitted(one, r);
            holding += taken && r.op() == OpCode.RECONFIG ? 1 : 0;
            return taken;
        }
        if (one.request() instanceof ClientRequest.Ping) {
            loop.hears(processor);
            return loop.view().sync(one); // a ping holds back nothing
        }
        return !(one.request() instanceof ClientRequest.Sync) || isSyncTaken(one);
    }

    /**
     * Whether the lock seems to be held. Then it is looked at again after a sync, before a transaction is spent on it.
     * That sync holds back writes until then, since the lock must come before them.
     */
    private boolean mayFail(ClientRequest.LockRequest r) {
        return r.onlyIfFree() && local.locks().isHeld(r) && local.locks().mayTell(r);
    }

    private boolean isSubmitted(QueuedRequest one, ClientRequest.Ordered r) {
        Request request = r.request();
        Caller caller = HiddenDefaultNodes.withAnswerInParts(processor.caller(), request);
        Submission submission = new Submission(
                processor.sessionId(),
                processor.attachment(),
                one.valuesLookedAt ? RequestMetadata.VALIDATED.addTo(caller) : caller,
                r.note(),
                request);
        return loop.view().submit(submission, one);
    }

    private boolean isSyncTaken(QueuedRequest one) {
        boolean taken = loop.view().sync(one);
        holding += taken ? 1 : 0;
        return taken;
    }

    // ---- what is answered

    private void onAnswerable() {
        answer();
        loop.later(connection);
    }

    /** Answers those at the head, as long as their answers can be decided. */
    void answer() {
        while (connection.isOpen() && first != null && isAnswered(first)) {
            // each call answers one, or looks at it again
        }
    }

    private boolean isAnswered(QueuedRequest head) {
        Committed committed = head.committed;
        if (head.looking) {
            return head.synced && isLookedAtAgain(head);
        }
        if (head.request() instanceof ClientRequest.Local r) {
            processor.perform(r, head.xid);
        } else if (head.request() instanceof ClientRequest.Ordered r && committed != null) {
            if (r.op() == OpCode.RECONFIG) {
                if (!isSettled(committed)) {
                    loop.waitForMembers(connection);
                    return false;
                }
                holding--;
                retry();
            }
            processor.answer(head.xid, r, committed, head.sinceNanos);
        } else if (head.request() instanceof ClientRequest.Sync r && head.synced) {
            processor.answer(head.xid, r, head.sinceNanos);
        } else if (head.request() instanceof ClientRequest.Ping && head.synced) {
            processor.answerPing();
        } else {
            return false;
        }
        remove(head);
        return true;
    }

    /**
     * Whether a change of the members has taken effect. Its answer waits until then: somebody who removes servers may
     * switch them off when the answer comes.
     */
    private boolean isSettled(Committed committed) {
        return committed.result() instanceof Result.Failed
                || loop.server.reconfigurations.membership.settled(loop.view().tree());
    }

    /**
     * Everything before the lock is answered and its sync is done, so this loop knows whether somebody holds it. False
     * if nobody does, and the engine has no room for the request now.
     */
    private boolean isLookedAtAgain(QueuedRequest head) {
        if (!(head.request() instanceof ClientRequest.LockRequest r)) {
            throw new IllegalStateException(
                    "unexpected request type: " + head.request().getClass());
        }
        boolean held = local.locks().isHeld(r);
        if (!held && !isSubmitted(head, r)) {
            loop.waitForRoom(connection);
            return false;
        }
        head.looking = false;
        holding--;
        if (held) {
            processor.refuseHeld(head.xid, head.sinceNanos);
            remove(head);
        }
        return true;
    }

    private void remove(QueuedRequest head) {
        first = head.next;
        last = first == null ? null : last;
        waitingBytes -= head.bytes;
        head.forget();
        figures.queued(--waiting);
    }

    /** Whether the client has ended its session, and is still to be answered what it asked before. */
    boolean endsSession() {
        for (QueuedRequest one = first; one != null; one = one.next) {
            if (one.request() instanceof ClientRequest.CloseSession && one.committed != null) {
                return true;
            }
        }
        return false;
    }

    /** The connection is closed, so nothing is answered any more. */
    void end() {
        first = null;
        last = null;
    }

    /** A request that waits: for its commit, for its sync, or, if it is a local one, for the requests before it. */
    private final class QueuedRequest implements ReplyHandle, SyncHandle {
        private final int xid;
        /** Null once it is answered: this object stays in memory until all loops have seen the transaction. */
        private @Nullable ClientRequest request;

        private final int bytes;
        private final boolean valuesLookedAt;
        private final long sinceNanos = System.nanoTime();
        private @Nullable QueuedRequest next;
        private @Nullable Committed committed;
        private boolean synced;
        /** Whether it waits for a sync that tells whether it must be submitted at all. */
        private boolean looking;

        QueuedRequest(int xid, ClientRequest request, int bytes, boolean valuesLookedAt) {
            this.xid = xid;
            this.request = request;
            this.bytes = bytes;
            this.valuesLookedAt = valuesLookedAt;
        }

        ClientRequest request() {
            return Objects.requireNonNull(request, "the request has already been completed");
        }

        void forget() {
            request = null;
            next = null;
        }

        @Override
        public void onCommitted(Committed c) {
            committed = c;
            onAnswerable();
        }

        @Override
        public void onSynced() {
            synced = true;
            boolean held = !looking && !(request instanceof ClientRequest.Ping);
            holding -= held ? 1 : 0;
            onAnswerable();
        }
    }
}
