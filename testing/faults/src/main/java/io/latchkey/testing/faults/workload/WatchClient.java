package io.latchkey.testing.faults.workload;

import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.WatchStep;
import io.latchkey.testing.faults.history.WatchStep.Kind;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * Keeps a one-shot watch on every register and reads the registers repeatedly. The reads are asynchronous, so that
 * responses and events are recorded by the same thread, in the order in which they arrived.
 */
final class WatchClient implements Worker {
    private static final int PAUSE_MS = 200;

    private final History history;
    private final StockSession session;
    private SessionWatcher watcher = new SessionWatcher("");

    WatchClient(String name, String connectString, History history) {
        this.history = history;
        session = new StockSession(name, connectString, this::newWatcher);
    }

    private Watcher newWatcher(String sessionName) {
        watcher = new SessionWatcher(sessionName);
        return watcher;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        ZooKeeper zooKeeper = session.get();
        SessionWatcher current = watcher;
        CountDownLatch responses = new CountDownLatch(Layout.REGISTERS);
        IntStream.range(0, Layout.REGISTERS).forEach(register -> current.read(zooKeeper, register, responses));
        responses.await();
        return current.notified.getAndSet(false);
    }

    @Override
    public void close() throws InterruptedException {
        session.close();
    }

    private final class SessionWatcher implements Watcher {
        private final String name;
        private final Map<String, Integer> registers = IntStream.range(0, Layout.REGISTERS)
                .boxed()
                .collect(Collectors.toMap(Layout::register, register -> register));
        private final Set<Integer> watched = ConcurrentHashMap.newKeySet();
        private final AtomicBoolean notified = new AtomicBoolean();

        SessionWatcher(String name) {
            this.name = name;
        }

        void read(ZooKeeper zooKeeper, int register, CountDownLatch responses) {
            boolean watch = !watched.contains(register);
            zooKeeper.getData(
                    Layout.register(register),
                    watch,
                    (code, path, context, data, stat) -> {
                        if (code == KeeperException.Code.OK.intValue()) {
                            record(watch ? Kind.READ_AND_WATCH : Kind.READ, register, stat.getMzxid());
                            if (watch) {
                                watched.add(register);
                            }
                        }
                        responses.countDown();
                    },
                    null);
        }

        @Override
        public void process(WatchedEvent event) {
            if (event.getType() != Event.EventType.None) {
                int register = Objects.requireNonNull(registers.get(event.getPath()));
                record(Kind.EVENT, register, 0);
                watched.remove(register);
                notified.set(true);
            } else if (event.getState() == Event.KeeperState.SyncConnected) {
                record(Kind.CONNECTED, -1, 0);
            }
        }

        private void record(Kind kind, int register, long zxid) {
            history.add(new WatchStep(name, history.now(), kind, register, zxid));
        }
    }
}
