package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A subscriber that records all batches and can wait for future ones. Thread-safe. */
public final class Recorder implements Subscriber {
    private static final long TIMEOUT_SECONDS = 300;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrival = lock.newCondition();
    private final List<Batch> batches = new ArrayList<>();
    private final List<Committed> committed = new ArrayList<>();
    private final Set<CompletableFuture<DataTree>> syncs = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Committed>> outstanding = ConcurrentHashMap.newKeySet();
    private volatile boolean awaited = true;

    /** Sets the result of {@link #isAwaited}. */
    public void setAwaited(boolean awaited) {
        this.awaited = awaited;
    }

    @Override
    public boolean isAwaited() {
        return awaited;
    }

    @Override
    public void onBatch(Batch batch) {
        lock.lock();
        try {
            batches.add(batch);
            committed.addAll(batch.committed());
            batch.committed().forEach(this::complete);
            batch.synced().forEach(replyTo -> synced(replyTo, batch.tree()));
            if (!batch.state().serving()) {
                syncs.forEach(response -> response.completeExceptionally(new Lost()));
                syncs.clear();
                outstanding.forEach(response -> response.completeExceptionally(new Lost()));
                outstanding.clear();
            }
            arrival.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void complete(Committed txn) {
        ReplyTo replyTo = txn.replyTo();
        if (replyTo != null && replyTo.owner() == this) {
            CompletableFuture<Committed> response = futureOf(replyTo);
            outstanding.remove(response);
            response.complete(txn);
        }
    }

    @SuppressWarnings("unchecked")
    private void synced(ReplyTo replyTo, DataTree tree) {
        if (replyTo.owner() == this) {
            CompletableFuture<DataTree> response = (CompletableFuture<DataTree>) replyTo.handle();
            syncs.remove(response);
            response.complete(tree);
        }
    }

    /** The server stopped serving before it could respond. */
    public static final class Lost extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @SuppressWarnings("unchecked")
    private static CompletableFuture<Committed> futureOf(ReplyTo replyTo) {
        return (CompletableFuture<Committed>) replyTo.handle();
    }

    /** Returns null if the submission was rejected. */
    public @Nullable CompletableFuture<Committed> trySubmit(ZabServer server, Submission submission) {
        CompletableFuture<Committed> response = new CompletableFuture<>();
        outstanding.add(response);
        if (!server.submit(submission, new ReplyTo(this, response))) {
            outstanding.remove(response);
            return null;
        }
        return response;
    }

    public CompletableFuture<Committed> submit(ZabServer server, Submission submission) {
        CompletableFuture<Committed> response = trySubmit(server, submission);
        if (response == null) {
            throw new AssertionError("rejected: " + submission);
        }
        return response;
    }

    /** Completes with a tree that contains every write committed before the call. */
    public CompletableFuture<DataTree> sync(ZabServer server) {
        CompletableFuture<DataTree> response = new CompletableFuture<>();
        syncs.add(response);
        if (!server.sync(new ReplyTo(this, response))) {
            throw new AssertionError("a sync was rejected");
        }
        return response;
    }

    /** Completes with whether the session was renewed. */
    public CompletableFuture<Boolean> renew(ZabServer server, long sessionId) {
        CompletableFuture<DataTree> response = new CompletableFuture<>();
        syncs.add(response);
        if (!server.renew(sessionId, new ReplyTo(this, response))) {
            throw new AssertionError("a renewal was rejected");
        }
        return response.thenApply(synced -> synced.session(sessionId) != null);
    }

    /** Submits a request as the server itself and waits for the result. */
    public Committed request(ZabServer server, Request request) {
        return await(submit(server, Submission.ofServer(request)));
    }

    public static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Waits until the server has a leader. */
    public Batch awaitServing() {
        return awaitBatch(batch -> batch.state().inBroadcast());
    }

    /** Waits until the latest batch matches, and returns it. */
    public Batch awaitBatch(Predicate<Batch> condition) {
        lock.lock();
        try {
            long left = TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
            while (batches.isEmpty() || !condition.test(batches.getLast())) {
                if (left <= 0) {
                    throw new AssertionError("timed out; the last batch is "
                            + (batches.isEmpty() ? "none" : batches.getLast().state()));
                }
                left = arrival.awaitNanos(left);
            }
            return batches.getLast();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            lock.unlock();
        }
    }

    public DataTree tree() {
        lock.lock();
        try {
            return batches.getLast().tree();
        } finally {
            lock.unlock();
        }
    }

    public List<Batch> batches() {
        lock.lock();
        try {
            return List.copyOf(batches);
        } finally {
            lock.unlock();
        }
    }

    public List<Committed> committed() {
        lock.lock();
        try {
            return List.copyOf(committed);
        } finally {
            lock.unlock();
        }
    }
}
