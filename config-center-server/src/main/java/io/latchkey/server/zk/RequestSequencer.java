package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.replica.RenewalHandle;
import io.latchkey.server.replica.ReplyHandle;
import io.latchkey.server.replica.SyncHandle;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.server.zk.stats.ConnectionStats;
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
 * Sequences one connection's requests. Only this class decides whether another request is accepted, when each is
 * submitted to the engine, and when its response is sent.
 * <ul>
 *   <li>No request is accepted while an authentication or a value is being checked, while a request waits for capacity
 *       in the engine, or while too many are outstanding.
 *   <li>Requests are submitted in arrival order. Syncs and membership changes hold back later writes, because they
 *       complete some time after a commit and the reads in between must not see those writes. A ping also completes
 *       later, but holds back writes only if a read is queued behind it.
 *   <li>Responses are sent in the same order: a local request when it reaches the head of the queue, a write when it is
 *       committed, and a sync when it completes.
 * </ul>
 *
 * <p>Confined to the connection's event loop.
 */
final class RequestSequencer {
    /** A request exists as received bytes and in decoded form. */
    static final int COPIES = 2;

    private static final int QUEUED_BYTES = 128;

    private final RequestProcessor processor;
    private final ZkConnection connection;
    private final ZkLoop loop;
    private final ReadRequestHandler local;
    private final ConnectionStats stats;
    /** The head of an intrusive list of outstanding requests, so that idle clients allocate no list. */
    private @Nullable QueuedRequest first;

    private @Nullable QueuedRequest last;
    private int waiting;
    private long waitingBytes;
    /** The request that the engine had no capacity for, to be retried later. */
    private @Nullable QueuedRequest unsubmitted;

    private boolean checking;
    private int checkingBytes;
    /** The number of requests that hold back later writes. */
    private int writeBarriers;
    /** The number of pings that the leader has not confirmed yet. */
    private int pendingPings;

    RequestSequencer(RequestProcessor processor, ZkLoop loop, ReadRequestHandler local, ConnectionStats stats) {
        this.processor = processor;
        this.connection = processor.connection;
        this.loop = loop;
        this.local = local;
        this.stats = stats;
    }

    // Admission.

    /** Returns whether another request may be accepted. The connection is not read while this is false. */
    boolean canAccept() {
        ZkLimits limits = loop.server.config.limits();
        return unsubmitted == null
                && !checking
                && !loop.isDraining()
                && waiting < limits.queuedRequestsMax()
                && waitingBytes < limits.queuedBytesMax()
                && (memoryBytes() <= BufferCharge.SMALL_BYTES || !loop.memory.ledger.requests.isFull());
    }

    /** The memory of the requests that are queued or being checked. */
    long memoryBytes() {
        return COPIES * (waitingBytes + checkingBytes) + (long) QUEUED_BYTES * waiting;
    }

    /** Returns whether a local request can be served immediately. */
    boolean isEmpty() {
        return first == null;
    }

    /** Returns whether every accepted request has its response. */
    boolean isIdle() {
        return first == null && !checking;
    }

    /** @param validatedAt see {@link RequestMetadata#validatedAt} */
    void add(int xid, ClientRequest request, int bytes, long validatedAt) {
        QueuedRequest one = new QueuedRequest(xid, request, bytes, validatedAt);
        if (last == null) {
            first = one;
        } else {
            last.next = one;
        }
        last = one;
        waitingBytes += bytes;
        stats.queued(++waiting);
        offer(one);
    }

    /**
     * Pauses admission until a check completes.
     *
     * @param what a description for the log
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
                loop.scheduleTurnEnd(connection);
                connection.processInput();
            }
        });
    }

    // Submission.

    private void offer(QueuedRequest one) {
        if (trySubmit(one)) {
            unsubmitted = null;
        } else if (loop.view().state().serving()) {
            unsubmitted = one;
            loop.waitForCapacity(connection);
        } else {
            connection.close("this server is no longer serving");
        }
    }

    /** Retries the unsubmitted request, because the engine may now have capacity. */
    void retry() {
        QueuedRequest one = unsubmitted;
        if (!connection.isOpen()) {
            return;
        }
        if (one != null) {
            offer(one);
        }
        loop.scheduleTurnEnd(connection);
    }

    /** Submits the request if it needs the engine. Returns false if it must wait. */
    private boolean trySubmit(QueuedRequest one) {
        return switch (one.request()) {
            case ClientRequest.LockRequest r
            when appearsHeld(r) -> {
                one.awaitingRecheck = writeBarriers == 0 && trySubmitSync(one);
                yield one.awaitingRecheck;
            }
            case ClientRequest.Ordered r -> {
                boolean taken = writeBarriers == 0 && isSubmitted(one, r);
                writeBarriers += taken && r.op() == OpCode.RECONFIG ? 1 : 0;
                yield taken;
            }
            case ClientRequest.Local _ -> {
                if (pendingPings > 0) {
                    one.delayedByPing = true;
                    writeBarriers++;
                }
                yield true;
            }
            case ClientRequest.Ping _ -> {
                boolean taken = loop.view().renew(processor.sessionId(), one);
                pendingPings += taken ? 1 : 0;
                yield taken;
            }
            case ClientRequest.Sync _ -> trySubmitSync(one);
            case ClientRequest.Auth _, ClientRequest.Sasl _, ClientRequest.Reconfig _ -> true; // Never queued.
        };
    }

    /**
     * Returns whether the lock appears to be held. If so, it is rechecked after a sync before a transaction is spent on
     * it. That sync holds back later writes, because the lock must precede them.
     */
    private boolean appearsHeld(ClientRequest.LockRequest r) {
        return r.onlyIfFree() && local.locks().isHeld(r) && local.locks().mayReveal(r);
    }

    private boolean isSubmitted(QueuedRequest one, ClientRequest.Ordered r) {
        Request request = r.request();
        // The leader accepts an expiry only from a server.
        Caller caller = request instanceof Request.ExpireSession
                ? Caller.SERVER
                : HiddenDefaultNodes.withMultipartResult(processor.caller(), request);
        Submission submission = new Submission(
                processor.sessionId(),
                processor.attachment(),
                one.validatedAt == RequestMetadata.NOT_VALIDATED
                        ? caller
                        : RequestMetadata.ofValidation(one.validatedAt).addTo(caller),
                r.note(),
                request);
        return loop.view().submit(submission, one);
    }

    private boolean trySubmitSync(QueuedRequest one) {
        boolean taken = loop.view().sync(one);
        writeBarriers += taken ? 1 : 0;
        return taken;
    }

    // Responses.

    private void onResponseReady() {
        sendResponses();
        loop.scheduleTurnEnd(connection);
    }

    /** Responds to the requests at the head of the queue for as long as their results are available. */
    void sendResponses() {
        while (connection.isOpen() && first != null && tryRespond(first)) {
            // Each call responds to one request or rechecks it.
        }
    }

    private boolean tryRespond(QueuedRequest head) {
        Committed committed = head.committed;
        if (head.awaitingRecheck) {
            return head.synced && tryRecheckLock(head);
        }
        switch (head.request()) {
            case ClientRequest.Local r -> {
                writeBarriers -= head.delayedByPing ? 1 : 0;
                remove(head); // First, because a subscription's initial push calls sendResponses again.
                processor.perform(r, head.xid);
                return true;
            }
            case ClientRequest.Ordered r
            when committed != null -> {
                if (r.op() == OpCode.RECONFIG) {
                    if (!isSettled(committed)) {
                        loop.waitForMembers(connection);
                        return false;
                    }
                    writeBarriers--;
                    retry();
                }
                processor.respond(head.xid, r, committed, head.sinceNanos);
            }
            case ClientRequest.Sync r when head.synced -> processor.respond(head.xid, r, head.sinceNanos);
            case ClientRequest.Ping _
            when head.synced -> {
                // A response would extend the client's leases. The end of the session closes the connection instead.
                if (head.renewed) {
                    processor.respondToPing();
                }
            }
            case ClientRequest.Ordered _,
                    ClientRequest.Ping _,
                    ClientRequest.Sync _,
                    ClientRequest.Reconfig _,
                    ClientRequest.Auth _,
                    ClientRequest.Sasl _ -> {
                return false;
            }
        }
        remove(head);
        return true;
    }

    /**
     * Returns whether a membership change has taken effect. Its response waits for this, because the caller may then
     * shut down the removed servers.
     */
    private boolean isSettled(Committed committed) {
        return committed.result() instanceof Result.Failed
                || loop.server.reconfigurations.membership.isSettled(loop.view().tree());
    }

    /**
     * Rechecks a lock once all earlier requests and its sync are complete, when this event loop knows whether it is
     * held. Returns false if it is free but the engine has no capacity for the request.
     */
    private boolean tryRecheckLock(QueuedRequest head) {
        if (!(head.request() instanceof ClientRequest.LockRequest r)) {
            throw new IllegalStateException(
                    "unexpected request type: " + head.request().getClass());
        }
        boolean held = local.locks().isHeld(r);
        if (!held && !isSubmitted(head, r)) {
            loop.waitForCapacity(connection);
            return false;
        }
        head.awaitingRecheck = false;
        writeBarriers--;
        if (held) {
            processor.respondLockHeld(head.xid, head.sinceNanos);
            remove(head);
        }
        return true;
    }

    private void remove(QueuedRequest head) {
        first = head.next;
        last = first == null ? null : last;
        waitingBytes -= head.bytes;
        head.forget();
        stats.queued(--waiting);
    }

    /** Returns whether the client has closed its session and still awaits earlier responses. */
    boolean endsSession() {
        for (QueuedRequest one = first; one != null; one = one.next) {
            if (one.request() instanceof ClientRequest.CloseSession && one.committed != null) {
                return true;
            }
        }
        return false;
    }

    /** Discards all requests when the connection closes. */
    void end() {
        first = null;
        last = null;
    }

    /** A request waiting for its commit, its sync or, if it is local, the requests before it. */
    private final class QueuedRequest implements ReplyHandle, SyncHandle, RenewalHandle {
        private final int xid;
        /**
         * Cleared after the response, because this object stays reachable until all event loops have seen the
         * transaction.
         */
        private @Nullable ClientRequest request;

        private final int bytes;
        private final long validatedAt;
        private final long sinceNanos = System.nanoTime();
        private @Nullable QueuedRequest next;
        private @Nullable Committed committed;
        private boolean synced;
        private boolean renewed;
        /** Whether it is waiting for a sync that decides whether it needs to be submitted. */
        private boolean awaitingRecheck;
        /** Whether it is a local request that holds back later writes until it has been served. */
        private boolean delayedByPing;

        QueuedRequest(int xid, ClientRequest request, int bytes, long validatedAt) {
            this.xid = xid;
            this.request = request;
            this.bytes = bytes;
            this.validatedAt = validatedAt;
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
            onResponseReady();
        }

        @Override
        public void onSynced() {
            synced = true;
            if (!awaitingRecheck) {
                writeBarriers--;
            }
            onResponseReady();
        }

        @Override
        public void onRenewal(boolean sessionRenewed) {
            synced = true;
            renewed = sessionRenewed;
            pendingPings--;
            onResponseReady();
        }
    }
}
