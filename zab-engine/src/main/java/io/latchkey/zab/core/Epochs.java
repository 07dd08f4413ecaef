package io.latchkey.zab.core;

/**
 * The two epochs of a server (the last one that it has promised, and the last one in which it has taken part), and the
 * label of its disk. They are always written together.
 */
final class Epochs {
    private final Outbox out;
    private long accepted;
    private long current;
    private long disk;
    private long writtenDisk; // the label that the disk has when all writes are durable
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
     * The ensemble is new, so this disk can't have forgotten a promise. The server becomes a voter as soon as its disk
     * has the label that says so.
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

    /** True if the disk has just become a voter's. */
    boolean onDurable(long durableTicket) {
        if (!isJoiningNewEnsemble() || durableTicket < newEnsembleTicket) {
            return false;
        }
        disk = writtenDisk;
        return true;
    }

    /** When this ticket is durable, the disk has the same epochs as this object. */
    long ticket() {
        return ticket;
    }

    /**
     * Promises never to follow an epoch below {@code epoch} again. The promise counts when the returned ticket is
     * durable.
     */
    long promise(long epoch) {
        Invariants.that(epoch > accepted, "an epoch is accepted only once");
        accepted = epoch;
        ticket = out.storeEpochs(accepted, current, writtenDisk);
        return ticket;
    }

    /**
     * The history is now the one that {@code epoch} starts from. The ticket also covers the history, which was written
     * before.
     */
    long enter(long epoch) {
        Invariants.that(epoch == accepted, "the epoch being entered is the last accepted epoch");
        current = epoch;
        ticket = out.storeEpochs(accepted, current, writtenDisk);
        return ticket;
    }
}
