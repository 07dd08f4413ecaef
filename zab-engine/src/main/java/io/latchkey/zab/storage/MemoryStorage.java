package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory journal and snapshot store for simulations and embedded servers. The instance represents the disk: close
 * or {@link #crash} it, then {@link #recover} to restart the server. Thread-safe.
 */
public final class MemoryStorage implements Storage {
    private final ReentrantLock lock = new ReentrantLock();
    private JournalReplayer forced = new JournalReplayer(Zxid.NONE, JournalRecord.Epochs.NONE);
    private final MemorySnapshots snapshots = new MemorySnapshots();
    private @Nullable MemoryJournal journal;
    private volatile IdentityStore identities = new MemoryIdentity();

    /** Returns new, empty storage. */
    public static MemoryStorage empty() {
        return new MemoryStorage();
    }

    private MemoryStorage() {}

    /** May be called repeatedly. Closes the previous journal and discards its unforced records. */
    @Override
    public DurableState recover() throws IOException {
        lock.lock();
        try {
            crash(0);
            journal = new MemoryJournal(lock, forced);
            Long snapshot = forced.newestMatching(snapshots.list());
            if (snapshot == null) {
                throw new CorruptDataException("no snapshot at or after " + Zxid.toString(forced.floor())
                        + ", where the journal in memory starts");
            }
            if (snapshot > forced.last()) {
                forced.apply(new JournalRecord.Install(snapshot));
            }
            return forced.stateWith(snapshot);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Simulates a power failure. The current journal accepts no further records, and only the first {@code
     * keepUnforced} of its unforced records survive.
     */
    public void crash(int keepUnforced) {
        lock.lock();
        try {
            if (journal != null) {
                journal.crash(keepUnforced);
                journal = null;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Never called, because memory storage does not lose records. */
    @Override
    public void repair(List<Proposal> found) {
        throw new IllegalStateException("no repair is needed");
    }

    /** Discards the data. */
    @Override
    public void quarantine(String reason) {
        lock.lock();
        try {
            crash(0);
            forced = new JournalReplayer(Zxid.NONE, JournalRecord.Epochs.QUARANTINED);
            snapshots.purge(0);
            identities = new MemoryIdentity();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public DiskSpace space() {
        return DiskSpace.UNLIMITED;
    }

    @Override
    public Journal journal() {
        lock.lock();
        try {
            if (journal == null) {
                throw new IllegalStateException("recover() must be called first");
            }
            return journal;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public SnapshotStore snapshots() {
        return snapshots;
    }

    @Override
    public IdentityStore identities() {
        return identities;
    }

    @Override
    public void close() throws IOException {
        lock.lock();
        try {
            if (journal != null) {
                journal.close();
                journal = null;
            }
        } finally {
            lock.unlock();
        }
    }

    private static final class MemoryIdentity implements IdentityStore {
        private volatile ServerIdentity identity = ServerIdentity.NONE;
        private volatile KnownCommits commits = KnownCommits.NONE;

        @Override
        public ServerIdentity identity() {
            return identity;
        }

        @Override
        public KnownCommits commits() {
            return commits;
        }

        @Override
        public void store(ServerIdentity next) {
            identity = next;
        }

        @Override
        public void store(KnownCommits next) {
            commits = next;
        }
    }

    /** In-memory snapshots, each complete or absent. Thread-safe. */
    private static final class MemorySnapshots implements SnapshotStore {
        private final ConcurrentSkipListMap<Long, byte[]> bodies = new ConcurrentSkipListMap<>();

        @Override
        public void write(long zxid, Body body) throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            body.writeTo(out);
            bodies.put(zxid, out.toByteArray());
        }

        @Override
        public Draft draft(long zxid) {
            return new Draft() {
                private byte[] content = {};

                @Override
                public void write(Body body) throws IOException {
                    ByteArrayOutputStream out = new ByteArrayOutputStream();
                    body.writeTo(out);
                    content = out.toByteArray();
                }

                @Override
                public void publish() {
                    bodies.put(zxid, content);
                }

                @Override
                public void discard() {
                    content = new byte[0];
                }
            };
        }

        @Override
        public List<Long> list() {
            return List.copyOf(bodies.keySet());
        }

        @Override
        public <T> T read(long zxid, Reader<T> reader) throws IOException {
            byte[] body = bodies.get(zxid);
            if (body == null) {
                throw new CorruptDataException("no snapshot at " + Zxid.toString(zxid) + " in memory");
            }
            return reader.readFrom(new ByteArrayInputStream(body));
        }

        @Override
        public void purge(int keep) {
            while (bodies.size() > keep) {
                bodies.pollFirstEntry();
            }
        }
    }

    /** The journal of a {@link MemoryStorage} between two recoveries. */
    private static final class MemoryJournal implements Journal {
        private final ReentrantLock lock;
        private final JournalReplayer forced;
        private final ArrayDeque<JournalRecord> unforced = new ArrayDeque<>();
        private boolean closed;

        MemoryJournal(ReentrantLock lock, JournalReplayer forced) {
            this.lock = lock;
            this.forced = forced;
        }

        @Override
        public void append(JournalRecord record) throws IOException {
            lock.lock();
            try {
                checkOpen();
                unforced.add(record);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void force() throws IOException {
            lock.lock();
            try {
                checkOpen();
                persist(unforced.size());
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void purge(long coveredZxid, long keepAfter) throws IOException {
            lock.lock();
            try {
                checkOpen();
                forced.dropUpTo(Math.min(coveredZxid, keepAfter));
            } finally {
                lock.unlock();
            }
        }

        @Override
        public List<Proposal> proposals(long from, long to) {
            lock.lock();
            try {
                return forced.log().stream()
                        .filter(p -> p.zxid() >= from && p.zxid() <= to)
                        .toList();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public long sizeBytes() {
            lock.lock();
            try {
                return forced.txnBytes();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public int txnBytesMax() {
            return Integer.MAX_VALUE;
        }

        @Override
        public void close() throws IOException {
            lock.lock();
            try {
                if (!closed) {
                    persist(unforced.size());
                    closed = true;
                }
            } finally {
                lock.unlock();
            }
        }

        /** Requires the lock. */
        void crash(int keepUnforced) {
            try {
                persist(Math.min(keepUnforced, unforced.size()));
            } catch (CorruptDataException e) {
                throw new IllegalStateException(e);
            }
            unforced.clear();
            closed = true;
        }

        private void persist(int records) throws CorruptDataException {
            for (int i = 0; i < records; i++) {
                JournalRecord record = unforced.remove();
                String whyRefused = forced.rejectionReason(record);
                if (whyRefused != null) {
                    throw new CorruptDataException(
                            "the in-memory journal received an out-of-order record: " + whyRefused);
                }
                forced.apply(record);
            }
        }

        private void checkOpen() throws IOException {
            if (closed) {
                throw new IOException("the in-memory journal is closed");
            }
        }
    }
}
