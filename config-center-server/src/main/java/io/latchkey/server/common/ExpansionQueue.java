package io.latchkey.server.common;

import io.latchkey.server.common.ExpansionBudget.AbandonedException;
import io.latchkey.server.common.ExpansionBudget.ExceededException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Runs the tasks that expand their input, each under an {@link ExpansionBudget}, as many at a time as fit in memory.
 *
 * <p>What a task needs is unknown until it runs. It therefore starts with a small allowance, for which it never waits. If
 * it needs more, it is abandoned and starts again in one of a few slots, so it must be free of side effects. A task that
 * needs more than a slot takes all of them, and runs alone. Clients take turns. Thread-safe.
 */
public final class ExpansionQueue {
    /** The number of threads bounds the sum of these allowances. */
    static final int SMALL_BYTES = 256 << 10;

    /** Leaves most of the worker threads to small tasks. */
    private static final int SLOTS = 4;

    /** Clients have timed out by then, and working for them would only delay the others. */
    private static final long WAIT_MS_MAX = 10_000;

    private final MemoryBudget budget;
    private final MemoryAccount buffers;
    private final AtomicLong retainedBytes = new AtomicLong();
    private final Lock lock = new ReentrantLock();

    /** The waiting tasks by client, in the order of the clients' turns. */
    private final Map<String, Deque<Task<?>>> waiting = new LinkedHashMap<>();

    private int freeSlots = SLOTS;

    /**
     * @param client tasks of different clients take turns
     * @param dataBytes the size of the replicated data, whose unused limit the task may borrow
     * @param expectedBytes what the task probably needs, or 0 if that is unknown
     * @param retainedBytes what the task retains while it waits
     */
    public record Job(String client, long dataBytes, long expectedBytes, long retainedBytes) {
        public Job(String client, long dataBytes) {
            this(client, dataBytes, 0, 0);
        }
    }

    /** @param buffers counts the rejections */
    ExpansionQueue(MemoryBudget budget, MemoryAccount buffers) {
        this.budget = budget;
        this.buffers = buffers;
    }

    /** Like {@link #run(Vertx, Job, Function, Callable)}, with the first attempt on the general worker pool. */
    public <T> Future<T> run(Vertx vertx, Job job, Callable<T> work) {
        return run(vertx, job, attempt -> vertx.executeBlocking(attempt, false), work);
    }

    /**
     * Runs a task on a worker thread.
     *
     * @param workers runs the attempt with the small allowance
     * @return a future that completes on the calling context, and fails with {@link ExceededException} if the task exceeds
     *     its limit or waits too long
     */
    public <T> Future<T> run(
            Vertx vertx, Job job, Function<Callable<Boolean>, Future<Boolean>> workers, Callable<T> work) {
        long retained = retainedBytes.getAndAdd(job.retainedBytes());
        Task<T> task = new Task<>(vertx.getOrCreateContext(), job, work);
        if (job.retainedBytes() > BufferCharge.SMALL_BYTES && retained > budget.buffer()) {
            task.reject();
        } else if (job.expectedBytes() > SMALL_BYTES) {
            enqueue(task);
        } else {
            workers.apply(() -> task.attempt(SMALL_BYTES)).onComplete(task::attempted, task::fail);
        }
        return task.result.future();
    }

    private void enqueue(Task<?> task) {
        task.timer = task.context.owner().setTimer(WAIT_MS_MAX, id -> expire(task));
        lock.lock();
        try {
            Deque<Task<?>> tasks = waiting.computeIfAbsent(task.job.client(), client -> new ArrayDeque<>());
            if (task.started) {
                tasks.addFirst(task); // It has already waited once.
            } else {
                tasks.addLast(task);
            }
        } finally {
            lock.unlock();
        }
        startWaiting();
    }

    private void expire(Task<?> task) {
        boolean removed;
        lock.lock();
        try {
            Deque<Task<?>> tasks = waiting.get(task.job.client());
            removed = tasks != null && tasks.remove(task);
            waiting.computeIfPresent(task.job.client(), (client, rest) -> rest.isEmpty() ? null : rest);
        } finally {
            lock.unlock();
        }
        if (removed) {
            task.reject();
            startWaiting();
        }
    }

    private void startWaiting() {
        List<Runnable> admitted = new ArrayList<>();
        lock.lock();
        try {
            while (!waiting.isEmpty()) {
                Deque<Task<?>> tasks = waiting.values().iterator().next();
                Task<?> task = tasks.element();
                int slots = task.wantedBytes <= slotBytes() ? 1 : SLOTS;
                if (slots > freeSlots) {
                    break;
                }
                tasks.remove();
                waiting.remove(task.job.client());
                if (!tasks.isEmpty()) {
                    waiting.put(task.job.client(), tasks);
                }
                freeSlots -= slots;
                admitted.add(() -> task.start(slots));
            }
        } finally {
            lock.unlock();
        }
        admitted.forEach(Runnable::run);
    }

    private long slotBytes() {
        return budget.buffer() / SLOTS;
    }

    private void release(int slots) {
        lock.lock();
        try {
            freeSlots += slots;
        } finally {
            lock.unlock();
        }
    }

    /** Its attempts never overlap, and each hands the fields to the next through a future or the lock. */
    private final class Task<T> {
        private final Context context;
        private final Job job;
        private final Callable<T> work;
        private final Promise<T> result = Promise.promise();
        private Runnable completion = () -> {};
        private long wantedBytes;
        private long timer;
        private boolean started;

        Task(Context context, Job job, Callable<T> work) {
            this.context = context;
            this.job = job;
            this.work = work;
            this.wantedBytes = job.expectedBytes();
        }

        /** Returns false if the task must start again with more memory. */
        boolean attempt(long grantedBytes) throws Exception {
            try {
                T value = ExpansionBudget.within(budget.expansion(job.dataBytes()), grantedBytes, work::call);
                completion = () -> result.complete(value);
                return true;
            } catch (AbandonedException e) {
                wantedBytes = e.neededBytes;
                return false;
            }
        }

        /** The next task starts only after the handlers of the result, which charge a response to its own account. */
        void start(int slots) {
            started = true;
            context.owner().cancelTimer(timer);
            context.executeBlocking(() -> attempt(slots == SLOTS ? Long.MAX_VALUE : slotBytes()), false)
                    .andThen(done -> release(slots))
                    .onComplete(this::attempted, this::fail)
                    .onComplete(done -> startWaiting());
        }

        void attempted(boolean finished) {
            if (finished) {
                retainedBytes.addAndGet(-job.retainedBytes());
                completion.run();
            } else {
                enqueue(this);
            }
        }

        void reject() {
            buffers.rejected();
            fail(new ExceededException("too many large requests are waiting for memory; retry later", false));
        }

        void fail(Throwable cause) {
            retainedBytes.addAndGet(-job.retainedBytes());
            result.fail(cause);
        }
    }
}
