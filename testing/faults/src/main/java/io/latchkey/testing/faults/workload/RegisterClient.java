package io.latchkey.testing.faults.workload;

import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.Outcome;
import io.latchkey.testing.faults.history.Read;
import io.latchkey.testing.faults.history.Write;
import io.latchkey.zab.sim.Results;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Writes and reads the registers with the ZooKeeper client. */
final class RegisterClient implements Worker {
    private static final int PAUSE_MS_MAX = 200;

    private final StockSession session;
    private final boolean writes;
    private final History history;
    private final AtomicLong values;
    private final Random random;

    /**
     * @param writes false for a client that only reads, and therefore is not blocked in a write when a fault starts
     * @param values the source of unique values, shared by all clients
     */
    RegisterClient(StockSession session, boolean writes, History history, AtomicLong values, Random random) {
        this.session = session;
        this.writes = writes;
        this.history = history;
        this.values = values;
        this.random = random;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(PAUSE_MS_MAX));
        int register = random.nextInt(Layout.REGISTERS);
        if (!writes) {
            boolean synced = random.nextInt(4) > 0;
            return read(register, synced).outcome() == Outcome.OK && synced;
        }
        if (random.nextBoolean()) {
            return write(register, Write.ANY_VERSION);
        }
        Read read = read(register, false);
        if (random.nextBoolean()) {
            TimeUnit.MILLISECONDS.sleep(random.nextInt(PAUSE_MS_MAX)); // Makes a conflict likely.
        }
        return read.outcome() == Outcome.OK && write(register, read.version());
    }

    private Read read(int register, boolean synced) throws IOException, InterruptedException {
        ZooKeeper zooKeeper = session.get();
        String path = Layout.register(register);
        Stat stat = new Stat();
        long value = 0;
        KeeperException.Code code = KeeperException.Code.OK;
        long start = history.now();
        try {
            if (synced) {
                sync(zooKeeper, path);
            }
            value = Results.number(zooKeeper.getData(path, false, stat));
        } catch (KeeperException e) {
            code = e.code();
        }
        Read read = new Read(
                session.name(),
                register,
                synced,
                start,
                history.now(),
                StockSession.outcomeOf(code),
                errorText(code),
                value,
                stat.getVersion(),
                stat.getMzxid());
        history.add(read);
        return read;
    }

    static void sync(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
        BlockingQueue<Integer> result = new LinkedBlockingQueue<>();
        zooKeeper.sync(path, (code, synced, context) -> result.add(code), null);
        KeeperException.Code code = KeeperException.Code.get(result.take());
        if (code != KeeperException.Code.OK) {
            throw KeeperException.create(code, path);
        }
    }

    private boolean write(int register, int expectedVersion) throws IOException, InterruptedException {
        ZooKeeper zooKeeper = session.get();
        long value = values.incrementAndGet();
        List<Op> transaction = List.of(
                Op.setData(Layout.register(register), Results.data(value), expectedVersion),
                Op.create(Layout.marker(value), new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        Stat stat = new Stat();
        KeeperException.Code code = KeeperException.Code.OPERATIONTIMEOUT; // If the end of the run interrupts it.
        long start = history.now();
        try {
            stat = ((OpResult.SetDataResult) zooKeeper.multi(transaction).getFirst()).getStat();
            code = KeeperException.Code.OK;
        } catch (KeeperException e) {
            code = e.code();
        } finally {
            history.add(new Write(
                    session.name(),
                    register,
                    value,
                    expectedVersion,
                    start,
                    history.now(),
                    StockSession.outcomeOf(code),
                    errorText(code),
                    stat.getVersion(),
                    stat.getMzxid()));
        }
        return code == KeeperException.Code.OK;
    }

    private static String errorText(KeeperException.Code code) {
        return code == KeeperException.Code.OK ? "" : code.name();
    }

    @Override
    public void close() throws InterruptedException {
        session.close();
    }
}
