package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;

/** The effect of one journal record on the durable state. */
interface SimRecord {
    void persist(SimDisk disk);

    /** Persists the record as it would be read if it were torn and its checksum ignored. */
    default void persistTorn(SimDisk disk) {}

    /** Appends a proposal. */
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

    /** Installs a snapshot that was received from the leader. */
    record Install(long zxid, DataTree snapshot, Runnable before) implements SimRecord {
        @Override
        public void persist(SimDisk disk) {
            before.run();
            disk.install(zxid, snapshot);
        }
    }
}
