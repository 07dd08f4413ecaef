package io.latchkey.server.http.support;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.membership.Feature;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What the operations on one event loop need.
 *
 * @param keys shared by all loops
 * @param access what the trees of this loop say of rights
 */
public record HttpLoopContext(
        HttpConfig config,
        HttpDependencies dependencies,
        LocalTreeView view,
        HttpReadTracker reads,
        KeyIndex keys,
        AccessStore access,
        AccessWriter accessWriter) {
    public static final String CONSISTENCY = "consistency";

    private static final String LOCAL = "local";
    private static final String LINEARIZABLE = "linearizable";

    public ZabServer engine() {
        return dependencies.engine();
    }

    public ClusterView cluster() {
        return dependencies.cluster();
    }

    /** @throws ProblemException unless every member supports the feature */
    public void require(Feature feature) {
        String reason = cluster()
                .status()
                .features()
                .whyUnsupported(feature, cluster().membership().of(latest()));
        if (reason != null) {
            throw ProblemException.conflict(reason);
        }
    }

    public LockMonitor locks() {
        return dependencies.locks();
    }

    /** Tells the audit trail who reads, where people want to know it. */
    public void noteRead(DataTree tree, Resource target, boolean allowed, AuthenticatedCaller visitor) {
        passwords().audit().reads().note(tree, target, allowed, visitor::provenance);
    }

    public PasswordChecker passwords() {
        return dependencies.passwords();
    }

    public AccessPolicy rights(DataTree tree) {
        return access.of(tree);
    }

    /** Changes users, roles or tokens in the name of a request's sender, unless his proof counts no more. */
    public Future<DataTree> changeAccess(ApiRequest request, AccessChange.Plan plan) {
        serving();
        AuthenticatedCaller visitor = request.visitor();
        return accessWriter.perform(visitor.provenance(), change -> {
            change.require(visitor.proof());
            plan.add(change);
        });
    }

    /** Submits a change. Whoever reads after the answer sees it. */
    public Future<Committed> submit(Submission change) {
        return timed(view.submit(change)).onSuccess(committed -> reads.show(committed.zxid()));
    }

    /** The newest tree that this loop can show, even if the server does not serve. */
    public DataTree latest() {
        view.catchUp();
        return view.tree();
    }

    /**
     * Answers from the tree. This is the tree of this server, which may lag a little behind. If the request asks for
     * {@code consistency=linearizable}, it has everything that was committed anywhere before the request came.
     */
    public void read(ApiRequest request, Function<DataTree, ApiResponse> reading) {
        request.answer(tree(request).map(tree -> {
            reads.show(tree.zxid());
            return reading.apply(tree);
        }));
    }

    /**
     * As {@link #read}, but on another thread, for reads that may take long. A tree never changes, so another thread
     * can read it, while this loop goes on to serve clients and other servers.
     */
    public void survey(ApiRequest request, Function<DataTree, ApiResponse> reading) {
        request.answer(tree(request).compose(tree -> {
            reads.show(tree.zxid());
            return reads.throttled(() -> request.context().vertx().executeBlocking(() -> reading.apply(tree), false));
        }));
    }

    /** Like {@link #survey(ApiRequest, Function)}, but on a pool that other requests cannot occupy. */
    public void survey(ApiRequest request, WorkerPool pool, Function<DataTree, ApiResponse> reading) {
        request.answer(tree(request).compose(tree -> {
            reads.show(tree.zxid());
            return pool.run(request.context().vertx(), () -> reading.apply(tree));
        }));
    }

    public Future<DataTree> tree(ApiRequest request) {
        serving();
        String consistency = request.query(CONSISTENCY);
        if (consistency == null || consistency.equals(LOCAL)) {
            return timed(reads.tree());
        } else if (!consistency.equals(LINEARIZABLE)) {
            throw ProblemException.badRequest(
                    "consistency must be " + LOCAL + " or " + LINEARIZABLE + ", but is '" + consistency + "'");
        }
        return timed(view.sync());
    }

    /** Now, in ms since 1970 by this server's clock. */
    public long wallClockMs() {
        return WallClock.nowMs();
    }

    /** @throws ProblemException if this server does not serve */
    public void serving() {
        view.catchUp();
        if (!view.state().serving()) {
            throw ProblemException.notServing();
        }
    }

    /** Completes when the condition is true; fails when that takes too long. */
    public Future<Void> awaited(BooleanSupplier condition) {
        Future<Void> awaited = reads.until(condition);
        return timed(awaited).onFailure(late -> reads.forget(awaited));
    }

    public <T> Future<T> timed(Future<T> future) {
        return future.timeout(config.limits().answerTimeoutMs(), TimeUnit.MILLISECONDS);
    }
}
