package io.latchkey.server.backup;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.SnapshotReport;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The point at which the histories of two servers diverge. One history being longer is not a divergence.
 *
 * @param after the zxid after which both journals are complete
 * @param upTo the last zxid that both contain
 * @param compared the number of identical transactions in both
 * @param first the first mismatch, or null
 */
public record JournalDivergence(
        long after, long upTo, int compared, @Nullable Mismatch first) {
    /** Describes what each server has at a zxid. */
    public record Mismatch(long zxid, String left, String right) {}

    /** @throws IOException if an I/O error occurs */
    public static JournalDivergence between(OfflineServerData left, OfflineServerData right) throws IOException {
        long after = Math.max(left.journal().floor(), right.journal().floor());
        long upTo = Math.min(left.journal().last(), right.journal().last());
        List<Proposal> ours = between(left, after, upTo);
        List<Proposal> theirs = between(right, after, upTo);
        int same = 0;
        while (same < ours.size() && same < theirs.size() && same(ours.get(same), theirs.get(same))) {
            same++;
        }
        Mismatch first = same < ours.size() || same < theirs.size()
                ? mismatch(at(ours, same), at(theirs, same))
                : compareSnapshots(left, right);
        return new JournalDivergence(after, upTo, same, first);
    }

    private static List<Proposal> between(OfflineServerData data, long after, long upTo) {
        return data.journal().log().stream()
                .filter(p -> p.zxid() > after && p.zxid() <= upTo)
                .toList();
    }

    private static boolean same(Proposal one, Proposal other) {
        return one.zxid() == other.zxid()
                && Arrays.equals(one.txn(), other.txn())
                && Objects.equals(one.config(), other.config());
    }

    private static @Nullable Proposal at(List<Proposal> proposals, int index) {
        return index < proposals.size() ? proposals.get(index) : null;
    }

    private static Mismatch mismatch(@Nullable Proposal left, @Nullable Proposal right) {
        long zxid = Math.min(zxid(left), zxid(right));
        return new Mismatch(zxid, text(left, zxid), text(right, zxid));
    }

    private static long zxid(@Nullable Proposal proposal) {
        return proposal == null ? Long.MAX_VALUE : proposal.zxid();
    }

    private static String text(@Nullable Proposal proposal, long zxid) {
        if (proposal == null) {
            return "end of journal";
        }
        return proposal.zxid() == zxid
                ? TxnReport.summary(proposal)
                : "missing; the next transaction is " + Zxid.toString(proposal.zxid()) + ": "
                        + TxnReport.summary(proposal);
    }

    /** Checks that snapshots at the same zxid hold the same tree. */
    private static @Nullable Mismatch compareSnapshots(OfflineServerData left, OfflineServerData right)
            throws IOException {
        Map<Long, SnapshotReport> theirs = new HashMap<>();
        right.snapshots().forEach(snapshot -> theirs.put(snapshot.zxid(), snapshot));
        for (SnapshotReport snapshot : left.snapshots()) {
            SnapshotReport other = theirs.get(snapshot.zxid());
            if (other != null && snapshot.problem() == null && other.problem() == null) {
                long one = left.tree(snapshot).digest();
                long two = right.tree(other).digest();
                if (one != two) {
                    return new Mismatch(snapshot.zxid(), tree(one), tree(two));
                }
            }
        }
        return null;
    }

    private static String tree(long digest) {
        return "a snapshot with tree digest " + Long.toHexString(digest);
    }
}
