package io.latchkey.testing.faults.workload;

import io.latchkey.testing.faults.cluster.ProcessCluster;
import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.Replica;
import io.latchkey.testing.faults.history.Write;
import io.latchkey.zab.sim.Results;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Prepares the znodes before a run and reads them afterwards, through one server. Retries after connection loss. */
public final class ReplicaAccess implements AutoCloseable {
    private static final int READS_IN_FLIGHT = 500;

    private interface Attempt<T> {
        T run(ZooKeeper zooKeeper) throws KeeperException, InterruptedException;
    }

    private final int server;
    private final StockSession session;
    private final Duration timeout;

    /** @param timeout how long each method retries */
    public ReplicaAccess(ProcessCluster cluster, int server, Duration timeout) {
        this.server = server;
        this.timeout = timeout;
        session = new StockSession("admin", cluster.localAddress(server));
    }

    /** Creates the registers, with the value 0, and the parent of the markers, in one transaction. */
    public void createZnodes() throws IOException, InterruptedException {
        List<Op> creates = fixedPaths()
                .map(path -> Op.create(path, Results.data(0), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList();
        retry("create the registers", zooKeeper -> {
            RegisterClient.sync(zooKeeper, "/");
            return zooKeeper.exists(Layout.MARKERS, false) == null ? zooKeeper.multi(creates) : List.of();
        });
    }

    /** Makes every later write fail, so that a delayed request cannot commit while the replicas are being compared. */
    public void rejectWrites() throws IOException, InterruptedException {
        retry("make the markers read-only", zooKeeper -> {
            RegisterClient.sync(zooKeeper, "/");
            boolean done = zooKeeper.getACL(Layout.MARKERS, new Stat()).equals(ZooDefs.Ids.READ_ACL_UNSAFE);
            return done ? new Stat() : zooKeeper.setACL(Layout.MARKERS, ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        });
    }

    /** Reads the registers and the markers of these writes. {@link #rejectWrites} must have been called. */
    public Replica read(List<Write> writes) throws IOException, InterruptedException {
        List<String> paths = Stream.concat(fixedPaths(), writes.stream().map(write -> Layout.marker(write.value())))
                .toList();
        return retry("read the final state", zooKeeper -> {
            // The read-only ACL shows that the server has applied all writes, even if its sync is faulty.
            RegisterClient.sync(zooKeeper, "/");
            if (!zooKeeper.getACL(Layout.MARKERS, new Stat()).equals(ZooDefs.Ids.READ_ACL_UNSAFE)) {
                throw KeeperException.create(KeeperException.Code.OPERATIONTIMEOUT, Layout.MARKERS);
            }
            return new Replica(server, readAll(zooKeeper, paths));
        });
    }

    private static Stream<String> fixedPaths() {
        return Stream.concat(
                Stream.of(Layout.MARKERS), IntStream.range(0, Layout.REGISTERS).mapToObj(Layout::register));
    }

    private static SortedMap<String, Replica.Znode> readAll(ZooKeeper zooKeeper, List<String> paths)
            throws KeeperException, InterruptedException {
        Map<String, Replica.Znode> znodes = new ConcurrentHashMap<>();
        AtomicInteger error = new AtomicInteger();
        Semaphore window = new Semaphore(READS_IN_FLIGHT);
        for (int i = 0; i < paths.size() && error.get() == 0; i++) {
            window.acquire();
            zooKeeper.getData(
                    paths.get(i),
                    false,
                    (code, path, context, data, stat) -> {
                        if (code == KeeperException.Code.OK.intValue()) {
                            znodes.put(
                                    path,
                                    new Replica.Znode(
                                            Results.number(data),
                                            stat.getVersion(),
                                            stat.getCzxid(),
                                            stat.getMzxid(),
                                            stat.getMtime(),
                                            stat.getNumChildren()));
                        } else if (code != KeeperException.Code.NONODE.intValue()) {
                            error.set(code);
                        }
                        window.release();
                    },
                    null);
        }
        window.acquire(READS_IN_FLIGHT);
        if (error.get() != 0) {
            throw KeeperException.create(KeeperException.Code.get(error.get()));
        }
        return new TreeMap<>(znodes);
    }

    private <T> T retry(String action, Attempt<T> attempt) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                return attempt.run(session.get());
            } catch (KeeperException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("cannot " + action + " on server " + server + ": " + e.getMessage(), e);
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    @Override
    public void close() {
        try {
            session.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
