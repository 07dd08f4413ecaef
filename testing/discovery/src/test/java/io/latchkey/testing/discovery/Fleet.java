package io.latchkey.testing.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.JsonInstanceSerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;

/**
 * Many instances of one service, each with its own session and a watch on every instance, as a {@code TreeCache} sets
 * them. They are plain ZooKeeper clients that write Spring's registration, because that many Spring contexts would take
 * minutes to start.
 */
final class Fleet implements AutoCloseable {
    static final String SERVICE = "fleet";
    static final int SIZE = 500;

    private static final int CONCURRENT_SESSIONS = 50;
    private static final String PATH = "/services/" + SERVICE;

    private final List<ZooKeeper> sessions = new ArrayList<>();
    private final Set<Long> notified = ConcurrentHashMap.newKeySet();

    void register(String connectString) throws Exception {
        for (int i = 0; i < SIZE; i++) {
            sessions.add(new ZooKeeper(connectString, Registry.SESSION_MS, event -> {}));
        }
        awaitConnected();
        sessions.get(0).create(PATH, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        AtomicInteger created = new AtomicInteger();
        List<CompletableFuture<Void>> pending = new ArrayList<>();
        JsonInstanceSerializer<ZookeeperInstance> json = new JsonInstanceSerializer<>(ZookeeperInstance.class);
        for (int i = 0; i < SIZE; i++) {
            ServiceInstance<ZookeeperInstance> instance = new ServiceInstance<>(
                    SERVICE,
                    "" + i,
                    "127.0.0.1",
                    1 + i,
                    null,
                    new ZookeeperInstance("" + i, SERVICE, Map.of()),
                    0,
                    ServiceType.DYNAMIC,
                    null,
                    true);
            sessions.get(i)
                    .create(
                            PATH + "/" + i,
                            json.serialize(instance),
                            Ids.OPEN_ACL_UNSAFE,
                            CreateMode.EPHEMERAL,
                            (code, path, context, name) -> created.addAndGet(code == 0 ? 1 : 0),
                            null);
            pending.add(flush(sessions.get(i)));
        }
        awaitAll(pending);
        assertThat(created).hasValue(SIZE);

        AtomicInteger watched = new AtomicInteger();
        for (ZooKeeper session : sessions) {
            watchAll(session, watched);
            pending.add(flush(session));
            if (pending.size() == CONCURRENT_SESSIONS) {
                awaitAll(pending);
            }
        }
        awaitAll(pending);
        assertThat(watched).hasValue(SIZE * SIZE);
    }

    /** Completes after all earlier requests of the session. */
    private static CompletableFuture<Void> flush(ZooKeeper session) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        session.exists(PATH, false, (code, path, context, stat) -> done.complete(null), null);
        return done;
    }

    private static void awaitAll(List<CompletableFuture<Void>> pending) throws Exception {
        Waiting.get(CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new)));
        pending.clear();
    }

    private void watchAll(ZooKeeper session, AtomicInteger watched) {
        Watcher watcher = event -> {
            if (event.getType() == Watcher.Event.EventType.NodeDeleted) {
                notified.add(session.getSessionId());
            }
        };
        session.sync(PATH, (code, path, context) -> {}, null);
        for (int i = 0; i < SIZE; i++) {
            session.exists(
                    PATH + "/" + i, watcher, (code, path, context, stat) -> watched.addAndGet(code == 0 ? 1 : 0), null);
        }
    }

    void awaitConnected() throws Exception {
        Waiting.until(
                "the fleet is connected",
                () -> sessions.stream().allMatch(session -> session.getState().isConnected()));
    }

    /** Deletes one registration, and waits until the watch of every instance has fired. */
    void deregisterOneAndAwaitWatches() throws Exception {
        sessions.get(0).delete(PATH + "/0", -1);
        Waiting.until(
                "every instance is notified",
                () -> sessions.stream().allMatch(session -> notified.contains(session.getSessionId())));
    }

    /** Closes concurrently, because each client pauses for 100 ms when it closes. */
    @Override
    public void close() throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            sessions.forEach(session -> threads.execute(() -> close(session)));
        }
    }

    private static void close(ZooKeeper session) {
        try {
            session.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
