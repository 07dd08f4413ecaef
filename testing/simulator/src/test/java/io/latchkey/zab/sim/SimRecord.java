package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;

/** What one journal record does to the durable state. */
interface SimRecord {
    void persist(SimDisk disk);

    /** What it reads as if a part of it never got to the disk, and nobody looks at its checksum. */
    default void persistTorn(SimDisk disk) {}

    /** Of a proposal. */
    record Append(Proposal proposal) implements SimRecord {
        @Override
        public void persist(SimDisk disk) {
            disk.append(proposal);
        }

        @Override
        public void persistTorn(SimDisk disk) {
            byte[] torn = proposal.txn().clone();
            torn[torn.length - 1] ^= 0x55;
            disk.append(new Proposal(proposal.zxid(), torn));
        }
    }

    /** Of a snapshot that was taken from the leader. */
    record Install(long zxid, DataTree snapshot, Runnable before) implements SimRecord {
        @Override
        public void persist(SimDisk disk) {
            before.run();
            disk.install(zxid, snapshot);
        }
    }
}
