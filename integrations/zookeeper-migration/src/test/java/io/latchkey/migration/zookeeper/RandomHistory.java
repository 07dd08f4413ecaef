package io.latchkey.migration.zookeeper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CloseSessionTxn;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.Txn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Generates ZooKeeper data files with ZooKeeper's own classes: a random history in the logs, and fuzzy snapshots that
 * are written while transactions continue.
 */
final class RandomHistory implements AutoCloseable {
    private static final int NAMES = 6;

    static {
        System.setProperty("zookeeper.forceSync", "no"); // the data does not need to outlive the test
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        FileTxnLog.setPreallocSize(1 << 16);
    }

    private final Random random;
    private final FileTxnSnapLog files;
    private final ConcurrentHashMap<Long, Integer> sessions = new ConcurrentHashMap<>();
    private final List<Long> open = new ArrayList<>();
    private final DataTree tree = new DataTree() {
        @Override
        public void serializeNodeData(OutputArchive out, String path, DataNode node) throws IOException {
            super.serializeNodeData(out, path, node);
            if (!open.isEmpty() && random.nextInt(3) == 0) {
                advance(random.nextInt(4));
            }
        }
    };
    private long zxid;
    private long timeMs = 1_700_000_000_000L;

    RandomHistory(long seed, Path dataDir, Path logDir) throws IOException {
        random = new Random(seed);
        files = new FileTxnSnapLog(logDir.toFile(), dataDir.toFile());
        files.save(tree, sessions, false);
        openSession();
    }

    DataTree tree() {
        return tree;
    }

    ConcurrentHashMap<Long, Integer> sessions() {
        return sessions;
    }

    long zxid() {
        return zxid;
    }

    void snapshot() throws IOException {
        files.save(tree, sessions, false);
    }

    /** Starts a new log file. */
    void roll() throws IOException {
        files.rollLog();
    }

    /** Simulates a leader change. */
    void nextEpoch() {
        zxid = ((zxid >>> 32) + 1) << 32;
    }

    void advance(int txns) {
        for (int i = 0; i < txns; i++) {
            step();
        }
    }

    private void step() {
        switch (random.nextInt(12)) {
            case 0 -> openSession();
            case 1 -> closeSession();
            case 2 -> write(0, OpCode.error, new ErrorTxn(-101));
            case 3, 4 -> multi();
            case 5 -> {
                String path = existing();
                int version = tree.getNode(path).stat.getAversion() + 1;
                write(0, OpCode.setACL, new SetACLTxn(path, acl(), version));
            }
            default -> {
                long session = open.get(random.nextInt(open.size()));
                Op op = change(session);
                write(session, op.type, op.record);
            }
        }
    }

    private record Op(int type, Record record) {}

    private void openSession() {
        long id = (1L << 56) | (random.nextLong() >>> 9);
        sessions.put(id, 30_000);
        open.add(id);
        write(id, OpCode.createSession, new CreateSessionTxn(30_000));
    }

    private void closeSession() {
        if (open.size() > 1) {
            long id = open.remove(random.nextInt(open.size()));
            sessions.remove(id);
            write(id, OpCode.closeSession, new CloseSessionTxn(new ArrayList<>(tree.getEphemerals(id))));
        }
    }

    /**
     * Writes a multi with one operation, because each must be valid after the previous ones. A failed multi also has an
     * error record.
     */
    private void multi() {
        long session = open.get(0);
        Op op = change(session);
        List<Txn> parts = new ArrayList<>();
        parts.add(new Txn(op.type, bytes(op.record)));
        if (random.nextInt(3) == 0) {
            parts.add(new Txn(OpCode.error, bytes(new ErrorTxn(-101))));
        }
        write(session, OpCode.multi, new MultiTxn(parts));
    }

    private Op change(long session) {
        String path = existing();
        DataNode node = tree.getNode(path);
        long owner = node.stat.getEphemeralOwner();
        boolean canHaveChildren = owner == 0 || owner == Long.MIN_VALUE;
        if (node.getChildren().isEmpty() && path.startsWith("/n") && random.nextInt(3) == 0) {
            return new Op(owner == 0 ? OpCode.delete : OpCode.deleteContainer, new DeleteTxn(path));
        }
        String child = (path.equals("/") ? "" : path) + "/n" + random.nextInt(NAMES);
        if (!canHaveChildren || tree.getNode(child) != null || child.length() > 15) {
            return new Op(OpCode.setData, new SetDataTxn(path, data(), node.stat.getVersion() + 1));
        }
        int cversion = node.stat.getCversion() + 1;
        return switch (random.nextInt(6)) {
            case 0 -> new Op(OpCode.createContainer, new CreateContainerTxn(child, data(), acl(), cversion));
            case 1 -> new Op(OpCode.createTTL, new CreateTTLTxn(child, data(), acl(), cversion, 7_000_000));
            case 2 -> new Op(OpCode.create2, new CreateTxn(child, data(), acl(), false, cversion));
            case 3 -> new Op(OpCode.create, new CreateTxn(child, data(), acl(), session != 0, cversion));
            default -> new Op(OpCode.create, new CreateTxn(child, data(), acl(), false, cversion));
        };
    }

    private String existing() {
        String path = "";
        while (true) {
            List<String> names = new ArrayList<>(tree.getNode(path).getChildren());
            names.remove("zookeeper");
            if (names.isEmpty() || random.nextInt(3) == 0) {
                return path.isEmpty() ? "/" : path;
            }
            path += "/" + names.get(random.nextInt(names.size()));
        }
    }

    private byte[] data() {
        int length = random.nextInt(20);
        byte[] data = new byte[length];
        random.nextBytes(data);
        return length == 19 ? null : data;
    }

    private List<ACL> acl() {
        return switch (random.nextInt(4)) {
            case 0 -> Ids.READ_ACL_UNSAFE;
            case 1 -> List.of(new ACL(31, new Id("digest", "user" + random.nextInt(4) + ":hash")));
            default -> Ids.OPEN_ACL_UNSAFE;
        };
    }

    private void write(long session, int type, Record txn) {
        zxid++;
        timeMs += random.nextInt(1_000);
        TxnHeader header = new TxnHeader(session, 1, zxid, timeMs, type);
        try {
            files.append(new Request(header, txn, null));
            files.commit();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        tree.processTxn(header, txn);
    }

    private static byte[] bytes(Record record) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            record.serialize(BinaryOutputArchive.getArchive(bytes), "");
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
