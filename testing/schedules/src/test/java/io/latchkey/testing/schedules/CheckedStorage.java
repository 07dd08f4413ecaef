package io.latchkey.testing.schedules;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.storage.DiskSpace;
import io.latchkey.zab.storage.IdentityStore;
import io.latchkey.zab.storage.Journal;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory journal that checks how it is used: by one thread at a time, in order, and never after a failure. Like
 * the real journal, it has no lock of its own. The zxid of each proposal is its ticket.
 */
final class CheckedStorage implements Storage, Journal {
    private final Violations violations;
    private final EventLoop ring;
    private final boolean fsyncFails;

    /** The thread that has appended records and has not completed their fsync. */
    private @Nullable Thread owner;

    private long appended;
    private long durable;
    private boolean failed;

    /** @param ring the event loop that receives the completions of asynchronous fsyncs */
    CheckedStorage(Violations violations, EventLoop ring, boolean fsyncFails) {
        this.violations = violations;
        this.ring = ring;
        this.fsyncFails = fsyncFails;
    }

    long durable() {
        return durable;
    }

    @Override
    public void append(JournalRecord record) {
        violations.require(owner == null || owner == Thread.currentThread(), "two threads use the journal");
        violations.require(!failed, "the journal is written after a failed fsync");
        owner = Thread.currentThread();
        long zxid = ((JournalRecord.Append) record).proposal().zxid();
        violations.require(zxid == ++appended, "a record is lost, repeated or out of order");
    }

    @Override
    public void force() throws IOException {
        IOException failure = completeFsync();
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void force(Consumer<@Nullable IOException> ended) {
        ring.execute(() -> {
            ring.stall();
            ended.accept(completeFsync());
        });
    }

    private @Nullable IOException completeFsync() {
        owner = null;
        if (fsyncFails) {
            failed = true;
            return new IOException("fsync failed");
        }
        durable = appended;
        return null;
    }

    @Override
    public boolean canAppendWithoutBlocking(int records, long bytes) {
        return true;
    }

    @Override
    public Journal journal() {
        return this;
    }

    @Override
    public DiskSpace space() {
        return DiskSpace.UNLIMITED;
    }

    @Override
    public long sizeBytes() {
        return 0;
    }

    @Override
    public int txnBytesMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    public void close() {}

    // The log writer does not use the remaining methods.

    @Override
    public void purge(long coveredZxid, long keepAfter) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Proposal> proposals(long from, long to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public DurableState recover() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void repair(List<Proposal> found) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void quarantine(String reason) {
        throw new UnsupportedOperationException();
    }

    @Override
    public IdentityStore identities() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SnapshotStore snapshots() {
        throw new UnsupportedOperationException();
    }
}
