package io.latchkey.zab.sim;

import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applications that hold locks as HTTP clients do: a session without a connection, keep-alives to any server, and a
 * deadline without a safety margin. Some keep-alives arrive around the expiry. The requests make the same calls to
 * {@link LocalTreeView} as the HTTP routes.
 */
final class HttpLeaseHolders implements Workload {
    private static final int APPLICATIONS = 3;
    private static final int HOP_MAX_MS = 8;
    private static final String QUEUE = SimLocker.ROOT + "/http";

    private final Simulation sim;
    private final SimRandom random;
    private boolean working = true;
    private int attempts;

    HttpLeaseHolders(Simulation sim) {
        this.sim = sim;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.WORKLOADS, 4);
    }

    @Override
    public void start() {
        for (int i = 0; i < APPLICATIONS; i++) {
            new Holder().act();
        }
    }

    @Override
    public void heal(List<SimNode> reachable) {
        // Each request chooses its server again.
    }

    /** The leases are left to expire. */
    @Override
    public void finish() {
        working = false;
    }

    @Override
    public boolean isIdle() {
        return !working;
    }

    @Override
    public String checker() {
        return LeaseDeadlines.CHECKER;
    }

    private final class Holder {
        private final int ttlMs = 100 * random.between(4, 30);
        private @Nullable Session lease;
        private boolean queued;

        void act() {
            if (!working) {
                return;
            }
            Session current = lease;
            if (current == null) {
                open();
            } else if (!queued && random.oneIn(2)) {
                acquire(current);
            } else {
                keepAlive(current);
            }
            boolean late = current != null && random.oneIn(4);
            sim.clock().after(late ? ttlMs + random.between(0, 200) : ttlMs / 3, this::act);
        }

        private void open() {
            if (!sim.mayRequest()) {
                return;
            }
            sim.countOperation();
            long id = random.next() | 1;
            Submission open = Submission.ofServer(new Request.OpenSession(id, new byte[16], ttlMs));
            long sentMs = sim.clock().nowMs();
            call(view -> view.submit(open), committed -> {
                if (committed.result() instanceof Result.Attached opened && lease == null) {
                    lease = opened.session();
                    queued = false;
                    sim.leases().onAcknowledged(id, sentMs, ttlMs);
                }
            });
        }

        private void acquire(Session session) {
            String prefix = "_c_00000000-0000-8000-8000-%012d-lock-".formatted(++attempts);
            Request request =
                    new Request.Acquire(List.of(new Request.NewEntry(QUEUE, 1, prefix, null)), Acl.OPEN, false, false);
            Submission acquire = new Submission(session.id(), session.attachment(), Caller.SERVER, null, request);
            long sentMs = sim.clock().nowMs();
            call(view -> view.submit(acquire), committed -> {
                if (!(committed.result() instanceof Result.Failed)) {
                    queued = true;
                    sim.leases().onAcknowledged(session.id(), sentMs, ttlMs);
                }
            });
        }

        private void keepAlive(Session session) {
            long sentMs = sim.clock().nowMs();
            call(view -> view.renew(session.id()), renewed -> {
                if (renewed) {
                    sim.leases().onAcknowledged(session.id(), sentMs, ttlMs);
                } else if (lease != null && lease.id() == session.id()) {
                    sim.rareStates().saw(RareState.KEEP_ALIVE_TOO_LATE);
                    lease = null;
                }
            });
        }

        /** Sends a request to a random server. A failure extends nothing, so the client just continues. */
        private <T> void call(Function<LocalTreeView, Future<T>> request, Consumer<T> onResponse) {
            SimNode server = random.of(sim.nodes());
            sim.clock().after(random.between(1, HOP_MAX_MS), () -> {
                if (server.isUp()) {
                    server.clientPort()
                            .onHttpLoop(view -> request.apply(view)
                                    .onSuccess(result -> sim.clock()
                                            .after(random.between(1, HOP_MAX_MS), () -> onResponse.accept(result))));
                }
            });
        }
    }
}
