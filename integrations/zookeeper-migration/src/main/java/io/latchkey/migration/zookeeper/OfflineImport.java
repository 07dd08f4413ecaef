package io.latchkey.migration.zookeeper;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.server.backup.ImportTarget;
import io.latchkey.server.backup.ProgressListener;
import io.latchkey.server.backup.RestoreEpoch;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.zk.codec.AclCodec;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.LockPause;
import io.latchkey.zab.tree.RestoreMarker;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/** Creates a Latchkey server's data directory from a ZooKeeper server's files. */
public final class OfflineImport {
    private static final long MB = 1_000_000;

    /** The smallest documented heap. Data that fits it needs no notice. */
    private static final MemoryBudget SMALL_HEAP = new MemoryBudget(128L << 20);

    private final ProgressListener progress;
    private final List<String> notices = new ArrayList<>();
    /** Whether transactions are missing. Only then can a lock have a holder whose session is not imported. */
    private boolean incomplete;

    /** @param progress receives progress reports */
    public OfflineImport(ProgressListener progress) {
        this.progress = progress;
    }

    /**
     * The result of an import.
     *
     * @param znodes the number of ZooKeeper's znodes, excluding those that Latchkey adds
     * @param notices complete sentences for the operator
     */
    public record ImportResult(long zxid, int znodes, int sessions, int ephemerals, List<String> notices) {}

    /**
     * Reads ZooKeeper's data and writes Latchkey's. Never modifies ZooKeeper's files or overwrites existing data.
     *
     * @param from ZooKeeper's dataDir, or its version-2 subdirectory
     * @param fromLogs its dataLogDir, which may be the same
     * @param to the new server's data directory
     * @param toLogs its journal directory, which may be the same
     * @throws IOException with the reason and the fix
     */
    public ImportResult run(Path from, Path fromLogs, Path to, Path toLogs) throws IOException {
        ImportTarget target = new ImportTarget(to, toLogs);
        ZooKeeperFiles files = ZooKeeperFiles.scan(from, fromLogs);
        int znodes;
        DataTree tree;
        long epoch;
        long promised;
        target.begin();
        try {
            ZooKeeperTree found = replay(files);
            znodes = found.nodeCount();
            tree = transfer(found);
            epoch = Math.max(Math.max(files.epoch(), Zxid.epoch(tree.zxid())), 1);
            promised = RestoreEpoch.after(epoch, WallClock.nowMs());
        } catch (IOException e) {
            target.abandon();
            throw e;
        }
        progress.report("writing " + to);
        DataTree marked = RestoreMarker.of(tree); // The data may have come from an earlier Latchkey cluster.
        target.write(incomplete ? LockPause.of(marked) : marked, epoch, promised);
        return new ImportResult(
                tree.zxid(), znodes, tree.sessions().size(), tree.ephemeralCount(), List.copyOf(notices));
    }

    /** Reads the tree without writing anything. */
    DataTree read(Path from, Path fromLogs) throws IOException {
        return transfer(replay(ZooKeeperFiles.scan(from, fromLogs)));
    }

    private DataTree transfer(ZooKeeperTree found) throws IOException {
        TreeConverter transfer = new TreeConverter(found, progress);
        // A tree without any transaction has no position in a history, so give it the first zxid.
        DataTree tree = transfer.run(Math.max(found.zxid(), Zxid.of(0, 1)));
        notices.addAll(transfer.check.notices());
        if (tree.memoryBytes() > SMALL_HEAP.data()) {
            notices.add("the data counts as " + tree.memoryBytes() / MB
                    + " MB toward the data limit; give every server a heap of at least " + 3 * tree.memoryBytes() / MB
                    + " MB (-Xmx in jvm.options)");
        }
        if (transfer.nodesWithMissingAcl() > 0) {
            notices.add("the ACLs of " + transfer.nodesWithMissingAcl()
                    + " znodes are missing from the files; only the superuser can access these znodes");
        }
        return tree;
    }

    /** Returns the tree that ZooKeeper would start with. */
    private ZooKeeperTree replay(ZooKeeperFiles files) throws IOException {
        ZooKeeperTree tree = newestSound(files);
        long snapshot = tree == null ? Zxid.NONE : tree.zxid();
        ZooKeeperTree replayed = tree == null ? ZooKeeperTree.empty() : tree;
        TxnReplay replay = new TxnReplay(replayed);
        long last = snapshot;
        int count = 0;
        for (ZooKeeperFiles.ZxidFile log : logsAfter(files, snapshot)) {
            progress.report("replaying " + log.file());
            try (InputStream stream = Files.newInputStream(log.file())) {
                ZooKeeperLog txns = new ZooKeeperLog(log, new StreamFieldReader(stream));
                for (byte[] txn = txns.first(); txn != null; txn = txns.next()) {
                    long zxid = TxnReplay.zxid(txn);
                    if (zxid > snapshot) {
                        checkNoGap(zxid, last, tree == null, log);
                        replay.apply(txn);
                        last = zxid;
                        count++;
                    }
                }
            } catch (MalformedFrameException e) {
                throw new CorruptFileException(log.file() + " has a malformed transaction: " + e.getMessage());
            }
        }
        progress.report(String.format("replayed %,d transactions, up to 0x%x", count, last));
        checkComplete(files, replayed);
        replayed.removeOrphans();
        return replayed;
    }

    /** Checks that the logs reach the snapshot, and ensures that later transactions get higher zxids either way. */
    private void checkComplete(ZooKeeperFiles files, ZooKeeperTree tree) {
        if (files.logs().isEmpty()) {
            incomplete = true;
            notices.add(
                    "found a snapshot but no transaction log; if ZooKeeper stores its logs in a separate dataLogDir, all"
                            + " changes after 0x" + Long.toHexString(tree.zxid()) + " are missing");
        }
        if (tree.newestChange() > tree.zxid()) {
            incomplete = true;
            notices.add("the snapshot contains changes up to 0x" + Long.toHexString(tree.newestChange())
                    + ", but its name and the logs end at 0x" + Long.toHexString(tree.zxid())
                    + "; a log is missing, or the file was renamed");
            tree.seen(tree.newestChange());
        }
    }

    private @Nullable ZooKeeperTree newestSound(ZooKeeperFiles files) throws IOException {
        List<String> damaged = new ArrayList<>();
        for (ZooKeeperFiles.ZxidFile snapshot : files.snapshots()) {
            try {
                progress.report("reading " + snapshot.file());
                ZooKeeperTree tree = ZooKeeperSnapshot.read(snapshot, progress);
                notices.addAll(damaged);
                return tree;
            } catch (CorruptFileException e) {
                damaged.add("skipped " + snapshot.file() + ": " + e.getMessage());
            }
        }
        if (!damaged.isEmpty()) {
            throw new IOException("no readable snapshot found. " + String.join(". ", damaged)
                    + ". Use the files of another ZooKeeper server");
        }
        return null;
    }

    /**
     * Returns the logs that may contain transactions after the snapshot, including the last one that starts at or
     * before it.
     */
    private static List<ZooKeeperFiles.ZxidFile> logsAfter(ZooKeeperFiles files, long snapshot) {
        List<ZooKeeperFiles.ZxidFile> logs = files.logs();
        int first = 0;
        while (first + 1 < logs.size() && logs.get(first + 1).zxid() <= snapshot + 1) {
            first++;
        }
        return logs.subList(first, logs.size());
    }

    /** Checks that no log is missing, which ZooKeeper itself would not detect. */
    private void checkNoGap(long zxid, long last, boolean noSnapshot, ZooKeeperFiles.ZxidFile log) throws IOException {
        boolean first = Zxid.epoch(zxid) <= 1 && Zxid.counter(zxid) <= 1;
        if (noSnapshot && last == Zxid.NONE && !first) {
            throw new IOException("no snapshot found, and the oldest log, " + log.file()
                    + ", does not start with the first transaction; specify the dataDir too, or use the files of another"
                    + " server");
        }
        boolean begins = Zxid.epoch(zxid) > Zxid.epoch(last) && Zxid.counter(zxid) <= 1;
        if (zxid > last + 1 && !begins) {
            incomplete = true;
            notices.add("transactions between 0x" + Long.toHexString(last) + " and 0x" + Long.toHexString(zxid)
                    + " are not in any log; if a log was deleted or is in a separate dataLogDir, changes are missing");
        }
    }

    /**
     * One log file: a header, then transactions, each preceded by a checksum and followed by {@code B}, then zeros from
     * preallocation.
     */
    private record ZooKeeperLog(ZooKeeperFiles.ZxidFile log, StreamFieldReader in) {
        private static final int MAGIC = 0x5a4b_4c47; // "ZKLG"
        private static final int WHOLE = 'B';

        /** Returns the first transaction, or null if there is none. */
        byte @Nullable [] first() throws IOException {
            try {
                if (in.readInt() != MAGIC) {
                    throw new CorruptFileException(log.file() + " is not a ZooKeeper transaction log");
                }
                in.readInt(); // A version, which ZooKeeper does not check.
                in.readLong(); // The database ID.
            } catch (UncheckedIOException e) {
                requireEndOfFile(e);
                return null; // ZooKeeper stopped before it wrote anything.
            }
            return next();
        }

        /**
         * Returns the next transaction, or null at the end. As in ZooKeeper, an incomplete last transaction is skipped,
         * because it was never acknowledged.
         *
         * @throws CorruptFileException with the file name and position
         */
        byte @Nullable [] next() throws IOException {
            long start = in.position();
            try {
                long sum = in.readLong();
                byte[] txn = in.readBuffer();
                if (txn == null || txn.length == 0 || in.readByte() != WHOLE) {
                    return null;
                }
                Adler32 actual = new Adler32();
                actual.update(txn);
                if (actual.getValue() != sum) {
                    throw new CorruptFileException(log.file() + " is corrupt at offset " + start
                            + ": transaction checksum mismatch. ZooKeeper cannot load it either. Use the files of another"
                            + " ZooKeeper server");
                }
                return txn;
            } catch (UncheckedIOException e) {
                requireEndOfFile(e);
                return null;
            }
        }

        private static void requireEndOfFile(UncheckedIOException failure) throws IOException {
            if (!(failure.getCause() instanceof EOFException)) {
                throw failure.getCause();
            }
        }
    }

    /** Decodes and replays the transactions of ZooKeeper's log. */
    private static final class TxnReplay {
        private static final int CREATE = 1;
        private static final int DELETE = 2;
        private static final int SET_DATA = 5;
        private static final int SET_ACL = 7;
        private static final int CHECK = 13;
        private static final int MULTI = 14;
        private static final int CREATE_2 = 15;
        private static final int RECONFIGURE = 16;
        private static final int CREATE_CONTAINER = 19;
        private static final int DELETE_CONTAINER = 20;
        private static final int CREATE_TTL = 21;
        private static final int OPEN_SESSION = -10;
        private static final int CLOSE_SESSION = -11;
        private static final int ERROR = -1;

        private static final long TTL_KIND = 0xffL << 56;

        private final ZooKeeperTree tree;
        private final Map<List<Acl>, List<Acl>> acls = new HashMap<>();

        TxnReplay(ZooKeeperTree tree) {
            this.tree = tree;
        }

        /** The header shared by all parts of a transaction. */
        private record TxnHeader(long session, long zxid, long timeMs) {}

        /** Returns the zxid of a transaction. */
        static long zxid(byte[] txn) {
            FieldReader in = new FieldReader(ByteBuffer.wrap(txn));
            in.readLong();
            in.readInt();
            return in.readLong();
        }

        /** @throws CorruptFileException if the transaction type does not exist in ZooKeeper 3.4 to 3.9 */
        void apply(byte[] txn) throws IOException {
            FieldReader in = new FieldReader(ByteBuffer.wrap(txn));
            long session = in.readLong();
            in.readInt(); // The client's xid.
            TxnHeader head = new TxnHeader(session, in.readLong(), in.readLong());
            int type = in.readInt();
            switch (type) {
                case OPEN_SESSION -> tree.openSession(session, in.readInt());
                case CLOSE_SESSION -> tree.closeSession(session, paths(in), head.zxid);
                case MULTI -> applyAll(head, in);
                default -> applyOne(head, type, in);
            }
            tree.seen(head.zxid);
        }

        private void applyAll(TxnHeader head, FieldReader in) throws IOException {
            int count = in.readInt();
            List<Integer> types = new ArrayList<>();
            List<FieldReader> parts = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                types.add(in.readInt());
                byte[] part = in.readBuffer();
                parts.add(new FieldReader(ByteBuffer.wrap(part == null ? new byte[0] : part)));
            }
            if (types.contains(ERROR)) {
                return; // The whole transaction was rejected.
            }
            for (int i = 0; i < types.size(); i++) {
                applyOne(head, types.get(i), parts.get(i));
            }
        }

        private void applyOne(TxnHeader head, int type, FieldReader in) throws IOException {
            switch (type) {
                case CREATE, CREATE_2, CREATE_CONTAINER, CREATE_TTL -> create(head, type, in);
                case DELETE, DELETE_CONTAINER -> tree.delete(in.readString(), head.zxid);
                case SET_DATA, RECONFIGURE ->
                    tree.setData(in.readString(), in.readBuffer(), in.readInt(), head.zxid, head.timeMs);
                case SET_ACL -> tree.setAcl(in.readString(), acl(in), in.readInt());
                case CHECK, ERROR -> {
                    // This type changes nothing.
                }
                default ->
                    throw new CorruptFileException("transaction 0x" + Long.toHexString(head.zxid) + " has type " + type
                            + ", which ZooKeeper 3.4 to 3.9 do not define");
            }
        }

        private void create(TxnHeader head, int type, FieldReader in) {
            String path = in.readString();
            byte[] data = in.readBuffer();
            List<Acl> acl = acl(in);
            boolean ephemeral = (type == CREATE || type == CREATE_2) && in.readBool();
            int parentCversion =
                    in.remaining() < Integer.BYTES ? -1 : in.readInt(); // Versions before 3.4 do not write this field.
            long owner = type == CREATE_CONTAINER
                    ? ZooKeeperNode.CONTAINER
                    : type == CREATE_TTL ? TTL_KIND | in.readLong() : ephemeral ? head.session : 0;
            tree.create(path, ZooKeeperNode.created(data, acl, owner, head.zxid, head.timeMs), parentCversion);
        }

        /** Interns the ACL, because many znodes share the same one. */
        private List<Acl> acl(FieldReader in) {
            List<Acl> acl = AclCodec.read(in);
            List<Acl> known = acl.equals(Acl.OPEN) ? Acl.OPEN : acls.putIfAbsent(acl, acl);
            return known == null ? acl : known;
        }

        /** Versions before 3.6 do not write these paths. A digest, which has no paths, may appear instead. */
        private static List<String> paths(FieldReader in) {
            try {
                List<String> paths = in.readStrings();
                return paths.contains("") ? List.of() : paths;
            } catch (MalformedFrameException e) {
                return List.of();
            }
        }
    }
}
