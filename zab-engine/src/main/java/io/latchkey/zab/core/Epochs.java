package io.latchkey.zab.core;

/** A server's accepted epoch, current epoch and disk label, which are always persisted together. */
final class Epochs {
    private final Outbox out;
    private long accepted;
    private long current;
    private long disk;
    private long writtenDisk; // The label once all pending writes are durable.
    private long newEnsembleTicket;
    private long ticket;

    Epochs(Outbox out, long accepted, long current, long disk) {
        Invariants.that(accepted >= current, "acceptedEpoch is never below currentEpoch");
        this.out = out;
        this.accepted = accepted;
        this.current = current;
        this.disk = disk;
        writtenDisk = disk;
    }

    long accepted() {
        return accepted;
    }

    long current() {
        return current;
    }

    long disk() {
        return disk;
    }

    /**
     * Adopts the label of an initial voter, which is safe because there is no promise to forget in a new cluster. The
     * server becomes a voter once the label is durable.
     */
    void joinNewEnsemble() {
        Invariants.that(accepted == 0 && writtenDisk != 0, "a server that joins a new cluster has no accepted epoch");
        writtenDisk = 0;
        ticket = out.storeEpochs(accepted, current, writtenDisk);
        newEnsembleTicket = ticket;
    }

    boolean isJoiningNewEnsemble() {
        return disk != writtenDisk;
    }

    /** Returns true if the voter label has just become durable. */
    boolean onDurable(long durableTicket) {
        if (!isJoiningNewEnsemble() || durableTicket < newEnsembleTicket) {
            return false;
        }
        disk = writtenDisk;
        return true;
    }

    /** Returns the ticket that makes the epochs in this object durable. */
    long ticket() {
        return ticket;
    }

    /**
     * Promises never to follow an epoch below {@code epoch}. The promise takes effect when the returned ticket is
     * durable.
     */
    long promise(long epoch) {
        Invariants.that(epoch > accepted, "an epoch is accepted only once");
        accepted = epoch;
        ticket = out.storeEpochs(accepted, current, writtenDisk);
        return ticket;
    }

    /**
     * Records that the history is now the initial history of {@code epoch}. The returned ticket also covers the
     * history, which was written earlier.
     */
    long enter(long epoch) {
        Invariants.that(epoch == accepted, "the epoch being entered is the last accepted epoch");
        current = epoch;
        ticket = out.storeEpochs(accepted, current, writtenDisk);
        return ticket;
    }
}
