package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.Message.Notification;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Vote;

/**
 * The progress of a server in {@link ClusterRestore}. It is sent as a notification of round 0, which no election uses.
 * An engine of any release therefore sees a non-voter that has accepted an epoch, and does not form an empty cluster
 * with it.
 *
 * @param epoch the epoch of the installed tree, or 0 if none is installed
 * @param digest the digest of the installed tree, otherwise that of the backup
 */
record RestoreOffer(long epoch, long digest) {
    static final RestoreOffer NO_BACKUP = new RestoreOffer(0, 0);

    /** Above every random disk label. */
    private static final long NO_DISK = Long.MAX_VALUE;

    static boolean isOffer(Notification report) {
        return report.round() == 0;
    }

    static RestoreOffer of(Notification report) {
        return new RestoreOffer(report.vote().currentEpoch(), report.vote().lastZxid());
    }

    boolean isInstalled() {
        return epoch != 0;
    }

    Notification toNotification() {
        return new Notification(0, new Vote(epoch, digest, 0), Role.LOOKING, NO_DISK, 1);
    }
}
