package io.latchkey.server.http.support;

import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.common.ExpansionQueue;
import io.latchkey.server.common.Timeouts;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The context of the operations on one event loop.
 *
 * @param keys the index shared by all event loops
 * @param access the access policy in this loop's trees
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

    public ZabServer engine() {
        return dependencies.engine();
    }

    public ClusterView cluster() {
        return dependencies.cluster();
    }

    /** Returns the pipeline for configuration changes. */
    public ConfigWriter writer() {
        return new ConfigWriter(view, dependencies.pending(), expansions(), this::wallClockMs);
    }

    public ExpansionQueue expansions() {
        return dependencies.ledger().expansions;
    }

    /**
     * Runs work that expands a request or stored data, under an {@link io.latchkey.server.common.ExpansionBudget}. It may
     * run more than once.
     *
     * @param workers runs the first attempt
     */
    public <T> Future<T> expand(
            ApiRequest request, Function<Callable<Boolean>, Future<Boolean>> workers, Callable<T> work) {
        ExpansionQueue.Job job = new ExpansionQueue.Job(
                request.caller().identity() + "@" + request.caller().address(),
                view.tree().memoryBytes());
        return expansions().run(view.vertx(), job, workers, work);
    }

    /** Like {@link #expand(ApiRequest, Function, Callable)}, for work that must not queue behind reads. */
    public <T> Future<T> expand(ApiRequest request, Callable<T> work) {
        return expand(request, attempt -> view.vertx().executeBlocking(attempt, false), work);
    }

    public LockMonitor locks() {
        return dependencies.locks();
    }

    /** Returns the caller's access to the values in the tree. */
    public ConfigReader reader(DataTree tree, AuthenticatedCaller caller) {
        return new ConfigReader(passwords().audit().reads(), tree, caller);
    }

    public PasswordChecker passwords() {
        return dependencies.passwords();
    }

    public AccessPolicy policy(DataTree tree) {
        return access.of(tree);
    }

    /** Changes users, roles or tokens on behalf of the caller, unless the caller's credential is no longer valid. */
    public Future<DataTree> changeAccess(ApiRequest request, AccessChange.Plan plan) {
        requireServing();
        AuthenticatedCaller caller = request.caller();
        return accessWriter.perform(caller.attribution(), change -> {
            change.requireValidCredential(caller.authentication());
            plan.add(change);
        });
    }

    /** Submits a change. Reads that follow the response see it. */
    public Future<Committed> submit(Submission change) {
        return withTimeout(view.submit(change)).onSuccess(committed -> reads.beforeExpose(committed.zxid()));
    }

    /** Returns this event loop's latest tree, even if the server is not serving. */
    public DataTree latest() {
        view.catchUp();
        return view.tree();
    }

    /**
     * Responds from a tree that contains everything committed before the request arrived. With {@code
     * consistency=local}, it may be slightly stale.
     */
    public void read(ApiRequest request, Function<DataTree, ApiResponse> reading) {
        request.respond(tree(request).map(tree -> {
            reads.beforeExpose(tree.zxid());
            return reading.apply(tree);
        }));
    }

    /**
     * Like {@link #read}, but on a worker thread, for slow reads. Trees are immutable, so the event loop continues to
     * serve clients and peers. The function is subject to the rules of {@link #expand}.
     */
    public void readInBackground(ApiRequest request, Function<DataTree, ApiResponse> reading) {
        request.respond(inBackground(request, reading));
    }

    /**
     * Like {@link #readInBackground(ApiRequest, Function)}, for a delivery status from which a client may conclude that
     * every instance has a change. The delivery table then includes each subscription that any server acknowledged
     * before this call. Responds with 503 if that cannot be established.
     */
    public void readDeliveryStatus(ApiRequest request, Function<DataTree, ApiResponse> reading) {
        request.respond(syncDeliveryStatus().compose(synced -> inBackground(request, reading)));
    }

    /** Completes once the delivery table has everything that any server knew before this call, or fails with 503. */
    public Future<?> syncDeliveryStatus() {
        requireServing();
        return withTimeout(cluster().syncGossip().get())
                .recover(failure -> Future.failedFuture(ProblemException.notServing("the delivery status is unknown: "
                        + failure.getMessage() + "; retry, or check the servers with 'latchkey status'")));
    }

    private Future<ApiResponse> inBackground(ApiRequest request, Function<DataTree, ApiResponse> reading) {
        return tree(request).compose(tree -> {
            reads.beforeExpose(tree.zxid());
            return expand(request, reads.workers::run, () -> reading.apply(tree));
        });
    }

    /** Like {@link #readInBackground(ApiRequest, Function)}, but on a pool that other requests cannot occupy. */
    public void readInBackground(ApiRequest request, WorkerPool pool, Function<DataTree, ApiResponse> reading) {
        request.respond(tree(request).compose(tree -> {
            reads.beforeExpose(tree.zxid());
            return expand(request, attempt -> pool.run(view.vertx(), attempt), () -> reading.apply(tree));
        }));
    }

    public Future<DataTree> tree(ApiRequest request) {
        return requestedTree(request).map(tree -> {
            request.requireStillAuthorized(tree);
            return tree;
        });
    }

    private Future<DataTree> requestedTree(ApiRequest request) {
        requireServing();
        return withTimeout(request.needsSync() ? view.sync() : reads.tree());
    }

    /** Returns this server's wall clock, in epoch milliseconds. */
    public long wallClockMs() {
        return dependencies.clock().wallMs();
    }

    /** @throws ProblemException if this server does not serve */
    public void requireServing() {
        view.catchUp();
        if (!view.state().serving()) {
            throw ProblemException.notServing();
        }
    }

    /** Completes when the condition holds, or fails on a timeout. */
    public Future<Void> awaitCondition(BooleanSupplier condition) {
        Future<Void> awaited = reads.until(condition);
        return withTimeout(awaited).onFailure(late -> reads.cancel(awaited));
    }

    public <T> Future<T> withTimeout(Future<T> future) {
        return Timeouts.within(view.vertx(), config.limits().responseTimeoutMs(), future);
    }

    /** Renders the rejection of a write for its caller. Other results pass unchanged. */
    public <T> Future<T> renderRejection(Future<T> result, AuthenticatedCaller caller, ConfigWrite write) {
        return result.recover(failure -> Future.failedFuture(
                failure instanceof ConfigWriteException rejection
                        ? diagnostics(caller, write).render(rejection)
                        : failure));
    }

    /** Returns what the caller may learn from the errors and warnings of its write. */
    public ConfigReader.Diagnostics diagnostics(AuthenticatedCaller caller, ConfigWrite write) {
        return reader(view.tree(), caller.with(policy(view.tree())))
                .diagnostics(write.namespace(), write.suppliedKeys());
    }
}
