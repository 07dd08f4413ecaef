package io.latchkey.server.http.locks;

import io.latchkey.server.api.locks.AcquireRequest;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.HttpReadTracker;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.lock.LeaseService;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.membership.FeatureLevels;
import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.tree.Request;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Runs the production {@link PendingLockRequest} on a simulated server without users. */
public final class SimLockRoutes {
    private final LeaseSessions sessions;

    /** Components that lock requests do not use are null. */
    public SimLockRoutes(LocalTreeView view, ZabServer engine, SessionIds ids) {
        LeaseService leases = new LeaseService(ids, 1, Integer.MAX_VALUE, 0);
        // A rejection names the data limit.
        ClusterStatus status = new ClusterStatus(
                engine::status, new ClusterCapacity(new MemoryBudget(128 << 20)), new FeatureLevels(1));
        ClusterView cluster =
                new ClusterView(new ClusterMembers(QuorumConfig.majorityOf(1)), status, null, null, null, null);
        HttpDependencies dependencies = new HttpDependencies(
                engine, cluster, null, null, null, null, null, null, null, leases, null, null, null, null, Map.of(),
                null, null, null);
        HttpLoopContext loop = new HttpLoopContext(
                HttpConfig.of("simulated", 0, 1),
                dependencies,
                view,
                new HttpReadTracker(view, new AtomicLong()),
                null,
                new AccessStore(),
                null);
        sessions = new LeaseSessions(
                loop,
                new AuthenticatedCaller(
                        Authentication.of(Identity.ANYBODY),
                        AccessPolicy.OPEN,
                        new RequestOrigin("", "", ""),
                        loop.view()::tree,
                        false));
    }

    /**
     * Handles an acquire request, and returns its response.
     *
     * @param queue the lock's path, under the simulator's root for locks
     * @param closed completes on the event loop when the server notices a disconnect
     */
    public Future<ApiResponse> acquire(
            String queue, LeaseCredentials lease, AcquireRequest body, boolean managed, Future<Void> closed) {
        if (!sessions.loop().view().state().serving()) {
            return Future.failedFuture(ProblemException.notServing());
        }
        LockParameters parsed = LockParameters.of(QueueKind.LOCK, "simulated", body, managed, Integer.MAX_VALUE);
        Request.NewEntry entry = new Request.NewEntry(
                queue, 1, parsed.queueEntry().prefix(), parsed.queueEntry().data());
        LockParameters wanted =
                new LockParameters(queue, entry, parsed.retried(), parsed.waitMs(), parsed.minHoldMs(), managed);
        Exchange exchange = new Exchange(Promise.promise(), closed);
        new PendingLockRequest(sessions, wanted, exchange).start(lease);
        return exchange.result().future();
    }

    private record Exchange(Promise<ApiResponse> result, Future<Void> closed) implements LockExchange {
        @Override
        public void respond(Future<ApiResponse> response) {
            response.onComplete(result::tryComplete, failure -> result.tryFail(ProblemException.of(failure, true)));
        }

        @Override
        public boolean isClosed() {
            return closed.isComplete();
        }

        @Override
        public void onClose(Runnable action) {
            closed.onSuccess(ignored -> action.run());
        }

        @Override
        public void onRevoked(Consumer<ProblemException> action) {
            // There are no credentials.
        }
    }
}
