package io.latchkey.testing.e2e;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * A ZooKeeper client that repeatedly writes its own znode through one server, with several writes in flight. The
 * returned versions count the writes, so a lost, duplicated or reordered write is detected and stops the client.
 */
final class CountingClient implements AutoCloseable {
    private static final int OUTSTANDING = 20;
    private static final int SESSION_MILLIS = 120_000;
    private static final long BOUND_SECONDS = Waiting.DEADLINE.toSeconds();

    private final String path;
    private final ZooKeeper client;
    private final CountDownLatch connected = new CountDownLatch(1);
    private final List<KeeperState> states = new CopyOnWriteArrayList<>();
    private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();
    private final List<Long> zxids = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Semaphore inFlightPermits = new Semaphore(OUTSTANDING);
    private final Thread writer;
    private int sent;
    private volatile boolean stopping;

    CountingClient(String server, String path) throws Exception {
        this.path = path;
        client = new ZooKeeper(server, SESSION_MILLIS, event -> {
            states.add(event.getState());
            connected.countDown();
        });
        if (!connected.await(BOUND_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("no connection to " + server);
        }
        client.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        writer = new Thread(this::write, "writer" + path);
        writer.start();
    }

    private void write() {
        try {
            while (!stopping && violations.isEmpty()) {
                inFlightPermits.acquire();
                byte[] data = String.valueOf(++sent).getBytes(StandardCharsets.UTF_8);
                client.setData(
                        path,
                        data,
                        -1,
                        (code, p, context, stat) -> {
                            int expected = acknowledged.incrementAndGet();
                            if (code != Code.OK.intValue() || stat.getVersion() != expected) {
                                violations.add("write " + expected + ": " + Code.get(code) + ", " + stat);
                            } else {
                                zxids.add(stat.getMzxid());
                            }
                            inFlightPermits.release();
                        },
                        null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    int acknowledged() {
        return acknowledged.get();
    }

    String path() {
        return path;
    }

    /** Returns the zxid of each write, in response order. */
    List<Long> zxids() {
        synchronized (zxids) {
            return List.copyOf(zxids);
        }
    }

    /** Returns the violations: responses other than OK, and versions that skip or repeat. */
    List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns the connection states so far. */
    List<KeeperState> states() {
        return List.copyOf(states);
    }

    /** Stops writing, waits for all responses, and returns the znode's version and the number of writes sent. */
    List<Integer> stop() throws Exception {
        stopping = true;
        writer.join();
        if (!inFlightPermits.tryAcquire(OUTSTANDING, BOUND_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(path + ": " + acknowledged + " of " + sent + " writes were acknowledged");
        }
        return List.of(client.exists(path, false).getVersion(), sent);
    }

    @Override
    public void close() throws InterruptedException {
        stopping = true;
        writer.interrupt();
        client.close();
    }
}
