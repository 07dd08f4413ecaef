package io.latchkey.zab.runtime.identity;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.storage.KnownCommits;
import io.latchkey.zab.tree.RestoreMarker;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What a server reports about its data, at the start of a link and after each change.
 *
 * @param owner the server that the directory belonged to at startup, or 0 if that is unknown
 * @param cluster the durable cluster ID, or 0 if there is none
 * @param unrecorded whether the server started with data that has never served under a release that records its
 *     identity
 * @param restored whether such data comes from a restore or an import, and has not changed since
 * @param acceptedEpoch 0 if the server has no history
 * @param servingEpoch the epoch in which the server serves, or 0
 */
record IdentityReport(
        int owner,
        long cluster,
        boolean unrecorded,
        boolean restored,
        long acceptedEpoch,
        long servingEpoch,
        KnownCommits commits) {
    /** More than the epochs of two servers differ if they were restored within half a day. */
    private static final long RESTORE_EPOCHS_MIN = RestoreMarker.EPOCHS_AHEAD * 3 / 4;

    private static final int FIELDS = 6;

    /**
     * Returns null for any other kind of frame.
     *
     * @throws FormatException if the report is malformed
     */
    static @Nullable IdentityReport decode(byte[] frame) {
        long[] n = PeerCodec.numbersOf(PeerCodec.IDENTITY, frame);
        if (n == null) {
            return null;
        }
        if (n.length <= FIELDS || (n.length - FIELDS) % 2 != 0) {
            throw new FormatException("an identity report cannot have " + n.length + " numbers");
        }
        return new IdentityReport(
                (int) n[0],
                n[1],
                n[2] != 0,
                n[3] != 0,
                n[4],
                n[5],
                KnownCommits.of(Arrays.copyOfRange(n, FIELDS, n.length)));
    }

    byte[] encode() {
        LongStream fields =
                LongStream.of(owner, cluster, unrecorded ? 1 : 0, restored ? 1 : 0, acceptedEpoch, servingEpoch);
        return PeerCodec.numbers(
                PeerCodec.IDENTITY,
                LongStream.concat(fields, LongStream.of(commits.toNumbers())).toArray());
    }

    /**
     * Returns why this server cannot replicate with a peer, or null if no reason is known.
     *
     * @param admitted whether an earlier report on the link was accepted. One of the reports may then be outdated, so
     *     only permanent facts are compared
     */
    @Nullable
    String conflictWith(int peer, IdentityReport other, boolean admitted) {
        String name = "server " + peer;
        boolean identified = cluster != 0 && other.cluster != 0;
        if (identified && cluster != other.cluster) {
            return "the data of " + name + " belongs to cluster " + Long.toHexString(other.cluster)
                    + ", but that of this server to cluster " + Long.toHexString(cluster);
        }
        if (!identified && !admitted && isRestoredAfter(other)) {
            return restoredOnly("this server", name);
        }
        if (!identified && !admitted && other.isRestoredAfter(this)) {
            return restoredOnly(name, "this server");
        }
        long missingThere = commits.missingFrom(other.commits);
        if (missingThere != Zxid.NONE) {
            return lacks(name, missingThere, "this server");
        }
        long missingHere = other.commits.missingFrom(commits);
        if (missingHere != Zxid.NONE) {
            return lacks("this server", missingHere, name);
        }
        long different = commits.differsFrom(other.commits);
        if (different != Zxid.NONE) {
            return "transaction " + Zxid.toString(different) + " differs between " + name + " and this server";
        }
        if (!admitted && (isUnverifiedFor(other) || other.isUnverifiedFor(this))) {
            return "the data of " + (cluster == 0 ? "this server" : name) + " has no cluster ID, so it can join only"
                    + " a running cluster that is not behind it; start the other members";
        }
        return null;
    }

    /** Such data may come from another cluster of an earlier release, so it must not decide an election. */
    private boolean isUnverifiedFor(IdentityReport member) {
        return unrecorded
                && member.cluster != 0
                && acceptedEpoch > member.servingEpoch
                && !commits.sharesTransactionWith(member.commits);
    }

    /** A cluster gets its ID after all its members have served, so data that never served came later. */
    private boolean isRestoredAfter(IdentityReport other) {
        return (restored && other.cluster != 0)
                || (other.acceptedEpoch > 0 && acceptedEpoch - other.acceptedEpoch >= RESTORE_EPOCHS_MIN);
    }

    private static String restoredOnly(String restored, String other) {
        return "the data of " + restored + " was restored or imported, but " + other
                + " belongs to an existing cluster";
    }

    static String lacks(String lacking, long zxid, String having) {
        return "the history of " + lacking + " lacks transaction " + Zxid.toString(zxid) + ", which " + having
                + " knows to be committed";
    }
}
