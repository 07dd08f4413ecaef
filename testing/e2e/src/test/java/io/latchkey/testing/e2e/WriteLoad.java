package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper clients, two per server, that write continuously and record every acknowledged write. */
final class WriteLoad implements AutoCloseable {
    private static final int WRITERS_PER_NODE = 2;

    private final List<Thread> writers = new ArrayList<>();
    /** Sixty writes per second are enough to reveal a gap; more would take CPU time from the servers under test. */
    private static final long PAUSE_NANOS = 100_000_000;

    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    /** The send time of each acknowledged write, keyed by its response time. */
    private final ConcurrentSkipListMap<Long, Long> sentAt = new ConcurrentSkipListMap<>();

    private final AtomicInteger unanswered = new AtomicInteger();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile boolean stopping;

    WriteLoad(Cluster cluster, String name) throws Exception {
        try (ZooKeeper client = StockClients.connect(cluster.servers())) {
            client.create("/" + name, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        for (int serverId = 1; serverId <= cluster.size(); serverId++) {
            for (int i = 0; i < WRITERS_PER_NODE; i++) {
                String server = cluster.server(serverId);
                String prefix = "/" + name + "/from-" + serverId + "-" + i + "-";
                writers.add(new Thread(() -> write(server, prefix), "writer" + prefix));
            }
        }
        writers.forEach(Thread::start);
    }

    private void write(String server, String prefix) {
        try {
            for (int count = 0; !stopping; ) {
                try (ZooKeeper client = StockClients.connect(server)) {
                    count = writeUntilExpired(client, prefix, count);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception | AssertionError e) {
            failure.compareAndSet(null, e);
        }
    }

    /** A write without a response has an unknown outcome, so its path is never reused. */
    private int writeUntilExpired(ZooKeeper client, String prefix, int from) throws InterruptedException {
        int count = from;
        while (!stopping) {
            String path = prefix + count++;
            String text = path + " sent by session 0x" + Long.toHexString(client.getSessionId());
            long sent = System.nanoTime();
            try {
                client.create(path, text.getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                acknowledged.put(path, text);
                sentAt.put(System.nanoTime(), sent);
                LockSupport.parkNanos(PAUSE_NANOS);
            } catch (KeeperException.SessionExpiredException e) {
                return count;
            } catch (KeeperException e) {
                if (e.code() != KeeperException.Code.CONNECTIONLOSS) {
                    failure.compareAndSet(null, e);
                    return count;
                }
                unanswered.incrementAndGet();
            }
        }
        return count;
    }

    /** Returns the number of writes whose connection was lost before the response. */
    int unanswered() {
        return unanswered.get();
    }

    int count() {
        return acknowledged.size();
    }

    /** Waits until this many more writes are acknowledged. */
    void awaitMore(int writes) {
        int target = count() + writes;
        Waiting.until(writes + " more writes", () -> String.valueOf(failure.get()), () -> count() >= target);
    }

    /** Returns the milliseconds until the first response to a write that was sent after this moment. */
    long millisUntilServedAgain(long momentNanos) {
        return sentAt.tailMap(momentNanos).entrySet().stream()
                        .filter(write -> write.getValue() - momentNanos > 0)
                        .mapToLong(write -> write.getKey() - momentNanos)
                        .findFirst()
                        .orElse(-1)
                / 1_000_000;
    }

    /** Returns the longest interval without any response, in milliseconds. */
    long longestGapMillis() {
        long longest = 0;
        Long before = null;
        for (Long responseNanos : sentAt.keySet()) {
            longest = before == null ? 0 : Math.max(longest, responseNanos - before);
            before = responseNanos;
        }
        return longest / 1_000_000;
    }

    /** Stops the load, and returns the acknowledged values by path. */
    Map<String, String> stop() throws Exception {
        stopping = true;
        for (Thread writer : writers) {
            writer.join();
        }
        if (failure.get() != null) {
            throw new AssertionError("a writer failed", failure.get());
        }
        return acknowledged;
    }

    /** Asserts that every acknowledged write is in a tree from {@link StockClients#tree}. */
    static void assertAllPresent(Map<String, String> acknowledged, SortedMap<String, String> tree) {
        acknowledged.forEach((path, text) -> assertThat(tree.get(path))
                .as(path)
                .startsWith(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + " "));
    }

    @Override
    public void close() {
        stopping = true;
        writers.forEach(Thread::interrupt);
    }
}
