package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.storage.DiskSpace;
import io.latchkey.zab.storage.IdentityStore;
import io.latchkey.zab.storage.Journal;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.storage.Storage;
import java.io.IOException;
import java.util.List;

/** Wraps a storage and reports the disk space that the test sets. */
final class LimitedSpaceStorage implements Storage {
    volatile DiskSpace space = DiskSpace.UNLIMITED;
    private final Storage disk;

    LimitedSpaceStorage(Storage disk) {
        this.disk = disk;
    }

    @Override
    public DiskSpace space() {
        return space;
    }

    @Override
    public DurableState recover() throws IOException {
        return disk.recover();
    }

    @Override
    public void repair(List<Proposal> found) throws IOException {
        disk.repair(found);
    }

    @Override
    public void quarantine(String reason) throws IOException {
        disk.quarantine(reason);
    }

    @Override
    public Journal journal() {
        return disk.journal();
    }

    @Override
    public IdentityStore identities() {
        return disk.identities();
    }

    @Override
    public SnapshotStore snapshots() {
        return disk.snapshots();
    }

    @Override
    public void close() throws IOException {
        disk.close();
    }
}
