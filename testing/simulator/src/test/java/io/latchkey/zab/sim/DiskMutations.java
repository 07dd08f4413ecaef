package io.latchkey.zab.sim;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Phase;

/** Planted bugs in what is written to or recovered from disk. */
final class DiskMutations {
    private DiskMutations() {}

    static final class TruncNotOnDisk extends Mutation {
        @Override
        boolean writes(SimNode node, WriteKind kind) {
            return kind != WriteKind.TRUNCATE;
        }
    }

    static final class SnapNotOnDisk extends Mutation {
        @Override
        boolean writes(SimNode node, WriteKind kind) {
            return kind != WriteKind.INSTALL;
        }
    }

    static final class OldRoleWrites extends Mutation {
        @Override
        void onRoleChanged(SimNode node) {
            if (node.zab().phase() == Phase.ELECTION) {
                node.disk().queue().delayPending();
            }
        }
    }

    static final class FailedSyncIgnored extends Mutation {
        @Override
        boolean survivesFailedSync() {
            return true;
        }
    }

    static final class SnapshotMislabelled extends Mutation {
        @Override
        long labelsSnapshot(SimNode node, long zxid) {
            return node.tree().zxid();
        }
    }

    static final class TailDropped extends Mutation {
        @Override
        DurableState onRecover(SimNode node, DurableState disk) {
            node.disk().truncate(disk.snapshotZxid());
            return node.disk().recover();
        }
    }

    static final class DamageTakenForTorn extends Mutation {
        @Override
        boolean treatsCorruptionAsTorn() {
            return true;
        }
    }

    static final class EmptyDiskVotes extends Mutation {
        @Override
        DurableState onRecover(SimNode node, DurableState disk) {
            return disk.labelled(0);
        }
    }

    static final class ChecksumsIgnored extends Mutation {
        @Override
        boolean ignoresChecksums() {
            return true;
        }
    }
}
