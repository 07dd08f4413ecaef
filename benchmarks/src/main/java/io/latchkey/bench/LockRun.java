package io.latchkey.bench;

import io.latchkey.bench.BlockingLoad.Interval;
import io.latchkey.bench.BlockingLoad.Operation;
import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Clients that acquire and release locks as fast as possible. An operation is one acquisition and release. With a
 * separate lock per client, the latency covers both. With one shared lock, it is the time from the start of a release
 * until the lock is held again.
 *
 * <p>A client's latency depends on whether it is connected to the leader. A client that does not seek the leader
 * therefore has a session with each server, and uses each for a while in turn. It thus requests the next lock on the
 * connection that released the last one, like an application with one session.
 */
final class LockRun implements AutoCloseable {
    private static final String PREFIX = "bench-";

    /** The number of operations in one session before switching to the next. */
    private static final int OPS_PER_SESSION = 50;

    private final List<LockUser> sessions = new ArrayList<>();
    private final BlockingLoad load;
    private final boolean contended;

    private final AtomicReference<@Nullable Client> lastHolder = new AtomicReference<>();
    private final LongAdder acquisitions = new LongAdder();
    private final LongAdder handoffs = new LongAdder();
    private volatile long releasedAt;

    /** @param places the targets of each client's sessions, used in rotation */
    LockRun(LockUser.Factory kind, List<BenchEnsemble> places, int count, boolean contended) throws Exception {
        this.contended = contended;
        List<Operation> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<LockUser> own = new ArrayList<>();
            for (BenchEnsemble each : places) {
                own.add(kind.open(each, PREFIX + count + (contended ? "" : "-" + i)));
            }
            sessions.addAll(own);
            clients.add(new Client(own));
        }
        load = new BlockingLoad(clients);
    }

    /** Runs the clients for the given time, after an unmeasured warm-up. */
    Slice run(double warmUpSeconds, double seconds, DoubleSupplier cpu) throws IOException, InterruptedException {
        releasedAt = System.nanoTime();
        return load.run(warmUpSeconds, seconds, cpu);
    }

    /**
     * Returns the fraction of all acquisitions of the shared lock in which the holder changed. An unfair lock lets the
     * previous holder acquire it again ahead of the waiters, which is much cheaper.
     */
    double handoffShare() {
        return handoffs.doubleValue() / acquisitions.doubleValue();
    }

    @Override
    public void close() {
        sessions.forEach(LockUser::close);
    }

    private final class Client implements Operation {
        private final List<LockUser> own;
        private long operations;

        Client(List<LockUser> own) {
            this.own = own;
        }

        @Override
        public Interval run() throws Exception {
            LockUser user = own.get((int) (operations++ / OPS_PER_SESSION % own.size()));
            long start = System.nanoTime();
            user.acquire();
            if (!contended) {
                user.release();
                return new Interval(start, System.nanoTime());
            }
            Interval handoff = new Interval(releasedAt, System.nanoTime());
            acquisitions.increment();
            if (!equals(lastHolder.getAndSet(this))) {
                handoffs.increment();
            }
            releasedAt = System.nanoTime();
            user.release();
            return handoff;
        }
    }
}
