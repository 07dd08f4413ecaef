package io.latchkey.server.http;

import io.latchkey.server.change.WriteSimulator;
import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.ServerClock;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayRecords;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.HttpUsage;
import io.latchkey.server.lock.LeaseService;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.membership.FeatureLevels;
import io.latchkey.server.monitoring.ClusterHistory;
import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.EditPresenceTracker;
import io.latchkey.server.monitoring.LeaseRenewals;
import io.latchkey.server.monitoring.RemotePresenceTable;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.ServerStatus;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.server.rollout.RolloutRecords;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.webhook.WebhookNetwork;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.transport.Transport;
import java.util.List;
import java.util.Map;

/**
 * The HTTP port without the rest of a server. A test can set limits that have no setting, script the engine, and supply
 * the status of other servers.
 */
public final class StandaloneHttpServer extends HttpTestClient {
    public static final HttpConfig DEFAULT_CONFIG = HttpConfig.of("127.0.0.1", 0, 2);

    /** The limit of in-flight lock requests, low enough for a test to exceed. */
    public static final int WAITS_MAX = 8;

    private static final PendingStores PENDING =
            new PendingStores(new DraftRecords(), new GrayRecords(), new RolloutRecords());

    /** The dependencies of the port. */
    public final HttpDependencies dependencies;

    private final Vertx vertx = AcceptedConnections.vertx(new VertxOptions(), List.of(Transport.IO_URING));
    private final HttpApi api;

    /** Starts the port of a single-server cluster. */
    public StandaloneHttpServer(HttpConfig config, ZabServer engine) {
        this(
                config,
                engine,
                new ClusterMembers(QuorumConfig.majorityOf(1)),
                new ClusterCapacity(MemoryBudget.ofProcess()));
    }

    /** @param capacity the data limit, which statuses from other members update */
    public StandaloneHttpServer(HttpConfig config, ZabServer engine, ClusterMembers members, ClusterCapacity capacity) {
        ClusterStatus others = new ClusterStatus(engine::status, capacity, new FeatureLevels(1));
        dependencies = new HttpDependencies(
                engine,
                new ClusterView(
                        members,
                        others,
                        new RemotePresenceTable(),
                        new EditPresenceTracker(System::nanoTime),
                        new LeaseRenewals(() -> 0),
                        Future::succeededFuture),
                List::of,
                () -> 0,
                StandaloneHttpServer::withoutClientPort,
                join(LockMonitor.start(vertx, engine)),
                new DeliveryTable(System::currentTimeMillis),
                new WriteSimulator(List::of, tree -> Long.MAX_VALUE, PENDING),
                PENDING,
                new LeaseService(new SessionIds(1), 4_000, 40_000, WAITS_MAX),
                new PasswordChecker(vertx, 1_000),
                null,
                new ActiveAlerts(),
                new ClusterHistory(),
                Map.of(),
                new HttpUsage(),
                WebhookNetwork.DIRECT,
                ServerClock.SYSTEM);
        api = join(HttpApi.start(vertx, config, dependencies));
    }

    private static ServerReport withoutClientPort(LocalTreeView view) {
        throw new AssertionError("this server has no client port");
    }

    /** Delivers the status of another member, which is that of an idle follower except for these fields. */
    public void receiveStatus(int member, JsonObject fields) {
        byte[] idle = new ServerStatus(
                        Role.FOLLOWING,
                        false,
                        0,
                        0,
                        0,
                        FeatureLevels.SUPPORTED,
                        false,
                        WallClock.nowMs(),
                        false,
                        null,
                        Long.MAX_VALUE,
                        Map.of(),
                        false)
                .encode();
        JsonObject status = new JsonObject(Buffer.buffer(idle)).mergeIn(fields);
        dependencies.cluster().status().onStatus(member, status.toBuffer().getBytes());
    }

    /** Flushes the audit and token usage records that a server writes once a minute. */
    public void flushRecords() {
        Context loop = vertx.getOrCreateContext();
        LocalTreeView view = LocalTreeView.attach(loop, engine());
        join(view.started());
        run(loop, () -> dependencies.passwords().audit().flush(view));
        run(loop, () -> dependencies.passwords().tokens().flush(view));
        view.detach();
    }

    @Override
    public int port() {
        return api.port();
    }

    @Override
    public ZabServer engine() {
        return dependencies.engine();
    }

    @Override
    public Vertx vertx() {
        return vertx;
    }

    /** Leaves the engine running. */
    @Override
    public void close() {
        join(vertx.close());
    }
}
