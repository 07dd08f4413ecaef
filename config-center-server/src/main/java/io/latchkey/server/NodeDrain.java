package io.latchkey.server;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.http.support.HttpUsage;
import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.zk.ZkServer;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Prepares a planned stop, so that it leaves no write with an unknown outcome. A leader first transfers leadership. The
 * server then stops accepting connections, and responds to the requests that it has accepted. Confined to the view's
 * event loop.
 */
final class NodeDrain {
    /** How long the process waits for the drain. */
    static final long TOTAL_MS = 3_000;

    private static final long TRANSFER_MS = 1_000;

    /** The time for a distant client to complete its TLS handshake, and send the request for which it has connected. */
    private static final long FIRST_REQUEST_MS = 1_500;

    /** The time for clients to read their last response. */
    private static final long LINGER_MS = 250;

    private static final long POLL_MS = 5;
    private static final int ANY_SUCCESSOR = 0;

    private final LocalTreeView view;
    private final ClusterStatus peers;
    private final ZkServer clients;
    private final HttpUsage http;

    NodeDrain(LocalTreeView view, ClusterStatus peers, ZkServer clients, HttpUsage http) {
        this.view = view;
        this.peers = peers;
        this.clients = clients;
        this.http = http;
    }

    Future<Void> run() {
        return view.started()
                .compose(started -> transferLeadership())
                .compose(transferred -> stopAccepting())
                .compose(closed -> drainPorts())
                .onComplete(done -> view.detach());
    }

    /** Comes first, so that clients that prefer the leader move only once. If it fails, the peers hold an election. */
    private Future<Void> transferLeadership() {
        if (!view.state().leading() || peers.all().isEmpty()) {
            return Future.succeededFuture();
        }
        Future<Committed> transfer = view.submit(Submission.ofServer(new Request.TransferLeadership(ANY_SUCCESSOR)));
        return await(
                TRANSFER_MS,
                () -> transfer.failed()
                        || (transfer.succeeded() && transfer.result().result() instanceof Result.Failed)
                        || (view.state().inBroadcast() && !view.state().leading())
                        || peers.all().isEmpty());
    }

    /**
     * Must finish before the drain makes clients reconnect. Closing a socket resets the connections in its backlog,
     * which leaves their requests with an unknown outcome.
     */
    private Future<Void> stopAccepting() {
        AcceptedConnections connections = AcceptedConnections.of(view.vertx());
        return connections == null
                ? Future.succeededFuture()
                : await(TOTAL_MS, connections.stopAccepting()::isComplete);
    }

    private Future<Void> drainPorts() {
        http.drain();
        Future<?> drained = clients.drain();
        BooleanSupplier responded = () -> drained.isComplete() && !http.isBusy();
        return await(FIRST_REQUEST_MS, () -> !http.expectsFirstRequest())
                .compose(done -> await(TOTAL_MS, responded))
                .compose(done -> await(LINGER_MS, () -> !clients.hasConnections() && http.connections() == 0))
                .compose(done -> await(TOTAL_MS, responded));
    }

    /** Waits for the condition or the timeout. Gives up without a leader and peers, as when the whole cluster stops. */
    private Future<Void> await(long timeoutMs, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        Promise<Void> done = Promise.promise();
        view.vertx().setPeriodic(POLL_MS, timer -> {
            boolean isolated = !view.state().inBroadcast() && peers.all().isEmpty();
            if (condition.getAsBoolean() || isolated || System.nanoTime() - deadlineNanos >= 0) {
                view.vertx().cancelTimer(timer);
                done.complete();
            }
        });
        return done.future();
    }
}
